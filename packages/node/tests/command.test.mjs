// The command of an install from git, which has no binary. These tests remove the binary from a copy of the package.

import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { chmodSync, cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { env, execPath } from "node:process";
import { after, test } from "node:test";

const installed = realpathSync("node_modules/bellwether");
const binary = resolve(env.BELLWETHER_BINARY || join(installed, "bin/bellwether"));
const folder = mkdtempSync(join(tmpdir(), "bellwether-"));
after(() => rmSync(folder, { recursive: true }));
cpSync(join(installed, "dist"), join(folder, "dist"), { recursive: true });
chmodSync(join(folder, "dist/command.js"), 0o755);
const command = link("own/bellwether", join(folder, "dist/command.js"));
link("own/node", execPath);
const other = link("other/bellwether", binary);

/** @type {(name: string, target: string) => string} */
function link(name, target) {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  symlinkSync(target, path);
  return path;
}

test("it passes on signals and exit codes, and skips itself on the PATH", async () => {
  const options = { env: { PATH: `${dirname(command)}:${dirname(other)}` } };
  assert.equal(spawnSync(command, ["broker", "--nodes=0"], options).status, 2);
  const broker = spawn(command, ["broker", "--embedded"], options);
  assert.match(String(await once(broker.stdout, "data")), /^ready /);
  broker.kill();
  assert.deepEqual(await once(broker, "close"), [0, null]);
});

test("it runs BELLWETHER_BINARY, and says how to get a binary if there is none", () => {
  const run = (BELLWETHER_BINARY = "") =>
    spawnSync(command, ["--version"], { env: { PATH: dirname(command), BELLWETHER_BINARY }, encoding: "utf8" });
  assert.match(run(binary).stdout, /^bellwether \d/);
  for (const { status, stderr } of [run(), run(command)]) {
    assert.equal(status, 2);
    assert.match(stderr, /cargo install/);
  }
});
