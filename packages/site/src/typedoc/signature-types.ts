/** Walks what a declaration shows its readers. */
import { type DeclarationReflection, makeRecursiveVisitor, type ReferenceType, type Reflection } from "typedoc";

export function isHidden({ flags, comment }: Reflection): boolean {
  return flags.isPrivate || (["@internal", "@hidden"] as const).some((tag) => comment?.hasModifier(tag));
}

/** An item's visible members, signatures and parameters at any depth, and the project's own types that they name. */
export function walkSignatures(item: Reflection): { parts: Set<Reflection>; references: ReferenceType[] } {
  const parts = new Set([item]);
  const references: ReferenceType[] = [];
  const add = (part: Reflection) => {
    if (!isHidden(part)) parts.add(part);
  };
  const visitor = makeRecursiveVisitor({
    reflection: ({ declaration }) => add(declaration),
    reference(type) {
      if (!type.refersToTypeParameter && type.package?.startsWith("@workbook/")) references.push(type);
    },
  });

  for (const part of parts) {
    part.traverse(add);
    const { type, extendedTypes = [], implementedTypes = [] } = part as Partial<DeclarationReflection>;
    for (const shown of [type, ...extendedTypes, ...implementedTypes]) shown?.visit(visitor);
  }
  return { parts, references };
}
