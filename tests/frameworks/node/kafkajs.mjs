// A consumer of KafkaJS, whose handler waits for a producer.
import { Kafka } from "kafkajs";

const kafka = new Kafka({ clientId: "billing", brokers: process.env.BELLWETHER_BOOTSTRAP.split(",") });
const producer = kafka.producer();
const consumer = kafka.consumer({ groupId: "billing", maxWaitTimeInMs: 100 });
if (process.argv.includes("--repaired")) {
  consumer.on(consumer.events.CRASH, ({ payload }) => payload.restart || process.exit(1));
}

await producer.connect();
await consumer.connect();
await consumer.subscribe({ topics: ["orders"], fromBeginning: true });
await consumer.run({
  eachMessage: async ({ message }) => {
    const { order } = JSON.parse(message.value);
    await producer.send({ topic: "invoices", messages: [{ value: JSON.stringify({ invoice: order }) }] });
  },
});
