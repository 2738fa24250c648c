// @platformatic/kafka as a processor. It never asks for stable offsets (KIP-447), so each input partition has its own
// transactional id.

import { setTimeout as sleep } from 'node:timers/promises'
import { Consumer, type Message, Producer } from '@platformatic/kafka'

import { ABORT_EVERY, holdOpen, untilTold } from '../contract.mjs'

interface Arguments {
  bootstrap: string[]
  topic: string
  output: string
  partitions: number
  group: string
  inputs: string
  timeout: number
  'transactional-id': string
}

interface Input {
  offset: bigint
  value: string
}

export async function transform(args: Arguments): Promise<void> {
  const state = untilTold()
  await Promise.all(args.inputs.split(',').map(partition => supervise(args, Number(partition), state)))
}

// After an error, a new producer and consumer find the leaders and coordinators again, and resume at the committed
// offset.
async function supervise(args: Arguments, partition: number, state: { told: boolean }): Promise<void> {
  const base = { clientId: 'check', bootstrapBrokers: args.bootstrap, retries: 20, retryDelay: 50 }
  while (!state.told) {
    const producer = new Producer({
      ...base,
      idempotent: true,
      transactionalId: `${args['transactional-id']}-${partition}`,
      timeout: args.timeout,
      // Both default to 0, with which a new producer claims to be an earlier one and is fenced.
      producerId: -1n,
      producerEpoch: -1
    })
    const consumer = new Consumer({ ...base, groupId: args.group, autocommit: false })
    try {
      await transformPartition(args, partition, producer, consumer, state)
    } catch (error) {
      console.error(error)
      await sleep(50)
    }
    await Promise.allSettled([producer.close(), consumer.close(true)])
  }
}

async function transformPartition(
  args: Arguments, partition: number, producer: Producer, consumer: Consumer, state: { told: boolean }
): Promise<void> {
  const { topic } = args
  // This initialises the producer and ends the transaction of its predecessor, so the committed offset is final.
  let transaction = await producer.beginTransaction()
  const committed = await consumer.listCommittedOffsets({ topics: [{ topic, partitions: [partition] }] })
  const start = committed.get(topic)![partition]
  let position = start < 0n ? 0n : start
  const coordinatorId = await consumer.findGroupCoordinator()
  const metadata: Message['metadata'] = {
    consumer: { groupId: args.group, generationId: -1, memberId: '', coordinatorId }
  }
  let transactions = 0
  while (!state.told) {
    const inputs = await fetchInputs(consumer, topic, partition, position)
    const last = inputs.at(-1)
    if (last === undefined) continue
    const messages = inputs.map(({ offset, value }) => ({
      topic: args.output,
      partition: Number(offset) % args.partitions,
      value: Buffer.from(value.toUpperCase())
    }))
    await transaction.send({ messages })
    await transaction.addConsumer(consumer)
    // Only a stream, which joins the group, creates messages. These are the fields that `addOffset` reads.
    await transaction.addOffset({ topic, partition, offset: last.offset, metadata } as Message)
    await holdOpen()
    transactions += 1
    if (transactions % ABORT_EVERY !== 0) {
      await transaction.commit()
      position = last.offset + 1n
    } else {
      await transaction.abort()
    }
    transaction = await producer.beginTransaction()
  }
}

async function fetchInputs(consumer: Consumer, name: string, partition: number, fetchOffset: bigint): Promise<Input[]> {
  const topic = (await consumer.metadata({ topics: [name] })).topics.get(name)!
  const { leader: node, leaderEpoch: currentLeaderEpoch } = topic.partitions[partition]
  const partitions = [{ partition, currentLeaderEpoch, fetchOffset, lastFetchedEpoch: -1, partitionMaxBytes: 1 << 20 }]
  const topics = [{ topicId: topic.id, partitions }]
  const { responses } = await consumer.fetch({ node, maxWaitTime: 100, minBytes: 1, topics })
  return responses
    .flatMap(response => response.partitions)
    .flatMap(fetched => fetched.records ?? [])
    .flatMap(({ firstOffset, records }) =>
      records.map(({ offsetDelta, value }) => ({ offset: firstOffset + BigInt(offsetDelta), value: String(value) })))
    .filter(({ offset }) => offset >= fetchOffset)
}
