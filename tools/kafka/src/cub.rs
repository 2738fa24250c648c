//! Confluent's `cub`: waits for brokers, a Schema Registry or ZooKeeper.

use std::time::Duration;

use crate::admin::{ADMIN, Admin};
use crate::failure::{Failure, Outcome, poll, unsupported, usage, warn};
use crate::http::Request;
use crate::java::join;
use crate::options::Options;
use crate::properties::{Properties, is_of_client};
use crate::zookeeper::{brokers_at_zookeeper, check_ready};

const HELP: &str = "\
Wait until a cluster has at least BROKERS brokers, or until a Schema Registry or ZooKeeper responds.
Exits with 1 after SECONDS.

Usage: cub kafka-ready BROKERS SECONDS -b HOST:PORT,… [-c FILE]
       cub sr-ready HOST PORT SECONDS
       cub zk-ready HOST:PORT,… SECONDS

  --bootstrap_broker_list, -b HOST:PORT,…  The brokers to connect to
  --config, -c FILE                        Properties of the client, such as those of TLS and SASL
  --security-protocol, -s PROTOCOL         Any but PLAINTEXT needs --config, which decides the protocol
  --zookeeper_connect, -z HOST:PORT        Instead of -b: the image's stand-in for ZooKeeper
  --username NAME                          The login to the registry
  --password PASSWORD                      Its password

Example: cub kafka-ready -b localhost:9092 1 30";

const PAUSE: Duration = Duration::from_millis(100);

enum Action {
    Kafka { expected: i64 },
    Registry { address: String },
    ZooKeeper { connect: String },
}

pub async fn main(args: &[String]) -> Outcome {
    if args.is_empty() {
        say!("{HELP}");
        return Err(Failure::Exit(1));
    }
    let (options, action, limit) = parse(args).map_err(|failure| failure.exiting_with_2("cub"))?;
    match action {
        Action::Kafka { expected } => await_brokers(&options, expected, limit).await,
        Action::Registry { address } => await_registry(&options, &address, limit).await,
        Action::ZooKeeper { connect } => poll(limit, async || check_ready(&connect).await).await,
    }
}

async fn await_registry(options: &Options, address: &str, limit: Duration) -> Outcome {
    let mut request = Request::get(format!("{address}/config"), limit);
    if let Some(user) = options.last("username") {
        request.log_in(&format!("{user}:{}", options.last("password").unwrap_or_default()));
    }
    let attempt = async || {
        let response = request.send().await.map_err(|why| format!("{address} cannot be reached: {why}"))?;
        match String::from_utf8_lossy(response.body()) {
            body if response.status().is_success() && body.contains("compatibilityLevel") => Ok(()),
            body => Err(format!("{address} responds with {}: {body}", response.status())),
        }
    };
    poll(limit, attempt).await
}

async fn await_brokers(options: &Options, expected: i64, limit: Duration) -> Outcome {
    let deadline = tokio::time::Instant::now() + limit;
    let servers = match options.last("zookeeper_connect") {
        Some(connect) => &poll(limit, async || brokers_at_zookeeper(connect).await).await?.join(","),
        None => options.last("bootstrap_broker_list").unwrap_or_default(),
    };
    if !options.has("config") && options.one("security-protocol")?.is_some_and(|protocol| protocol != "PLAINTEXT") {
        return usage("config is required for all protocols except PLAINTEXT");
    }
    let admin =
        Admin::new(servers, &Properties::load(options.one("config")?, is_of_client)?.resolved()?, ADMIN).await?;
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
    if tokio::time::timeout_at(deadline, wait).await.is_ok() {
        return Ok(());
    }
    complain!("Expected {expected} brokers but found only {}. Brokers found [{}].", found.len(), join(&found, ", "));
    Err(Failure::Exit(1))
}

fn parse(args: &[String]) -> Outcome<(Options, Action, Duration)> {
    let is_known = |word: &str| word.starts_with('-') || ["kafka-ready", "sr-ready", "zk-ready"].contains(&word);
    if let Some(action) = args.first().filter(|action| !is_known(action)) {
        return unsupported(format_args!("{action}, but only kafka-ready, sr-ready and zk-ready"));
    }
    let options = Options::argparse(HELP, args)?;
    let number = |word: &str| word.trim().parse::<i64>().or_else(|_| usage(format!("invalid int value: '{word}'")));
    let (action, seconds) = match Vec::from_iter(options.words.iter().map(String::as_str))[..] {
        ["kafka-ready", _, _] if options.count(&["bootstrap_broker_list", "zookeeper_connect"]) != 1 => {
            return usage("one of the arguments -b/--bootstrap_broker_list -z/--zookeeper_connect is required");
        }
        ["kafka-ready", expected, seconds] => (Action::Kafka { expected: number(expected)? }, seconds),
        ["sr-ready", host, port, seconds] => (Action::Registry { address: format!("{host}:{port}") }, seconds),
        ["zk-ready", connect, seconds] => (Action::ZooKeeper { connect: connect.to_owned() }, seconds),
        ref words => return usage(format!("wrong number of arguments: {}", words.join(" "))),
    };
    let limit = Duration::from_secs(number(seconds)?.clamp(0, i32::MAX.into()) as u64);
    Ok((options, action, limit))
}
