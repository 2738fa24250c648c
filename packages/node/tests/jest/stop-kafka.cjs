// stop-kafka.cjs
module.exports = () => globalThis.kafka.stop();
