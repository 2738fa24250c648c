//! `kafka-console-consumer`: prints the records of topics.
//!
//! Like Kafka's tool, it exits with 0 after `--timeout-ms`, and also after an error from the cluster.

mod commits;
mod formatter;
mod settings;

use std::io::{Write as _, stdout};
use std::time::Duration;

use bellwether_client::topic_consumer::Source;
use bellwether_client::{EARLIEST, LATEST};

use crate::Stop;
use crate::admin::TopicPartition;
use crate::failure::{Exception, Failure, Outcome, throw, unsupported, usage};
use crate::java::{self, join};
use crate::options::Options;
use crate::properties::{Properties, is_of_client};
use formatter::Formatter;

const HELP: &str = "\
Print the records of topics, until Ctrl-C or a limit.

  --bootstrap-server HOST:PORT,…   The brokers to connect to
  --topic NAME                     The topic
  --include, --whitelist REGEX     All topics whose names match
  --group ID                       Join this group, begin at its offsets, and commit new ones
  --from-beginning                 Without a committed offset, begin at the start of the log and not at its end
  --partition N                    Read only this partition, without a group
  --offset OFFSET                  With --partition: begin at this number, at earliest or at latest
  --max-messages N                 Stop after this many records
  --timeout-ms MS                  Stop if no record arrives for this long
  --isolation-level LEVEL          read_uncommitted (the default) or read_committed
  --command-config FILE            Properties of the consumer, such as those of TLS and SASL
  --command-property KEY=VALUE     One such property; may be repeated
  --formatter-property KEY=VALUE   What to print: print.timestamp, print.partition, print.offset, print.headers,
                                   print.key, print.value, key.separator, line.separator, headers.separator,
                                   null.literal, key.deserializer, value.deserializer, headers.deserializer
  --formatter-config FILE          The same properties, in a file
  --formatter CLASS                Kafka's DefaultMessageFormatter, NoOpMessageFormatter or OffsetsMessageFormatter
  --key-deserializer CLASS         One of Kafka's for strings and numbers
  --value-deserializer CLASS       The same for values
  --skip-message-on-error          Go on after a record that cannot be deserialized
  --enable-systest-events          Not supported
  --consumer.config FILE           The older name of --command-config
  --consumer-property KEY=VALUE    The older name of --command-property
  --property KEY=VALUE             The older name of --formatter-property

Example: kafka-console-consumer --bootstrap-server localhost:9092 --topic orders --from-beginning --max-messages 10";

/// How long the last commit and leaving the group may take.
const CLOSING: Duration = Duration::from_secs(5);

pub async fn main(args: &[String], mut stop: Stop<'_>) -> Outcome {
    let options = Options::parse(HELP, args)?;
    let (source, properties, formatter) = read_options(&options)?;
    let limit = options
        .number::<i32>("max-messages")?
        .filter(|limit| *limit != -1)
        .map_or(u64::MAX, |limit| limit.max(0) as u64);
    let idle = options
        .number::<i64>("timeout-ms")?
        .and_then(|ms| ms.try_into().ok())
        .map_or(Duration::MAX, Duration::from_millis);
    let consumer = settings::consumer(options.one("bootstrap-server")?.unwrap_or_default(), source, &properties).await;
    let mut consumer = consumer.or_else(|failure| unknown_error(&failure.caught()?))?;

    let (mut count, mut outcome) = (0, Ok(()));
    while count < limit && outcome.is_ok() {
        let next = tokio::select! {
            biased;
            code = &mut stop => {
                outcome = Err(Failure::Exit(code));
                break;
            }
            next = tokio::time::timeout(idle, consumer.next_records()) => next,
        };
        let next = next.map(|next| next.map_err(|error| settings::exception(error, &properties)));
        let fetched = match next.unwrap_or_else(|_| Err(Exception::new("TimeoutException", ""))) {
            Ok(fetched) => fetched,
            Err(error) => {
                complain!("ERROR Error processing message, terminating consumer process: \n{}", error.trace());
                break;
            }
        };
        let (mut text, before) = (Vec::new(), count);
        for record in fetched.records.iter().take((limit - count).try_into().unwrap_or(usize::MAX)) {
            count += 1;
            match formatter.write(&mut text, fetched.partition.index, record) {
                Ok(()) => {}
                Err(error) if options.has("skip-message-on-error") => {
                    complain!("ERROR Error processing message, skipping this message: \n{error}");
                }
                Err(error) => {
                    outcome = Err(Failure::Thrown(error));
                    break;
                }
            }
        }
        // Offsets are committed only for what was printed.
        if stdout().write_all(&text).and_then(|()| stdout().flush()).is_err() {
            complain!("Unable to write to standard out, closing consumer.");
            break;
        }
        consumer.advance(fetched, (count - before) as usize);
    }
    if tokio::time::timeout(CLOSING, consumer.close()).await.is_err() {
        complain!("WARN The group's coordinator has not responded, so the last offsets may not be committed.");
    }
    complain!("Processed a total of {count} messages");
    outcome.or_else(|failure| unknown_error(&failure.caught()?))
}

fn unknown_error<T>(exception: &Exception) -> Outcome<T> {
    complain!("ERROR Unknown error when running consumer: \n{}", exception.trace());
    Err(Failure::Exit(1))
}

/// Checks the options, and returns what to read, the consumer's properties, and how to print.
fn read_options(options: &Options) -> Outcome<(Source, Properties, Formatter)> {
    let has = |name| options.has(name);
    let rules = [
        (
            options.count(&["topic", "include"]) != 1,
            "Exactly one of the following arguments is required: [topic], [include]",
        ),
        (has("partition") && !has("topic"), "The topic is required when partition is specified."),
        (
            has("partition") && has("from-beginning") && has("offset"),
            "Options from-beginning and offset cannot be specified together.",
        ),
        (has("offset") && !has("partition"), "The partition is required when offset is specified."),
    ];
    rules.into_iter().find(|(is_broken, _)| *is_broken).map_or(Ok(()), |(_, why)| usage(why))?;
    options.require("bootstrap-server")?;
    if has("enable-systest-events") {
        return unsupported("--enable-systest-events");
    }
    let renamed = |old, new| {
        let name = options.either(old, new)?;
        if options.has(old) {
            say!("Option --{old} is deprecated and will be removed in a future version. Use --{new} instead.");
        }
        Ok::<_, Failure>(name)
    };
    let pairs = options.all(renamed("consumer-property", "command-property")?);
    let file = Properties::load(options.one(renamed("consumer.config", "command-config")?)?, is_of_client)?;
    let mut properties = file.clone().with(&pairs);
    let groups = java::set_order(
        [options.one("group")?, file.raw("group.id"), properties.raw("group.id")].into_iter().flatten(),
    );
    match groups[..] {
        [] => {
            properties.set(
                "group.id",
                format!("console-consumer-{}", bellwether_env::random::uuid().as_fields().0 % 100_000),
            );
            properties.set_default("enable.auto.commit", "false");
        }
        [_] if has("partition") => return usage("Options group and partition cannot be specified together."),
        [group] => properties.set("group.id", String::from(group)),
        _ => {
            return usage(format!(
                "The group ids provided in different places (directly using '--group', via '--consumer-property', or \
                 via '--consumer.config') do not match. Detected group ids: '{}'",
                join(groups, "', '")
            ));
        }
    }
    properties.set_default("auto.offset.reset", if has("from-beginning") { "earliest" } else { "latest" });
    if let Some(reset) =
        properties.raw("auto.offset.reset").filter(|reset| has("from-beginning") && *reset != "earliest")
    {
        return usage(format!(
            "Can't simultaneously specify --from-beginning and 'auto.offset.reset={reset}', please remove one option"
        ));
    }
    options.one("isolation-level")?.into_iter().for_each(|level| properties.set("isolation.level", level));
    let source = source(options)?;
    Ok((
        source,
        properties.resolved()?,
        Formatter::new(options, &options.all(renamed("property", "formatter-property")?))?,
    ))
}

fn source(options: &Options) -> Outcome<Source> {
    if let Some(pattern) = options.one("include")? {
        return java::whole_pattern(pattern)
            .map(|pattern| Source::Matching(Box::new(move |name| pattern.is_match(name))))
            .or_else(|why| throw("java.util.regex.PatternSyntaxException", why));
    }
    let topic = options.one("topic")?.unwrap_or_default().to_owned();
    let Some(index) = options.number("partition")? else { return Ok(Source::Topic(topic)) };
    let given = options.one("offset")?.unwrap_or(if options.has("from-beginning") { "earliest" } else { "latest" });
    let offset = match (given.to_ascii_lowercase().as_str(), given.parse()) {
        ("earliest", _) => EARLIEST,
        ("latest", _) => LATEST,
        (_, Ok(offset @ 0..)) => offset,
        _ => {
            return usage(format!(
                "The provided offset value '{given}' is incorrect. Valid values are 'earliest', 'latest', or a \
                 non-negative long."
            ));
        }
    };
    Ok(Source::Partition(TopicPartition { topic, index }, offset))
}
