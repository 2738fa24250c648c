// A Kafka broker for your tests, which fails when you tell it to.

export { type Broker, start } from "./broker.js";
export { BellwetherError, ControlError, StartError, SweepError, VerdictError } from "./errors.js";
export type * from "./faults.js";
export { point } from "./point.js";
export { sweep } from "./sweep.js";
export type * from "./types.js";
