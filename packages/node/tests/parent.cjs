// Starts a broker, prints its process id and the milliseconds to ready, and waits to be killed.

const { stdin, stdout } = require("node:process");
const { start } = require("bellwether");

const began = Date.now();
start().then((broker) => {
  stdout.write(`${broker.pid} ${Date.now() - began}\n`);
  stdin.resume();
});
