// The mode `producers`: producers that follow commands on standard input (see ../README.md).

import { createInterface } from 'node:readline'
import kafkajs from 'kafkajs'

import { flush, tell } from '../contract.mjs'

const { Kafka, Partitioners, logLevel } = kafkajs

/** @param {unknown[]} what */
function tellNow(...what) {
  tell(...what)
  flush()
}

/**
 * @param {string} topic
 * @param {string[]} words
 */
async function open(topic, [bootstrap = '', timeout, ...pairs]) {
  const split = pairs.map(pair => pair.split('='))
  const settings = Object.fromEntries(split.map(([key, value = '']) => [key, JSON.parse(value)]))
  const { acks, idempotent, maxInFlightRequests, 'retry.retries': retries } = settings
  const producer = new Kafka({
    brokers: bootstrap.split(','),
    logLevel: logLevel.NOTHING,
    connectionTimeout: 10000,
    requestTimeout: Number(timeout),
    retry: { initialRetryTime: 20, maxRetryTime: 500 }
  }).producer({
    idempotent,
    maxInFlightRequests,
    createPartitioner: Partitioners.DefaultPartitioner,
    ...(retries !== undefined && { retry: { retries } })
  })
  await producer.connect()

  /**
   * Sends the records in one call, and does not wait for its result.
   * @param {string[]} records
   */
  function send(records) {
    const messages = records.map(record => record.split(':')).map(([value = '', partition]) => ({
      value, partition: Number(partition)
    }))
    /** @param {string | null} error */
    const settle = error => messages.forEach(({ value }) => tellNow('settled', topic, Number(value), error))
    producer.send({ topic, acks, messages }).then(() => settle(null), error => settle(String(error)))
  }
  return { send, close: () => producer.disconnect().catch(console.error) }
}

export async function producers() {
  flush()
  /** @type {Map<string, Awaited<ReturnType<typeof open>>>} */
  const opened = new Map()
  // After a send has failed for one broker, its requests to other brokers can fail with nobody waiting for them.
  process.on('unhandledRejection', error => console.error(error))
  for await (const line of createInterface({ input: process.stdin })) {
    const [command, name = '', ...words] = line.split(' ')
    if (command === 'open') {
      open(name, words).then(producer => {
        opened.set(name, producer)
        tellNow('opened', name)
      }, error => tellNow('rejected', name, String(error)))
    } else if (command === 'send') {
      opened.get(name)?.send(words)
      tellNow('queued', name)
    } else {
      opened.get(name)?.close()
      opened.delete(name)
    }
  }
}
