// The whole batch is sent again after one write has failed. An idempotent producer treats the copies as new records.

const { newProducer, ORDERS, REPAIRED, runJob, succeeds } = require("./shop.cjs");

runJob(async () => {
  const send = await newProducer({ idempotent: true });
  for (let next = 0; next < ORDERS.length; ) {
    if (await succeeds(send(ORDERS[next]))) next++;
    else if (!REPAIRED) next = 0;
  }
});
