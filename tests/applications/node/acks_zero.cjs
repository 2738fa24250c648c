// acks=0: a send succeeds when its bytes are in the socket, whatever becomes of them.

const { newProducer, ORDERS, REPAIRED, runJob, succeeds } = require("./shop.cjs");

runJob(async () => {
  const send = await newProducer();
  for (const order of ORDERS) {
    while (!(await succeeds(send(order, REPAIRED ? -1 : 0))));
  }
});
