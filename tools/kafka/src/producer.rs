//! `kafka-console-producer`: writes each line of standard input as a record.
//!
//! Like Kafka's tool, it reports a record that it cannot write and still exits with 0, unless `--sync` is given.

mod reader;
mod settings;

use std::time::Duration;

use bellwether_client::topic_producer::{TopicProducer, Unsent};
use bellwether_wire::batch::Record;
use tokio::sync::{mpsc, oneshot};

use crate::Stop;
use crate::admin::host_and_port;
use crate::failure::{Failure, Outcome, unsupported, usage};
use crate::options::Options;
use crate::properties::{Properties, is_of_client};
use reader::Reader;

const HELP: &str = "\
Write each line of standard input to a topic, as a record.

  --bootstrap-server, --broker-list HOST:PORT,…  The brokers to connect to
  --topic NAME                    The topic
  --command-config FILE           Properties of the producer, such as those of TLS and SASL
  --command-property KEY=VALUE    One such property; may be repeated
  --reader-property KEY=VALUE     How to read a line: parse.key, key.separator, parse.headers, headers.delimiter,
                                  headers.separator, headers.key.separator, null.marker, ignore.error; may be repeated
  --reader-config FILE            The same properties, in a file
  --sync                          Write one record at a time, and fail at the first error
  --compression-codec [CODEC]     none, gzip, snappy, lz4 or zstd; gzip without a value
  --request-required-acks ACKS    acks
  --request-timeout-ms MS         request.timeout.ms
  --message-send-max-retries N    retries
  --retry-backoff-ms MS           retry.backoff.ms
  --max-block-ms MS               max.block.ms
  --batch-size BYTES              batch.size
  --timeout MS                    Has no effect: records are sent without delay
  --metadata-expiry-ms MS         metadata.max.age.ms
  --max-memory-bytes BYTES        buffer.memory
  --socket-buffer-size BYTES      Has no effect
  --line-reader CLASS             Only Kafka's LineMessageReader
  --producer.config FILE          The older name of --command-config
  --producer-property KEY=VALUE   The older name of --command-property
  --property KEY=VALUE            The older name of --reader-property
  --max-partition-memory-bytes N  The older name of --batch-size

Example: echo id1:hello | kafka-console-producer --bootstrap-server localhost:9092 --topic orders \\
             --reader-property parse.key=true --reader-property key.separator=:";

/// The options that set a number among the producer's properties, with the tool's defaults.
const NUMBERS: [(&str, &str, &str); 10] = [
    ("request-timeout-ms", "request.timeout.ms", "1500"),
    ("message-send-max-retries", "retries", "3"),
    ("retry-backoff-ms", "retry.backoff.ms", "100"),
    ("max-block-ms", "max.block.ms", "60000"),
    ("batch-size", "batch.size", "16384"),
    ("max-partition-memory-bytes", "batch.size", "16384"),
    ("timeout", "linger.ms", "1000"),
    ("metadata-expiry-ms", "metadata.max.age.ms", "300000"),
    ("max-memory-bytes", "buffer.memory", "33554432"),
    ("socket-buffer-size", "send.buffer.bytes", "102400"),
];
/// Deprecated options: when they go, and their successors.
const DEPRECATED: [(&str, &str, &str); 4] = [
    ("producer-property", "a future version", "command-property"),
    ("producer.config", "a future version", "command-config"),
    ("property", "a future version", "reader-property"),
    ("max-partition-memory-bytes", "Apache Kafka 5.0", "batch-size"),
];
/// The names of Kafka's reader, from release to release.
const READERS: [&str; 3] = [
    "org.apache.kafka.tools.LineMessageReader",
    "kafka.tools.ConsoleProducer$LineMessageReader",
    "org.apache.kafka.tools.ConsoleProducer$LineMessageReader",
];
/// How many records are read ahead, and about how many bytes.
const QUEUE: usize = 1024;
const QUEUE_BYTES: usize = 16 << 20;
/// How long records that were read may still be written after a signal.
const LAST_WRITES: Duration = Duration::from_secs(5);

pub async fn main(args: &[String], stop: Stop<'_>) -> Outcome {
    let Err(failure) = run(&Options::parse(HELP, args)?, stop).await else { return Ok(()) };
    let exception = failure.caught()?;
    complain!("{}", if exception.class.starts_with("joptsimple") { exception.message } else { exception.trace() });
    Err(Failure::Exit(1))
}

async fn run(options: &Options, stop: Stop<'_>) -> Outcome {
    options.require("topic")?;
    let config = options.either("command-config", "producer.config")?;
    let property = options.either("command-property", "producer-property")?;
    let reader_property = options.either("reader-property", "property")?;
    for (old, when, new) in DEPRECATED.iter().filter(|(old, ..)| options.has(old)) {
        say!("Warning: --{old} is deprecated and will be removed in {when}. Use --{new} instead.");
    }
    let servers = match options.one("bootstrap-server")?.map(str::trim) {
        None | Some("") => return usage("Error while validating the bootstrap address\n"),
        Some(servers) if servers.split_terminator(',').all(|url| host_and_port(url.trim()).is_some()) => servers,
        _ => return usage("Please provide valid host:port like host1:9091,host2:9092\n"),
    };
    if let Some(class) = options.one("line-reader")?.filter(|class| !READERS.contains(class)) {
        return unsupported(format_args!("--line-reader {class}"));
    }
    let mut of_reader = Properties::load(options.one("reader-config")?, |_| true)?;
    of_reader.set("topic", options.one("topic")?.unwrap_or_default());
    let of_reader = of_reader.with(&options.all(reader_property));
    let reader = Reader::new(&of_reader)?;
    let properties =
        with_options(Properties::load(options.one(config)?, is_of_client)?.with(&options.all(property)), options)?;
    let topic = of_reader.raw("topic").unwrap_or_default();
    let producer = settings::producer(servers, topic, &properties.resolved()?).await?;

    // A thread of its own reads, because nothing can interrupt a read of standard input.
    let (queue, lines) = mpsc::channel(QUEUE);
    let runtime = tokio::runtime::Handle::current();
    std::thread::spawn(move || {
        let mut queued = 0;
        reader.read_input(|record| {
            queued += record.as_ref().map_or(0, Record::body_size);
            if queued > QUEUE_BYTES {
                // All places are free only when the queue is empty.
                drop(runtime.block_on(queue.reserve_many(QUEUE)));
                queued = 0;
            }
            queue.blocking_send(record).is_ok()
        });
    });
    let (stopping, stopped) = oneshot::channel();
    let write = write(producer, topic, lines, stopped, options.has("sync"));
    tokio::pin!(write);
    let code = tokio::select! {
        biased;
        code = stop => code,
        outcome = &mut write => return outcome,
    };
    drop(stopping);
    if tokio::time::timeout(LAST_WRITES, write).await.is_err() {
        complain!("ERROR Stopped before all records were written.");
    }
    Err(Failure::Exit(code))
}

/// Writes the records up to the first line that could not be read. Once it is `stopped`, it takes no more lines.
async fn write(
    mut producer: TopicProducer,
    topic: &str,
    mut lines: mpsc::Receiver<Outcome<Record>>,
    mut stopped: oneshot::Receiver<()>,
    is_sync: bool,
) -> Outcome {
    let (mut taken, mut has_lines, mut outcome) = (Vec::new(), true, Ok(()));
    while has_lines || !producer.is_idle() {
        let takes_lines = has_lines && if is_sync { producer.is_idle() } else { producer.has_room() };
        tokio::select! {
            biased;
            _ = &mut stopped, if !lines.is_closed() => lines.close(),
            failures = producer.next_failures(), if !producer.is_idle() => {
                failures.iter().try_for_each(|unsent| report(&producer, topic, unsent, is_sync))?;
            }
            count = lines.recv_many(&mut taken, if is_sync { 1 } else { QUEUE }), if takes_lines => has_lines = count > 0,
        }
        for line in taken.drain(..) {
            match line {
                Ok(record) => {
                    producer.add(record).await.or_else(|unsent| report(&producer, topic, &unsent, is_sync))?;
                }
                // No line follows this one.
                Err(unreadable) => outcome = Err(unreadable),
            }
        }
    }
    outcome
}

/// Prints an error for each record, or fails with `--sync`.
fn report(producer: &TopicProducer, topic: &str, unsent: &Unsent, is_sync: bool) -> Outcome {
    let error = settings::exception(unsent, topic, producer.config());
    if is_sync {
        return Err(error.into());
    }
    let size =
        |bytes: &Option<bytes::Bytes>| bytes.as_ref().map_or("null".to_owned(), |it| format!("{} bytes", it.len()));
    for record in &unsent.records {
        let (key, value, error) = (size(&record.key), size(&record.value), error.trace());
        complain!(
            "ERROR Error when sending message to topic {topic} with key: {key}, value: {value} with error:\n{error}"
        );
    }
    Ok(())
}

/// Options replace properties, and the tool's defaults replace those of Kafka's producer.
fn with_options(mut properties: Properties, options: &Options) -> Outcome<Properties> {
    for (option, key, default) in NUMBERS {
        options.number::<i64>(option)?.into_iter().for_each(|number| properties.set(key, number));
        properties.set_default(key, default);
    }
    options.one("request-required-acks")?.into_iter().for_each(|acks| properties.set("acks", acks));
    // As in Kafka, the property has no effect.
    let codec = options.one("compression-codec")?.filter(|codec| !codec.is_empty());
    properties.set("compression.type", codec.unwrap_or(if options.has("compression-codec") { "gzip" } else { "none" }));
    Ok(properties)
}
