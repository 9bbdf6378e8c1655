/** Refuses an option for the whole class beside `--student`, where it would look as if it were for that student. */
import { quoteForShell } from "@workbook/launcher/internal/paths";
import type { Command, Option } from "commander";

const classFlags = ["--worth", "--late", "--late-cap", "--column", "--remove-task"];
const studentFlags = [
  "--due",
  "--points",
  "--adjust",
  "--reason",
  "--comment",
  "--handed-in",
  "--withdraw",
  "--accept",
];
const keepFlags = ["--keep-grades", "--no-keep-grades"];

/** @throws Error that splits the command in two */
export function requireOneScope(command: Command): void {
  const { student } = command.opts<{ student?: string }>();
  const given = command.options.filter((option) => isGiven(option, command));
  const forClass = given.filter(({ long = "" }) => classFlags.includes(long));
  if (student === undefined || forClass.length === 0) return;

  const [dir = "", ...files] = command.args;
  const forStudent = given.filter(({ long = "" }) => [...studentFlags, ...keepFlags].includes(long));
  const classOptions = given.filter((option) => option.long !== "--student" && !forStudent.includes(option));
  const studentOptions = given.filter((option) => !forClass.includes(option));
  const format = (paths: readonly string[], options: readonly Option[]) => {
    const words = [...paths, ...options.flatMap((option) => toWords(option, command))];
    return `  npm run class -- ${words.map((word) => quoteForShell(word)).join(" ")}`;
  };

  const flags = forClass.map(({ long }) => long).join(" and ");
  const saysNothingElse = forStudent.length + files.length === 0;
  const lines = [
    `${flags} would apply to the whole class, not only to ${student}, so nothing was changed. For the whole class, run:`,
    format([dir], classOptions),
    saysNothingElse
      ? `For ${student} alone, give an extension, or set the grade with --points:`
      : `For ${student}, run:`,
    format([dir, ...files], studentOptions) + (saysNothingElse ? " --due DATE" : ""),
  ];
  throw new Error(lines.join("\n"));
}

/** `--keep-grades` and `--no-keep-grades` share one value. */
function isGiven(option: Option, command: Command): boolean {
  const name = option.attributeName();
  return command.getOptionValueSource(name) === "cli" && option.negate === (command.getOptionValue(name) === false);
}

function toWords(option: Option, command: Command): string[] {
  const value: unknown = command.getOptionValue(option.attributeName());
  const values = typeof value === "boolean" ? [] : [value].flat().map(String);
  return [option.long ?? "", ...values];
}
