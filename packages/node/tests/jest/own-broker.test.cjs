// Jest gives each file its own globals, and the package must work with them.

const { start } = require("bellwether");

test("a file starts a broker of its own", async () => {
  const kafka = await start({ topics: ["orders"] });
  await kafka.produce("orders", Buffer.from("one"));
  const records = await kafka.records("orders");
  await kafka.stop();
  expect(records.map((record) => String(record.value))).toEqual(["one"]);
}, 60_000);
