//! `kafka-topics`: lists, creates, describes, grows and deletes topics.

mod describe;

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_wire::ResponseError;
use bellwether_wire::messages::create_partitions_request::{CreatePartitionsAssignment, CreatePartitionsTopic};
use bellwether_wire::messages::create_topics_request::{
    CreatableReplicaAssignment, CreatableTopic, CreatableTopicConfig,
};
use bellwether_wire::messages::{BrokerId, CreatePartitionsRequest, CreateTopicsRequest, DeleteTopicsRequest};
use regex_automata::meta::Regex;

use crate::admin::{Admin, To, Topic, metadata_of, text, topic_name};
use crate::failure::{Exception, Failure, Outcome, RUNTIME, check, illegal, poll, throw, usage};
use crate::java::{self, join};
use crate::options::Options;
use crate::zookeeper::brokers_at_zookeeper;

const HELP: &str = "\
List, create, describe, grow or delete topics.

  --bootstrap-server HOST:PORT,…        The brokers to connect to
  --zookeeper HOST:PORT,…               Instead: the image's stand-in for ZooKeeper, which names the brokers
  --command-config FILE                 Properties of the client, such as those of TLS and SASL
  --list                                Print the names of topics
  --create                              Create a topic
  --describe                            Print the partitions and settings of topics
  --alter                               Add partitions
  --delete                              Delete topics
  --topic NAME                          A regular expression, except with --create
  --topic-id ID                         The topic to describe
  --partitions N                        The number of partitions
  --replication-factor N                The number of replicas of each partition
  --replica-assignment 1:2,2:3          The brokers of each partition
  --config KEY=VALUE                    A setting of the new topic; may be repeated
  --if-exists                           Succeed if no topic matches
  --if-not-exists                       Succeed if the topic exists
  --exclude-internal                    Leave out Kafka's own topics
  --under-replicated-partitions         Describe only partitions with a replica that is not in sync
  --unavailable-partitions              Describe only partitions without a leader
  --under-min-isr-partitions            Describe only partitions below min.insync.replicas
  --at-min-isr-partitions               Describe only partitions at min.insync.replicas
  --topics-with-overrides               Describe only topics with settings that are not the default
  --partition-size-limit-per-response N  The most partitions to ask for at once
  --delete-config KEY                   Has no effect, as in Kafka
  --force                               Has no effect

Example: kafka-topics --bootstrap-server localhost:9092 --create --if-not-exists --topic orders --partitions 3";

/// How long `--zookeeper` waits for a broker.
const ZOOKEEPER_TIMEOUT: Duration = Duration::from_secs(30);
const ACTIONS: [&str; 5] = ["list", "describe", "create", "alter", "delete"];
/// Options, and the actions that take them.
const ONLY_WITH: [(&str, &[&str]); 12] = [
    ("config", &["alter", "create"]),
    ("partitions", &["alter", "create"]),
    ("replication-factor", &["create"]),
    ("replica-assignment", &["alter", "create"]),
    (describe::FILTERS[0], &["describe"]),
    (describe::FILTERS[1], &["describe"]),
    (describe::FILTERS[2], &["describe"]),
    (describe::FILTERS[3], &["describe"]),
    ("topics-with-overrides", &["describe"]),
    ("if-exists", &["alter", "delete", "describe"]),
    ("if-not-exists", &["create"]),
    ("exclude-internal", &["list", "describe"]),
];

pub async fn main(args: &[String]) -> Outcome {
    let mut options = Options::parse(HELP, args)?;
    let action = checked(&options)?;
    if let Some(connect) = options.one("zookeeper")? {
        let brokers = poll(ZOOKEEPER_TIMEOUT, async || brokers_at_zookeeper(connect).await).await?;
        options.given.push(("bootstrap-server", Some(brokers.join(","))));
    }
    let admin = Admin::of(&options).await?;
    let outcome = match action {
        "list" => matching(&admin, &options).await.map(|topics| say!("{}", join(names(&topics), "\n"))),
        "describe" => describe::run(&admin, &options).await,
        "create" => create(&admin, &options).await,
        "alter" => alter(&admin, &options).await,
        _ => delete(&admin, &options).await,
    };
    let Err(Failure::Thrown(exception) | Failure::Call(exception)) = outcome else { return outcome };
    say!("Error while executing topic command : {}", exception.message);
    complain!("ERROR {}", exception.trace());
    Err(Failure::Exit(1))
}

/// Checks which options are given, and returns the action.
fn checked(options: &Options) -> Outcome<&'static str> {
    let [action] = Vec::from_iter(ACTIONS.into_iter().filter(|action| options.has(action)))[..] else {
        return usage("Command must include exactly one action: --list, --describe, --create, --alter or --delete");
    };
    if options.has("delete-config") {
        complain!(
            "delete-config option is no longer supported and deprecated since version 4.0. The config will be fully \
             removed in future releases."
        );
    }
    match options.count(&["bootstrap-server", "zookeeper"]) {
        0 => return illegal("--bootstrap-server must be specified"),
        1 => {}
        _ => return usage("zookeeper is not a recognized option"),
    }
    match (action, options.count(&["topic", "topic-id"])) {
        ("describe", 0) if options.has("if-exists") => {
            return usage("--topic or --topic-id is required to describe a topic");
        }
        ("describe", 2) if options.has("if-exists") => {
            say!(
                "Only topic id will be used when both --topic and --topic-id are specified and topicId is not \
                 Uuid.ZERO_UUID"
            );
        }
        ("list" | "describe", _) => {}
        _ => options.require("topic")?,
    }
    if action == "alter" && options.has("config") {
        return usage(
            "Option combination \"[[bootstrap-server], [config]]\" can't be used with option \"[alter]\" (To alter \
             topic configurations, the kafka-configs tool can be used.)",
        );
    }
    match action {
        "alter" => options.require("partitions")?,
        "create" => options.exclude("replica-assignment", &["partitions", "replication-factor"])?,
        _ => {}
    }
    ONLY_WITH
        .iter()
        .filter(|(_, actions)| !actions.contains(&action))
        .try_for_each(|(name, _)| options.exclude(name, &[action]))?;
    describe::FILTERS.iter().try_for_each(|filter| options.exclude(filter, &["topics-with-overrides"]))?;
    Ok(action)
}

fn names(topics: &[Topic]) -> Vec<&str> {
    topics.iter().map(|topic| topic.name.as_str()).collect()
}

/// The topics that `--topic` and `--exclude-internal` select, by name.
async fn matching(admin: &Admin, options: &Options) -> Outcome<Vec<Topic>> {
    let wanted = options.one("topic")?;
    let mut topics = admin.list_topics().await?;
    topics.retain(|topic| !(topic.is_internal && options.has("exclude-internal")));
    if let Some(wanted) = wanted {
        let pattern = name_pattern(wanted)?;
        topics.retain(|topic| pattern.is_match(&topic.name));
    }
    topics.sort_by(|a, b| a.name.cmp(&b.name));
    Ok(topics)
}

/// A regular expression for whole names, in which commas separate alternatives too.
pub fn name_pattern(wanted: &str) -> Outcome<Regex> {
    let wanted = wanted.trim().replace(',', "|").replace(' ', "");
    let wanted = wanted.trim_matches(['"', '\'']);
    java::whole_pattern(wanted).map_err(|why| {
        let cause = Exception::new("java.util.regex.PatternSyntaxException", why.lines().last().unwrap_or_default());
        Failure::Thrown(Exception::new(RUNTIME, format!("{wanted} is an invalid regex.")).because(cause))
    })
}

/// Like [`matching`], but fails if there is none, unless `--if-exists` is given.
async fn existing(admin: &Admin, options: &Options) -> Outcome<Vec<Topic>> {
    let topics = matching(admin, options).await?;
    match options.one("topic")? {
        Some(wanted) if topics.is_empty() && !wanted.is_empty() && !options.has("if-exists") => {
            illegal(format!("Topic '{wanted}' does not exist as expected"))
        }
        _ => Ok(topics),
    }
}

/// The replicas of each partition in `--replica-assignment`.
fn assignment(options: &Options) -> Outcome<Vec<Vec<BrokerId>>> {
    let mut partitions = Vec::<Vec<BrokerId>>::new();
    let given = options.one("replica-assignment")?.filter(|given| !given.is_empty());
    for list in given.map(|given| java::split(given, ',')).unwrap_or_default() {
        let ids =
            java::split(list, ':').into_iter().map(|id| java::number(id.trim())).collect::<Outcome<Vec<i32>>>()?;
        let twice = ids.iter().filter(|id| ids.iter().filter(|other| other == id).count() > 1);
        let twice = java::map_order(java::distinct(twice, PartialEq::eq), java::DEFAULT_CAPACITY, |id| **id);
        if !twice.is_empty() {
            let why = format!("Partition replica lists may not contain duplicate entries: {}", join(twice, ","));
            return throw("org.apache.kafka.tools.AdminCommandFailedException", why);
        }
        if partitions.first().is_some_and(|first| first.len() != ids.len()) {
            let why = format!("Partition {} has different replication factor: [{}]", partitions.len(), join(ids, ", "));
            return throw("org.apache.kafka.tools.AdminOperationException", why);
        }
        partitions.push(ids.into_iter().map(BrokerId).collect());
    }
    Ok(partitions)
}

async fn create(admin: &Admin, options: &Options) -> Outcome {
    let name = options.one("topic")?.unwrap_or_default();
    let (partitions, replicas) = (options.number::<i32>("partitions")?, options.number::<i32>("replication-factor")?);
    let assignments = (0..).zip(assignment(options)?).map(|(index, brokers)| {
        CreatableReplicaAssignment::default().with_partition_index(index).with_broker_ids(brokers)
    });
    let mut configs = BTreeMap::new();
    for pair in options.all("config") {
        let [key, value] = java::split(pair.trim_end(), '=')[..] else {
            return illegal(
                "requirement failed: Invalid topic config: all configs to be added must be in the format \"key=val\".",
            );
        };
        configs.insert(
            key.trim(),
            CreatableTopicConfig::default().with_name(text(key.trim())).with_value(Some(text(value.trim()))),
        );
    }
    if name.contains(['.', '_']) {
        say!(
            "WARNING: Due to limitations in metric names, topics with a period ('.') or underscore ('_') could \
             collide. To avoid issues it is best to use either, but not both."
        );
    }
    if replicas.is_some_and(|replicas| !(1..=i16::MAX.into()).contains(&replicas)) {
        return illegal("The replication factor must be between 1 and 32767 inclusive");
    }
    if partitions.is_some_and(|partitions| partitions < 1) {
        return illegal("The partitions must be greater than 0");
    }
    if name.is_empty() {
        return throw("InvalidTopicException", "The given topic name '' cannot be represented in a request.");
    }
    let topic = CreatableTopic::default()
        .with_name(topic_name(name))
        .with_num_partitions(partitions.unwrap_or(-1))
        .with_replication_factor(replicas.unwrap_or(-1) as i16)
        .with_assignments(assignments.collect())
        .with_configs(configs.into_values().collect());
    let request = CreateTopicsRequest::default().with_topics(vec![topic]).with_timeout_ms(admin.timeout_ms());
    let created = admin.call(To::Any, request, |response| {
        response.topics.iter().try_for_each(|topic| check(topic.error_code, &topic.error_message))
    });
    match created.await {
        Err(error) if error.is(ResponseError::TopicAlreadyExists) && options.has("if-not-exists") => return Ok(()),
        created => created?,
    }
    await_topics(admin, &[name], |topic| !topic.partitions.is_empty()).await;
    say!("Created topic {name}.");
    Ok(())
}

async fn alter(admin: &Admin, options: &Options) -> Outcome {
    let (count, assignment) = (options.number("partitions")?.unwrap_or_default(), assignment(options)?);
    let topics = existing(admin, options).await?;
    if topics.is_empty() {
        return Ok(());
    }
    let grown = topics.iter().map(|topic| {
        let added = assignment.iter().skip(topic.partitions.len());
        let added = added.map(|brokers| CreatePartitionsAssignment::default().with_broker_ids(brokers.clone()));
        let grown = CreatePartitionsTopic::default().with_name(topic_name(&topic.name)).with_count(count);
        grown.with_assignments((!assignment.is_empty()).then(|| added.collect()))
    });
    let request = CreatePartitionsRequest::default().with_topics(grown.collect()).with_timeout_ms(admin.timeout_ms());
    admin
        .call(To::Any, request, |response| {
            response.results.iter().try_for_each(|it| check(it.error_code, &it.error_message))
        })
        .await?;
    await_topics(admin, &names(&topics), |topic| topic.partitions.len() >= count as usize).await;
    Ok(())
}

async fn delete(admin: &Admin, options: &Options) -> Outcome {
    let topics = existing(admin, options).await?;
    if topics.is_empty() {
        return Ok(());
    }
    let request = DeleteTopicsRequest::default().with_topic_names(names(&topics).into_iter().map(topic_name).collect());
    admin
        .call(To::Any, request.with_timeout_ms(admin.timeout_ms()), |response| {
            response.responses.iter().try_for_each(|topic| check(topic.error_code, &topic.error_message))
        })
        .await?;
    let is_gone = |topic: &Topic| topic.partitions.is_empty() || topics.iter().all(|deleted| deleted.id != topic.id);
    await_topics(admin, &names(&topics), is_gone).await;
    Ok(())
}

pub async fn await_topics(admin: &Admin, names: &[&str], is_changed: impl Fn(&Topic) -> bool) {
    let is_hidden =
        |topic: &Topic| topic.error.as_ref().is_err_and(|error| error.is(ResponseError::TopicAuthorizationFailed));
    let shows_it = |response| Topic::all_in(&response).iter().all(|topic| is_hidden(topic) || is_changed(topic));
    admin.await_brokers(metadata_of(names), shows_it).await;
}
