// Finds the program to run.

import { accessSync, constants, existsSync, realpathSync, statSync } from "node:fs";
import { delimiter, join, resolve } from "node:path";

const PACKAGED = join(__dirname, "..", "bin", "bellwether");
const COMMAND = join(__dirname, "command.js");

/** BELLWETHER_BINARY, else the packaged binary, else the one on the PATH. */
export function findBinary(): string | undefined {
  const named = process.env.BELLWETHER_BINARY;
  if (named && named !== "bellwether" && !isOwnCommand(named)) return named;
  if (!named && existsSync(PACKAGED)) return PACKAGED;
  const onPath = (process.env.PATH ?? "").split(delimiter).map((folder) => resolve(folder, "bellwether"));
  return onPath.find((path) => isProgram(path) && !isOwnCommand(path));
}

/** Without a packaged binary, this package's command only runs another program, so it must not find itself. */
function isOwnCommand(path: string): boolean {
  if (existsSync(PACKAGED) || !existsSync(path)) return false;
  // npm installs a link to the command, and pnpm a script.
  return realpathSync(path) === COMMAND || resolve(path).endsWith("/node_modules/.bin/bellwether");
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

export const NO_BINARY =
  "this package has no binary, and the PATH has none: build it with `cargo install --locked --path CLONE`, " +
  "or name it in BELLWETHER_BINARY";
