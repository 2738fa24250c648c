// A running broker, and the calls to its control address.

/// <reference lib="esnext.disposable" preserve="true" />

import { Child } from "./child.js";
import { exchange } from "./control.js";
import { BellwetherError, ControlError, VerdictError, warn } from "./errors.js";
import type { Conditions, Fault, Faults } from "./faults.js";
import { Explainer } from "./report.js";
import { parseAcl, parseProblems, parseRecord } from "./responses.js";
import type { ShownAcl, ShownProblems, ShownRecord } from "./responses.js";
import { Security } from "./security.js";
import type {
  Acl,
  Data,
  KafkaJSConfig,
  KafkaRecord,
  LibrdkafkaConfig,
  Options,
  Problem,
  ProduceOptions,
  RecordsOptions,
  TestContext,
  TopicOptions,
  Verdict,
} from "./types.js";

interface Warned {
  warnings?: string[];
}

/** @internal The brokers that have not been stopped. */
export const started = new Set<Broker>();

/** Starts a broker on free ports, and resolves when clients can connect. */
export async function start(options: Options = {}): Promise<Broker> {
  const { nodes = 1, topics = [], configs = {}, verify = false, proxy, args = [], binary, ...others } = options;
  const { seedFile, schemaRegistry, tls, sasl, users, ...rest } = others;
  const [unknown] = Object.keys(rest);
  if (unknown) {
    const known = "nodes, topics, seedFile, configs, verify, schemaRegistry, tls, sasl, users, proxy, args or binary";
    throw new TypeError(`unknown option '${unknown}': expected ${known}`);
  }
  const command = proxy === undefined ? ["broker"] : ["proxy", `--bootstrap=${proxy}`];
  command.push("--embedded");
  if (nodes !== 1) command.push(`--nodes=${nodes}`, "--test-cluster");
  if (verify) command.push("--verify");
  if (schemaRegistry) command.push("--schema-registry=127.0.0.1:0");
  if (seedFile !== undefined) command.push(`--seed-file=${seedFile}`);
  command.push(...topics.map((topic) => `--topic=${topic}`));
  command.push(...Object.entries(configs).map(([name, value]) => `-c${name}=${value}`));
  const security = new Security(tls, sasl, users);
  try {
    const child = new Child(binary, [...command, ...security.arguments(proxy !== undefined), ...args]);
    const broker = new Broker(child, await child.ready(), security, verify);
    started.add(broker);
    return broker;
  } catch (error) {
    security.close();
    throw error;
  }
}

/** A cluster in a child process. Calls may overlap, and `await using` stops it. */
export class Broker {
  /** The value for bootstrap.servers. */
  readonly address: string;
  /** The same as a list, with HOST:PORT for each node. */
  readonly brokers: string[];
  /** The same list for each listener, by its name. Empty unless there are several. */
  readonly listeners: Record<string, string[]>;
  /** The control address, HOST:PORT, for a browser or `bellwether fault`. */
  readonly control: string;
  /** The id of the child process. */
  readonly pid: number;
  /** With `tls`, the directory of ca.pem, and of client.pem and client-key.pem. */
  readonly certificates: string | undefined;
  readonly #child: Child;
  readonly #security: Security;
  readonly #explainer = new Explainer(this);
  readonly #warnedFaults = new Set<string>();
  #hasFaults = false;
  #verify: boolean;

  /** @internal */
  constructor(child: Child, ready: Pick<Broker, "address" | "control" | "pid">, security: Security, verify: boolean) {
    this.address = ready.address;
    this.brokers = ready.address.split(",");
    this.listeners = Object.fromEntries(child.listeners.map(({ name, address }) => [name, address.split(",")]));
    this.control = ready.control;
    this.pid = ready.pid;
    this.certificates = security.certificates;
    this.#child = child;
    this.#security = security;
    this.#verify = verify;
  }

  /** The URL of the Schema Registry. Needs `schemaRegistry`. */
  get schemaRegistryUrl(): string {
    const url = this.#child.schemaRegistryUrl;
    if (!url) throw new BellwetherError("the broker has no Schema Registry: start it with schemaRegistry: true");
    return url;
  }

  /** Returns KafkaJS's settings for the address, TLS and the login of a user, by default the first. */
  kafkaJSConfig(user?: string): KafkaJSConfig {
    return { brokers: this.#addressForClients().split(","), ...this.#security.forKafkaJS(user) };
  }

  /** Returns the same settings for clients that are built on librdkafka. */
  librdkafkaConfig(user?: string): LibrdkafkaConfig {
    return { "bootstrap.servers": this.#addressForClients(), ...this.#security.forLibrdkafka(user) };
  }

  /** Injects a fault, and resolves when it is in effect. */
  fault<Kind extends keyof Faults>(kind: Kind, fields?: Faults[Kind]): Promise<Fault> {
    this.#hasFaults = true;
    return this.#call("POST", "/faults", { ...fields, kind });
  }

  /** Lists the faults, with how often each has been applied. */
  async faults(): Promise<Fault[]> {
    return (await this.#call<{ faults: Fault[] }>("GET", "/faults")).faults;
  }

  /** Ends one fault, or all of them: nodes start, resume and reconnect. */
  async clear(fault?: Fault | number): Promise<void> {
    this.#warn(await this.#call("DELETE", fault === undefined ? "/faults" : `/faults/${idOf(fault)}`));
  }

  /** Waits for a condition. Throws a ControlError after `timeoutMs`, by default 10 seconds. */
  async wait<Until extends keyof Conditions>(
    until: Until,
    fields?: Conditions[Until] & { timeoutMs?: number },
  ): Promise<void> {
    const { fault }: { fault?: Fault | number; timeoutMs?: number } = fields ?? {};
    this.#warn(await this.#call("POST", "/wait", { ...fields, until, fault: idOf(fault) }));
  }

  /** Writes a record for each value, and resolves when all are acknowledged. It bypasses request faults. */
  async produce(
    topic: string,
    values: Data | readonly Data[],
    { key = null, partition, headers }: ProduceOptions = {},
  ): Promise<void> {
    const sent = (data: Data) => (data instanceof Uint8Array ? { hex: Buffer.from(data).toString("hex") } : data);
    const pair = (key: string, value: Data) => ({ key, value: sent(value) });
    const list = Array.isArray(headers)
      ? headers.map((header) => pair(header.key, header.value))
      : headers && Object.entries(headers).map((entry) => pair(...entry));
    const records = [values].flat().map((value) => ({ key: sent(key), value: sent(value), headers: list }));
    await this.#call("POST", "/records", { topic, partition, records });
  }

  /** Resolves to a topic's committed records, by partition and offset, once there are at least `count`. */
  async records(topic: string, options: RecordsOptions = {}): Promise<KafkaRecord[]> {
    const { count = 0, key, contains, timeoutMs = 10_000 } = options;
    const query = new URLSearchParams({ topic, all: "true", count: String(count), timeout_ms: String(timeoutMs) });
    if (key !== undefined) query.set("key", key);
    if (contains !== undefined) query.set("contains", contains);
    const path = `/records?${query.toString()}`;
    const result = await this.#call<{ records: ShownRecord[] }>("GET", path, undefined, timeoutMs);
    return result.records.map(parseRecord);
  }

  /** Lists the latest requests of clients, and older ones that a fault was applied to. */
  async requests(): Promise<Record<string, unknown>[]> {
    return (await this.#call<{ requests: Record<string, unknown>[] }>("GET", "/requests")).requests;
  }

  /** Lists what has happened: faults, the requests that they were applied to, rebalances and commits. */
  async timeline(): Promise<string[]> {
    return (await this.#call<{ timeline: string[] }>("GET", "/timeline")).timeline;
  }

  /** Explains a failed test, with the likely cause first. `sinceMs`, in ms since 1970, leaves out the past. */
  async report({ sinceMs }: { sinceMs?: number } = {}): Promise<string> {
    const query = sinceMs === undefined ? "" : `?since_ms=${sinceMs}`;
    return (await this.#call<{ report: string[] }>("GET", `/timeline${query}`)).report.join("\n");
  }

  /**
   * Runs a test. If it throws an Error, the report is added to that. If the runner times it out, the next `reset` or
   * `stop` prints the report.
   */
  explain<Result>(test: () => Result): Promise<Awaited<Result>> {
    return this.#explainer.run(test);
  }

  /** For `afterEach` of node:test, before a reset: shows the report if the test has failed or timed out. */
  reportIfFailed(test: TestContext): Promise<void> {
    return this.#explainer.afterTest(test);
  }

  /** Lists what has gone wrong for the clients. Needs `verify` or `proxy`. */
  async application(): Promise<Problem[]> {
    return parseProblems(await this.#call("GET", "/application"));
  }

  /** Lists the minimal ACLs that each principal has needed since the start or the last reset. */
  async acls(): Promise<Acl[]> {
    const result = await this.#call<{ acls: ShownAcl[] } & Warned>("GET", "/acls");
    this.#warn(result);
    return result.acls.map(parseAcl);
  }

  /** @internal */
  post<Reply>(path: string, body: object): Promise<Reply> {
    return this.#call("POST", path, body);
  }

  /** Creates a topic, and resolves when it is usable. */
  async topic(name: string, options: TopicOptions = {}): Promise<void> {
    const configs = Object.entries(options.configs ?? {}).map(([key, value]) => [key, String(value)] as const);
    await this.#call("POST", "/topics", { ...options, name, configs: Object.fromEntries(configs) });
  }

  /** Describes the nodes, topics and groups. */
  state(): Promise<Record<string, unknown>> {
    return this.#call("GET", "/state");
  }

  /** Judges the time since the start or the last reset. Needs `verify`. */
  async verdict(): Promise<Verdict> {
    type Renamed = ShownProblems & { not_guaranteed: Verdict["notGuaranteed"] };
    type Reply = Omit<Verdict, "notGuaranteed" | "application"> & Warned & Renamed;
    const { not_guaranteed: notGuaranteed, ...rest } = await this.#call<Reply>("GET", "/verdict");
    this.#warn(rest);
    return { ...rest, notGuaranteed, application: parseProblems(rest) };
  }

  /** Returns the last 64 KiB of the broker's log. */
  log(): string {
    return this.#child.log();
  }

  /** Clears all faults and empties the cluster, then creates the topics of `start` and these. */
  async reset(topics: readonly string[] = []): Promise<void> {
    await this.#explainer.beforeEmptying();
    try {
      await this.#check();
    } finally {
      this.#warn(await this.#call("POST", "/reset", { topics }));
    }
  }

  /** Ends the child process. Further stops do nothing. */
  async stop(): Promise<void> {
    await this.#explainer.beforeEmptying();
    started.delete(this);
    try {
      await this.#check();
    } finally {
      this.#verify = false;
      // If the broker has ended, there are no faults to warn about.
      if (this.#hasFaults) this.#warn(await this.#call<Warned>("GET", "/warnings").catch(() => ({})));
      await this.#child.stop();
      this.#security.close();
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  #addressForClients(): string {
    const { listeners } = this.#child;
    return listeners.length > 0 ? this.#security.chooseAddress(listeners) : this.address;
  }

  async #check(): Promise<void> {
    if (!this.#verify) return;
    const verdict = await this.verdict();
    if (!verdict.ok) throw new VerdictError(verdict);
  }

  /** Shows a response's warnings. Each fault gets one warning, even if later responses word it differently. */
  #warn({ warnings = [] }: Warned): void {
    for (const warning of warnings) {
      const [fault] = /^Fault \d+/.exec(warning) ?? [];
      if (!fault || !this.#warnedFaults.has(fault)) warn(warning);
      if (fault) this.#warnedFaults.add(fault);
    }
  }

  async #call<Reply>(method: string, path: string, body?: object, waitMs = 0): Promise<Reply> {
    // If the broker has ended, another process may have its port by now.
    if (!this.#child.running) throw new BellwetherError(`the broker has stopped\n${this.log()}`);
    const content = body && JSON.stringify(snakeCase(body));
    const { timeoutMs = waitMs }: { timeoutMs?: number } = body ?? {};
    // Any other timeout is invalid. It is sent anyway, so that the broker can explain the mistake.
    const ms = Number.isInteger(timeoutMs) && timeoutMs > 0 && timeoutMs < 2 ** 30 ? timeoutMs : 0;
    const response = exchange<Reply>(method, `http://${this.control}${path}`, this.#child.token, content, ms);
    const [status, result] = await response.catch((cause: unknown) => {
      throw new BellwetherError(`the broker did not respond to ${method} ${path}\n${this.log()}`, { cause });
    });
    if (status !== 200) throw new ControlError(result.error, status);
    return result;
  }
}

function idOf(fault?: Fault | number): number | undefined {
  return typeof fault === "object" ? fault.id : fault;
}

function snakeCase(fields: object): object {
  const rename = (name: string) => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
  return Object.fromEntries(Object.entries(fields).map(([name, value]) => [rename(name), value]));
}
