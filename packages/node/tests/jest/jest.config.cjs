// jest.config.cjs
module.exports = {
  globalSetup: "./start-kafka.cjs",
  globalTeardown: "./stop-kafka.cjs",
  reporters: ["bellwether/jest", "default"],
};
