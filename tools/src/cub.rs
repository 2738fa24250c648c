//! Confluent's `cub kafka-ready`: waits until a cluster has enough brokers.

use std::time::Duration;

use crate::admin::{ADMIN, Admin};
use crate::failure::{Failure, Outcome, unsupported, usage, warn};
use crate::java::join;
use crate::options::Options;
use crate::properties::Properties;

const HELP: &str = "\
Wait until a cluster has at least BROKERS brokers. Exits with 1 after SECONDS.

Usage: cub kafka-ready BROKERS SECONDS -b HOST:PORT,… [-c FILE]

  --bootstrap_broker_list, -b HOST:PORT,…  The brokers to connect to
  --config, -c FILE                        Properties of the client, such as those of TLS and SASL
  --security-protocol, -s PROTOCOL         Any but PLAINTEXT needs --config, which decides the protocol
  --zookeeper_connect, -z HOST:PORT        Not supported

Example: cub kafka-ready -b localhost:9092 1 30";

const PAUSE: Duration = Duration::from_millis(100);

pub async fn main(args: &[String]) -> Outcome {
    if args.is_empty() {
        say!("{HELP}");
        return Err(Failure::Exit(1));
    }
    // Python's parser exits with 2.
    let (options, expected, seconds) = parse(args).map_err(|failure| match failure {
        Failure::Usage(why) => {
            complain!("cub: error: {why}\nSee cub --help.");
            Failure::Exit(2)
        }
        other => other,
    })?;
    let Some(servers) = options.one("bootstrap_broker_list")? else { return unsupported("--zookeeper_connect") };
    if !options.has("config") && options.one("security-protocol")?.is_some_and(|protocol| protocol != "PLAINTEXT") {
        return usage("config is required for all protocols except PLAINTEXT");
    }
    let admin = Admin::new(servers, &Properties::load(options.one("config")?)?, ADMIN).await?;
    let mut found = Vec::new();
    let wait = async {
        loop {
            // A refused login is tried again too: the user may be about to be created.
            match admin.describe_cluster(false).await {
                Ok((_, nodes)) if nodes.len() as i64 >= expected => return,
                Ok((_, nodes)) => found = nodes,
                Err(error) => warn(&format!("Error while getting broker list: {error}")),
            }
            tokio::time::sleep(PAUSE).await;
        }
    };
    if tokio::time::timeout(Duration::from_secs(seconds.max(0) as u64), wait).await.is_ok() {
        return Ok(());
    }
    complain!("Expected {expected} brokers but found only {}. Brokers found [{}].", found.len(), join(&found, ", "));
    Err(Failure::Exit(1))
}

fn parse(args: &[String]) -> Outcome<(Options, i64, i64)> {
    if let Some(action) = args.first().filter(|action| *action != "kafka-ready" && !action.starts_with('-')) {
        return unsupported(format_args!("{action}, but only kafka-ready"));
    }
    let options = Options::argparse(HELP, args)?;
    let number = |word: &String| word.trim().parse().or_else(|_| usage(format!("invalid int value: '{word}'")));
    let (expected, seconds) = match &options.words[..] {
        [action, expected, seconds] if action == "kafka-ready" => (number(expected)?, number(seconds)?),
        [_, _, _, extra, ..] => return usage(format!("unrecognized arguments: {extra}")),
        _ => return usage("the following arguments are required: kafka-ready, expected_brokers, timeout"),
    };
    if options.count(&["bootstrap_broker_list", "zookeeper_connect"]) != 1 {
        return usage("one of the arguments -b/--bootstrap_broker_list -z/--zookeeper_connect is required");
    }
    Ok((options, expected, seconds))
}
