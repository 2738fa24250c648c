//! `kafka-get-offsets`: prints the offsets of partitions at their start, at their end or at a time.

use std::ops::Range;

use regex_automata::meta::Regex;

use crate::admin::{Admin, TopicPartition};
use crate::failure::{Failure, Outcome, unsupported, usage};
use crate::java;
use crate::options::Options;
use crate::topics::name_pattern;

const HELP: &str = "\
Print the offsets of partitions, as TOPIC:PARTITION:OFFSET.

  --bootstrap-server, --broker-list HOST:PORT,…  The brokers to connect to
  --command-config FILE        Properties of the client, such as those of TLS and SASL
  --topic NAME                 A regular expression. By default, all topics
  --partitions N,…             By default, all partitions
  --topic-partitions RULE,…    Instead of those two: TOPIC, TOPIC:N or TOPIC:FROM-BELOW, where each part is optional
  --time TIME                  latest (-1, the default), earliest (-2), max-timestamp (-3), or ms since 1970
  --exclude-internal-topics    Leave out Kafka's own topics

Example: kafka-get-offsets --bootstrap-server localhost:9092 --topic orders";

/// The names of the times from -1 down. The last three are for tiered storage.
const TIMES: [&str; 6] =
    ["latest", "earliest", "max-timestamp", "earliest-local", "latest-tiered", "earliest-pending-upload"];

/// Selects topics, and some partitions of each.
type Rule = (Regex, Vec<Range<i64>>);
const ALL: Range<i64> = 0..i64::MAX;

pub async fn main(args: &[String]) -> Outcome {
    let outcome = match Options::parse(HELP, args) {
        Ok(options) => {
            options.require("bootstrap-server")?;
            print(&options).await
        }
        Err(failure) => Err(failure),
    };
    match outcome {
        Ok(()) => return Ok(()),
        Err(Failure::Usage(why)) => complain!("Error occurred: {why}"),
        Err(failure) => {
            let exception = failure.caught()?;
            complain!("Error occurred: {}\n{}", exception.message, exception.trace());
        }
    }
    Err(Failure::Exit(1))
}

async fn print(options: &Options) -> Outcome {
    let (rules, time) = (rules(options)?, time(options.one("time")?.unwrap_or("latest"))?);
    let admin = Admin::of(options).await?;
    let mut topics = admin.list_topics().await?;
    topics.retain(|topic| !(topic.is_internal && options.has("exclude-internal-topics")));
    // Partitions without a leader are asked for apart, so that they do not fail the others.
    let (mut online, mut offline) = (Vec::new(), Vec::new());
    for topic in topics {
        let ranges = Vec::from_iter(rules.iter().filter(|rule| rule.0.is_match(&topic.name)).flat_map(|rule| &rule.1));
        for partition in topic.partitions {
            if ranges.iter().any(|range| range.contains(&partition.index.into())) {
                let list = if partition.leader.is_some() { &mut online } else { &mut offline };
                list.push(TopicPartition::new(&topic.name, partition.index));
            }
        }
    }
    if online.is_empty() && offline.is_empty() {
        return usage("Could not match any topic-partitions with the specified filters");
    }
    let mut lines = std::collections::BTreeMap::new();
    for partitions in [online, offline].iter().filter(|partitions| !partitions.is_empty()) {
        let offsets = admin.list_offsets(partitions, time).await;
        for partition @ TopicPartition { topic, index } in partitions {
            match offsets.as_ref().map(|offsets| offsets.get(partition)) {
                Ok(None | Some(-1)) => {}
                // Kafka sorts by this text, so partition 10 comes before partition 2.
                Ok(Some(offset)) => drop(lines.insert(format!("{topic}-{index}"), format!("{topic}:{index}:{offset}"))),
                Err(why) => complain!("Skip getting offsets for topic-partition {topic}-{index} due to error: {why}"),
            }
        }
    }
    lines.values().for_each(|line| say!("{line}"));
    Ok(())
}

fn time(text: &str) -> Outcome<i64> {
    match TIMES.iter().position(|name| *name == text).map(|at| -1 - at as i64).or(text.parse().ok()) {
        Some(-6..=-4) => unsupported(format_args!("--time {text}")),
        Some(time) => Ok(time),
        None => usage(format!("Malformed time argument {text}. Use latest, earliest, max-timestamp or a number.")),
    }
}

fn rules(options: &Options) -> Outcome<Vec<Rule>> {
    if let Some(rules) = options.one("topic-partitions")? {
        if options.count(&["topic", "partitions"]) > 0 {
            return usage("--topic-partitions cannot be used with --topic or --partitions");
        }
        return java::split(rules, ',').into_iter().map(rule).collect();
    }
    let list = options.one("partitions")?.unwrap_or_default();
    let ranges = if list.is_empty() { Some(vec![ALL]) } else { java::split(list, ',').into_iter().map(only).collect() };
    let Some(ranges) = ranges else {
        return usage(format!(
            "--partitions expects a comma separated list of numeric partition ids, but received: {list}"
        ));
    };
    Ok(vec![(name_pattern(options.one("topic")?.unwrap_or(".*"))?, ranges)])
}

fn rule(text: &str) -> Outcome<Rule> {
    let (topic, partitions) = text.split_once(':').unwrap_or((text, ""));
    let bound = |text: &str, open| if text.is_empty() { Some(open) } else { text.parse::<u32>().ok().map(i64::from) };
    let range = match partitions.split_once('-') {
        Some((from, below)) => bound(from, ALL.start).zip(bound(below, ALL.end)).map(|(from, below)| from..below),
        None if partitions.is_empty() => Some(ALL),
        None => only(partitions),
    };
    let Some(range) = range else { return usage(format!("Invalid rule specification: {text}")) };
    Ok((name_pattern(if topic.is_empty() { ".*" } else { topic })?, vec![range]))
}

fn only(partition: &str) -> Option<Range<i64>> {
    partition.parse::<i32>().ok().map(i64::from).map(|index| index..index + 1)
}
