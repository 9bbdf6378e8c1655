/** Locates PostgreSQL's binaries. */
import { existsSync, readdirSync, realpathSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";

/** The folder of `initdb` and `postgres`, or undefined when there is none in the usual places. */
export function findPostgres(): string | undefined {
  return [...searchPath(), ...listInstallFolders()].find(
    (folder) => hasProgram(folder, "initdb") && hasProgram(folder, "postgres"),
  );
}

/** Instructions for a machine without PostgreSQL. */
export const howToInstall = [
  "PostgreSQL was not found: initdb and postgres aren't on your PATH or in the usual locations.",
  "  Debian, Ubuntu  sudo apt-get install postgresql",
  "  macOS           brew install postgresql",
  "  Windows         https://www.postgresql.org/download/windows/, then add its bin folder to PATH",
  "No server needs to be running: this command starts its own.",
].join("\n");

/** Searches PATH. Symlinks are resolved, because the other binaries need not be next to a link to `initdb`. */
function searchPath(): string[] {
  const folders = (process.env["PATH"] ?? "").split(delimiter).filter((folder) => folder !== "");
  const links = folders
    .filter((folder) => hasProgram(folder, "initdb"))
    .map((folder) => join(folder, executableName("initdb")));
  return links.map((link) => dirname(realpathSync(link)));
}

/**
 * The usual install folders, newest version first. Debian and others keep one folder per version, and put none of them
 * on PATH.
 */
function listInstallFolders(): string[] {
  const programFiles = process.env["ProgramFiles"];
  const parents = [
    "/usr/lib/postgresql",
    "/opt/homebrew/opt",
    "/usr/local/opt",
    "/Applications/Postgres.app/Contents/Versions",
    ...(programFiles ? [join(programFiles, "PostgreSQL")] : []),
  ];
  return parents.flatMap((parent) => listVersions(parent).map((version) => join(parent, version, "bin")));
}

function listVersions(parent: string): string[] {
  if (!existsSync(parent)) return [];
  const numeric = new Intl.Collator("en", { numeric: true });
  return readdirSync(parent).sort((a, b) => numeric.compare(b, a));
}

function hasProgram(folder: string, program: string): boolean {
  return existsSync(join(folder, executableName(program)));
}

function executableName(program: string): string {
  return process.platform === "win32" ? `${program}.exe` : program;
}
