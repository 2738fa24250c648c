// Shared code of the JavaScript client programs: arguments, records and output (see README.md).

import { openSync, readFileSync, readSync, writeSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { crc32 } from 'node:zlib'

const text = { type: 'string' }

export function readArguments() {
  const { values } = parseArgs({
    options: {
      mode: text,
      bootstrap: text,
      topic: text,
      partitions: text,
      records: { ...text, default: '0' },
      values: text,
      size: { ...text, default: '1024' },
      compression: { ...text, default: 'none' },
      idempotence: { ...text, default: 'off' },
      gate: { ...text, default: '0' },
      'second-gate': { ...text, default: '0' },
      seconds: { ...text, default: '0' },
      group: text,
      protocol: { ...text, default: 'classic' },
      session: { ...text, default: '3000' },
      output: text,
      'transactional-id': text,
      timeout: { ...text, default: '5000' },
      inputs: text,
      name: text,
      assignor: text,
      isolation: text,
      'rebalance-timeout': text,
      'metadata-age': text,
      backoffs: { ...text, default: 'short' },
      ca: text,
      certificate: text,
      mechanism: text,
      user: text,
      password: text
    }
  })
  for (const number of ['partitions', 'records', 'size', 'gate', 'second-gate', 'seconds', 'session', 'timeout']) {
    values[number] = Number(values[number])
  }
  values.bootstrap = values.bootstrap?.split(',')
  return values
}

// The options of Node.js for TLS, if the program uses it.
export function tls(args) {
  if (args.ca === undefined) return undefined
  const own = args.certificate && readFileSync(args.certificate)
  return { ca: readFileSync(args.ca), ...(own && { cert: own, key: own }) }
}

// Lines are written in blocks: a system call for each line would take most of the time.
let waiting = []

export function tell(...what) {
  waiting.push(JSON.stringify(what))
  if (waiting.length >= 200) flush()
}

export function flush() {
  if (waiting.length === 0) return
  let bytes = Buffer.from(`${waiting.join('\n')}\n`)
  waiting = []
  while (bytes.length > 0) {
    try {
      bytes = bytes.subarray(writeSync(1, bytes))
    } catch (error) {
      // The pipe is full; the harness is reading.
      if (error.code !== 'EAGAIN') throw error
    }
  }
}

// The records in groups. Waits at each gate for a line on standard input, and spreads the records after the first gate
// over --seconds.
export async function* groups(args, most) {
  const file = openSync(args.values, 'r')
  let opened = args.gate === 0 ? performance.now() : undefined
  let limit = args['second-gate'] || args.records
  if (args.gate > 0) {
    createInterface({ input: process.stdin }).on('line', () => {
      if (opened === undefined) opened = performance.now()
      else limit = args.records
    })
  }
  const after = args.records - args.gate
  let number = 0
  while (number < args.records) {
    const share = opened === undefined ? 0 : (performance.now() - opened) / 1000 / args.seconds
    const due = args.seconds === 0 && opened !== undefined ? args.records : Math.ceil(args.gate + share * after)
    const group = []
    while (number < Math.min(due, limit) && group.length < most) {
      const value = Buffer.alloc(args.size)
      readSync(file, value, 0, args.size, number * args.size)
      group.push({ number, partition: number % args.partitions, key: `key-${number}`, value })
      number += 1
    }
    if (group.length > 0) yield group
    else await sleep(5)
  }
}

// For clients that send a group in one call, and only get the offset of the first record in each partition.
export function acknowledged(group, bases) {
  const next = new Map(bases)
  for (const { number, partition } of group) {
    const offset = next.get(partition)
    if (offset === undefined) {
      tell('failed', number, `no offset for partition ${partition}`)
      continue
    }
    tell('acknowledged', number, partition, Number(offset))
    next.set(partition, offset + 1n)
  }
  flush()
}

export function read(partition, offset, key, value, headers) {
  const string = bytes => bytes === null || bytes === undefined ? null : bytes.toString()
  const pairs = headers.map(([name, data]) => [string(name), string(data)])
  tell('read', partition, Number(offset), string(key), crc32(value), value.length, pairs)
}

// A member's work on a record: it takes a while, and is done once the line is printed.
export async function work(partition, offset, key, value, headers) {
  read(partition, offset, key, value, headers)
  flush()
  await sleep(2)
}

// Prints a member's partitions if they have changed.
let assignment
export function assigned(partitions) {
  const sorted = JSON.stringify([...partitions].sort())
  if (sorted === assignment) return
  assignment = sorted
  tell('assigned', JSON.parse(sorted))
  flush()
}

// Prints an acknowledged commit.
export function committed(partition, offset) {
  tell('committed', partition, Number(offset))
  flush()
}

// Prints the committed offset and the end of a partition, as reported to the client.
export function lag(partition, committed, end) {
  tell('lag', partition, Number(committed), Number(end))
}

// A processor aborts every n-th transaction.
export const ABORT_EVERY = 10

// Prints that a transaction has written its output, and keeps it open for a moment.
export async function holdOpen() {
  tell('open')
  flush()
  await sleep(50)
}

// An object whose `told` becomes true when standard input ends: the harness has seen everything it was waiting for.
export function untilTold() {
  const state = { told: false }
  process.stdin.on('end', () => { state.told = true })
  process.stdin.resume()
  return state
}

export async function main(versions, modes) {
  const args = readArguments()
  tell('versions', versions)
  try {
    await modes[args.mode](args)
    tell('done')
    flush()
    process.exit(0)
  } catch (error) {
    flush()
    console.error(error)
    process.exit(1)
  }
}
