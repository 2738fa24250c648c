//! Finds the topics that containers create: with `kafka-topics --create`, or through a variable of the broker's image.

use std::collections::HashSet;

use super::Container;
use super::command::{self, END, assignment, program};
use super::images::Image;
use super::variables::{Variables, interpolate};
use crate::common::brokers::node::host_of;
use crate::found::{Config, Found, Spelling, Topic};
use crate::server::REPLICATION_FACTOR;
use crate::settings::Entry;
use crate::values::Scalar;

/// `hosts` are the containers that run together with this one, and `broker` is the first broker among them.
pub(super) fn of_commands(container: &Container, hosts: &HashSet<String>, broker: Option<&str>, found: &mut Found) {
    let is_tool = |word: &Entry| program(word) == "kafka-topics";
    if !container.words.iter().any(is_tool) {
        return;
    }
    let variables = command::exported(&container.words, &container.variables);
    for rest in container.words.split(is_tool).skip(1) {
        let words = rest.split(|word| word.value == END).next().unwrap_or_default();
        let Some(place) = words.iter().find(|word| word.value == "--create").and_then(Entry::place) else { continue };
        let (mut name, mut server, mut entries) = (None, None, Vec::new());
        for (nth, word) in words.iter().enumerate().filter(|(_, word)| word.value.starts_with("--")) {
            let separate =
                || words.get(nth + 1).and_then(|value| Some(Entry::at(value.place()?, &word.value, &value.value)));
            let Some(option) = assignment(word, &word.value).or_else(separate) else { continue };
            let resolved = |entry: &Entry| interpolate(entry, &|name| variables.get(name));
            match &*option.key {
                "--topic" => name = Some(resolved(&option).value),
                "--bootstrap-server" => server = Some(resolved(&option).value.to_string()),
                "--replication-factor" => entries.push(resolved(&option).renamed(REPLICATION_FACTOR)),
                "--config" => entries.extend(assignment(&option, &option.value).as_ref().map(resolved)),
                _ => {}
            }
        }
        // An entry may have moved to the line of a variable.
        words
            .iter()
            .filter(|word| !word.value.is_known())
            .filter_map(Entry::place)
            .for_each(|line| found.explain(line));
        let is_here = |server: &String| hosts.contains(host_of(server.split(',').next().unwrap_or_default()));
        let cluster = server.clone().filter(is_here).or(broker.map(str::to_owned)).or(server);
        let spelling = Spelling::new(|key, value| {
            let key =
                if key == REPLICATION_FACTOR { "--replication-factor".to_owned() } else { format!("--config {key}") };
            (key, value.to_owned())
        });
        let name = name.filter(Scalar::is_known);
        let name = name.map_or_else(|| format!("the topics of {}", container.owner), |name| format!("topic {name}"));
        found.topics.push(Topic { name, cluster, config: Config::new(place, entries, spelling) });
    }
}

/// The images of wurstmeister and Debezium create the topics of a list of `NAME:PARTITIONS:REPLICAS`.
pub(super) fn of_variables(image: Image, variables: &Variables, broker: Option<&String>, found: &mut Found) {
    let list = match image {
        Image::Wurstmeister => variables.get("KAFKA_CREATE_TOPICS"),
        Image::Debezium => variables.get("CREATE_TOPICS"),
        _ => None,
    };
    let Some((list, place)) = list.zip(list.and_then(Entry::place)) else { return };
    for topic in list.value.split([',', '\n', ' ']) {
        let [name, _, replicas, ..] = topic.trim_matches('"').split(':').collect::<Vec<_>>()[..] else { continue };
        let entry = Entry::at(place, "REPLICAS", replicas).renamed(REPLICATION_FACTOR);
        let config = Config::new(place, vec![entry], Spelling::prefixed(""));
        found.topics.push(Topic { name: format!("topic {name}"), cluster: broker.cloned(), config });
    }
}
