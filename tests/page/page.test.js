// Uses the page in Chromium. If SCREENSHOTS names a directory, a picture of each view is left there.

import assert from "node:assert/strict";
import { join } from "node:path";
import { after, test } from "node:test";
import axe from "axe-core";
import { follow, launch, open, press, row, see, start } from "./harness.js";

/** @typedef {import("playwright-core").Page} Page */

const browser = await launch();
after(() => browser.close());

/**
 * Checks a view for accessibility and overflow: light, dark and narrow.
 * @param {Page} page
 * @param {string} name
 */
async function inspect(page, name) {
  await page.evaluate(axe.source);
  for (const look of ["narrow", "dark", "light"]) {
    await page.setViewportSize({ width: look === "narrow" ? 375 : 1366, height: 900 });
    await page.emulateMedia({ colorScheme: look === "dark" ? "dark" : "light" });
    if (process.env.SCREENSHOTS) await page.screenshot({ path: join(process.env.SCREENSHOTS, `${name}-${look}.png`) });
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name} overflows`);
    if (look === "narrow") continue;
    /** @type {import("axe-core").AxeResults} */
    const { violations } = await page.evaluate("axe.run({ preload: false, resultTypes: ['violations'] })");
    assert.deepEqual(
      violations.map(({ id, nodes }) => `${name}, ${look}: ${id} in ${nodes[0]?.html}`),
      [],
    );
  }
}

test("each view shows the cluster, and its buttons take effect", async (t) => {
  const cluster = await start(t, "broker --nodes 3 --verify --topic orders:6 --topic payments:3");
  await cluster.produce("checkout", "orders", [
    { key: "order-1", value: '{"item":"bell","quantity":2}', headers: { trace: "7f3a" } },
    { key: "order-2", value: Buffer.from([0, 1, 255]) },
    { key: "order-1", value: null },
    { value: "A long value. ".repeat(1000) },
  ]);
  await cluster.joinGroup("billing-1", "billing", "orders");
  const state = () => cluster.call("/state");
  const page = await open(t, browser, cluster.url);

  await follow(page, "billing");
  await see(row(page, "billing-1"), "orders 0–5");
  assert.deepEqual(await row(page, "Partition 0").getByRole("cell").allInnerTexts(), [
    "orders",
    "Partition 0",
    "1",
    "3",
  ]);
  await inspect(page, "group");
  const [group] = (await state()).groups;
  await press(page, "End session");
  await see(page, "Ended the member's session.");
  await page.getByText(group.members[0].id).waitFor({ state: "detached" });
  await press(page, "Move coordinator");
  await see(page, "Moved the coordinator.");
  await see(page.locator(".facts"), new RegExp(`Broker [^${group.coordinator}]`));

  await follow(page, "Partition 0");
  await see(row(page, '"item":"bell"'), "trace: 7f3a");
  await inspect(page, "records");

  await follow(page, "orders");
  const leader = async () => (await state()).topics.at(-2).partitions[0].leader;
  const before = await leader();
  await press(row(page, "Partition 0"), "Move leader");
  await see(page, "Moved the leader");
  assert.notEqual(await leader(), before);

  await follow(page, "Cluster");
  await press(row(page, "Broker 3"), "Stop");
  await see(row(page, "Broker 3"), "down");
  await see(page, "6 under-replicated");
  await inspect(page, "cluster");
  await page.goBack();
  await see(page, "High watermark");
  await inspect(page, "topic");
  await page.getByRole("button", { name: "Clear fault" }).click();
  await see(page.locator(".facts"), "in sync");

  await follow(page, "Verdict");
  await see(page, "guarantees kept");
  await inspect(page, "verdict");
});

test("records are searched, sought and written, and a group is rewound", async (t) => {
  const cluster = await start(t, "broker --verify --topic orders:2");
  const values = ['{"item":"bell","sizes":[1,2]}', "<b>tea</b>", "cake"];
  await cluster.call("/records", { topic: "orders", records: values.map((value, i) => ({ value, partition: i % 2 })) });
  await cluster.call("/offsets", { group: "billing", topic: "orders", to: "latest" });
  const page = await open(t, browser, `${cluster.url}/?topic=orders`);
  await see(row(page, "cleanup.policy"), "delete");

  await follow(page, "Records of all partitions");
  await see(page, "<b>tea</b>");
  await page.getByText("JSON, 29 bytes").click();
  await see(page, /"sizes": \[/);
  await page.getByLabel("Key", { exact: true }).fill("k");
  await page.getByLabel("Value", { exact: true }).fill("pie");
  await press(page, "Write");
  await row(page, "pie").waitFor();
  await inspect(page, "all-records");
  await page.getByLabel("From offset").fill("1");
  await row(page, "tea").waitFor({ state: "detached" });
  await page.getByLabel("Filter records").fill("cake");
  await row(page, "pie").waitFor({ state: "detached" });
  await row(page, "cake").waitFor();

  await page.goto(`${cluster.url}/?group=billing`);
  await press(page, "Reset offsets");
  await see(page, "Reset the offsets.");
  assert.equal((await cluster.call("/state")).groups[0].lag, 4);

  await cluster.call("/faults", { kind: "drop", api: "Produce", when: "after", times: 1 });
  await cluster.produce("checkout", "orders", [{ key: "order-7", value: "soup" }]);
  await follow(page, "Verdict");
  await see(row(page, "appended-twice"), "order-7");
  await inspect(page, "application");
});

test("each button of a broker posts a fault that is accepted", async (t) => {
  const cluster = await start(t, "broker --nodes 3");
  const page = await open(t, browser, `${cluster.url}/?node=3`);
  await inspect(page, "broker");
  const actions = page.getByRole("region", { name: "Actions" });
  const labels = await actions.getByRole("button").allInnerTexts();
  assert.ok(labels.includes("Fill disk"));
  for (const sequence of [["Pause", "Resume", "Kill", "Start"], ...labels.map((label) => [label])]) {
    for (const label of sequence) {
      await press(actions, label);
      assert.match(await page.locator("#outcome:is(.good, .bad)").innerText(), /^Applied/, label);
    }
    await cluster.call("/reset", {});
    await page.reload();
  }
  await press(page, "1 hour");
  await see(page, "Jumped 1 hour ahead.");
});

test("the form adds request faults, also behind the proxy", async (t) => {
  const cluster = await start(t, "broker --topic orders");
  const proxy = await start(t, `proxy --bootstrap ${cluster.bootstrap}`);
  const page = await open(t, browser, `${proxy.url}/?view=requests`);
  await see(page, "No requests yet");
  await page.getByLabel("Error", { exact: true }).fill("NOT_ENOUGH_REPLICAS");
  await page.getByLabel("Times").fill("2");
  await page.getByLabel("API").fill("Prodce");
  await page.keyboard.press("Enter");
  await see(page, /Failed.*Produce/);
  await page.getByLabel("API").fill("Produce");
  await page.keyboard.press("Enter");
  await see(page, "Added the fault.");
  await see(page, "applied 0");
  await proxy.produce("checkout", "orders", [{ value: "1" }]);
  await see(page, "applied 2");
  await see(row(page, "NOT_ENOUGH_REPLICAS"), "checkout");
  await inspect(page, "requests");

  for (const kind of ["delay", "throttle", "drop", "hang", "count"]) {
    await page.getByLabel(/^Action/).selectOption(kind);
    await press(page, "Add fault");
    await see(page.locator("#faults"), kind);
  }
  await press(page, "Clear all");
  await see(page, "No faults");
});

test("the form adds faults on the Schema Registry", async (t) => {
  const cluster = await start(t, "broker --schema-registry 0");
  const page = await open(t, browser, cluster.url);
  // The registry's faults lack this field, so the form must not send it.
  await page.getByLabel("Client id").fill("shop");
  for (const kind of ["registry-error", "registry-delay", "registry-drop"]) {
    await page.getByLabel(/^Action/).selectOption(kind);
    await page.getByLabel("Subject").fill(`for-${kind}`);
    await press(page, "Add fault");
    await see(page.locator("#faults"), `subject=for-${kind}`);
  }
});

test("what clients wrote stays text", async (t) => {
  const markup = `"'></code></title><img class=planted src=x onerror=alert(1)><script class=planted>alert(1)</script>&amp;#`;
  const cluster = await start(t, "broker --topic orders");
  await cluster.produce(markup, "orders", [{ key: markup, value: markup, headers: { [markup]: markup } }]);
  await cluster.joinGroup(markup, markup, "orders");
  await cluster.call("/faults", { kind: "count", client_id: markup });
  const page = await open(t, browser, `${cluster.url}/?view=verdict`);
  for (const [link, title] of Object.entries({
    Requests: "Recent",
    Cluster: "Cluster",
    [markup]: "Group",
    "Partition 0": "Partition",
  })) {
    for (const load of [() => follow(page, link), () => page.reload()]) {
      await load();
      await see(page.locator("h1"), title);
      assert.equal(await page.locator(".planted").count(), 0);
      await see(page.locator("main"), markup);
      await see(page.locator("#faults"), markup);
    }
  }
  await inspect(page, "markup");
  await assert.rejects(page.addScriptTag({ content: "document.title = 'inline'" }), /Content Security Policy/);
});

test("a refresh keeps focus, input and selection", async (t) => {
  const cluster = await start(t, "broker --topic t-9");
  const page = await open(t, browser, cluster.url);
  /** @param {string} name */
  const create = (name) => cluster.call("/topics", { name });
  await page.getByLabel("Client id").fill("half typed");
  await page.getByLabel("Filter topics").pressSequentially("t");
  await create("t-8");
  await see(page, "t-8");
  await page.keyboard.type("-");
  assert.equal(await page.getByLabel("Filter topics").inputValue(), "t-");

  await page.getByRole("link", { name: "t-9" }).focus();
  await create("t-7");
  await see(page, "t-7");
  assert.equal(await page.locator(":focus").innerText(), "t-9");

  await press(page, "Freeze");
  await see(page, "Frozen");
  await press(page, "Freeze");
  await page.getByText("t-9").selectText();
  await see(page, "Text selected");
  await create("t-6");
  await page.waitForTimeout(2500); // Long enough for two refreshes, which must not happen.
  assert.equal(await page.getByText("t-6").count(), 0);
  assert.equal(await page.evaluate(() => String(getSelection())), "t-9");
  await page.locator("h1").click();
  await see(page, "t-6");
  assert.equal(await page.getByLabel("Client id").inputValue(), "half typed");
});

test("thousands of partitions, then a reset, then no server", async (t) => {
  const cluster = await start(t, "broker");
  await cluster.call("/topics", { name: "wide", partitions: 3000 });
  const page = await open(t, browser, `${cluster.url}/?topic=wide`);
  await follow(page, "Next");
  await see(page, "Page 2 of 60");
  await page.keyboard.press("Enter");
  await see(page, "Page 3 of 60");
  assert.equal(await page.getByRole("region", { name: "Partitions", exact: true }).locator("tbody tr").count(), 50);
  await page.getByLabel("Filter partitions").fill("2999");
  await see(page, "Partition 2999");

  page.once("dialog", (dialog) => dialog.dismiss());
  await press(page, "Reset");
  assert.equal((await cluster.call("/state")).topics.at(-1).name, "wide");
  page.once("dialog", (dialog) => dialog.accept());
  await press(page, "Reset");
  await see(page, "Not found");
  await inspect(page, "missing");
  await follow(page, "Cluster");
  await see(page, "No topics yet");
  await cluster.stop();
  await see(page, "does not respond");
  await inspect(page, "offline");
});
