/**
 * Collects the declarations that the package's exports refer to into one file, so that its types need no other package.
 */
import { readdirSync, readFileSync } from "node:fs";
import ts from "typescript";

/** The files that declare public types. A name must be unique among them. */
const sources = [
  ...readdirSync("src").flatMap((name) => (name.endsWith(".ts") ? `src/${name}` : [])),
  "src/standalone/cannot-check-error.ts",
  "../grading-core/src/requirements/observer.ts",
  ...["context", "message", "node", "plain"].map((name) => `../harness/src/nodes/${name}.ts`),
  ...["isolation", "linearizability"].map((name) => `../properties/src/${name}/history.ts`),
];

function readDeclarations(fileName: string): readonly ts.Statement[] {
  const { outputText } = ts.transpileDeclaration(readFileSync(fileName, "utf8"), { fileName });
  return ts.createSourceFile("types.d.ts", outputText, ts.ScriptTarget.Latest, true).statements;
}

function nameOf(statement: ts.Statement): string | undefined {
  const declaration = ts.isVariableStatement(statement) ? statement.declarationList.declarations[0] : statement;
  return ts.getNameOfDeclaration(declaration as ts.Declaration)?.getText();
}

/** The names that a declaration refers to, or that a list of exports names. */
function listReferences(node: ts.Node): string[] {
  if (ts.isExportSpecifier(node)) return [node.name.text];

  const references = node.getChildren().flatMap(listReferences);
  if (ts.isTypeReferenceNode(node)) return [node.typeName.getText(), ...references];
  const hasName = ts.isExpressionWithTypeArguments(node) || ts.isComputedPropertyName(node);
  return hasName ? [node.expression.getText(), ...references] : references;
}

export function bundleTypes(): string {
  const declarations = sources.flatMap(readDeclarations);
  const exported = readDeclarations("src/index.ts").flatMap(listReferences);

  const needed = new Set(exported);
  const texts: string[] = [];
  // A worklist: iterating a Set also visits what is added meanwhile.
  for (const name of needed)
    for (const declaration of declarations.filter((statement) => nameOf(statement) === name)) {
      for (const reference of listReferences(declaration)) needed.add(reference);
      const comment = ts.getJSDocCommentsAndTags(declaration).at(-1)?.getText() ?? "";
      texts.push(`${comment}\n${declaration.getText().replace(/^export /, "")}`);
    }

  return `${texts.join("\n").replaceAll("@workbook/harness", "@workbook/checker")}\nexport { ${exported.join(", ")} };\n`;
}
