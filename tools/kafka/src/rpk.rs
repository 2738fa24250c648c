//! The commands of Redpanda's `rpk` that health checks and set-up jobs call, with the output that its manual shows.

mod health;

use bellwether_wire::ResponseError;
use bellwether_wire::messages::CreateTopicsRequest;
use bellwether_wire::messages::create_topics_request::{CreatableTopic, CreatableTopicConfig};

use crate::admin::{ADMIN, Admin, Node, To, Topic, all_topics, host_and_port, text, topic_name};
use crate::failure::{Failure, Outcome, check, unsupported, usage, warn};
use crate::java::{constant_name, join};
use crate::options::Options;
use crate::properties::Properties;
use crate::topics::await_topics;

/// Adds the options that every command takes.
macro_rules! help {
    ($own:literal) => {
        concat!(
            $own,
            "
  --brokers HOST:PORT,…          By default RPK_BROKERS, or else 127.0.0.1:9092
  --config-opt, -X KEY=VALUE     brokers or admin.hosts
  --verbose, -v                  Has no effect"
        )
    };
}

const HELP: &str = "\
Bellwether's stand-in for Redpanda's rpk has cluster health, cluster info, topic create and topic list.

Example: rpk topic create orders --partitions 3 --brokers localhost:9092";
const HEALTH: &str = help!(
    "Print whether all brokers are up and all partitions have leaders. If not, exit with 10.

  --exit-when-healthy, -e        Wait until that is so
  --watch, -w                    Print each change
  --format text|json             By default text
  --api-urls HOST:PORT,…         Ask this admin port, and not the brokers"
);
const INFO: &str = help!("Print the cluster's id, its brokers and its topics.\n");
const CREATE: &str = help!(
    "Create the topics with the given names.

  --partitions, -p N             The number of partitions
  --replicas, -r N               The number of replicas of each partition
  --topic-config, -c KEY=VALUE   A setting of the topics; may be repeated
  --if-not-exists                Succeed if a topic exists
  --config KEY=VALUE             Has no effect: to Redpanda's rpk, it names a file"
);
const LIST: &str = help!(
    "Print all topics, or those with the given names.

  --internal, -i                 Include Kafka's own topics"
);

/// The two words of each command, with the aliases of the second.
const COMMANDS: [(&str, &[&str], &str); 4] = [
    ("cluster", &["health"], HEALTH),
    ("cluster", &["info", "metadata", "status"], INFO),
    ("topic", &["create"], CREATE),
    ("topic", &["list", "ls"], LIST),
];
const TIMEOUT_MS: u64 = 10_000;

pub async fn main(args: &[String]) -> Outcome {
    let Err(failure) = run(args).await else { return Ok(()) };
    let (Failure::Thrown(error) | Failure::Call(error)) = failure else { return Err(failure) };
    complain!("rpk: {}", error.cause.map_or(error.message, |cause| cause.message));
    Err(Failure::Exit(1))
}

async fn run(args: &[String]) -> Outcome {
    // Options may come before the command and between its words.
    let is_value = |at: usize| at > 0 && ["--brokers", "--api-urls", "-X", "--config-opt"].contains(&&*args[at - 1]);
    let words = (0..args.len()).filter(|at| !args[*at].starts_with('-') && !is_value(*at));
    let words = Vec::from_iter(words.map(|at| args[at].as_str()).take(2));
    let command = COMMANDS.iter().find(|(noun, verbs, _)| verbs.iter().any(|verb| words == [*noun, verb]));
    let Some((noun, verbs, help)) = command else {
        if words.is_empty() {
            return Options::getopt(HELP, args).map(|_| say!("{HELP}"));
        }
        return unsupported(format_args!("the command '{}'", words.join(" ")));
    };
    let options = Options::getopt(help, args)?;
    for pair in options.all("config-opt") {
        if !pair.starts_with("brokers=") && !pair.starts_with("admin.hosts=") {
            return unsupported(format_args!("-X {}", pair.split('=').next().unwrap_or_default()));
        }
    }
    if let Some(variable) = variable_for_security() {
        return unsupported(format_args!("TLS and SASL, for which {variable} asks"));
    }
    let names = Vec::from_iter(options.words.iter().skip(2).map(String::as_str));
    match verbs[0] {
        _ if *noun == "cluster" && !names.is_empty() => unsupported(format_args!("the argument '{}'", names[0])),
        "health" => health::run(&options).await,
        "info" => info(&connect(&options).await?).await,
        "create" => create(&options, &names).await,
        _ => {
            let admin = connect(&options).await?;
            let topics = if names.is_empty() { admin.list_topics().await } else { admin.topics(names.clone()).await };
            say!("{}", topic_table(topics?, options.has("internal") || !names.is_empty()));
            Ok(())
        }
    }
}

/// A variable that stands for one of the keys of `-X` for TLS or SASL.
fn variable_for_security() -> Option<String> {
    let starts = ["RPK_TLS_", "RPK_ADMIN_TLS_", "RPK_SASL_", "RPK_USER", "RPK_PASS"];
    let set = std::env::vars_os().filter(|(_, value)| !value.is_empty() && value != "false");
    set.filter_map(|(name, _)| name.into_string().ok()).find(|name| starts.iter().any(|start| name.starts_with(start)))
}

/// The addresses of an option, or else those of a key of `-X`, or else those of that key's variable.
fn addresses(options: &Options, option: &str, key: &str, default_port: u16) -> Vec<String> {
    let variable = std::env::var(format!("RPK_{}", key.replace('.', "_").to_uppercase())).unwrap_or_default();
    let set = options.all("config-opt").into_iter().rev().find_map(|pair| pair.strip_prefix(key)?.strip_prefix('='));
    let lists = if options.has(option) { options.all(option) } else { vec![set.unwrap_or(&variable)] };
    let all = lists.iter().flat_map(|list| list.split(',')).filter(|address| !address.is_empty());
    all.map(|it| if host_and_port(it).is_some() { it.to_owned() } else { format!("{it}:{default_port}") }).collect()
}

async fn connect(options: &Options) -> Outcome<Admin> {
    let brokers = addresses(options, "brokers", "brokers", 9092).join(",");
    let mut properties = Properties::default();
    properties.set("client.id", "rpk");
    properties.set("request.timeout.ms", TIMEOUT_MS);
    properties.set("default.api.timeout.ms", TIMEOUT_MS);
    let admin = Admin::new(if brokers.is_empty() { "127.0.0.1:9092" } else { &brokers }, &properties, ADMIN).await?;
    // A health check runs in the container, from where the advertised address may be out of reach.
    Ok(Admin { stays_at_bootstrap: true, ..admin })
}

async fn info(admin: &Admin) -> Outcome {
    let metadata = admin.call(To::Any, all_topics(), Ok).await?;
    let (mut nodes, topics) = (Node::all_in(&metadata), Topic::all_in(&metadata));
    nodes.sort_by_key(|node| node.id);
    let mark = |id| if id == metadata.controller_id.0 { "*" } else { "" };
    let rows = nodes.iter().map(|node| format!("{}{}\t{}\t{}", node.id, mark(node.id), node.host, node.port));
    say!("CLUSTER\n=======\n{}\n", metadata.cluster_id.as_deref().unwrap_or_default());
    say!("BROKERS\n=======\n{}\n", table("ID\tHOST\tPORT", rows.collect()));
    if topics.iter().any(|topic| !topic.is_internal) {
        say!("TOPICS\n======\n{}\n", topic_table(topics, false));
    }
    Ok(())
}

async fn create(options: &Options, names: &[&str]) -> Outcome {
    if names.is_empty() {
        return usage("Name at least one topic.");
    }
    for pair in options.all("config") {
        if !pair.contains('=') {
            return unsupported("--config FILE");
        }
        warn(&format!("--config {pair} is ignored: a topic's settings go in --topic-config"));
    }
    let mut topic = CreatableTopic::default()
        .with_num_partitions(options.number("partitions")?.unwrap_or(-1))
        .with_replication_factor(options.number("replicas")?.unwrap_or(-1));
    for pair in options.all("topic-config") {
        let Some((key, value)) = pair.split_once('=') else { return usage(format!("'{pair}' is not KEY=VALUE.")) };
        topic.configs.push(CreatableTopicConfig::default().with_name(text(key)).with_value(Some(text(value))));
    }
    let admin = connect(options).await?;
    let topics = names.iter().map(|name| topic.clone().with_name(topic_name(name))).collect();
    let request = CreateTopicsRequest::default().with_topics(topics).with_timeout_ms(admin.timeout_ms());
    let response = admin.call(To::Any, request, Ok).await?;
    let (mut rows, mut created) = (Vec::new(), Vec::new());
    for topic in &response.topics {
        let status = match check(topic.error_code, &topic.error_message) {
            Err(why) if !(why.is(ResponseError::TopicAlreadyExists) && options.has("if-not-exists")) => {
                format!("{}: {}", why.error.map(constant_name).unwrap_or_default(), why.message)
            }
            _ => {
                created.push(topic.name.as_str());
                "OK".to_owned()
            }
        };
        rows.push(format!("{}\t{status}", topic.name.as_str()));
    }
    await_topics(&admin, &created, |topic| !topic.partitions.is_empty()).await;
    say!("{}", table("TOPIC\tSTATUS", rows));
    if created.len() == names.len() { Ok(()) } else { Err(Failure::Exit(1)) }
}

fn topic_table(topics: Vec<Topic>, with_internal: bool) -> String {
    let mut rows = Vec::from_iter(topics.iter().filter(|topic| with_internal || !topic.is_internal).map(|topic| {
        let replicas = topic.partitions.first().map_or(0, |partition| partition.replicas.len());
        format!("{}\t{}\t{replicas}", topic.name, topic.partitions.len())
    }));
    rows.sort();
    table("NAME\tPARTITIONS\tREPLICAS", rows)
}

/// Aligns rows whose cells are separated by tabs.
fn table(first: &str, mut rows: Vec<String>) -> String {
    rows.insert(0, first.to_owned());
    let width = |column| rows.iter().filter_map(|row| row.split('\t').nth(column)).map(str::len).fold(4, usize::max);
    let widths = Vec::from_iter((0..first.split('\t').count()).map(width));
    let lines = rows.iter().map(|row| {
        let cells = row.split('\t').zip(&widths).map(|(cell, width)| cell.to_owned() + &" ".repeat(width - cell.len()));
        join(cells, "  ").trim_end().to_owned()
    });
    join(lines, "\n")
}
