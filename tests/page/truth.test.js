// Situations in which the page could show something false, or do more than the user asked for.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { launch, open, press, row, see, start } from "./harness.js";

const browser = await launch();
after(() => browser.close());

/** A broker that is killed stays registered, so nobody takes over from it. */
const NO_FAILOVER = "-c broker.session.timeout.ms=600000 -c offsets.topic.num.partitions=1";

/**
 * Clicks twice as a person does: the page has shown the first click's result before the second comes.
 * @param {import("playwright-core").Locator} button
 * @param {() => Promise<unknown>} hasChanged
 */
async function doubleClick(button, hasChanged) {
  const { mouse } = button.page();
  await button.click();
  await hasChanged();
  await mouse.down({ clickCount: 2 });
  await mouse.up({ clickCount: 2 });
  // A call would have begun by now, and would show as a busy button until it has ended.
  await button.page().locator("[aria-busy]").waitFor({ state: "detached" });
}

test("without a leader, records and a group are waited for and not called missing", async (t) => {
  const cluster = await start(t, `broker --nodes 3 --topic orders ${NO_FAILOVER}`);
  await cluster.call("/records", { topic: "orders", value: "tea" });
  await cluster.call("/offsets", { group: "billing", topic: "orders", to: "earliest" });
  const page = await open(t, browser, `${cluster.url}/?group=biling`);
  await see(page, "Not found");

  await cluster.call("/faults", { kind: "kill", topic: "orders" });
  await page.goto(`${cluster.url}/?topic=orders&view=records`);
  await see(page, "no leader responds: 0");
  assert.equal(await page.getByText("No records to show").count(), 0);

  const { groups } = await cluster.call("/state");
  if (groups.length > 0) await cluster.call("/faults", { kind: "kill", group: "billing" });
  await page.goto(`${cluster.url}/?group=billing`);
  assert.equal(await page.getByRole("heading", { level: 1 }).innerText(), "Waiting for the cluster");
});

test("an aborted record is marked, and a partition stays in the order of its offsets", async (t) => {
  const cluster = await start(t, "broker --topic orders -c transaction.state.log.num.partitions=1");
  const producer = cluster.kafka("shop").producer({ transactionalId: "x", createPartitioner: () => () => 0 });
  await producer.connect();
  t.after(() => producer.disconnect());
  for (const value of ["kept", "dropped"]) {
    const transaction = await producer.transaction();
    await transaction.send({ topic: "orders", messages: [{ value, timestamp: String(Date.now() - 60_000) }] });
    await (value === "kept" ? transaction.commit() : transaction.abort());
  }
  const page = await open(t, browser, `${cluster.url}/?topic=orders&view=records`);
  await see(page, "abort marker");
  assert.deepEqual(await page.locator("td[data-label=Offset]").allInnerTexts(), ["3", "2", "1", "0"]);
  await see(row(page, "dropped"), "aborted");
  assert.equal(await row(page, "kept").getByText("aborted").count(), 0);
  await page.getByLabel("Filter records").fill("dropped");
  await see(page, "and found 1");
  await see(row(page, "dropped"), "aborted");
});

test("a group's lag includes the partitions that it has not read", async (t) => {
  const cluster = await start(t, "broker --topic orders:3");
  const records = Array.from({ length: 9 }, (_, i) => ({ value: "tea", partition: i % 3 }));
  await cluster.call("/records", { topic: "orders", records });
  await cluster.call("/offsets", { group: "billing", topic: "orders", partition: 0, to: "latest" });
  const page = await open(t, browser, `${cluster.url}/?group=billing`);
  assert.equal(await page.locator(".facts div", { hasText: "Lag" }).locator("dd").innerText(), "6");
});

test("a double click does one thing", async (t) => {
  const cluster = await start(t, "broker --nodes 3 --topic orders");
  const page = await open(t, browser, `${cluster.url}/?topic=orders&view=records`);
  await page.getByLabel("Value", { exact: true }).fill("tea");
  await doubleClick(page.getByRole("button", { name: "Write" }), async () => {
    await row(page, "tea").waitFor();
    await page.getByRole("button", { name: "Write" }).hover();
  });
  assert.equal((await cluster.call("/records?topic=orders&all=true")).records.length, 1);

  for (const api of ["Fetch", "Heartbeat"]) await cluster.call("/faults", { kind: "drop", api });
  const clear = page.getByRole("button", { name: /^Clear(?! all)/ });
  await clear.nth(1).waitFor();
  await doubleClick(clear.first(), async () => {
    await clear.nth(1).waitFor({ state: "detached" });
    await clear.hover();
  });
  assert.equal((await cluster.call("/faults")).faults.length, 1);

  await page.goto(`${cluster.url}/?node=3`);
  const actions = page.getByRole("region", { name: "Actions" });
  await doubleClick(actions.getByRole("button", { name: "Pause" }), async () => {
    await see(actions, "Resume");
    await actions.getByRole("button", { name: "Kill", exact: true }).hover();
  });
  assert.equal((await cluster.call("/state")).brokers[2].state, "paused");
});

test("records are found by their exact key and by an offset as the page shows it", async (t) => {
  const cluster = await start(t, "broker --topic orders");
  const records = Array.from({ length: 1300 }, (_, i) => ({ key: `k${i}`, value: "tea" }));
  await cluster.call("/records", { topic: "orders", records });
  const page = await open(t, browser, `${cluster.url}/?topic=orders&view=records`);
  await page.getByLabel("From offset").fill("1,200");
  await see(page.getByRole("row").nth(1), "k1200");
  await page.getByLabel("From offset").fill("soon");
  await see(page, "is not an offset");
  await page.getByLabel("Exact key").fill("k12");
  await see(page, "and found 1.");

  await cluster.call("/faults", { kind: "error", api: "Produce", error: "NOT_ENOUGH_REPLICAS" });
  await see(page, "A record from this form bypasses them.");
  await press(page, "Write");
  await see(page, "Wrote the record.");
});

test("lost records are counted, not their rows", async (t) => {
  const cluster = await start(t, "broker --verify --test-timeouts --topic orders");
  await cluster.produce("shop", "orders", [{ value: "a" }, { value: "b" }, { value: "c" }]);
  await cluster.call("/faults", { kind: "kill", lose_unflushed: true, for_ms: 1 });
  await cluster.call("/wait", { until: "leader", topic: "orders", timeout_ms: 60_000 });
  const page = await open(t, browser, `${cluster.url}/?view=verdict`);
  assert.equal(await page.locator(".facts div", { hasText: "Lost records" }).locator("dd").innerText(), "3");
});
