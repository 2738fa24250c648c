// What the calls throw, and how they warn.

import type { Verdict } from "./types.js";

/** The base of this package's errors. */
export class BellwetherError extends Error {
  override name = this.constructor.name;
}

/** The broker did not start. The message ends with its log. */
export class StartError extends BellwetherError {}

/** The broker refused a call. The message is its own. */
export class ControlError extends BellwetherError {
  constructor(
    message: string,
    /** The HTTP status: 504 if a wait timed out. */
    readonly status: number,
  ) {
    super(message);
  }
}

/** The broker violated a guarantee, or the check was incomplete. */
export class VerdictError extends BellwetherError {
  constructor(readonly verdict: Verdict) {
    super([verdict.summary, ...verdict.violations.map((violation) => violation.why)].join("\n"));
  }
}

/** A sweep found a failure, or could not run. The message is its report. */
export class SweepError extends BellwetherError {}

/** Warns that a test may check less than it seems to. */
export function warn(message: string): void {
  process.emitWarning(message, "BellwetherWarning");
}
