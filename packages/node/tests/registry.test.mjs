import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { test } from "node:test";
import { start, sweep } from "bellwether";

/** @param {import("bellwether").Broker} kafka */
async function register(kafka) {
  const request = { method: "POST", headers: { "Content-Type": "application/json" }, body: '{"schema": "\\"int\\""}' };
  return (await globalThis.fetch(`${kafka.schemaRegistryUrl}/subjects/orders-value/versions`, request)).status;
}

test("the registry takes faults and decodes records", async (t) => {
  const kafka = await start({ topics: ["orders"], schemaRegistry: true });
  t.after(() => kafka.stop());
  await kafka.fault("registry-error", { subject: "orders-value", code: 503, times: 1 });
  assert.deepEqual([await register(kafka), await register(kafka)], [503, 200]);
  const version = await globalThis.fetch(`${kafka.schemaRegistryUrl}/subjects/orders-value/versions/1`);
  const { id } = /** @type {{ id: number }} */ (await version.json());
  const header = [0, id >> 24, id >> 16, id >> 8, id];
  await kafka.produce("orders", Buffer.of(...header, 14), { key: Buffer.of(...header, 128) });
  const [record] = await kafka.records("orders");
  assert.deepEqual(record?.decodedValue, { schemaId: id, schemaType: "AVRO", text: "7", error: null });
  assert.ok(record.decodedKey?.error);
});

test("the registry is off by default", async (t) => {
  const kafka = await start();
  t.after(() => kafka.stop());
  assert.throws(() => kafka.schemaRegistryUrl, /schemaRegistry: true/);
});

test("a sweep reaches the registry", async () => {
  // A sweep that injects no fault fails.
  await sweep({ nodes: 1, schemaRegistry: true }, async (kafka) => {
    if ((await register(kafka).catch(() => 0)) !== 200) assert.equal(await register(kafka), 200);
  });
});
