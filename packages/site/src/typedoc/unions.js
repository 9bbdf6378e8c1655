/**
 * Reads the members of a union of object types, for the theme that lists them and the validation that checks their
 * comments.
 */

/** The fields that an object type declares inline, also as part of an intersection. */
export function listFields(type) {
  return type.type === "intersection" ? type.types.flatMap(listFields) : (type.declaration?.children ?? []);
}

/** The field whose literal values tell a member of a union from the others, such as `kind`. */
export function findDiscriminant(type) {
  const isLiteral = (value) => value?.type === "literal";
  const fields = listFields(type);
  return (
    fields.find((field) => isLiteral(field.type)) ??
    fields.find((field) => field.type?.type === "union" && field.type.types.every(isLiteral))
  );
}

/**
 * Each member with its label, its summary, and the fields other than its discriminant. A union that's inferred from a
 * zod schema has no comments on its members, so the comment on the discriminant stands in.
 */
export function listMembers({ types, elementSummaries = [] }) {
  return types.map((type, index) => {
    const discriminant = findDiscriminant(type);
    const ownSummary = elementSummaries[index] ?? [];
    return {
      discriminant,
      label: discriminant ? `${discriminant.name}: ${discriminant.type}` : `${type}`,
      summary: ownSummary.length > 0 ? ownSummary : (discriminant?.comment?.summary ?? []),
      fields: listFields(type).filter((field) => field !== discriminant),
    };
  });
}
