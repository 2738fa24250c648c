import assert from "node:assert/strict";
import { execFileSync, execSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import process, { env, execPath, platform } from "node:process";
import { setImmediate, setTimeout } from "node:timers/promises";
import { test } from "node:test";
import { inspect } from "node:util";
import { start, StartError } from "bellwether";
import kafkajs from "kafkajs";

const timeoutMs = 60_000;
// Of 127.0.0.0/8, macOS has only the first address. Containers often lack IPv6.
const otherHost = platform === "darwin" ? "[::1]" : "127.0.0.2";

test("a client writes and reads behind the proxy", async (t) => {
  const real = await start({ topics: ["orders"], verify: true });
  const kafka = await start({ proxy: real.address });
  const client = new kafkajs.Kafka({ brokers: kafka.brokers, clientId: "shop", connectionTimeout: timeoutMs });
  const producer = client.producer();
  const consumer = client.consumer({ groupId: "readers", maxWaitTimeInMs: 50 });
  t.after(async () => {
    await Promise.all([producer.disconnect(), consumer.disconnect()]);
    await kafka.stop();
    await real.stop();
  });

  await kafka.fault("delay", { api: "Produce", clientId: "shop", ms: 1, times: 1 });
  await producer.connect();
  await producer.send({ topic: "orders", messages: [{ value: "one" }] });
  assert.equal((await kafka.faults())[0]?.struck, 1);

  const values = new Set();
  await consumer.subscribe({ topic: "orders", fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message }) => void values.add(String(message.value)) });
  await kafka.wait("stable", { group: "readers", members: 1, timeoutMs });
  await kafka.wait("consumed", { group: "readers", topic: "orders", timeoutMs });
  assert.deepEqual([...values], ["one"]);
});

test("three nodes replicate and fail over", async () => {
  const kafka = await start({ nodes: 3, topics: ["orders"] });
  await kafka.wait("in-sync", { topic: "orders", replicas: 3, timeoutMs });
  const kill = await kafka.fault("kill", { topic: "orders" });
  await kafka.wait("leader", { topic: "orders", timeoutMs });
  await kafka.clear(kill);
  await kafka.wait("ready", { node: kill.node, timeoutMs });
  await kafka.stop();
});

test("a wait does not block other calls, and a reset empties the broker", async () => {
  const kafka = await start();
  const waiting = kafka.wait("topic", { topic: "invoices", timeoutMs });
  await assert.rejects(kafka.wait("topic", { topic: "invoices", timeoutMs: 50 }), { status: 504 });
  await kafka.topic("invoices", { partitions: 2, configs: { "retention.ms": 1000 } });
  await waiting;
  await kafka.reset(["orders"]);
  const state = JSON.stringify(await kafka.state());
  assert.ok(state.includes("orders") && !state.includes("invoices"), state);
  await kafka[Symbol.asyncDispose]();
});

test("errors have the broker's text", async () => {
  const kafka = await start();
  // @ts-expect-error The field is misspelt.
  await assert.rejects(kafka.fault("count", { topik: "orders" }), { status: 400, message: /topic/ });
  await kafka.stop();
  await kafka.stop();
  await assert.rejects(kafka.clear(), /has stopped/);
});

test("a failed start says why", async () => {
  await assert.rejects(start({ configs: { "num.partitons": 2 } }), /num\.partitions/);
  await assert.rejects(start({ binary: "./missing" }), StartError);
  // Node.js refuses this one at once: on Windows because it is a script, and elsewhere because its folder is a file.
  await assert.rejects(start({ binary: "package.json/broker.cmd" }), StartError);
  // @ts-expect-error The option is misspelt.
  await assert.rejects(start({ node: 3 }), /unknown option 'node'/);
});

test("a bad verdict fails reset and stop", async (t) => {
  const usual = env.BELLWETHER_BINARY ?? "";
  env.BELLWETHER_BINARY = env.STAND_IN;
  t.after(() => (env.BELLWETHER_BINARY = usual));
  const kafka = await start({ verify: true });
  assert.ok(kafka.log().endsWith("last line\n"));
  assert.equal((await kafka.verdict()).notGuaranteed[0]?.topic, "orders");
  await assert.rejects(kafka.reset(), { name: "VerdictError", message: /"é" was lost/ });
  await assert.rejects(kafka.stop(), { name: "VerdictError" });
  await assert.rejects(kafka.state(), /has stopped/);
  assert.ok(kafka.log().endsWith("stopped cleanly\n"));
});

test("a binary of another version is refused", async () => {
  const binary = env.STAND_IN ?? "";
  await assert.rejects(start({ binary, args: ["--version-field=version=0.1.0"] }), /needs .* is version 0\.1\.0;/);
  await assert.rejects(start({ binary, args: ["--version-field="] }), /needs .* is an older build;/);
});

test("the user's addresses win", async () => {
  const configs = { listeners: `PLAINTEXT://${otherHost}:0` };
  const kafka = await start({ nodes: 2, configs, args: [`--control=${otherHost}:0`, "--test-timeouts"] });
  await kafka.stop();
  const hosts = [...kafka.brokers, kafka.control].map((address) => address.replace(/:\d+$/, ""));
  assert.deepEqual(hosts, [otherHost, otherHost, otherHost]);
});

test("what checks nothing warns once", async () => {
  /** @type {string[]} */
  const seen = [];
  process.on("warning", ({ name, message }) => name === "BellwetherWarning" && seen.push(message));
  const configs = { listeners: `PLAINTEXT://${otherHost}:0` };
  const kafka = await start({ topics: ["orders"], verify: true, configs, args: ["--listen=127.0.0.1:0"] });
  await kafka.wait("consumed", { group: "nobody", topic: "orders" });
  await kafka.clear(await kafka.fault("drop", { topic: "cleared" }));
  await kafka.fault("drop", { topic: "judged" });
  await kafka.verdict();
  await kafka.fault("drop", { topic: "reset" });
  await kafka.reset();
  await kafka.fault("drop", { topic: "stopped" });
  await kafka.stop();
  await setImmediate();
  assert.deepEqual(
    seen.map((warning) => /--listen|nobody|cleared|judged|reset|stopped/.exec(warning)?.[0]),
    ["--listen", "nobody", "cleared", "judged", "reset", "stopped"],
  );
});

test("the command is installed", async () => {
  const command = join("node_modules", ".bin", "bellwether");
  // On Windows the command is a script, which only a shell can run.
  const kafka = await start(platform === "win32" ? {} : { binary: command });
  execSync(`${command} fault --control ${kafka.control} pause`);
  assert.equal((await kafka.faults())[0]?.kind, "pause");
  await kafka.stop();
});

test("a forgotten broker does not keep Node.js running", () => {
  execFileSync(execPath, ["-e", "require('bellwether').start()"], { timeout: timeoutMs });
});

for (const sasl of /** @type {const} */ (["SCRAM-SHA-512", "OAUTHBEARER"])) {
  test(`a client logs in over TLS with ${sasl}`, async (t) => {
    const kafka = await start({ topics: ["orders"], tls: true, sasl, users: { admin: "secret", app: 'se"cret: 2\\' } });
    const logLevel = kafkajs.logLevel.NOTHING;
    const producer = new kafkajs.Kafka({ ...kafka.kafkaJSConfig("app"), connectionTimeout: timeoutMs, logLevel }).producer();
    t.after(() => producer.disconnect().finally(() => kafka.stop()));
    const send = () => producer.send({ topic: "orders", messages: [{ value: "one" }] });

    await producer.connect();
    await send();
    const acl = (await kafka.acls()).find(({ operation }) => operation === "Write");
    assert.deepEqual([acl?.principal, acl?.resourceType, acl?.name], ["User:app", "Topic", "orders"]);
    await kafka.fault("withdraw-permission", { user: "app", topic: "orders", operation: "Write" });
    await assert.rejects(send, { type: "TOPIC_AUTHORIZATION_FAILED" });
    assert.doesNotMatch(inspect(kafka, { showHidden: true, depth: null }), /secret/);
  });
}

test("the settings for librdkafka have the first user and certificates that end with the broker", async () => {
  const kafka = await start({ tls: true, sasl: "PLAIN", users: { app: "one", other: "two" } });
  assert.deepEqual(kafka.librdkafkaConfig(), {
    "bootstrap.servers": kafka.address,
    "security.protocol": "sasl_ssl",
    "ssl.ca.location": join(String(kafka.certificates), "ca.pem"),
    "sasl.mechanism": "PLAIN",
    "sasl.username": "app",
    "sasl.password": "one",
  });
  assert.throws(() => kafka.librdkafkaConfig("nobody"), /no user 'nobody'/);
  await kafka.stop();
  assert.equal(existsSync(String(kafka.certificates)), false);
});

test("a client's settings name the listener that fits", async (t) => {
  /** @param {string} firstProtocol */
  const twoListeners = (firstProtocol) => ({
    listeners: "FIRST://127.0.0.1:0,SECOND://127.0.0.1:0",
    "listener.security.protocol.map": `FIRST:${firstProtocol},SECOND:SASL_PLAINTEXT`,
    "inter.broker.listener.name": "FIRST",
  });
  const kafka = await start({ configs: twoListeners("PLAINTEXT"), sasl: "PLAIN", users: { app: "secret" } });
  const unfit = await start({ configs: twoListeners("SSL"), tls: true, sasl: "PLAIN", users: { app: "secret" } });
  t.after(() => Promise.all([kafka.stop(), unfit.stop()]));
  assert.deepEqual(kafka.kafkaJSConfig().brokers, kafka.listeners.SECOND);
  assert.deepEqual([kafka.librdkafkaConfig()["bootstrap.servers"]], kafka.listeners.SECOND);
  assert.throws(() => unfit.kafkaJSConfig(), /imply SASL_SSL, but no listener has that protocol: FIRST has/);
});

test("seeded records are found by key and text", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "bellwether-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const seedFile = join(folder, "seed.yaml");
  const records = "[{key: a&b, value: paid in full}, {key: a&b, value: open}, {key: a&bc, value: paid in full}]";
  writeFileSync(seedFile, `topics: [{name: orders, records: ${records}}]`);
  const kafka = await start({ seedFile });
  t.after(() => kafka.stop());
  const found = await kafka.records("orders", { count: 1, key: "a&b", contains: "d in f" });
  assert.deepEqual(found.map(({ offset }) => offset), [0]);
});

// Without the variable of this runner, the tests that fail on purpose print their own results.
const ownRunner = { ...env, NODE_TEST_CONTEXT: undefined };

for (const way of ["hook", "wrapper"]) {
  test(`a test that times out shows the report, with the ${way}`, () => {
    const { stdout, stderr } = spawnSync(execPath, ["timed-out.mjs", way], { env: ownRunner, encoding: "utf8" });
    assert.match(stdout, /timed out after/);
    assert.match(stdout + stderr, /Kafka report:[^]*fault 1: drop/);
    assert.equal((stdout + stderr).split("Kafka report:").length, 2);
  });
}

test("BELLWETHER_KEEP keeps the broker as it is until Ctrl-C", async (t) => {
  const run = spawn(execPath, ["timed-out.mjs", "hook"], { env: { ...ownRunner, BELLWETHER_KEEP: "1" } });
  const ended = once(run, "exit");
  t.after(() => run.kill("SIGKILL"));
  const shown = String(await Promise.race([once(run.stderr, "data"), ended]));
  const [, page] = /Kafka report:[^]*(http:\S+) until/.exec(shown) ?? assert.fail(shown);
  await setTimeout(200);
  assert.match(await (await globalThis.fetch(`${page}faults`)).text(), /invoices/);
  run.kill("SIGINT");
  assert.deepEqual(await ended, [null, "SIGINT"]);
});

test("a proxy with a login gets a token", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "bellwether-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const login = join(folder, "login.properties");
  writeFileSync(
    login,
    "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.username=app\nsasl.password=secret\n",
  );
  const real = await start({ topics: ["orders"], sasl: "PLAIN", users: { app: "secret" } });
  const kafka = await start({ proxy: real.address, args: [`--command-config=${login}`] });
  assert.deepEqual(await kafka.records("orders"), []);
  assert.equal((await globalThis.fetch(`http://${kafka.control}/records?topic=orders&partition=0`)).status, 401);
  await kafka.stop();
  await real.stop();
});

test("calls carry the control token", async (t) => {
  t.after(() => delete env.BELLWETHER_CONTROL_TOKEN);
  env.BELLWETHER_CONTROL_TOKEN = " secret\n";
  const kafka = await start();
  assert.deepEqual(await kafka.faults(), []);
  assert.equal((await globalThis.fetch(`http://${kafka.control}/faults`)).status, 401);
  assert.deepEqual(kafka.kafkaJSConfig(), { brokers: kafka.brokers });
  await kafka.stop();
  env.BELLWETHER_CONTROL_TOKEN = "sec\nret";
  await assert.rejects(start(), { message: "BELLWETHER_CONTROL_TOKEN must be printable ASCII" });
});
