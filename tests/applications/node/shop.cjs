// What the Node.js applications share: a client of KafkaJS that retries quickly.

const { Kafka, logLevel, Partitioners } = require("kafkajs");

const kafka = new Kafka({
  brokers: process.env.BELLWETHER_BOOTSTRAP.split(","),
  clientId: "billing",
  connectionTimeout: 30_000,
  retry: { initialRetryTime: 10, maxRetryTime: 200, retries: 100 },
  logLevel: logLevel.NOTHING,
});

const ORDERS = ["order-1", "order-2", "order-3", "order-4"];
const REPAIRED = process.argv.includes("--repaired");

/** Returns a function that writes an invoice. */
async function newProducer(settings) {
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner, ...settings });
  // KafkaJS does not repeat the request for a producer id if its connection closes.
  while (!(await succeeds(producer.connect())));
  return (value, acks = -1) => producer.send({ topic: "invoices", acks, messages: [{ value }] });
}

/** Resolves to whether a call has succeeded. */
const succeeds = (call) => call.then(() => true, () => false);

/** Runs a job, and ends the process with it. */
const runJob = (job) => job().then(() => process.exit(0));

module.exports = { kafka, newProducer, ORDERS, REPAIRED, runJob, succeeds };
