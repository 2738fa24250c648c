// What the calls take and return.

/** Configurations, by Kafka's names. */
export type Configs = Record<string, string | number | boolean>;

export type Mechanism = "PLAIN" | "SCRAM-SHA-256" | "SCRAM-SHA-512" | "OAUTHBEARER";

export interface Options {
  /** The size of the cluster, by default 1. Several nodes replicate their topics and fail over quickly. */
  nodes?: number;
  /** Topics that exist at the start and after each reset, each as NAME[:PARTITIONS[:REPLICAS]]. */
  topics?: readonly string[];
  /** The path of a file of topics, schemas, records and offsets that exist at the start and after each reset. */
  seedFile?: string;
  /** Broker configurations. */
  configs?: Configs;
  /** Checks the broker's guarantees. `reset` and `stop` then throw a VerdictError if the verdict is bad. */
  verify?: boolean;
  /** Also serves a Schema Registry, at `schemaRegistryUrl`. */
  schemaRegistry?: boolean;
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
  /** Tries every fault at every request, instead of sampling similar requests. */
  allPoints?: boolean;
  /** Topics whose committed records must be as in the run without faults. */
  expect?: Record<string, "exactly-once" | "at-least-once">;
  /** Fields of JSON keys and values that `expect` ignores, at any depth. `@key` and `@value` ignore all of one. */
  ignore?: readonly string[];
  /** Clients whose ids have such a prefix get no faults. */
  spare?: readonly string[];
  /** Topics to which the test writes its input. Writes to them get no faults. */
  inputs?: readonly string[];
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

export interface ProduceOptions {
  key?: Data;
  partition?: number;
  /** The headers of each record. A list can repeat a key. */
  headers?: Readonly<Record<string, Data>> | { key: string; value: Data }[];
}

export interface RecordsOptions {
  /** The number of records to wait for, by default 0. */
  count?: number;
  /** Only records with exactly this key count. */
  key?: string;
  /** Only records count whose value, or its decoded JSON, contains this text. */
  contains?: string;
  /** By default 10 seconds. */
  timeoutMs?: number;
}

/** What node:test passes to `afterEach`. It has the test's result from Node.js 20.12 on. */
export interface TestContext {
  readonly name: string;
  readonly passed?: boolean;
  readonly error?: { cause?: unknown } | null;
  diagnostic?(message: string): void;
}

/** A record of a topic. */
export interface KafkaRecord {
  partition: number;
  offset: number;
  /** In milliseconds since 1970. */
  timestamp: number;
  key: Buffer | null;
  value: Buffer | null;
  headers: { key: string; value: Buffer | null }[];
  decodedKey?: Decoded;
  decodedValue?: Decoded;
}

/** A key or value that names a schema of the Schema Registry. */
export interface Decoded {
  schemaId: number;
  schemaType: "AVRO" | "PROTOBUF" | "JSON";
  /** JSON, unless there is an error. */
  text: string | null;
  /** Why the bytes do not fit the schema. */
  error: string | null;
}

/** Something that went wrong for a client, such as a record that its retry appended twice. */
export interface Problem {
  kind: string;
  clientId: string;
  topic: string | null;
  partition: number | null;
  offset: number | null;
  key: string | null;
  why: string;
}

/** Whether the broker kept its guarantees. An incomplete check is never `ok`. */
export interface Verdict {
  ok: boolean;
  complete: boolean;
  events: number;
  violations: { id: string | null; why: string }[];
  notGuaranteed: { topic: string; id: string; why: string }[];
  /** Acknowledged records that a partition's leader lacks. */
  lost: { topic: string; partition: number; records: number }[];
  summary: string;
  /** What went wrong for the clients. It leaves the verdict `ok`. */
  application?: Problem[];
}
