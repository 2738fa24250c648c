// What the calls take and return.

/** Configurations, by Kafka's names. */
export type Configs = Record<string, string | number | boolean>;

export type Mechanism = "PLAIN" | "SCRAM-SHA-256" | "SCRAM-SHA-512" | "OAUTHBEARER";

export interface Options {
  /** The size of the cluster, by default 1. Several nodes replicate their topics and fail over quickly. */
  nodes?: number;
  /** Topics that exist at the start and after each reset, each as NAME[:PARTITIONS[:REPLICAS]]. */
  topics?: readonly string[];
  /** Broker configurations. */
  configs?: Configs;
  /** Checks the broker's promises. `reset` and `stop` then throw a VerdictError if the verdict is bad. */
  verify?: boolean;
  /** Serves TLS. The certificates are in this directory, or with `true` in a temporary one. */
  tls?: boolean | string;
  /** Demands a login with this mechanism. */
  sasl?: Mechanism;
  /** Passwords by user name. */
  users?: Readonly<Record<string, string>>;
  /** The address of another Kafka. Starts a proxy in front of it instead of a broker. */
  proxy?: string;
  /** Further command-line arguments. */
  args?: readonly string[];
  /** The program to run, instead of BELLWETHER_BINARY or the packaged one. */
  binary?: string;
}

export interface SweepOptions extends Options {
  /** The size of the cluster, by default 3. With fewer, no leader moves or dies. */
  nodes?: number;
  /** The number of faults in a run, by default 1. */
  depth?: 1 | 2;
  /** Tries every fault at every request, not only at some of many alike. */
  allPoints?: boolean;
  /** Topics whose committed records must be as in the run without faults. */
  expect?: Record<string, "exactly-once" | "at-least-once">;
  /** No fault strikes clients whose ids begin like this. */
  spare?: readonly string[];
}

/** Settings for `new Kafka(…)` of KafkaJS. */
export interface KafkaJSConfig {
  brokers: string[];
  ssl?: { ca: string[] };
  sasl?:
    | { mechanism: "plain"; username: string; password: string }
    | { mechanism: "scram-sha-256"; username: string; password: string }
    | { mechanism: "scram-sha-512"; username: string; password: string }
    | { mechanism: "oauthbearer"; oauthBearerProvider: () => Promise<{ value: string }> };
}

/** Settings for node-rdkafka and Confluent's client. */
export interface LibrdkafkaConfig {
  "bootstrap.servers": string;
  "security.protocol"?: "ssl" | "sasl_plaintext" | "sasl_ssl";
  "ssl.ca.location"?: string;
  "sasl.mechanism"?: string;
  "sasl.username"?: string;
  "sasl.password"?: string;
  "enable.sasl.oauthbearer.unsecure.jwt"?: boolean;
  "sasl.oauthbearer.config"?: string;
}

export interface TopicOptions {
  /** By default 1. */
  partitions?: number;
  /** By default one on each node, up to three. */
  replicas?: number;
  configs?: Configs;
}

/** Chooses a node: by its id, as a partition's leader, or as a coordinator. */
export interface NodeChoice {
  node?: number;
  topic?: string;
  partition?: number;
  group?: string;
  transactionalId?: string;
}

export interface NodeFault extends NodeChoice {
  /** Ends the fault after this time. */
  forMs?: number;
}

/** Chooses the requests that match all given fields. */
export interface RequestFault extends NodeFault {
  /** Kafka's name, such as Produce. */
  api?: string;
  clientId?: string;
  /** Strikes this often. By default it strikes every match. */
  times?: number;
  /** Begins with this match, counted from 1. */
  fromRequest?: number;
  probability?: number;
  seed?: number;
}

export interface TimedRequestFault extends RequestFault {
  /** Whether it strikes before the request takes effect, which is the default, or after. */
  when?: "before" | "after";
}

export interface UserFault {
  /** By default it strikes all clients. */
  user?: string;
  /** Ends the fault after this time. */
  forMs?: number;
}

/** Chooses at most one resource, and an operation. By default it denies all. */
export interface PermissionFault extends UserFault {
  topic?: string;
  group?: string;
  transactionalId?: string;
  operation?: "Read" | "Write" | "Create" | "Delete" | "Alter" | "Describe" | "DescribeConfigs" | "AlterConfigs";
}

/** The kinds of faults, with their fields. */
export interface Faults {
  stop: NodeFault;
  kill: NodeFault & { loseUnflushed?: boolean };
  pause: NodeFault;
  cut: NodeFault & { from?: "clients" | "nodes" | "all" | number[]; direction?: "both" | "in" | "out" };
  "disk-full": NodeFault;
  "disk-slow": NodeFault & { ms: number };
  restart: NodeChoice & { timeoutMs?: number };
  resume: NodeChoice;
  error: TimedRequestFault & { error: string | number };
  delay: TimedRequestFault & { ms: number };
  throttle: RequestFault & { ms: number };
  drop: TimedRequestFault;
  hang: TimedRequestFault;
  count: RequestFault;
  "expire-credential": UserFault;
  "withdraw-permission": PermissionFault;
  elect: { topic: string; partition?: number; leader?: number; unclean?: boolean };
  "move-coordinator": ({ group: string } | { transactionalId: string }) & { to?: number };
  "end-session": { group: string; member?: string; clientId?: string } | { node: number };
  jump: { ms: number };
}

/** The conditions of a wait, with their fields. */
export interface Conditions {
  struck: { fault?: Fault | number; times?: number };
  stable: { group: string; members?: number };
  topic: { topic: string };
  "in-sync": { topic: string; partition?: number; replicas?: number };
  leader: { topic: string; partition?: number; node?: number };
  consumed: { group: string; topic: string };
  ready: { node?: number };
}

/** A fault at the time of the call that returned it. */
export interface Fault {
  id: number;
  kind: keyof Faults;
  /** The node that it applies to, if any. */
  node?: number;
  struck: number;
  active: boolean;
}

/** An ACL that a principal has needed. */
export interface Acl {
  principal: string;
  resourceType: string;
  name: string;
  operation: string;
  /** The API of a request that needed it. */
  api: string;
  /** How often it was denied. */
  denied: number;
  /** The options of kafka-acls.sh that add it. */
  options: string;
}

/** A key or a value to write. Text is written as UTF-8. */
export type Data = string | Uint8Array | null;

/** A record of a topic. */
export interface KafkaRecord {
  partition: number;
  offset: number;
  /** In milliseconds since 1970. */
  timestamp: number;
  key: Buffer | null;
  value: Buffer | null;
  headers: { key: string; value: Buffer | null }[];
}

/** Something that went wrong for a client, such as a record that its retry appended twice. */
export interface Mishap {
  kind: string;
  clientId: string;
  topic: string | null;
  partition: number | null;
  offset: number | null;
  key: string | null;
  why: string;
}

/** Whether the broker kept its promises. An incomplete check is never `ok`. */
export interface Verdict {
  ok: boolean;
  complete: boolean;
  events: number;
  violations: { id: string | null; why: string }[];
  notPromised: { topic: string; id: string; why: string }[];
  /** Acknowledged records that a partition's leader lacks. */
  lost: { topic: string; partition: number; records: number }[];
  summary: string;
  /** What went wrong for the clients. It leaves the verdict `ok`. */
  application?: Mishap[];
}
