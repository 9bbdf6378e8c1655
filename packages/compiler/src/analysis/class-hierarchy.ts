/**
 * Class hierarchy analysis: groups classes into families by their root class, and resolves each `this` to its family.
 */
import type { AnyNode, Class, Node, Program } from "acorn";
import { full } from "acorn-walk";
import { identifierName, isHandlerName, keyName, type SyntaxIndex } from "./syntax-index.ts";

/**
 * The family of all objects that the submission creates itself, with or without a class. They can flow anywhere, so
 * fields with the same name are conflated.
 */
export const plainObjects = "{}";

/** The AST nodes that have a `this` of their own. */
const thisBinders = new Set(["FunctionExpression", "FunctionDeclaration", "PropertyDefinition", "StaticBlock"]);

/** Where a class's name creates no instance: `extends A`, `instanceof A` and `A.limit`. */
const classUses = new Set(["ClassDeclaration", "ClassExpression", "BinaryExpression", "MemberExpression"]);

/** A program's classes. All classes in a family share their fields. */
export class ClassHierarchy {
  /** Families whose instances escape, so that any field may be read. */
  readonly escapingFamilies = new Set<string>();
  /**
   * Families that include a given class, or one with the same name. The exercise's code may read their fields by name.
   */
  readonly sharedFamilies = new Set<string>();
  /** Root classes whose instances may be created, or used, where the analyses don't see it. */
  readonly untrackedRoots = new Set<string>();
  /** Root classes that have handlers, or a subclass with handlers. */
  readonly nodeRoots = new Set<string>();
  private readonly superclasses = new Map<string, string | undefined>();
  /** The roots of the families that the submission instantiates itself. */
  private readonly instantiatedRoots = new Set<string>();
  private readonly syntax: SyntaxIndex;

  constructor(program: Program, syntax: SyntaxIndex, isOwn: (node: Node) => boolean) {
    this.syntax = syntax;

    const classes: Class[] = [];
    const instantiatedNames: string[] = [];
    full(program, (acornNode) => {
      const node = acornNode as AnyNode;
      if (node.type === "NewExpression" && isOwn(node)) instantiatedNames.push(this.resolveClassName(node.callee));
      if (node.type === "ClassDeclaration" || node.type === "ClassExpression") classes.push(node);
    });

    const ownClasses = classes.filter(isOwn);
    // A given mixin extends whichever class it is passed, so it can't refer to that class's fields.
    const isMixin = ({ superClass }: Class) =>
      superClass && syntax.variableOf(superClass)?.defs[0]?.type === "Parameter";
    const givenClasses = classes.filter((definition) => !isOwn(definition) && !isMixin(definition));
    for (const definition of [...givenClasses, ...ownClasses]) {
      const superclass = definition.superClass ? this.resolveClassName(definition.superClass) : undefined;
      this.superclasses.set(className(definition), superclass);
    }

    const names = ownClasses.map(className);
    for (const name of names) {
      const family = this.familyOf(name);
      const isAmbiguous = names.indexOf(name) !== names.lastIndexOf(name);
      const extendsUnknownClass = !this.superclasses.has(family);
      if (isAmbiguous || extendsUnknownClass) this.escapingFamilies.add(family);
    }

    for (const family of this.escapingFamilies) this.untrackedRoots.add(family);
    for (const definition of ownClasses) this.classify(definition, isOwn);

    for (const family of instantiatedNames.map((name) => this.familyOf(name)))
      if (!this.escapingFamilies.has(family)) this.instantiatedRoots.add(family);
    for (const definition of givenClasses) this.sharedFamilies.add(this.familyOf(className(definition)));
  }

  /** The families whose instances aren't nodes. The exercise's code may hold one, and read its fields by name. */
  get helperFamilies(): string[] {
    const roots = [...this.superclasses.keys()].map((name) => this.rootOf(name));
    return [plainObjects, ...roots.filter((root) => !this.nodeRoots.has(root))];
  }

  private classify(definition: Class, isOwn: (node: Node) => boolean): void {
    const root = this.rootOf(className(definition));
    const hasHandlers = definition.body.body.some(
      (member) => "key" in member && isHandlerName(keyName(member.key) ?? ""),
    );
    if (hasHandlers) this.nodeRoots.add(root);

    const parent = this.syntax.requireParent(definition);
    const id = parent.type === "VariableDeclarator" ? parent.id : definition.id;
    const variable = id && this.syntax.variableDeclaredBy(id);
    const isPassedOn = variable?.references.some(({ identifier }) => {
      const use = identifier as unknown as Node;
      return (
        use !== id && isOwn(use) && !this.syntax.isCallee(use) && !classUses.has(this.syntax.requireParent(use).type)
      );
    });
    if (isPassedOn ?? !hasHandlers) this.untrackedRoots.add(root);
  }

  rootOf(name: string): string {
    const superclass = this.superclasses.get(name);
    return superclass !== undefined && superclass !== name ? this.rootOf(superclass) : name;
  }

  /** The name of a class's root class, or `plainObjects`. */
  familyOf(name: string): string {
    const root = this.rootOf(name);
    return this.instantiatedRoots.has(root) ? plainObjects : root;
  }

  /** The constructor that `new` calls, if its class declares one. */
  constructorsOf(callee: Node): AnyNode[] {
    const members = this.resolveClass(callee)?.body.body ?? [];
    return members.flatMap((member) =>
      member.type === "MethodDefinition" && member.kind === "constructor" ? member.value : [],
    );
  }

  private resolveClass(node: Node): Class | undefined {
    const variable = this.syntax.variableOf(node);
    const [definition] = variable?.defs ?? [];
    if (definition?.type === "ClassName") return definition.node as unknown as Class;

    const value = (variable && this.syntax.initializerOf(variable)) ?? node;
    return value.type === "ClassExpression" ? (value as Class) : undefined;
  }

  resolveClassName(node: Node): string {
    const definition = this.resolveClass(node);
    return definition ? className(definition) : identifierName(node as AnyNode);
  }

  membersOf(family: string): string[] {
    return [...this.superclasses.keys()].filter((name) => this.familyOf(name) === family);
  }

  /** Resolves a `this` to its family. */
  ownerOf(node: Node): { readonly owner: string; readonly root: string; readonly inConstructor: boolean } | undefined {
    let ancestor = this.syntax.parentOf(node);
    while (ancestor && !thisBinders.has(ancestor.type)) ancestor = this.syntax.parentOf(ancestor);

    const member = ancestor?.type === "FunctionExpression" ? this.syntax.parentOf(ancestor) : ancestor;
    if (member?.type !== "MethodDefinition" && member?.type !== "PropertyDefinition") return undefined;

    const owner = this.syntax.parentOf(this.syntax.requireParent(member)) as Class;
    const inConstructor = member.type === "MethodDefinition" && member.kind === "constructor";
    const root = this.rootOf(className(owner));
    return member.static ? undefined : { owner: this.familyOf(root), root, inConstructor };
  }
}

/**
 * A class's source name. If the bundler renames the class, it keeps that name in the first static block. That block
 * isn't always the first member: a constructor with parameter properties comes before it.
 */
export function className(definition: Class): string {
  const statement = definition.body.body.find((member) => member.type === "StaticBlock")?.body[0];
  const call = statement?.type === "ExpressionStatement" ? statement.expression : undefined;
  const isNaming = call?.type === "CallExpression" && identifierName(call.callee as AnyNode) === "__name";
  const name = isNaming ? call.arguments[1] : undefined;
  return name?.type === "Literal" ? String(name.value) : (definition.id?.name ?? "");
}
