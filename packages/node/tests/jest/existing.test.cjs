// Stands for an existing suite, which knows only the address.

const { Kafka } = require("kafkajs");

test("a client finds the broker in the environment", async () => {
  const client = new Kafka({ brokers: process.env.KAFKA_BROKERS.split(",") });
  const producer = client.producer({ allowAutoTopicCreation: false });
  await producer.connect();
  const [written] = await producer.send({ topic: "orders", messages: [{ value: "one" }] });
  await producer.disconnect();
  expect(written.baseOffset).toBe("0");
}, 60_000);
