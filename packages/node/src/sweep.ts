// Runs a test once for each schedule that the broker hands out.

import { type Broker, start } from "./broker.js";
import { SweepError } from "./errors.js";
import type { SweepOptions } from "./types.js";

/** Characters of a failure that the broker gets. */
const OUTPUT = 8000;

type Step = { done: false } | { done: true; ok: boolean; text: string };

/**
 * Runs a test, and then again with each fault that Kafka could cause at each of its requests. Each run gets an empty
 * cluster, and must close its clients. Throws a SweepError with the report if the test throws in any of them.
 */
export async function sweep(options: SweepOptions, test: (kafka: Broker) => unknown): Promise<void> {
  const { depth, allPoints, expect, ignore, spare, inputs, nodes = 3, args = [], ...rest } = options;
  const kafka = await start({ ...rest, nodes, args: ["--quick-coordinators", ...args] });
  try {
    let step = await kafka.post<Step>("/sweep", { depth, allPoints, expect, ignore, spare, inputs });
    while (!step.done) step = await kafka.post<Step>("/sweep/next", await outcome(() => test(kafka)));
    if (!step.ok) throw new SweepError(step.text);
    console.info(step.text.trimEnd());
  } finally {
    await kafka.stop();
  }
}

async function outcome(test: () => unknown): Promise<object> {
  try {
    await test();
    return {};
  } catch (error) {
    const failure = String(error).slice(0, OUTPUT);
    const frames = error instanceof Error ? (error.stack?.match(/^ +at .*/gm) ?? []) : [];
    // Buffer replaces half a surrogate pair, which JSON would carry to the broker as an error.
    return { failure: Buffer.from(failure).toString(), output: frames.slice(0, 10).join("\n") };
  }
}
