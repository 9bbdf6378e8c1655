/**
 * Reads what JavaScript hides, as a debugger does: closures, private fields, and where a function is defined. No port
 * is opened.
 */
import { type Runtime, Session } from "node:inspector";
import { runInThisContext } from "node:vm";

export type Scope = Readonly<Record<string, unknown>>;

export interface Internals {
  /** Where a function is defined; `undefined` for a built-in or bound function. */
  readonly position:
    | { readonly scriptId: string; readonly lineNumber: number; readonly columnNumber: number }
    | undefined;
  readonly privateFields: Scope;
  /** The variables that a function can see, innermost first, without the globals. */
  readScopes(): Scope[];
}

interface Properties {
  readonly internalProperties?: readonly Runtime.InternalPropertyDescriptor[];
  readonly privateProperties?: readonly Runtime.InternalPropertyDescriptor[];
}

export function isObject(value: unknown): value is object {
  return Object(value) === value;
}

/** Finds an own or an inherited field, without calling its getter. */
export function findField(object: object | null, key: string | symbol): PropertyDescriptor | undefined {
  if (!object) return undefined;
  return Reflect.getOwnPropertyDescriptor(object, key) ?? findField(Object.getPrototypeOf(object), key);
}

export class Heap {
  private readonly session = new Session();
  /** Values pass between the inspector and this code through here. */
  private readonly box: { value?: unknown } = {};
  private readonly boxId: string | undefined;

  constructor() {
    this.session.connect();

    // Under Jest, the inspector's global object isn't the test's.
    const global = runInThisContext("globalThis");
    global.__checkerBox = this.box;
    this.boxId = this.post<Runtime.EvaluateReturnType>("evaluate", { expression: "__checkerBox" }).result.objectId;
    delete global.__checkerBox;
  }

  inspect(object: object): Internals {
    this.box.value = object;
    const { objectId } = this.callOnBox("function () { return this.value }");
    const properties = this.post<Properties>("getProperties", { objectId, ownProperties: true });
    const find = (key: string) => properties.internalProperties?.find(({ name }) => name === key)?.value;
    const privateFields = properties.privateProperties?.map(({ name, value }) => [name, this.take(value)]);

    const readScopes = () => {
      const scopes = (this.take(find("[[Scopes]]")) ?? []) as ArrayLike<{ description: string; object: Scope }>;
      return Array.from(scopes)
        .filter(({ description }) => !description.startsWith("Global") && !description.startsWith("With"))
        .map(({ object }) => object);
    };
    return {
      position: find("[[FunctionLocation]]")?.value,
      privateFields: Object.fromEntries(privateFields ?? []),
      readScopes,
    };
  }

  /** The variables that a function can see, by name. */
  readClosure(value: object): Scope {
    return Object.assign(Object.create(null), ...this.inspect(value).readScopes().reverse());
  }

  close(): void {
    this.session.disconnect();
  }

  private take(remote: Runtime.RemoteObject | undefined): unknown {
    this.callOnBox("function (value) { this.value = value }", remote ?? {});
    return this.box.value;
  }

  private callOnBox(functionDeclaration: string, ...args: Runtime.CallArgument[]): Runtime.RemoteObject {
    const params = { objectId: this.boxId, functionDeclaration, arguments: args };
    return this.post<Runtime.CallFunctionOnReturnType>("callFunctionOn", params).result;
  }

  /** An inspector session that is connected to its own thread replies synchronously. */
  private post<T>(method: string, params: object): T {
    const replies: [Error | null, unknown][] = [];
    this.session.post(`Runtime.${method}`, params, (error, result) => replies.push([error, result]));
    const [error, result] = replies[0]!;
    if (error) throw error;
    return result as T;
  }
}
