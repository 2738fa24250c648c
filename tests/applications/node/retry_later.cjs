// A failed write goes to the end of the queue, so later records overtake it.

const { newProducer, ORDERS, REPAIRED, runJob, succeeds } = require("./shop.cjs");

runJob(async () => {
  const send = await newProducer();
  const queue = [...ORDERS];
  while (queue.length > 0) {
    const order = queue.shift();
    if (await succeeds(send(order))) continue;
    if (REPAIRED) queue.unshift(order);
    else queue.push(order);
  }
});
