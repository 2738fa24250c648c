// Times out on purpose, after a client has written a record.

const { Kafka } = require("kafkajs");

test("the order is confirmed", async () => {
  const producer = new Kafka({ brokers: process.env.KAFKA_BROKERS.split(",") }).producer();
  await producer.connect();
  await producer.send({ topic: "orders", messages: [{ value: "one" }] });
  await producer.disconnect();
  await new Promise(() => undefined);
}, 3000);
