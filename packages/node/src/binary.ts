// Finds the program to run.

import { accessSync, constants, existsSync, readFileSync, realpathSync, statSync } from "node:fs";
import { delimiter, dirname, join, resolve, sep } from "node:path";

const PLATFORM = `${process.platform}-${process.arch}`;
const PROGRAM = process.platform === "win32" ? "bellwether.exe" : "bellwether";
const INCLUDED = join(__dirname, "..", "bin", PROGRAM);
const COMMAND = join(__dirname, "command.js");
const DEPENDENCY = dependency();

/** The binary in this package, or else the one in its optional dependency for this platform. */
export const PACKAGED = existsSync(INCLUDED) ? INCLUDED : binaryOf(DEPENDENCY);

export const NO_BINARY = DEPENDENCY
  ? `the binary is in the optional dependency ${DEPENDENCY}, which is not installed, and the PATH has none: ` +
    "install again with optional dependencies, or name a binary in BELLWETHER_BINARY"
  : `this package has no binary for ${PLATFORM}, and the PATH has none: ` +
    "build it with `cargo install --locked --path CLONE`, or name it in BELLWETHER_BINARY";

/** BELLWETHER_BINARY, else the packaged binary, else the one on the PATH. */
export function findBinary(): string | undefined {
  const named = process.env.BELLWETHER_BINARY;
  if (named === "bellwether") return onPath() ?? PACKAGED;
  return named && !isOwnCommand(named) ? named : (PACKAGED ?? onPath());
}

/** The name of the package with this platform's binary. Only the package of a release depends on one. */
function dependency(): string | undefined {
  try {
    const text = readFileSync(join(__dirname, "..", "package.json"), "utf8");
    const { name, optionalDependencies } = JSON.parse(text) as { name: string; optionalDependencies?: object };
    return Object.keys(optionalDependencies ?? {}).find((other) => other === `${name}-${PLATFORM}`);
  } catch {
    // A bundler has moved this file.
    return undefined;
  }
}

function binaryOf(name: string | undefined): string | undefined {
  try {
    return name && join(dirname(require.resolve(`${name}/package.json`)), "bin", PROGRAM);
  } catch {
    return undefined;
  }
}

function onPath(): string | undefined {
  const paths = (process.env.PATH ?? "").split(delimiter).map((folder) => resolve(folder, PROGRAM));
  return paths.find((path) => isProgram(path) && !isOwnCommand(path));
}

/** Unless this package includes the binary, its command only runs another program, so it must not find itself. */
function isOwnCommand(path: string): boolean {
  if (existsSync(INCLUDED) || !existsSync(path)) return false;
  // npm installs a link to the command, and pnpm a script. On Windows both install several scripts.
  const script = resolve(path).replace(/\.(cmd|ps1)$/i, "");
  return realpathSync(path) === COMMAND || script.endsWith(["", "node_modules", ".bin", "bellwether"].join(sep));
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
