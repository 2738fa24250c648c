// A test that times out on purpose, and one that passes. The argument says how they ask for the report.

import { argv } from "node:process";
import { after, afterEach, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { start } from "bellwether";

const kafka = await start();
await kafka.fault("drop", { topic: "invoices" });
if (argv[2] === "hook") afterEach((t) => kafka.reportIfFailed(t));
afterEach(() => kafka.reset());
// A client that waits would keep Node.js running in the same way.
const running = globalThis.setInterval(() => undefined, 1000);
after(() => kafka.stop().finally(() => globalThis.clearInterval(running)));

/** @param {() => Promise<unknown>} body */
const wrapped = (body) => (argv[2] === "wrapper" ? kafka.explain(body) : body());

test("times out", { timeout: 20 }, async () => {
  await wrapped(() => setTimeout(60_000, undefined, { ref: false }));
});

test("resets the broker itself", async () => {
  await wrapped(() => kafka.fault("drop").then(() => kafka.reset()));
});
