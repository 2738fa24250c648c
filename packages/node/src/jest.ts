// A reporter for Jest, for the brokers that its globalSetup has started.

import { started } from "./broker.js";
import { reportFailure } from "./report.js";

/** The part of Jest's result for a test that the reporter uses. */
interface CaseResult {
  status: string;
  fullName: string;
  failureMessages: string[];
  duration?: number | null;
  startedAt?: number | null;
}

interface FileResult {
  failureMessage?: string | null;
  testResults: CaseResult[];
}

/** Adds the report to each failed test. It must be listed before the reporters that show the results. */
export default class KafkaReporter {
  /** By the file's path and the test's name. */
  readonly #reports = new Map<string, Promise<string[]>>();

  /** Jest does not wait for this call, but an early report has the least of the next test in it. */
  onTestCaseResult(file: { path: string }, test: CaseResult): void {
    if (test.status !== "failed") return;
    // Jest 29 does not say when a test started.
    const sinceMs = test.startedAt ?? Date.now() - (test.duration ?? 0);
    const reports = [...started].map((broker) => reportFailure(broker, Math.floor(sinceMs)));
    this.#reports.set(`${file.path}\n${test.fullName}`, Promise.all(reports));
  }

  async onTestFileResult(file: { path: string }, result: FileResult): Promise<void> {
    for (const test of result.testResults.filter(({ status }) => status === "failed")) {
      const reports = (await this.#reports.get(`${file.path}\n${test.fullName}`)) ?? [];
      for (const report of reports.filter(Boolean)) {
        // The terminal shows the file's message, and JUnit XML those of the test.
        const indented = report.replace(/^/gm, "    ");
        result.failureMessage = `${result.failureMessage ?? ""}\n  ● ${test.fullName}\n\n${indented}\n`;
        test.failureMessages.push(`${test.failureMessages.pop() ?? ""}\n${report}`);
      }
    }
  }
}
