#!/usr/bin/env node
// The command `bellwether` of a package that does not include the binary. Otherwise the command is the binary itself.

import { spawn } from "node:child_process";
import { constants } from "node:os";

import { findBinary, NO_BINARY, PACKAGED } from "./binary.js";

/** Set for the binary. If the command sees it, the "binary" was a wrapper of the command, as Yarn makes one. */
const LAUNCHED = "BELLWETHER_LAUNCHED";

function fail(message: string): never {
  console.error(`error: ${message}`);
  process.exit(2);
}

const binary = (process.env[LAUNCHED] ? PACKAGED : findBinary()) ?? fail(NO_BINARY);
const child = spawn(binary, process.argv.slice(2), { stdio: "inherit", env: { ...process.env, [LAUNCHED]: "1" } });
for (const signal of ["SIGHUP", "SIGINT", "SIGTERM"] as const) {
  // On Windows the console signals the binary too, and `kill` would not let it stop cleanly.
  process.on(signal, () => process.platform === "win32" || child.kill(signal));
}
child.on("error", (error) => fail(`cannot run ${binary}: ${error.message}`));
child.on("exit", (code, signal) => process.exit(signal ? 128 + constants.signals[signal] : code));
