// The mode `write`: a producer that writes the batches on standard input (see ../README.md).

import { createInterface } from 'node:readline'
import kafkajs from 'kafkajs'

import { flush, tell } from '../contract.mjs'

/** @typedef {{ number: number, key: string, value: string }} Numbered */
/** @typedef {{ number: number, partition?: number, offset?: number, error?: string }} Result */

/**
 * Sends one record at a time: the library can lose records if several calls are pending, or if one call has records for
 * several partitions.
 * @param {import('kafkajs').Producer | import('kafkajs').Transaction} sender
 * @param {string} topic
 * @param {Numbered[]} records
 */
async function send(sender, topic, records) {
  /** @type {Result[]} */
  const results = []
  for (const { number, key, value } of records) {
    try {
      const [stored] = await sender.send({ topic, messages: [{ key, value }] })
      if (stored === undefined) throw new Error('the result lists no partition')
      results.push({ number, partition: stored.partition, offset: Number(stored.baseOffset) })
    } catch (error) {
      results.push({ number, error: String(error) })
    }
  }
  return results
}

/**
 * @param {import('kafkajs').Producer} producer
 * @param {string} topic
 * @param {Numbered[]} records
 * @param {string | undefined} command
 * @returns {Promise<Result[]>}
 */
async function sendInTransaction(producer, topic, records, command) {
  const transaction = await producer.transaction()
  const results = await send(transaction, topic, records)
  const error = results.find(result => result.error)?.error
  const commits = command === 'commit' && error === undefined
  // The library allows no second attempt to end a transaction, so any error ends the program.
  await (commits ? transaction.commit() : transaction.abort()).catch(refusal => {
    throw new Error(`${refusal.retriable ? 'retriable' : 'fatal'} error in EndTxn: ${refusal}`)
  })
  return commits ? results : records.map(({ number }) => ({ number, error: error ?? 'aborted' }))
}

/**
 * @param {import('kafkajs').Kafka} kafka
 * @param {string} topic
 * @param {string | undefined} transactionalId
 * @param {number | undefined} metadataMaxAge
 */
export async function write(kafka, topic, transactionalId, metadataMaxAge) {
  const producer = kafka.producer({
    idempotent: true,
    maxInFlightRequests: 1,
    createPartitioner: kafkajs.Partitioners.DefaultPartitioner,
    ...(transactionalId !== undefined && { transactionalId }),
    ...(metadataMaxAge !== undefined && { metadataMaxAge })
  })
  await producer.connect()
  tell('ready')
  flush()
  for await (const line of createInterface({ input: process.stdin })) {
    const [command, size, ...numbers] = line.split(' ')
    const records = numbers.map(n => ({ number: Number(n), key: `key-${n}`, value: n.padStart(Number(size), '0') }))
    const results = command === 'send'
      ? await send(producer, topic, records)
      : await sendInTransaction(producer, topic, records, command)
    for (const { number, partition, offset, error } of results) {
      if (error === undefined) tell('acknowledged', number, partition, offset)
      else tell('failed', number, error)
    }
    flush()
  }
  await producer.disconnect()
}
