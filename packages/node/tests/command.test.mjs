// The command of a package that does not include the binary. These tests build such packages from the installed one.

import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { chmodSync, cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { arch, execPath, platform } from "node:process";
import { after, test } from "node:test";

const installed = realpathSync("node_modules/bellwether");
const binary = resolve(createRequire(import.meta.url)(join(installed, "dist/binary.js")).findBinary());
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

test("in a release it runs the binary of the optional dependency, and names the dependency if that is missing", () => {
  const modules = join(folder, "release/node_modules");
  const dependency = `@example/bellwether-${platform}-${arch}`;
  const manifest = { name: "@example/bellwether", optionalDependencies: { [dependency]: "1.0.0" } };
  cpSync(join(folder, "dist"), join(modules, "bellwether/dist"), { recursive: true });
  writeFileSync(join(modules, "bellwether/package.json"), JSON.stringify(manifest));
  const launcher = join(modules, "bellwether/dist/command.js");
  const run = (env = {}) => spawnSync(execPath, [launcher, "--version"], { env, encoding: "utf8" });
  assert.ok(run().stderr.includes(`optional dependency ${dependency}, which is not installed`));

  link(`release/node_modules/${dependency}/bin/bellwether`, binary);
  writeFileSync(join(modules, dependency, "package.json"), "{}");
  // An application under `bellwether sweep` inherits the last variable, and may run the command too.
  for (const env of [{}, { BELLWETHER_BINARY: launcher }, { BELLWETHER_BINARY: "bellwether" }, { BELLWETHER_LAUNCHED: "1" }]) {
    assert.match(run(env).stdout, /^bellwether \d/);
  }
});
