// Serves a page on another local port, and checks in Chromium that it can do nothing at the control address.

import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { after, test } from "node:test";
import { launch, open, start } from "./harness.js";

const browser = await launch();
after(() => browser.close());

/**
 * Runs in the browser. Tries to change, read and embed, and returns which attempts got a response.
 * @param {string} url
 */
async function attempt(url) {
  const body = '{"kind":"count"}';
  /** @type {(element: HTMLElement, properties: object) => Promise<unknown>} */
  const embed = (element, properties) =>
    new Promise((onload, onerror) => {
      document.body.append(Object.assign(element, { onload, onerror }, properties));
    });
  await fetch(`${url}/faults`, { method: "POST", mode: "no-cors", body }).catch(() => {});
  const tries = {
    post: () => fetch(`${url}/faults`, { method: "POST", headers: { "content-type": "application/json" }, body }),
    clear: () => fetch(`${url}/faults/1`, { method: "DELETE" }),
    page: () => fetch(url),
    state: () => fetch(`${url}/state`),
    records: () => fetch(`${url}/records?topic=orders&partition=0`),
    metrics: () => fetch(`${url}/metrics`),
    image: () => embed(new Image(), { src: `${url}/icon.svg` }),
  };
  /** @type {Record<string, boolean>} */
  const worked = {};
  for (const [name, run] of Object.entries(tries))
    worked[name] = await run().then(
      () => true,
      () => false,
    );
  return worked;
}

test("a page of another origin can neither change, read nor frame anything", async (t) => {
  const cluster = await start(t, "broker --topic orders");
  await cluster.call("/faults", { kind: "count" });
  const faults = await cluster.call("/faults");
  const html = `<!doctype html><iframe src="${cluster.url}"></iframe><a href="${cluster.url}">Open</a>
    <form method="post" enctype="text/plain" action="${cluster.url}/faults">
      <button name='{"kind":"count","client_id":"' value='"}'>Send</button>
    </form>`;
  const server = createServer((_, response) => response.setHeader("content-type", "text/html").end(html));
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => void server.close());
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  const page = await open(t, browser, `http://127.0.0.1:${port}`);

  assert.match(page.frames()[1]?.url() ?? "", /^chrome-error:/);
  for (const [name, worked] of Object.entries(await page.evaluate(attempt, cluster.url))) assert.ok(!worked, name);
  await page.getByRole("button").click();
  await page.getByText("another origin").waitFor();
  assert.deepEqual(await cluster.call("/faults"), faults);

  // A link may open the page. From there the same attempts work, so it was their origin that stopped them.
  await page.goBack();
  await page.getByRole("link").click();
  await page.getByText("orders").waitFor();
  for (const [name, worked] of Object.entries(await page.evaluate(attempt, cluster.url))) assert.ok(worked, name);
  assert.notDeepEqual(await cluster.call("/faults"), faults);
});
