// Prints how Testcontainers for Node.js starts Kafka. Its Kafka module runs on a core library that only takes notes.
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { cwd, stdout } from "node:process";
import { runInNewContext } from "node:vm";

class GenericContainer {
  environment = {};
  ports = new Set();

  constructor(image) {
    this.imageName = { tag: image.split(":")[1] };
  }

  withEnvironment = (more) => Object.assign(this, { environment: { ...this.environment, ...more } });
  withExposedPorts = (...more) => Object.assign(this, { ports: new Set([...this.ports, ...more]) });
  withEntrypoint = (entrypoint) => Object.assign(this, { entrypoint });
  withCommand = (command) => Object.assign(this, { command });
  withCopyContentToContainer = () => this;
  withStartupTimeout = () => this;
}

const core = {
  GenericContainer,
  AbstractStartedContainer: Object,
  RandomUuid: class {
    nextUuid = randomUUID;
  },
  Wait: { forLogMessage: String },
};
const require = createRequire(`${cwd()}/`);
const kafka = {};
runInNewContext(readFileSync(require.resolve("@testcontainers/kafka/build/kafka-container.js"), "utf8"), {
  exports: kafka,
  require: (name) => (name === "testcontainers" ? core : require(name)),
});

const secure = {
  port: 9096,
  sasl: { mechanism: "SCRAM-SHA-512", user: { name: "alice", password: "alice-secret" } },
  keystore: { passphrase: "store-secret" },
};

async function describe(image, listener) {
  const container = new kafka.KafkaContainer(image).withSaslSslListener(listener);
  await container.beforeContainerCreated();
  const [file] = await new Promise((resolve, reject) => {
    const started = {
      getHost: () => "localhost",
      getMappedPort: (port) => (port === (listener?.port ?? 9093) ? 29000 : 29001),
      // Never completes: the module's next step needs an engine.
      copyContentToContainer: (files) => new Promise(() => resolve(files)),
    };
    container.containerStarted(started, { hostname: "kafka" }).catch(reject);
  });
  return {
    environment: container.environment,
    command: [...container.entrypoint, ...container.command],
    ports: listener ? [listener.port] : [...container.ports],
    path: file.target,
    script: file.content,
    awaited: null,
  };
}

stdout.write(
  JSON.stringify({
    zookeeper: await describe("bellwether:0.1.0"),
    kraft: await describe("bellwether:8.0.0"),
    secure: await describe("bellwether:8.0.0", secure),
  }),
);
