// TLS and SASL: the broker's arguments, and the matching settings of clients.

import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

import type { Listener } from "./child.js";
import { BellwetherError } from "./errors.js";
import type { KafkaJSConfig, LibrdkafkaConfig, Options } from "./types.js";

const TOKEN_SECONDS = 3600;
/** The temporary directories of brokers that have not stopped. */
const temporary = new Set<string>();

/** What a broker demands of its clients. It owns the temporary directory of the certificates, if there is one. */
export class Security {
  readonly certificates: string | undefined;
  readonly #sasl: string | undefined;
  readonly #mechanism: string | undefined;
  readonly #users: Map<string, string>;
  readonly #isTemporary: boolean;

  constructor(tls: Options["tls"], sasl: Options["sasl"], users: Options["users"] = {}) {
    if (typeof users !== "object" || Array.isArray(users)) throw new TypeError("users must map names to passwords");
    this.#users = new Map(Object.entries(users));
    for (const [name, password] of this.#users) {
      if (name.includes(":")) throw new TypeError("a user's name cannot contain a colon");
      if (typeof password !== "string") throw new TypeError(`the password of '${name}' is not a string`);
      // The error of spawn would quote the argument.
      if ((name + password).includes("\0")) throw new TypeError("a user's name or password cannot contain NUL");
    }
    this.#sasl = sasl;
    this.#mechanism = sasl?.split(",")[0]?.toUpperCase();
    this.#isTemporary = tls === true;
    this.certificates = tls === true ? createTemporary() : tls ? resolve(tls) : undefined;
  }

  arguments(isProxy: boolean): string[] {
    const args = this.certificates ? [`--test-certificates=${this.certificates}`] : [];
    // A proxy passes logins on to its cluster.
    if (isProxy) return args;
    if (this.#sasl) args.push(`--sasl=${this.#sasl}`);
    return [...args, ...[...this.#users].map(([name, password]) => `--user=${name}:${password}`)];
  }

  close(): void {
    if (this.#isTemporary && this.certificates) remove(this.certificates);
  }

  /** The address of the first listener whose protocol fits the clients' settings. */
  chooseAddress(listeners: readonly Listener[]): string {
    const wanted = (this.#mechanism ? "SASL_" : "") + (this.certificates ? "SSL" : "PLAINTEXT");
    const listener = listeners.find(({ protocol }) => protocol === wanted);
    if (listener) return listener.address;
    const found = listeners.map(({ name, protocol }) => `${name} has ${protocol}`).join(", ");
    throw new BellwetherError(`the options tls and sasl imply ${wanted}, but no listener has that protocol: ${found}`);
  }

  forKafkaJS(user?: string): Omit<KafkaJSConfig, "brokers"> {
    const tls = this.certificates ? { ssl: { ca: [readFileSync(join(this.certificates, "ca.pem"), "utf8")] } } : {};
    if (!this.#mechanism) return tls;
    const [username, password] = this.#login(user);
    if (this.#mechanism === "OAUTHBEARER") {
      const oauthBearerProvider = () => Promise.resolve({ value: unsignedToken(username) });
      return { ...tls, sasl: { mechanism: "oauthbearer", oauthBearerProvider } };
    }
    const mechanism = this.#mechanism.toLowerCase() as "plain" | "scram-sha-256" | "scram-sha-512";
    return { ...tls, sasl: { mechanism, username, password } };
  }

  forLibrdkafka(user?: string): Omit<LibrdkafkaConfig, "bootstrap.servers"> {
    const tls = this.certificates ? { "ssl.ca.location": join(this.certificates, "ca.pem") } : undefined;
    if (!this.#mechanism) return tls ? { "security.protocol": "ssl", ...tls } : {};
    const [name, password] = this.#login(user);
    const login =
      this.#mechanism === "OAUTHBEARER"
        ? { "enable.sasl.oauthbearer.unsecure.jwt": true, "sasl.oauthbearer.config": `principal=${name}` }
        : { "sasl.username": name, "sasl.password": password };
    const protocol = tls ? "sasl_ssl" : "sasl_plaintext";
    return { "security.protocol": protocol, ...tls, "sasl.mechanism": this.#mechanism, ...login };
  }

  #login(user?: string): [name: string, password: string] {
    const [first = "client"] = this.#users.keys();
    const name = user ?? first;
    // An unsigned token can name anybody.
    const password = this.#mechanism === "OAUTHBEARER" ? "" : this.#users.get(name);
    if (password !== undefined) return [name, password];
    throw new BellwetherError(user ? `the option users has no user '${user}'` : "the option users is empty");
  }
}

function unsignedToken(name: string): string {
  const now = Math.floor(Date.now() / 1000);
  const parts = [{ alg: "none" }, { sub: name, iat: now, exp: now + TOKEN_SECONDS }];
  return parts.map((part) => `${Buffer.from(JSON.stringify(part)).toString("base64url")}.`).join("");
}

function createTemporary(): string {
  const directory = mkdtempSync(join(tmpdir(), "bellwether-"));
  if (temporary.size === 0) process.on("exit", removeAll);
  temporary.add(directory);
  return directory;
}

function remove(directory: string): void {
  try {
    if (temporary.delete(directory)) rmSync(directory, { recursive: true, force: true });
  } catch {
    // Windows may refuse while a client has a file open. A directory that stays behind must not fail a test.
  }
  if (temporary.size === 0) process.off("exit", removeAll);
}

function removeAll(): void {
  temporary.forEach(remove);
}
