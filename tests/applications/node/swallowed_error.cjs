// A swallowed error: the handler logs a failed write and returns, so KafkaJS commits the order as done.

const { kafka, newProducer, REPAIRED } = require("./shop.cjs");

async function main() {
  const send = await newProducer();
  const consumer = kafka.consumer({ groupId: "billing", heartbeatInterval: 50, maxWaitTimeInMs: 20 });
  await consumer.subscribe({ topic: "orders", fromBeginning: true });
  await consumer.run({
    eachMessage: async ({ message }) => {
      try {
        await send(message.value);
      } catch (error) {
        console.error(`no invoice for ${message.value}: ${error.message}`);
        // KafkaJS retries the order, unless the error is one of its own that are not retriable.
        if (REPAIRED) throw new Error("the invoice was not written", { cause: error });
      }
    },
  });
}

main();
