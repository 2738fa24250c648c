import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { randomUUID } from "node:crypto";
import { env } from "node:process";
import { test } from "node:test";
import { point, start, sweep, SweepError } from "bellwether";
import { point as pointAlone } from "bellwether/point";
import kafkajs from "kafkajs";

const options = { topics: ["orders"] };

/**
 * Writes one record without idempotence, and returns the number of its copies.
 * @param {import("bellwether").Broker} kafka
 */
async function write(kafka) {
  const quiet = { logLevel: kafkajs.logLevel.NOTHING, retry: { initialRetryTime: 10, retries: 20 } };
  const client = new kafkajs.Kafka({ brokers: kafka.brokers, clientId: "shop", connectionTimeout: 60_000, ...quiet });
  const producer = client.producer();
  await producer.connect();
  await producer.send({ topic: "orders", messages: [{ key: "k", value: "one" }] }).catch(() => undefined);
  await producer.disconnect();
  return (await kafka.records("orders")).length;
}

test("a sweep fails only the test that a fault breaks", async (t) => {
  const info = t.mock.method(globalThis.console, "info", () => undefined);
  await sweep({ topics: ["orders", "stamps"], expect: { stamps: "exactly-once" }, ignore: ["stamp"] }, async (kafka) => {
    await kafka.produce("stamps", JSON.stringify({ stamp: randomUUID() }));
    assert.ok((await write(kafka)) <= 2);
  });
  assert.match(String(info.mock.calls[0]?.arguments[0]), /not tried: .*\d+ schedules in/s);
  const failed = sweep(options, async (kafka) => assert.ok((await write(kafka)) <= 1, "too many"));
  await assert.rejects(failed, SweepError);
  await assert.rejects(failed, /1st Produce to orders .* its response was lost:\n.*too many/);
});

test("a sweep that only writes input fails", async () => {
  await assert.rejects(sweep({ ...options, inputs: ["orders"] }, write), SweepError);
});

test("a failed test shows the report, and the verdict names the record", async (t) => {
  const kafka = await start({ ...options, verify: true });
  t.after(() => kafka.stop());
  await kafka.fault("drop", { api: "Produce", when: "after", times: 1 });
  const failed = kafka.explain(async () => assert.equal(await write(kafka), 1));
  await assert.rejects(failed, /Kafka report:\n[^]*fault 1: drop[^]*shop: Produce orders-0@0/);
  const [found] = await kafka.application();
  assert.deepEqual([found?.kind, found?.clientId, found?.offset, found?.key], ["appended-twice", "shop", 1, "k"]);
  assert.deepEqual((await kafka.verdict()).application, [found]);
  assert.ok((await kafka.requests()).some((request) => request.fault === 1));
});

test("records are written and read without a client", async (t) => {
  const kafka = await start({ topics: ["orders:2"] });
  t.after(() => kafka.stop());
  const [read, binary] = [kafka.records("orders", { count: 3, timeoutMs: 60_000 }), Buffer.of(255, 0)];
  await kafka.produce("orders", binary, { partition: 1, headers: { type: binary } });
  await kafka.produce("orders", ["é", null], { partition: 1, key: "k", headers: [{ key: "via", value: null }] });
  const found = (await read).map(({ partition, key, value }) => [partition, key?.toString(), value]);
  assert.deepEqual(found, [[1, undefined, binary], [1, "k", Buffer.from("é")], [1, "k", null]]);
  const via = [{ key: "via", value: null }];
  assert.deepEqual((await read).map(({ headers }) => headers), [[{ key: "type", value: binary }], via, via]);
});

test("a point goes to the control address with the token, if there is one", async (t) => {
  t.after(() => delete env.BELLWETHER_CONTROL);
  assert.equal(pointAlone, point);
  delete env.BELLWETHER_CONTROL;
  await point("");
  env.BELLWETHER_CONTROL_TOKEN = " secret\n";
  const kafka = await start();
  env.BELLWETHER_CONTROL = kafka.control;
  await point('"stored" é');
  await assert.rejects(point(""), { name: "ControlError", message: /name/ });
  delete env.BELLWETHER_CONTROL_TOKEN;
  await assert.rejects(point("stored"), { status: 401 });
  await kafka.stop();
  await assert.rejects(point("stored"), /BELLWETHER_CONTROL=.* did not respond/);
});
