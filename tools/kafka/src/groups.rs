//! `kafka-consumer-groups`: lists, describes and deletes groups, and resets and deletes their offsets.
//!
//! Like Kafka's tool, it exits with 0 after any error but a wrong command line.

mod describe;
mod reset;

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_wire::ResponseError;
use bellwether_wire::messages::list_groups_response::ListedGroup;
use bellwether_wire::messages::offset_delete_request::{OffsetDeleteRequestPartition, OffsetDeleteRequestTopic};
use bellwether_wire::messages::{DeleteGroupsRequest, ListGroupsRequest, OffsetDeleteRequest};

use crate::admin::{Admin, Node, To, Topic, TopicPartition, by_topic, group_id, metadata_of, partition_hash};
use crate::failure::{
    Exception, Failure, ILLEGAL_ARGUMENT, KAFKA, Outcome, RUNTIME, check, illegal, unsupported, usage,
};
use crate::java::{self, join};
use crate::options::Options;

const HELP: &str = "\
List, describe or delete consumer groups, or reset or delete their offsets.

  --bootstrap-server HOST:PORT,…  The brokers to connect to
  --command-config FILE           Properties of the client, such as those of TLS and SASL
  --timeout MS                    How long to try each request; by default 30000
  --list                          Print the names of groups
  --state [STATE,…]               With --list: print states, and select by them. With --describe: print the state
  --type [TYPE,…]                 With --list: print types, and select by them: classic or consumer
  --describe                      Describe groups
  --offsets                       With --describe: print offsets and lag, which is the default
  --members                       With --describe: print the members
  --verbose                       With --describe: print more columns
  --delete                        Delete groups
  --delete-offsets                Delete a group's offsets in topics
  --reset-offsets                 Plan new offsets for groups without members
  --execute                       With --reset-offsets: commit them
  --dry-run                       With --reset-offsets: only print them, which is the default
  --export                        With --reset-offsets: print them as CSV
  --group ID                      A group; may be repeated
  --all-groups                    All groups
  --topic NAME[:0,1]              A topic, or some of its partitions; may be repeated
  --all-topics                    All partitions for which the group has offsets
  --to-earliest                   Reset to the start of the log
  --to-latest                     Reset to the end of the log
  --to-current                    Reset to the committed offset
  --to-offset N                   Reset to this offset
  --shift-by N                    Move by this number of offsets
  --to-datetime TIME              Reset to a time, such as 2030-01-31T12:00:00.000
  --by-duration PERIOD            Reset to a time before now, such as PT15M
  --from-file FILE                Reset to the offsets that --export has printed
  --validate-regex REGEX          Not supported

Example: kafka-consumer-groups --bootstrap-server localhost:9092 --describe --group billing";

const ACTIONS: [&str; 6] = ["list", "describe", "delete", "reset-offsets", "delete-offsets", "validate-regex"];
const STATES: [&str; 7] =
    ["PreparingRebalance", "CompletingRebalance", "Stable", "Dead", "Empty", "Assigning", "Reconciling"];
const TYPES: [&str; 2] = ["Classic", "Consumer"];

pub async fn main(args: &[String]) -> Outcome {
    let options = Options::parse(HELP, args)?;
    let action = checked(&options)?;
    let Err(failure) = run(action, &options).await else { return Ok(()) };
    let exception = failure.caught()?;
    if exception.class == ILLEGAL_ARGUMENT {
        return usage(exception.message);
    }
    print_error(&format!("Executing consumer group command failed due to {}", exception.message));
    complain!("{}", exception.trace());
    Ok(())
}

fn print_error(message: &str) {
    say!("\nError: {message}");
}

/// Checks which options are given, and returns the action.
fn checked(options: &Options) -> Outcome<&'static str> {
    let has = |name: &str| options.has(name);
    let (describes, lists) = (has("describe"), has("list"));
    let allowed = [
        ("members", describes),
        ("verbose", describes),
        ("offsets", describes),
        ("state", describes || lists),
        ("type", lists),
    ];
    let unavailable =
        join(allowed.iter().filter(|(name, is_allowed)| has(name) && !is_allowed).map(|(name, _)| name), ", ");
    if !unavailable.is_empty() {
        return usage(format!("Option(s) [{unavailable}] are unavailable given other options on the command line"));
    }
    if has("validate-regex") {
        return unsupported("--validate-regex");
    }
    options.require("bootstrap-server")?;
    let resets = has("reset-offsets");
    if resets && options.count(&["dry-run", "execute"]) == 0 {
        complain!(
            "WARN: No action will be performed as the --execute option is missing. In version 5.0, this command will \
             require either --dry-run or --execute to be specified. You should add the --dry-run option explicitly if \
             you are scripting this command and want to keep the current default behavior without prompting."
        );
    }
    let lacks_group =
        ["describe", "delete", "reset-offsets"].into_iter().find(|it| has(it) && !has("group") && !has("all-groups"));
    if let Some(action) = lacks_group {
        return usage(format!("Option [{action}] takes one of these options: [group], [all-groups]"));
    }
    let rules = [
        (
            describes && options.count(&["members", "offsets", "state"]) > 1,
            "Option [describe] takes at most one of these options: [members], [offsets], [state]",
        ),
        (describes && !options.all("state").is_empty(), "Option [describe] does not take a value for [state]"),
        (
            has("delete") && has("topic"),
            "The consumer does not support topic-specific offset deletion from a consumer group.",
        ),
        (
            has("delete-offsets") && options.count(&["group", "topic"]) < 2,
            "Option [delete-offsets] takes the following options: [group], [topic]",
        ),
        (
            resets && has("dry-run") && has("execute"),
            "Option [reset-offsets] only accepts one of [execute] and [dry-run]",
        ),
    ];
    rules.into_iter().find(|(is_broken, _)| *is_broken).map_or(Ok(()), |(_, why)| usage(why))?;
    reset::TARGETS.iter().filter(|_| resets).try_for_each(|target| options.exclude(target, &reset::TARGETS))?;
    options.exclude("group", &["all-groups", "list"])?;
    options.exclude("topic", &["list", "describe"])?;
    match Vec::from_iter(ACTIONS.into_iter().filter(|action| has(action)))[..] {
        [action] => Ok(action),
        _ => usage(format!("Command must include exactly one action: --{}", ACTIONS.join(", --"))),
    }
}

async fn run(action: &str, options: &Options) -> Outcome {
    let mut admin = Admin::of(options).await.map_err(|failure| match failure {
        Failure::Thrown(error) if error.class.starts_with("java.nio") => {
            Failure::Thrown(Exception::new(RUNTIME, error.to_string()))
        }
        other => other,
    })?;
    admin.timeout = Duration::from_millis(options.number::<i64>("timeout")?.unwrap_or(30_000).max(0) as u64);
    let groups = match options.has("all-groups") {
        true => consumer_groups(&admin, &TYPES)
            .await
            .map_err(Exception::unchecked)?
            .iter()
            .map(|it| it.group_id.to_string())
            .collect(),
        false => java::set_order(options.all("group").into_iter().map(str::to_owned)),
    };
    match action {
        "list" => list(&admin, options).await,
        "describe" => describe::run(&admin, options, groups).await,
        "reset-offsets" => reset::run(&admin, options, groups).await,
        "delete" => delete(&admin, &groups).await,
        _ => delete_offsets(&admin, options).await,
    }
}

/// The groups of all kinds on all brokers, in the order of Kafka's admin client.
pub async fn all(admin: &Admin) -> Result<Vec<ListedGroup>, Exception> {
    let nodes = admin.call(To::Any, metadata_of(&[]), |response| Ok(Node::all_in(&response))).await;
    let nodes =
        nodes.map_err(|cause| Exception::new(KAFKA, "Failed to find brokers to send ListGroups").because(cause))?;
    let mut groups = Vec::new();
    for node in nodes {
        let listed = admin.call(To::Node(node.id), ListGroupsRequest::default(), |it| {
            check(it.error_code, &None).map(|()| it.groups)
        });
        groups.extend(
            listed
                .await
                .map_err(|error| error.clone().saying(format!("Error listing groups on {node}: {}", error.message)))?,
        );
    }
    let groups = java::distinct(groups, |a, b| a.group_id == b.group_id);
    Ok(java::map_order(groups, java::DEFAULT_CAPACITY, |group| java::hash(&group.group_id)))
}

/// The groups of consumers that have one of these types. Brokers before Kafka 3.8 tell no type.
async fn consumer_groups(admin: &Admin, types: &[&str]) -> Result<Vec<ListedGroup>, Exception> {
    let mut groups = all(admin).await?;
    groups.retain(|group| {
        let has_type = group.group_type.is_empty() || types.contains(&spelled(&TYPES, &group.group_type));
        has_type && ["", "consumer"].contains(&group.protocol_type.as_str())
    });
    Ok(java::map_order(groups, java::DEFAULT_CAPACITY, |group| java::hash(&group.group_id)))
}

/// Kafka's spelling of a state or a type.
fn spelled(names: &[&'static str], name: &str) -> &'static str {
    names.iter().find(|known| known.eq_ignore_ascii_case(name.trim())).unwrap_or(&"Unknown")
}

async fn list(admin: &Admin, options: &Options) -> Outcome {
    let chosen = |option, names: &[&'static str], (list, items)| {
        let Some(given) = options.one(option)?.filter(|given| !given.is_empty()) else { return Ok(None) };
        let chosen = Vec::from_iter(java::split(given, ',').into_iter().map(|name| spelled(names, name)));
        match chosen.contains(&"Unknown") {
            true => illegal(format!("Invalid {list} list '{given}'. Valid {items} are: {}", names.join(", "))),
            false => Ok(Some(chosen)),
        }
    };
    let (types, states) = (chosen("type", &TYPES, ("types", "types"))?, chosen("state", &STATES, ("state", "states"))?);
    let groups = consumer_groups(admin, types.as_deref().unwrap_or(&TYPES)).await;
    if options.count(&["type", "state"]) == 0 {
        groups.map_err(Exception::unchecked)?.iter().for_each(|group| say!("{}", group.group_id.as_str()));
        return Ok(());
    }
    let mut groups = groups?;
    groups.retain(|group| states.as_ref().is_none_or(|states| states.contains(&spelled(&STATES, &group.group_state))));
    let width = groups.iter().map(|group| group.group_id.chars().count()).fold(15, usize::max) + 10;
    let print = |group: &str, kind: &str, state: &str| {
        let cell = |option, text: &str| if options.has(option) { format!(" {text:20}") } else { String::new() };
        say!("{group:width$}{}{}", cell("type", kind), cell("state", state));
    };
    print("GROUP", "TYPE", "STATE");
    for group in &groups {
        print(&group.group_id, spelled(&TYPES, &group.group_type), spelled(&STATES, &group.group_state));
    }
    Ok(())
}

async fn delete(admin: &Admin, groups: &[String]) -> Outcome {
    let (mut deleted, mut failed) = (Vec::new(), Vec::new());
    for group in groups {
        let request = DeleteGroupsRequest::default().with_groups_names(vec![group_id(group)]);
        match admin
            .call(To::Coordinator(group), request, |it| {
                it.results.iter().try_for_each(|it| check(it.error_code, &None))
            })
            .await
        {
            Ok(()) => deleted.push(format!("'{group}'")),
            Err(error) => failed.push(format!("* Group '{group}' could not be deleted due to: {error}")),
        }
    }
    if failed.is_empty() {
        say!("Deletion of requested consumer groups ({}) was successful.", deleted.join(", "));
        return Ok(());
    }
    print_error(&format!("Deletion of some consumer groups failed:\n{}", failed.join("\n")));
    if !deleted.is_empty() {
        say!("\nThese consumer groups were deleted successfully: {}", deleted.join(", "));
    }
    Ok(())
}

/// The partitions in `TOPIC:0,1,2`, or none if only a topic is given.
fn listed_partitions(given: &str) -> Outcome<Option<Vec<TopicPartition>>> {
    if !given.contains(':') {
        return Ok(None);
    }
    let [topic, list] = java::split(given, ':')[..] else {
        return illegal(format!("Invalid topic arg '{given}', expected topic name and partitions"));
    };
    let partition = |index: &str| match index.parse() {
        Ok(index) => Ok(TopicPartition::new(topic, index)),
        Err(_) => illegal(format!("Invalid partition '{index}' specified in topic arg '{given}''")),
    };
    java::split(list, ',').into_iter().map(partition).collect::<Outcome<_>>().map(Some)
}

async fn delete_offsets(admin: &Admin, options: &Options) -> Outcome {
    use ResponseError::*;
    let group = options.one("group")?.unwrap_or_default();
    let (mut partitions, mut results) = (Vec::new(), BTreeMap::new());
    for given in options.all("topic") {
        match listed_partitions(given)? {
            Some(listed) => partitions.extend(listed),
            None => match admin.topics([given]).await {
                Ok(topics) => partitions.extend(topics.iter().flat_map(Topic::all_partitions)),
                Err(error) => drop(results.insert(TopicPartition::new(given, -1), Err(error))),
            },
        }
    }
    let partitions = java::map_order(java::distinct(partitions, PartialEq::eq), java::DEFAULT_CAPACITY, partition_hash);
    let rows = partitions.iter().map(|it| (it, OffsetDeleteRequestPartition::default().with_partition_index(it.index)));
    let topics =
        by_topic(rows).map(|(name, rows)| OffsetDeleteRequestTopic::default().with_name(name).with_partitions(rows));
    let request = OffsetDeleteRequest::default().with_group_id(group_id(group)).with_topics(topics.collect());
    let response =
        admin.call(To::Coordinator(group), request, |it| check(it.error_code, &None).map(|()| it.topics)).await;
    let mut first_error = response.as_ref().err().cloned();
    for partition in partitions {
        let result = response.as_ref().map_err(Clone::clone).and_then(|topics| {
            let rows = topics
                .iter()
                .filter(|topic| topic.name.as_str() == partition.topic)
                .flat_map(|topic| &topic.partitions);
            rows.filter(|row| row.partition_index == partition.index).try_for_each(|row| check(row.error_code, &None))
        });
        first_error = first_error.or(result.clone().err());
        results.insert(partition, result);
    }
    match first_error.map(|exception| exception.error.unwrap_or(UnknownServerError)) {
        None => say!("Request succeeded for deleting offsets from group {group}."),
        Some(error @ (InvalidGroupId | GroupIdNotFound | GroupAuthorizationFailed | NonEmptyGroup)) => {
            print_error(&Exception::of(error).message);
        }
        Some(GroupSubscribedToTopic | TopicAuthorizationFailed | UnknownTopicOrPartition) => {
            print_error("Encountered some partition-level error, see the follow-up details.");
        }
        Some(error) => {
            print_error(&format!("Encountered some unknown error: {}", bellwether_client::error_name(error)))
        }
    }
    // A larger width makes the formatter panic.
    let width = results.keys().map(|partition| partition.topic.len()).fold(15, usize::max).min(usize::from(u16::MAX));
    say!("\n{:width$} {:10} {:15}", "TOPIC", "PARTITION", "STATUS");
    let mut results = Vec::from_iter(results);
    results.sort_by_key(|(partition, _)| format!("{}{}", partition.topic, partition.index));
    for (TopicPartition { topic, index }, result) in results {
        let index = if index < 0 { "-".to_owned() } else { index.to_string() };
        say!(
            "{topic:width$} {index:10} {:15}",
            result.map_or_else(|error| format!("Error: {error}"), |()| "Successful".into())
        );
    }
    Ok(())
}
