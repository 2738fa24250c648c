import { after, afterEach, test } from "node:test";
import { start } from "bellwether";
import { Kafka } from "kafkajs";

const kafka = await start({ topics: ["orders"] });
afterEach((t) => kafka.reportIfFailed(t));
afterEach(() => kafka.reset());
after(() => kafka.stop());

test("the producer retries", async () => {
  const fault = await kafka.fault("error", { api: "Produce", error: "NOT_ENOUGH_REPLICAS", times: 2 });
  const producer = new Kafka({ brokers: kafka.brokers }).producer();
  await producer.connect();
  await producer.send({ topic: "orders", messages: [{ value: "one" }] });
  await producer.disconnect();
  await kafka.wait("struck", { fault, times: 2 });
});
