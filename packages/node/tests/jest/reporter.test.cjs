// Runs Jest again, with the manual's configuration, on a test that times out.

const { spawnSync } = require("node:child_process");

test("a test that times out shows the report", () => {
  const again = [require.resolve("jest/bin/jest"), "--testMatch", "**/timed-out.cjs"];
  const { stderr } = spawnSync(process.execPath, again, { encoding: "utf8" });
  expect(stderr).toMatch(/Exceeded timeout[^]*Kafka report:[^]*orders/);
});
