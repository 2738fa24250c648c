// kafkajs as a client program that follows ../README.md. It cannot assign partitions, so it only reads in groups.

import { createRequire } from 'node:module'
import { setTimeout as sleep } from 'node:timers/promises'
import kafkajs from 'kafkajs'
import SnappyCodec from 'kafkajs-snappy'

import {
  acknowledged, assigned, committed, flush, groups, lag, main, read, tell, tls, untilTold, work
} from '../contract.mjs'
import { producers } from './producers.mjs'
import { write } from './write.mjs'

const { CompressionCodecs, CompressionTypes, Kafka, Partitioners, logLevel } = kafkajs
CompressionCodecs[CompressionTypes.Snappy] = SnappyCodec

const COMPRESSION = { none: CompressionTypes.None, gzip: CompressionTypes.GZIP, snappy: CompressionTypes.Snappy }

const sasl = ({ mechanism, user, password }) => mechanism && {
  mechanism: mechanism.toLowerCase(),
  username: user,
  password,
  oauthBearerProvider: async () => ({ value: password })
}

const connect = (args, retries = 100) => new Kafka({
  clientId: args.name ?? 'check',
  brokers: args.bootstrap,
  ssl: tls(args),
  sasl: sasl(args),
  // The default is one second, and includes the TLS handshake.
  ...(args.ca && { connectionTimeout: 10000 }),
  logLevel: logLevel[process.env.KAFKAJS_LOG ?? 'NOTHING'],
  ...(args.backoffs === 'short' && {
    retry: { initialRetryTime: 50, maxRetryTime: 500, retries },
    requestTimeout: 10000
  })
})

// A number from the command line. Without it, the library takes its default.
const optional = text => text && Number(text)

async function produce(args) {
  const kafka = connect(args)
  const producer = kafka.producer({
    idempotent: args.idempotence === 'on',
    maxInFlightRequests: 1,
    allowAutoTopicCreation: false,
    createPartitioner: Partitioners.DefaultPartitioner
  })
  await producer.connect()
  for await (const group of groups(args, 600)) {
    const messages = group.map(({ number, partition, key, value }) => ({
      key, value, partition, headers: { number: String(number), twice: ['first', 'second'] }
    }))
    const told = new Map()
    try {
      // If a leader dies, and its partitions move to a broker that has already responded, `send` forgets them and
      // reports success (tulios/kafkajs#1303). Its result does not include them, so they can be sent again.
      let left = messages
      while (left.length > 0) {
        // If one broker fails while another has not responded yet, `send` also repeats the request to that other one,
        // with new sequence numbers. So it is idempotent only for one partition at a time.
        const next = args.idempotence === 'on' ? left.filter(({ partition }) => partition === left[0].partition) : left
        const results = await producer.send({
          topic: args.topic, acks: -1, compression: COMPRESSION[args.compression], messages: next
        })
        for (const { partition, baseOffset } of results) told.set(partition, BigInt(baseOffset))
        left = left.filter(({ partition }) => !told.has(partition))
      }
      acknowledged(group, told)
    } catch (error) {
      for (const { number } of group) tell('failed', number, String(error))
    }
  }
  await producer.disconnect()
}

async function attempt(args) {
  const producer = connect(args, 0).producer({ createPartitioner: Partitioners.DefaultPartitioner })
  try {
    await producer.connect()
    await producer.send({ topic: args.topic, messages: [{ value: 'attempt' }] })
  } catch (error) {
    let cause = error
    while (cause.cause) cause = cause.cause
    tell('refused', [cause.name, cause.type ?? cause.code].filter(Boolean).join(' '), error.message)
  }
}

const pairs = headers => Object.entries(headers).flatMap(([name, data]) => [data].flat().map(one => [name, one]))

// Reads as the only member of a group. Only the tests of security use this.
async function consume(args) {
  const state = untilTold()
  const kafka = connect(args)
  const admin = kafka.admin()
  await admin.connect()
  for (const { partition, low, high } of await admin.fetchTopicOffsets(args.topic)) {
    tell('range', partition, Number(low), Number(high))
  }
  await admin.disconnect()
  const consumer = kafka.consumer({ groupId: args.topic, maxWaitTimeInMs: 50 })
  await consumer.connect()
  await consumer.subscribe({ topics: [args.topic], fromBeginning: true })
  await consumer.run({
    eachMessage: async ({ partition, message: { offset, key, value, headers } }) => {
      read(partition, offset, key, value, pairs(headers))
      flush()
    }
  })
  while (!state.told) await sleep(20)
  await consumer.disconnect()
}

async function member(args) {
  const state = untilTold()
  const kafka = connect(args)
  const consumer = kafka.consumer({
    groupId: args.group,
    sessionTimeout: args.session,
    heartbeatInterval: args.session / 10,
    rebalanceTimeout: optional(args['rebalance-timeout']),
    metadataMaxAge: optional(args['metadata-age']),
    maxWaitTimeInMs: 50
  })
  let fatal
  consumer.on(consumer.events.CRASH, ({ payload: { error, restart } }) => {
    console.error(`crash: ${error}`)
    if (!restart) fatal = error
  })
  let owned = []
  consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
    owned = payload.memberAssignment[args.topic] ?? []
    assigned(owned)
  })
  consumer.on(consumer.events.COMMIT_OFFSETS, ({ payload }) => {
    for (const { partition, offset } of payload.topics.flatMap(({ partitions }) => partitions)) {
      committed(Number(partition), offset)
    }
  })
  await consumer.connect()
  await consumer.subscribe({ topics: [args.topic], fromBeginning: true })
  await consumer.run({
    // The library commits the resolved offsets after each batch.
    eachBatchAutoResolve: false,
    eachBatch: async ({ batch: { partition, messages }, resolveOffset, heartbeat, isRunning }) => {
      for (const { offset, key, value, headers } of messages) {
        // After an error in one fetch, the library joins the group again, but still delivers the batches of other
        // fetches. Their partitions may belong to another member by then.
        if (!isRunning() || !owned.includes(partition)) return
        await work(partition, offset, key, value, pairs(headers))
        resolveOffset(offset)
        await heartbeat()
      }
    }
  })
  while (!state.told && !fatal) await sleep(20)
  if (fatal) throw fatal
  if (args.partitions > 0) await printLags(kafka, args)
  await consumer.disconnect()
}

async function printLags(kafka, args) {
  const admin = kafka.admin()
  await admin.connect()
  const ends = new Map((await admin.fetchTopicOffsets(args.topic)).map(({ partition, high }) => [partition, high]))
  const [{ partitions }] = await admin.fetchOffsets({ groupId: args.group, topics: [args.topic] })
  for (const { partition, offset } of partitions) lag(partition, offset, ends.get(partition))
  await admin.disconnect()
}

const version = createRequire(import.meta.url)('kafkajs/package.json').version
await main(`kafkajs ${version}, Node.js ${process.version}`, {
  produce, consume, member, attempt, producers,
  write: args => write(connect(args), args.topic, args['transactional-id'], optional(args['metadata-age']))
})
