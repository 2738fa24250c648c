// start-kafka.cjs
const { start } = require("bellwether");

module.exports = async () => {
  globalThis.kafka = await start({ topics: ["orders"] });
  process.env.KAFKA_BROKERS = globalThis.kafka.address;
};
