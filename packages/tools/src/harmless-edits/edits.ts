/**
 * Edits that programmers make every day, and that leave correct code correct and buggy code buggy. They're the
 * transformations of a metamorphic test: none of them may change a grade.
 */
import ts from "typescript";
import { parse } from "../lessons/syntax.ts";

/** A class, or else a function, whose variables then take the place of fields. */
interface Owner {
  readonly node: ts.Node;
  /** Where its work begins: its handlers, or all methods of a class that has none. */
  readonly entries: readonly { readonly name: string; readonly body: ts.Block }[];
  /** The expression for its context, if it has one that tells the time. */
  readonly ctx: string | undefined;
  /** Adds a field or a variable, and returns the expression that refers to it. */
  declare(name: string, initialValue: string): string;
}

/** Adds text at a position, in place of `replacedLength` characters. */
export type Insert = (position: number, text: string, replacedLength?: number) => void;
export type Edit = (owner: Owner, insert: Insert) => void;

/** An edit that puts a statement at the start of each entry. */
function atEntries(prepare: (owner: Owner) => (entry: string) => string): Edit {
  return (owner, insert) => {
    const writeStatement = prepare(owner);
    for (const { name, body } of owner.entries) insert(body.statements.pos, ` ${writeStatement(name)}`);
  };
}

export function truncatedString(length: number): Edit {
  return atEntries(() => (entry) => `{ const label = "${entry}".slice(0, ${length}); console.log(label); }`);
}

export function sizeWarning(limit: number): Edit {
  return atEntries((owner) => {
    const size = findSize(owner.node) ?? `${owner.declare(`backlog${limit}`, "[]")}.length`;
    return () => `if (${size} > ${limit}) console.warn("this is getting large");`;
  });
}

/** The size of a class's first Map or Set. */
function findSize(node: ts.Node): string | undefined {
  const fields = ts.isClassDeclaration(node) ? node.members.filter(ts.isPropertyDeclaration) : [];
  const collection = fields.find(({ initializer }) => /^new (Map|Set)\b/.test(initializer?.getText() ?? ""));
  return collection && `this.${collection.name.getText()}.size`;
}

export const statistics = atEntries(({ entries, declare }) => {
  const stats = declare("stats", `{ ${entries.map(({ name }) => `${name}: 0`).join(", ")} }`);
  return (entry) => `${stats}.${entry}++;`;
});

export const timestamp = atEntries(({ ctx, declare }) => {
  const statement = ctx ? `${declare("lastActive", "0")} = ${ctx}.now();` : "";
  return () => statement;
});

export const journal = atEntries(({ declare }) => {
  const list = declare("journal", "[]");
  return (entry) => `${list}.push("${entry}");`;
});

/** The references' names for a pause before a retry. Other delays, such as a lease's, aren't harmless to change. */
const retryDelays = new Set(["retryMs", "retryAfterMs", "retransmissionMs", "askAgainMs", "inquiryMs", "pauseMs"]);

export const backoff: Edit = ({ node, declare }, insert) => {
  const delays = listRetryDelays(node);
  if (delays.length === 0) return;

  const attempts = declare("attempts", "0");
  const helper = `backOff${node.pos}`;
  insert(node.end, ` function ${helper}(ms, attempt) { return Math.min(ms * 1.25 ** attempt, 2 * ms); }`);
  for (const delay of delays) {
    insert(delay.getStart(), `${helper}(`);
    insert(delay.end, `, ${attempts}++)`);
  }
};

function listRetryDelays(node: ts.Node): ts.Node[] {
  const startsTimer = ts.isCallExpression(node) && /\.(setTimer|sleep)$/.test(node.expression.getText());
  if (startsTimer) return node.arguments.filter((argument) => retryDelays.has(argument.getText()));
  return node.getChildren().flatMap(listRetryDelays);
}

export function listCalls(node: ts.Node): ts.CallExpression[] {
  return [...(ts.isCallExpression(node) ? [node] : []), ...node.getChildren().flatMap(listCalls)];
}

/** Turns calls such as `this.ctx.setTimer(…)` into calls of the class's own methods. */
export function redirectCalls(node: ts.Node, methods: Readonly<Record<string, string>>, insert: Insert): void {
  for (const [call, method] of Object.entries(methods)) {
    const calls = listCalls(node).filter(({ expression }) => expression.getText() === `this.ctx.${call}`);
    for (const { expression } of calls) insert(expression.getStart(), `this.${method}`, expression.getWidth());
  }
}

/** Edits each class of a file, or each of its exported functions if it has no class. Every line keeps its number. */
export function applyEdits(text: string, edits: readonly Edit[]): string {
  const insertions = new Map<number, { added: string; end: number }>();
  const insert: Insert = (position, added, replacedLength = 0) => {
    const earlier = insertions.get(position) ?? { added: "", end: position };
    insertions.set(position, { added: earlier.added + added, end: earlier.end + replacedLength });
  };

  const { statements } = parse("edited.ts", text);
  const classes = statements.filter(ts.isClassDeclaration).map((node) => openClass(node, insert));
  const functions = statements.filter(ts.isFunctionDeclaration).flatMap((node) => openFunction(node, insert) ?? []);
  for (const owner of classes.length > 0 ? classes : functions) for (const edit of edits) edit(owner, insert);

  const lastFirst = [...insertions].sort(([left], [right]) => right - left);
  return lastFirst.reduce((edited, [at, { added, end }]) => edited.slice(0, at) + added + edited.slice(end), text);
}

function openClass(node: ts.ClassDeclaration, insert: Insert): Owner {
  const methods = node.members
    .filter(ts.isMethodDeclaration)
    .flatMap(({ name, body }) => (body ? { name: name.getText(), body } : []));
  const handlers = methods.filter(({ name }) => /^on[A-Z]/.test(name));
  // A node with a skewed clock has that in place of `ctx.now()`.
  const hasNow = node.getText().includes("this.ctx.") && !node.getText().includes("ctx.clock");

  return {
    node,
    entries: handlers.length > 0 ? handlers : methods,
    ctx: hasNow ? "this.ctx" : undefined,
    declare(name, initialValue) {
      // A subclass must not replace the field of its base class.
      const field = `${name}Of${node.name?.text}`;
      insert(node.members.pos, ` ${field} = ${initialValue};`);
      return `this.${field}`;
    },
  };
}

function openFunction(node: ts.FunctionDeclaration, insert: Insert): Owner | undefined {
  const { name, body, parameters } = node;
  const isExported = ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Export;
  if (!name || !body || !isExported) return undefined;

  return {
    node,
    entries: [{ name: name.text, body }],
    ctx: parameters.some((parameter) => parameter.name.getText() === "ctx") ? "ctx" : undefined,
    declare(variable, initialValue) {
      insert(body.statements.pos, ` let ${variable} = ${initialValue};`);
      return variable;
    },
  };
}
