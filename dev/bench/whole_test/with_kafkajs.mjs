// The whole test with KafkaJS and its default settings: `with_kafkajs.mjs BOOTSTRAP TIMES SYSTEM`.
// Prints the microseconds of each run on a line.

import assert from 'node:assert/strict'
import kafkajs from 'kafkajs'

const [bootstrap = '', times, system] = process.argv.slice(2)
const VALUES = Array.from({ length: 10 }, (_, nth) => String(nth))

// KafkaJS logs through the console, and standard output is for the times.
console.info = console.log = console.error

/** @typedef {import('kafkajs').Kafka} Kafka */

/** @type {(kafka: Kafka, topic: string) => Promise<void>} */
async function create(kafka, topic) {
  const admin = kafka.admin()
  await admin.connect()
  assert.ok(await admin.createTopics({ topics: [{ topic, numPartitions: 1, replicationFactor: 1 }] }))
  await admin.disconnect()
}

/** @type {(kafka: Kafka, topic: string) => Promise<void>} */
async function write(kafka, topic) {
  const producer = kafka.producer()
  await producer.connect()
  for (const value of VALUES) await producer.send({ topic, messages: [{ value }] })
  await producer.disconnect()
}

/** @type {(kafka: Kafka, topic: string) => Promise<void>} */
async function read(kafka, topic) {
  const consumer = kafka.consumer({ groupId: topic })
  await consumer.connect()
  await consumer.subscribe({ topic, fromBeginning: true })
  /** @type {string[]} */
  const found = []
  await new Promise((resolve, reject) => {
    consumer.run({
      eachMessage: async ({ message }) => {
        found.push(String(message.value))
        if (found.length === VALUES.length) resolve(undefined)
      }
    }).catch(reject)
  })
  await consumer.disconnect()
  // The mock's topics have several partitions.
  assert.deepEqual(found.sort(), VALUES)
}

for (let nth = 0; nth < Number(times); nth++) {
  const began = performance.now()
  const name = `test-${nth}`
  const kafka = new kafkajs.Kafka({ brokers: [bootstrap] })
  // The mock has no CreateTopics, and creates a topic on its first use.
  if (system !== 'mock') await create(kafka, name)
  await write(kafka, name)
  await read(kafka, name)
  process.stdout.write(`${Math.round((performance.now() - began) * 1000)}\n`)
}
