// Shows the broker's report for a test that has failed.

import { AsyncLocalStorage } from "node:async_hooks";
import { writeFileSync } from "node:fs";
import { isatty } from "node:tty";

import type { Broker } from "./broker.js";
import type { TestContext } from "./types.js";

const TITLE = "Kafka report:";

/** A call of `explain`. */
interface Run {
  sinceMs: number | undefined;
}

/** Follows the tests of one broker. */
export class Explainer {
  readonly #broker: Broker;
  readonly #unfinished = new Set<Run>();
  readonly #current = new AsyncLocalStorage<Run>();
  /** When the previous test ended, unless the broker has been reset since. */
  #sinceMs: number | undefined;

  constructor(broker: Broker) {
    this.#broker = broker;
  }

  async run<Result>(test: () => Result): Promise<Awaited<Result>> {
    const run = { sinceMs: this.#sinceMs };
    this.#unfinished.add(run);
    try {
      return await this.#current.run(run, test);
    } catch (error) {
      const report = await reportFailure(this.#broker, run.sinceMs);
      if (report && error instanceof Error) append(error, report);
      throw error;
    } finally {
      if (this.#unfinished.delete(run)) this.#sinceMs = Date.now();
    }
  }

  async afterTest(test: TestContext): Promise<void> {
    if (test.passed === false && !String(test.error?.cause).includes(TITLE)) {
      this.#unfinished.clear();
      const report = await reportFailure(this.#broker, this.#sinceMs);
      if (report) test.diagnostic?.(report);
    }
    this.#sinceMs = Date.now();
  }

  /** If other code resets or stops the broker while a test is unfinished, the runner has timed that test out. */
  async beforeEmptying(): Promise<void> {
    this.#sinceMs = undefined;
    const caller = this.#current.getStore();
    if (caller && this.#unfinished.has(caller)) return;
    const [abandoned] = this.#unfinished;
    if (!abandoned) return;
    this.#unfinished.clear();
    const report = await reportFailure(this.#broker, abandoned.sinceMs);
    if (report) process.stderr.write(`A test did not finish. ${report}\n`);
  }
}

/** Resolves to the report with its title, or to "" if there is none. With BELLWETHER_KEEP, it never resolves. */
export async function reportFailure(broker: Broker, sinceMs: number | undefined): Promise<string> {
  // The test's own failure matters more than a broker that has stopped.
  const text = await broker.report({ sinceMs }).catch(() => undefined);
  const report = text ? `${TITLE}\n${text}` : "";
  if (text !== undefined && !["", "0"].includes(process.env.BELLWETHER_KEEP ?? "")) keep(broker, report);
  return report;
}

/** Blocks the thread, so that no timer of the runner can fire. Ctrl-C ends the process. */
function keep(broker: Broker, report: string): void {
  const notice = `BELLWETHER_KEEP: the broker's page is at http://${broker.control}/ until you press Ctrl-C.`;
  showAtOnce(`\n${report}\n${notice}\n`);
  // A listener could not run, but would still keep the signal from ending the process.
  process.removeAllListeners("SIGINT").removeAllListeners("SIGTERM");
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
}

/** A runner may hold back the standard error of its workers, so the text also goes to the terminal. */
function showAtOnce(text: string): void {
  const terminal = process.platform === "win32" ? "\\\\.\\CONOUT$" : "/dev/tty";
  for (const target of isatty(2) ? [2] : [2, terminal]) {
    try {
      writeFileSync(target, text, { flag: "r+" });
    } catch {
      // Not every process has a terminal.
    }
  }
}

function append(error: Error, report: string): void {
  // Some runners print the message, and others the stack. Neither is writable in every Error.
  const { message, stack = "" } = error;
  const longer = `${message}\n${report}`;
  Reflect.set(error, "message", longer);
  Reflect.set(error, "stack", stack.replace(message, () => longer));
}
