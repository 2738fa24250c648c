//! `kafka-consumer-groups --reset-offsets`.

use std::collections::BTreeMap;

use bellwether_client::{EARLIEST, LATEST};
use bellwether_java::text;
use bellwether_wire::ResponseError;
use bellwether_wire::messages::OffsetCommitRequest;

use super::describe::{Group, table};
use super::{listed_partitions, print_error};
use crate::admin::{Admin, Topic, TopicPartition, group_id, partition_hash};
use crate::failure::{Exception, Failure, Outcome, RUNTIME, illegal, throw, usage};
use crate::java::{self, join};
use crate::options::Options;
use crate::properties::read;

/// The options that say where to.
pub const TARGETS: [&str; 8] =
    ["to-offset", "to-datetime", "by-duration", "to-earliest", "to-latest", "to-current", "shift-by", "from-file"];

type Offsets = BTreeMap<TopicPartition, i64>;

pub async fn run(admin: &Admin, options: &Options, groups: Vec<String>) -> Outcome {
    let mut rows = Vec::new();
    for id in &groups {
        match Group::of(admin, id).await.map(|group| group.state) {
            Ok("Empty" | "Dead") => {}
            Ok(state) => {
                print_error(&format!(
                    "Assignments can only be reset if the group '{id}' is inactive, but the current state is {state}."
                ));
                continue;
            }
            Err(error) if error.is(ResponseError::GroupIdNotFound) => {}
            Err(error) => return Err(error.unchecked()),
        }
        let partitions = match options.has("all-topics") {
            true => admin.committed(id).await.map_err(Exception::unchecked)?.into_keys().collect(),
            false => named_partitions(admin, options).await?,
        };
        let offsets = plan(admin, options, id, &partitions).await?;
        if options.has("execute") {
            let request = OffsetCommitRequest::default().with_group_id(group_id(id));
            admin.commit(request, &offsets).await.map_err(|error| {
                let partitions =
                    join(java::map_order(offsets.keys(), java::DEFAULT_CAPACITY, |it| partition_hash(it)), ", ");
                Failure::Thrown(
                    error.saying(format!("Failed altering group offsets for the following partitions: [{partitions}]")),
                )
            })?;
        }
        let mut offsets = Vec::from_iter(offsets);
        offsets.sort_by_cached_key(|(partition, _)| partitions.iter().position(|given| given == partition));
        let offsets = java::map_order(offsets, java::DEFAULT_CAPACITY, |(partition, _)| partition_hash(partition));
        rows.extend(
            offsets.into_iter().map(|(it, offset)| [id.clone(), it.topic, it.index.to_string(), offset.to_string()]),
        );
    }
    if options.has("export") {
        let first = usize::from(options.all("group").len() == 1);
        say!("{}", join(rows.iter().map(|row| join(row[first..].iter().map(|cell| quoted(cell)), ",") + "\n"), ""));
    } else if groups.is_empty() {
        say!("");
    } else {
        let width = groups.iter().map(|group| group.chars().count()).fold(15, usize::max);
        let columns = [
            ("GROUP", width, false, true),
            ("TOPIC", 15, true, true),
            ("PARTITION", 10, false, true),
            ("NEW-OFFSET", 0, false, true),
        ];
        say!("\n{}", table(columns, rows).join("\n"));
    }
    Ok(())
}

/// The new offsets of a group.
async fn plan(admin: &Admin, options: &Options, group: &str, partitions: &[TopicPartition]) -> Outcome<Offsets> {
    let current = async || admin.committed(group).await.map_err(Exception::unchecked);
    check_leaders(admin, partitions).await?;
    match TARGETS.into_iter().find(|target| options.has(target)) {
        Some("to-earliest") => offsets_at(admin, partitions, EARLIEST).await,
        Some("to-latest") => offsets_at(admin, partitions, LATEST).await,
        Some("to-offset") => {
            let offset = options.number("to-offset")?.unwrap_or_default();
            within_logs(admin, partitions.iter().cloned().map(|partition| (partition, offset))).await
        }
        Some("to-current") => {
            let (current, mut offsets) = (current().await?, offsets_at(admin, partitions, LATEST).await?);
            offsets
                .iter_mut()
                .for_each(|(partition, offset)| *offset = current.get(partition).map_or(*offset, |it| it.offset));
            Ok(offsets)
        }
        Some("shift-by") => {
            let (current, shift) = (current().await?, options.number("shift-by")?.unwrap_or_default());
            let shifted = |partition| match current.get(&partition) {
                Some(committed) => Ok((partition, committed.offset.saturating_add(shift))),
                None => illegal(format!(
                    "Cannot shift offset for partition {partition} since there is no current committed offset"
                )),
            };
            within_logs(admin, partitions.iter().cloned().map(shifted).collect::<Outcome<Vec<_>>>()?).await
        }
        Some("from-file") => within_logs(admin, from_file(options, group)?).await,
        Some(target) => {
            let mut offsets =
                offsets_at(admin, partitions, time(target, options.one(target)?.unwrap_or_default())?).await?;
            let later = offsets.iter().filter(|(_, offset)| **offset < 0).map(|(partition, _)| partition.clone());
            let later = java::map_order(later, java::DEFAULT_CAPACITY, partition_hash);
            for TopicPartition { topic, index } in &later {
                say!("\nWarn: Partition {index} from topic {topic} is empty. Falling back to latest known offset.");
            }
            offsets.extend(offsets_at(admin, &later, LATEST).await?);
            Ok(offsets)
        }
        None => usage(format!(
            "Option '[reset-offsets]' requires one of the following scenarios: [[{}]]",
            TARGETS.join("], [")
        )),
    }
}

fn time(target: &str, given: &str) -> Outcome<i64> {
    // Negative times have other meanings in a request.
    match (target, bellwether_java::duration::millis(given), java::date_time(given)) {
        ("by-duration", Some(duration), _) => Ok(java::now().saturating_sub(duration).max(0)),
        ("by-duration", ..) => throw("java.time.format.DateTimeParseException", "Text cannot be parsed to a Duration"),
        (_, _, Some(time)) => Ok(time.max(0)),
        _ if given.contains('T') => {
            let zone =
                if given.rsplit('T').next().is_some_and(|time| time.contains(['+', '-', 'Z'])) { "" } else { "Z" };
            throw(RUNTIME, format!("java.text.ParseException: Unparseable date: \"{given}{zone}\""))
        }
        _ => throw(
            RUNTIME,
            "java.text.ParseException: Error parsing timestamp. It does not contain a 'T' according to ISO8601 format",
        ),
    }
}

async fn named_partitions(admin: &Admin, options: &Options) -> Outcome<Vec<TopicPartition>> {
    if options.count(&["topic", "from-file"]) == 0 {
        return usage("One of the reset scopes should be defined: --all-topics, --topic.");
    }
    let (mut partitions, mut names) = (Vec::new(), Vec::new());
    for given in options.all("topic") {
        match listed_partitions(given)? {
            Some(listed) => partitions.extend(listed),
            None => names.push(given),
        }
    }
    let mut topics = admin.topics(names.iter().copied()).await.map_err(Failure::Thrown)?;
    topics.sort_by_key(|topic| names.iter().position(|name| *name == topic.name));
    partitions.extend(Topic::in_java_order(topics).iter().flat_map(Topic::all_partitions));
    Ok(partitions)
}

async fn check_leaders(admin: &Admin, partitions: &[TopicPartition]) -> Outcome {
    let topics = admin.topics(partitions.iter().map(|it| it.topic.as_str())).await.map_err(Exception::unchecked)?;
    let has_leader = |wanted: &TopicPartition| {
        let topic = topics.iter().find(|topic| topic.name == wanted.topic)?;
        Some(topic.partitions.iter().find(|partition| partition.index == wanted.index)?.leader.is_some())
    };
    for (state, class, why) in [
        (None, "UnknownTopicOrPartitionException", "do not exist"),
        (Some(false), "LeaderNotAvailableException", "have no leader"),
    ] {
        let wrong = join(partitions.iter().filter(|partition| has_leader(partition) == state), ",");
        if !wrong.is_empty() {
            return throw(class, format!("The partitions \"{wrong}\" {why}"));
        }
    }
    Ok(())
}

async fn offsets_at(admin: &Admin, partitions: &[TopicPartition], time: i64) -> Outcome<Offsets> {
    admin.list_offsets(partitions, time).await.map_err(Exception::unchecked)
}

/// Moves each offset to the nearest one that its log has.
async fn within_logs(admin: &Admin, wanted: impl IntoIterator<Item = (TopicPartition, i64)>) -> Outcome<Offsets> {
    let mut offsets = Offsets::new();
    offsets.extend(wanted);
    let partitions = Vec::from_iter(offsets.keys().cloned());
    for (end, how) in [(LATEST, "higher than latest"), (EARLIEST, "lower than earliest")] {
        for (partition, limit) in offsets_at(admin, &partitions, end).await? {
            let is_beyond = |offset: &&mut i64| if end == LATEST { **offset > limit } else { **offset < limit };
            if let Some(offset) = offsets.get_mut(&partition).filter(is_beyond) {
                complain!(
                    "WARN New offset ({offset}) is {how} offset for topic partition {partition}. Value will be set \
                     to {limit}."
                );
                *offset = limit;
            }
        }
    }
    Ok(offsets)
}

/// A cell of CSV, with quotes where Jackson puts them.
fn quoted(cell: &str) -> String {
    match cell.len() > 24 || cell.chars().any(|c| c <= ',') {
        true => format!("\"{}\"", cell.replace('"', "\"\"")),
        false => cell.to_owned(),
    }
}

/// A group's rows in a file of `[GROUP,]TOPIC,PARTITION,OFFSET`. Only a group's name can contain a comma or a quote.
fn from_file(options: &Options, group: &str) -> Outcome<Vec<(TopicPartition, i64)>> {
    let path = options.one("from-file")?.unwrap_or_default();
    let file = read(path).or_else(|failure| throw(RUNTIME, failure.caught()?.to_string()))?;
    let mut offsets = Vec::new();
    let text = text::decode_value(&file).or_else(|why| throw(RUNTIME, format!("{path}: {why}")))?;
    for line in text.lines().filter(|line| !line.is_empty()) {
        let unquoted = |cell: &str| {
            cell.strip_prefix('"')
                .and_then(|it| it.strip_suffix('"'))
                .map_or(cell.into(), |it| it.replace("\"\"", "\""))
        };
        let cells = Vec::from_iter(line.rsplitn(4, ',').map(unquoted));
        let row = match &cells[..] {
            [offset, index, topic] if options.all("group").len() == 1 => Some((group, topic, index, offset)),
            [offset, index, topic, owner] => Some((owner.as_str(), topic, index, offset)),
            _ => None,
        };
        let row = row.and_then(|(owner, topic, index, offset)| {
            Some((owner, TopicPartition::new(topic, index.trim().parse().ok()?), offset.trim().parse().ok()?))
        });
        let Some((owner, partition, offset)) = row else {
            return throw(RUNTIME, format!("The line '{line}' is not [GROUP,]TOPIC,PARTITION,OFFSET"));
        };
        offsets.extend((owner == group).then_some((partition, offset)));
    }
    if offsets.is_empty() {
        print_error(&format!("No reset plan for group {group} found."));
    }
    Ok(offsets)
}
