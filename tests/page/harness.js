// What the browser tests share: Chromium, a cluster, and a Kafka client.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import kafkajs from "kafkajs";
import { chromium } from "playwright-core";

export const BELLWETHER =
  process.env.BELLWETHER_BINARY ?? fileURLToPath(new URL("../../target/release/bellwether", import.meta.url));
const TIMEOUT_MS = 60_000;

/**
 * The program that a variable names, or else the first of these on the PATH.
 * @param {string} variable
 * @param {string[]} names
 */
export function program(variable, ...names) {
  const folders = (process.env.PATH ?? "").split(delimiter);
  const found =
    process.env[variable] ?? names.flatMap((name) => folders.map((folder) => join(folder, name))).find(existsSync);
  assert.ok(found, `install ${names[0]}, or set ${variable} to its path`);
  return found;
}

export function launch() {
  const executablePath = program("CHROMIUM", "chromium", "chromium-browser", "google-chrome");
  // The browser resolves no names, so it reaches only the servers that the tests start.
  const args = [
    "--disable-gpu",
    "--disable-quic",
    "--no-proxy-server",
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
  ];
  return chromium.launch({ executablePath, args });
}

/**
 * Runs a broker or a proxy until the test ends.
 * @param {import("node:test").TestContext} test
 * @param {string} command
 */
export async function start(test, command) {
  const args = `${command} --listen 127.0.0.1:0 --control 127.0.0.1:0 --until-stdin-closes`.split(" ");
  const child = spawn(BELLWETHER, args, { stdio: ["pipe", "pipe", "inherit"] });
  /** @type {{ disconnect(): Promise<void> }[]} */
  const clients = [];
  const stop = async () => {
    await Promise.allSettled(clients.splice(0).map((client) => client.disconnect()));
    child.kill("SIGKILL");
  };
  test.after(stop);
  const { value: line } = await createInterface(child.stdout)[Symbol.asyncIterator]().next();
  const [, bootstrap, control] = /bootstrap=(\S+).* control=(\S+)/.exec(line) ?? [];
  assert.ok(bootstrap && control, `not a ready line: ${line}`);
  const url = `http://${control}`;

  /** @param {string} clientId */
  const kafka = (clientId) =>
    new kafkajs.Kafka({ clientId, brokers: bootstrap.split(","), logLevel: kafkajs.logLevel.NOTHING });

  /**
   * @param {string} path
   * @param {object} [body] Makes it a POST.
   */
  async function call(path, body) {
    const post = body && {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify(body),
    };
    const response = await fetch(url + path, post);
    const reply = await response.json();
    assert.ok(response.ok, reply.error);
    return reply;
  }

  /**
   * @param {string} clientId
   * @param {string} topic
   * @param {import("kafkajs").Message[]} messages
   */
  async function produce(clientId, topic, messages) {
    const producer = kafka(clientId).producer({ createPartitioner: () => () => 0 });
    await producer.connect();
    await producer.send({ topic, messages }).finally(() => producer.disconnect());
  }

  /**
   * Joins a group, and commits offset 1 of partition 0.
   * @param {string} clientId
   * @param {string} groupId
   * @param {string} topic
   */
  async function joinGroup(clientId, groupId, topic) {
    const retry = { restartOnFailure: async () => clients.length > 0 };
    const consumer = kafka(clientId).consumer({ groupId, maxWaitTimeInMs: 500, retry });
    const joined = new Promise((resolve) => consumer.on(consumer.events.FETCH_START, resolve));
    clients.push(consumer);
    await consumer.subscribe({ topic });
    await consumer.run({ autoCommit: false, eachMessage: async () => {} });
    await joined;
    await consumer.commitOffsets([{ topic, partition: 0, offset: "1" }]);
  }

  return { url, bootstrap, call, kafka, produce, joinGroup, stop };
}

/**
 * Opens a tab until the test ends. An error in its script fails the test.
 * @param {import("node:test").TestContext} test
 * @param {import("playwright-core").Browser} browser
 * @param {string} url
 */
export async function open(test, browser, url) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 900 } });
  page.setDefaultTimeout(TIMEOUT_MS);
  /** @type {Error[]} */
  const errors = [];
  page.on("pageerror", (error) => errors.push(error));
  test.after(async () => {
    await page.close();
    assert.deepEqual(errors, []);
  });
  await page.goto(url);
  return page;
}

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {Page | import("playwright-core").Locator} Scope */

/** @type {(scope: Scope, name: string) => Promise<void>} */
export const press = (scope, name) => scope.getByRole("button", { name, exact: true }).click();
/** @type {(scope: Scope, name: string) => Promise<void>} */
export const follow = (scope, name) => scope.getByRole("link", { name, exact: true }).click();
/** @type {(scope: Scope, text: string | RegExp) => Promise<void>} */
export const see = (scope, text) => scope.getByText(text).first().waitFor();
/** @type {(page: Page, hasText: string) => import("playwright-core").Locator} */
export const row = (page, hasText) => page.getByRole("row").filter({ hasText });
