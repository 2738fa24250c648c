// Opens the pages of `check`, `guarantees`, `validate`, `conform`, `sweep` and `spec`, and the Explorer, in Chromium.
// With SCREENSHOTS=DIR, saves pictures.

import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { after, test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";
import { BELLWETHER, launch, open } from "./harness.js";

const browser = await launch();
const folder = mkdtempSync(join(tmpdir(), "reports-"));
after(() => browser.close().finally(() => rmSync(folder, { recursive: true })));

/**
 * Runs a command that writes a page, and opens the page.
 * @param {import("node:test").TestContext} t
 * @param {string[]} args
 * @param {number} status
 * @param {string} name
 */
function written(t, args, status, name, below = "") {
  const [command = "", ...rest] = args;
  const ran = spawnSync(BELLWETHER, [command, "--html", join(folder, name), ...rest], { encoding: "utf8" });
  assert.equal(ran.status, status, ran.stderr);
  return open(t, browser, pathToFileURL(join(folder, name, below)).href);
}

/**
 * @param {import("playwright-core").Page} page
 * @param {string} name
 */
async function picture(page, name) {
  if (process.env.SCREENSHOTS) await page.screenshot({ path: join(process.env.SCREENSHOTS, `${name}.png`) });
}

/**
 * The texts that reach beyond their diagram.
 * @param {import("playwright-core").Page} page
 */
function cutOff(page) {
  return page.locator("svg.diagram text").evaluateAll((texts) => {
    const outside = (/** @type {Element} */ text) => {
      const [own, all] = [text, text.closest("svg") ?? text].map((element) => element.getBoundingClientRect());
      return own && all && (own.left < all.left || own.right > all.right || own.bottom > all.bottom);
    };
    return texts.filter(outside).map((text) => text.textContent);
  });
}

test("a counterexample has a diagram, a sentence and a row for each step", async (t) => {
  const bound = "brokers=2 min-isr=1 shrinks=1 crashes=1 lossy=1";
  const page = await written(t, ["check", "--bound", bound], 0, "check.html");
  assert.match(await page.locator(".wrong").innerText(), /lacks record 0, which was acknowledged with acks=all/);
  const steps = await page.locator("g.step").count();
  assert.ok(steps > 5);
  assert.equal(await page.locator("tbody tr").count(), steps + 1);
  assert.ok((await page.locator("rect.cause").count()) > 1);
  assert.match(await page.locator("ul.legend").innerText(), /^F steps? .*: a fault/);
  assert.deepEqual(await cutOff(page), []);
  await picture(page, "check");
});

test("the name of a topic stays text on the page of a rejection", async (t) => {
  const name = "<img src=x onerror=alert(1)>";
  const trace = readFileSync(new URL("../../conformance/traces/bad/truncate.by-epoch.ndjson", import.meta.url), "utf8");
  const file = join(folder, "<i>run.ndjson");
  writeFileSync(file, trace.replace(/("e":"create".*?"topic":")[^"]*/, `$1${name}`));
  const page = await written(t, ["validate", file], 1, "validate.html");
  const text = await page.locator("main").innerText();
  assert.ok(text.includes(name) && text.includes("<i>run.ndjson"), text);
  assert.equal(await page.locator("img, i").count(), 0);
  assert.ok((await page.locator("g.step polygon").count()) > 0);
  assert.deepEqual(await cutOff(page), []);
  await picture(page, "validate");
});

test("the answers for a configuration lead to their examples and findings", async (t) => {
  const file = join(folder, "<i>server.properties");
  writeFileSync(file, "default.replication.factor=3\nmin.insync.replicas=2\n<u>acks=all\n<retries>=1\n");
  const page = await written(t, ["guarantees", "--config", file, "--as", "kafka-4.4"], 0, "guarantees.html");
  assert.ok((await page.locator("main").innerText()).includes("<i>server.properties: line 4: <retries> was not used"));
  assert.equal(await page.locator("i, u, retries").count(), 0);
  await picture(page, "guarantees");
  await page.getByRole("link", { name: "An acknowledged record may be lost." }).click();
  assert.match(await page.locator(".wrong").first().innerText(), /lacks record 0, which was acknowledged/);
  assert.deepEqual(await cutOff(page), []);
  await picture(page, "guarantees-example");
  await page.getByRole("link", { name: "See the finding." }).first().click();
  assert.match(await page.locator("h2:target + p").innerText(), /keeps outdated log end offsets/);
});

test("a passing simulation has a time line with its faults", async (t) => {
  const page = await written(t, ["conform", "--seed", "3"], 0, "simulation.html");
  assert.match(await page.locator("main").innerText(), /1 of 1 traces accepted/);
  assert.match(await page.locator("svg.timeline").textContent() ?? "", /node 1/);
  await picture(page, "conform-simulation");
});

test("a failed check of a cluster leads to its diagram", async (t) => {
  const broker = spawn(BELLWETHER, "broker --listen 127.0.0.1:0 --format json -c group.max.size=1".split(" "));
  t.after(() => broker.kill("SIGKILL"));
  const { value: line } = await createInterface(broker.stdout)[Symbol.asyncIterator]().next();
  const [id, address] = ["guarantees.groups.classic", JSON.parse(line).bootstrap];
  const args = ["conform", "--bootstrap", address, "--seconds", "4", "--timeout", "5", "--only", `${id},histories.requests.records`];
  const page = await written(t, args, 1, "cluster.html");
  await picture(page, "conform-cluster");
  await page.getByRole("link", { name: "failed" }).first().click();
  assert.equal(await page.locator("h2:target").innerText(), `${id} failed`);
  assert.match(await page.locator("g.step").first().textContent() ?? "", /member 1 owns/);
  assert.match(await page.locator(".wrong").innerText(), /GROUP_MAX_SIZE_REACHED/);
  assert.deepEqual(await cutOff(page), []);
  assert.match(await page.locator("svg.timeline").textContent() ?? "", /requests-records-0.*producer 0/s);
});

test("the specs lead from their summary to each rule's diagram", async (t) => {
  const page = await written(t, ["spec"], 0, "site", "index.html");
  for (const title of ["Acknowledgements", "Consumer groups", "Transactions", "The controller quorum"]) {
    await page.getByRole("link", { name: title, exact: true }).click();
    await page.locator("svg.diagram").first().scrollIntoViewIfNeeded();
    assert.ok((await page.locator("svg.diagram").count()) > 5, title);
    assert.deepEqual(await cutOff(page), []);
    await picture(page, `spec-${title.split(" ").at(-1)}`);
    await page.locator("nav a").click();
  }
  let pictures = 0;
  for (const file of readdirSync(join(folder, "site")).filter((name) => name.endsWith(".html"))) {
    await page.goto(pathToFileURL(join(folder, "site", file)).href);
    const widths = await page.evaluate(() => [...document.images].map((image) => image.naturalWidth));
    assert.ok(!widths.includes(0), file);
    pictures += widths.length;
  }
  assert.ok(pictures >= 16, String(pictures));
});

test("no step of a rejected trace is cut off", async (t) => {
  const traces = fileURLToPath(new URL("../../conformance/traces/bad", import.meta.url));
  const page = await written(t, ["validate", traces], 1, "bad.html");
  assert.ok((await page.locator("svg.diagram").count()) > 100);
  assert.deepEqual(await cutOff(page), []);
});

test("a sweep shows its failure before its schedules", async (t) => {
  process.env.NODE_PATH = fileURLToPath(new URL("node_modules", import.meta.url));
  const job = fileURLToPath(new URL("../applications/node/batch_again.cjs", import.meta.url));
  const args = ["sweep", "--topic", "invoices", "--expect", "invoices=exactly-once", "--", process.execPath, job];
  const page = await written(t, args, 1, "sweep.html");
  assert.match(await page.locator("h2").first().innerText(), /fails when the 2nd Produce to invoices .* was refused/);
  assert.match(await page.locator("details").first().innerText(), /TOPIC_AUTHORIZATION_FAILED \(refused\)/);
  assert.ok((await page.locator("tbody tr").count()) > 5);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  await picture(page, "sweep");
});

/**
 * Starts the Explorer, and opens its page in a window of 1,280 by 800 once its search has ended.
 * @param {import("node:test").TestContext} t
 * @param {string} args
 */
async function explorer(t, args) {
  const child = spawn(BELLWETHER, `explore ${args} --listen 127.0.0.1:0 --format json`.split(" "));
  t.after(() => child.kill("SIGKILL"));
  const { value: line } = await createInterface(child.stdout)[Symbol.asyncIterator]().next();
  const page = await open(t, browser, JSON.parse(line).url);
  await page.setViewportSize({ width: 1280, height: 800 });
  while ((await page.locator(".searching").count()) > 0) await page.reload();
  return page;
}

test("the Explorer marks the step that violates an invariant, with the choices in view", async (t) => {
  const page = await explorer(t, "replication --mutant acks.all-high-watermark");
  await page.getByRole("link", { name: /produce, acks=all/ }).click();
  assert.equal(await page.locator(".fine").count(), 1);
  await page.getByRole("link", { name: /acknowledged/ }).click();
  assert.match(await page.locator(".wrong").innerText(), /^VIOLATED: acks.all-is-replicated, after step 2. Fewer/);
  assert.match(await page.locator("g.step text.symbols").textContent() ?? "", /X/);
  assert.match(await page.locator("ul.legend").last().innerText(), /impossible with the rule acks.all-high-watermark/);
  await picture(page, "explore");
});

test("the Explorer has the shortest path to a lost record, and a fault to try by default", async (t) => {
  const page = await explorer(t, "replication --bound elections=1 acks=1");
  assert.match(await page.locator(".bound").innerText(), /elections=1/);
  await page.getByRole("link", { name: "The settings allow this: acks.one-is-lost" }).click();
  assert.match(await page.locator(".wrong").innerText(), /lacks record 0, which was acknowledged/);
  assert.deepEqual(await page.locator("g.step text.symbols").allTextContents(), ["F", "X"]);
  assert.equal(await page.locator("g.step").count(), 3);
  const plain = await explorer(t, "replication");
  assert.ok((await plain.getByRole("link", { name: "broker 0: stops" }).count()) > 0);
});

for (const [args, node, found] of [
  ["replication --as kafka-4.4 --bound failed-dirs=1 stops=1 brokers=2", "broker 0: is", "VIOLATED"],
  ["groups --mutant assignment.revoke-first", "client 0: is", "VIOLATED: assignment."],
  ["transactions --bound older late=1 aborts=1", "process 0: is", "allow this: txn.all-or-nothing"],
  ["quorum --bound static wipe pre-vote=false", "node 0: is", "allow this: quorum.leader-completeness"],
]) {
  const model = String(args).split(" ")[0];
  test(`the Explorer takes steps of ${model}, and finds what breaks`, async (t) => {
    const page = await explorer(t, String(args));
    for (let taken = 0; taken < 3; taken++) await page.locator(".choices a").first().click();
    await page.locator("g.step").nth(2).waitFor();
    assert.ok((await page.locator(".nodes").innerText()).includes(String(node)));

    await page.getByRole("link", { name: String(found) }).first().click();
    assert.ok((await page.locator(".wrong").first().innerText()).length > 40);
    for (const part of [page.getByRole("heading", { name: "Choose a step" }), page.locator("g.step rect.cause").last()]) {
      const box = await part.boundingBox();
      assert.ok(box && box.y >= 0 && box.y + box.height <= 800 && box.x + box.width <= 1280, JSON.stringify(box));
    }
    await picture(page, `explore-${model}`);
  });
}
