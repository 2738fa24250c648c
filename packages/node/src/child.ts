// The child process.

import { type ChildProcess, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { closeSync, fstatSync, openSync, readSync, unlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { findBinary, NO_BINARY } from "./binary.js";
import { controlToken } from "./control.js";
import { StartError, warn } from "./errors.js";

const VERSION = "0.2.0";
const START_MS = 60_000;
const STOP_MS = 10_000;
const LOG_BYTES = 64 * 1024;

/** One of several listeners for clients. */
export interface Listener {
  name: string;
  protocol: string;
  address: string;
}

/** A broker that ends when its standard input closes, and therefore with this process. */
export class Child {
  /** The control token, or "". The child keeps the one that it inherits, even if the variable changes. */
  token = controlToken(StartError);
  /** Known once the broker is ready, if it has a Schema Registry. */
  schemaRegistryUrl: string | undefined;
  /** Known once the broker is ready, if it has several. */
  listeners: Listener[] = [];
  readonly #binary: string;
  readonly #process: ChildProcess;
  readonly #ended: Promise<void>;
  readonly #logFile: number;
  #finalLog?: string;
  #spawnError?: Error;

  constructor(binary: string | undefined, args: string[]) {
    binary ||= findBinary();
    if (!binary) throw new StartError(NO_BINARY);
    this.#binary = binary;
    // A pipe would fill up while the event loop is blocked.
    const path = join(tmpdir(), `bellwether-${randomUUID()}.log`);
    // The child must append, because on Windows a read moves the position that both processes share.
    this.#logFile = openSync(path, "ax+", 0o600);
    unlinkSync(path);
    try {
      this.#process = spawn(binary, args, { stdio: ["pipe", "pipe", this.#logFile], windowsHide: true });
    } catch (error) {
      closeSync(this.#logFile);
      // Node.js throws some errors and emits others. On Windows, it throws for a script.
      throw error instanceof Error && "syscall" in error ? this.#cannotRun(error) : error;
    }
    this.#process.on("error", (error) => (this.#spawnError = error));
    this.#ended = new Promise((resolve) => {
      this.#process.once("close", () => {
        this.#finalLog = this.log();
        closeSync(this.#logFile);
        resolve();
      });
    });
  }

  get running(): boolean {
    return this.#finalLog === undefined;
  }

  /** Waits for the ready line. After that, the child does not keep Node.js running. */
  async ready(): Promise<{ address: string; control: string; pid: number }> {
    const output = await this.#untilReady();
    for (const [warning] of output.matchAll(/(?<=^ WARN ).*/gm)) warn(warning);
    const [, address, control] = /^ready bootstrap=(\S+) .*control=(\S+)/m.exec(output) ?? [];
    this.schemaRegistryUrl = /^ready .* schema-registry=(\S+)/m.exec(output)?.[1];
    const listeners = /^ready .*/m.exec(output)?.[0].matchAll(/ listener=([^:]+):([^:]+):(\S+)/g) ?? [];
    this.listeners = [...listeners].map(([, name = "", protocol = "", address = ""]) => ({ name, protocol, address }));
    // A proxy with credentials makes up a token, unless it has inherited one.
    this.token = /^ready .* token=(\S+)/m.exec(output)?.[1] ?? this.token;
    const version = /^ready .* version=(\S+)/m.exec(output)?.[1];
    const { pid, stdout } = this.#process;
    stdout?.destroy();
    // The responses of another version may lack fields that this package reads.
    if (address && control && pid && version === VERSION) {
      this.#process.unref();
      return { address, control, pid };
    }
    await this.stop();
    if (this.#spawnError) throw this.#cannotRun(this.#spawnError);
    if (address && control) throw this.#wrongVersion(version);
    throw new StartError(`${this.#binary} did not become ready:\n${this.log()}`);
  }

  log(): string {
    if (this.#finalLog !== undefined) return this.#finalLog;
    const tail = Buffer.alloc(LOG_BYTES);
    const position = Math.max(0, fstatSync(this.#logFile).size - LOG_BYTES);
    return tail.toString("utf8", 0, readSync(this.#logFile, tail, { position }));
  }

  async stop(): Promise<void> {
    const timer = setTimeout(() => this.#process.kill("SIGKILL"), STOP_MS);
    this.#process.ref();
    this.#process.stdin?.destroy();
    await this.#ended;
    clearTimeout(timer);
  }

  #cannotRun({ message }: Error): StartError {
    return new StartError(`cannot run ${this.#binary}: ${message}; BELLWETHER_BINARY names another`);
  }

  #wrongVersion(version: string | undefined): StartError {
    const actual = version ? `version ${version}` : "an older build";
    return new StartError(
      `this package needs bellwether ${VERSION}, but ${this.#binary} is ${actual}; BELLWETHER_BINARY names another`,
    );
  }

  /** The output up to the first line that is not a warning. */
  async #untilReady(): Promise<string> {
    let text = "";
    let timer;
    await new Promise<void>((resolve) => {
      timer = setTimeout(resolve, START_MS);
      void this.#ended.then(resolve);
      this.#process.stdout?.on("data", (chunk: Buffer) => {
        text += chunk.toString();
        if (/^(?! WARN ).*\n/m.test(text)) resolve();
      });
    });
    clearTimeout(timer);
    return text;
  }
}
