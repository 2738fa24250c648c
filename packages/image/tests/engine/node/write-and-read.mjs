// write-and-read.mjs IMAGE MODE STORES: starts the image with Testcontainers for Node.js, writes a record, and prints
// what it reads back.
import { readFileSync } from "node:fs";
import { KafkaContainer } from "@testcontainers/kafka";
import { Kafka, logLevel } from "kafkajs";

const [image, mode, stores] = process.argv.slice(2);
const container = new KafkaContainer(image);
let [port, security] = [9093, {}];
if (mode === "withKraft") {
  container.withKraft();
} else if (mode === "withSaslSslListener") {
  port = 9096;
  container.withSaslSslListener({
    port,
    sasl: { mechanism: "SCRAM-SHA-512", user: { name: "alice", password: "alice-secret" } },
    keystore: { content: readFileSync(`${stores}/keys.p12`), passphrase: "store-secret" },
  });
  security = {
    ssl: { ca: readFileSync(`${stores}/ca.pem`) },
    sasl: { mechanism: "scram-sha-512", username: "alice", password: "alice-secret" },
  };
}
const started = await container.start();
const brokers = [`${started.getHost()}:${started.getMappedPort(port)}`];
const kafka = new Kafka({ brokers, logLevel: logLevel.ERROR, ...security });

const producer = kafka.producer();
await producer.connect();
await producer.send({ topic: "greetings", messages: [{ value: "hello" }] });
await producer.disconnect();

const consumer = kafka.consumer({ groupId: "readers", maxWaitTimeInMs: 100 });
await consumer.subscribe({ topic: "greetings", fromBeginning: true });
const { message } = await new Promise((resolve, reject) => {
  consumer.run({ eachMessage: async (received) => resolve(received) }).catch(reject);
});
console.log(`read ${message.value}`);
await consumer.disconnect();
await started.stop();
