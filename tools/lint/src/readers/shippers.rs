//! Reads the Kafka outputs of the OpenTelemetry Collector, Beats and Logstash. All three default to acks=1.
//!
//! The sources are `NewDefaultProducerConfig` of the Collector, `libbeat/outputs/kafka/config.go`, which leaves acks to
//! Sarama, and `lib/logstash/outputs/kafka.rb`.

mod logstash;
#[cfg(test)]
mod tests;

use std::collections::HashSet;
use std::sync::LazyLock;

use regex_automata::meta::Regex;

use crate::clients::{ACKS, Client, RETRIES};
use crate::common::trees;
use crate::found::{Application, Config, Found, Spelling};
use crate::place::Place;
use crate::repository::{Repository, words};
use crate::settings::{Entry, Origin};
use crate::source::{Document, Format, Node};
use crate::values::{Gap, placeholders};

static OUTPUT: LazyLock<Regex> = LazyLock::new(|| words(r#"(?s) (exporters|output)["']?\s*[:.{] .* kafka"#));
/// Other programs have a key `output.kafka` too.
static BEATS: LazyLock<Regex> = LazyLock::new(|| {
    words(r"(file|metric|winlog|packet|audit|journal|function)beat | heartbeat\.(monitors|config|ya?ml) | apm-server")
});

struct Tool {
    name: &'static str,
    /// Its key for acks inside an output, and its value for `all`.
    acks: (&'static str, &'static str),
    servers: &'static str,
    /// Whether it writes a variable's default as `${NAME:-DEFAULT}` instead of `${NAME:DEFAULT}`.
    is_like_shell: bool,
}

const COLLECTOR: Tool = Tool {
    name: "the OpenTelemetry Collector",
    acks: ("producer.required_acks", "-1"),
    servers: "brokers",
    is_like_shell: true,
};
const BEAT: Tool = Tool { name: "Beats", acks: ("required_acks", "-1"), servers: "hosts", is_like_shell: false };
const LOGSTASH: Tool =
    Tool { name: "Logstash", acks: (ACKS, "all"), servers: "bootstrap_servers", is_like_shell: false };

struct Output {
    tool: &'static Tool,
    name: String,
    place: Place,
    /// What the keys of its settings start with.
    prefix: &'static str,
    entries: Vec<Entry>,
    /// Whether the file shows all of its settings, and that it is used.
    is_complete: bool,
}

pub(super) fn read(repository: &Repository, found: &mut Found) {
    let mut search = Search { found, outputs: Vec::new() };
    for document in repository.documents().filter(|document| OUTPUT.is_match(&*document.text)) {
        search.document(document);
    }
    // A file in a ConfigMap is a document of its own too.
    let mut seen = HashSet::new();
    for output in search.outputs {
        if seen.insert((output.place.clone(), output.name.clone(), output.acks().map(Entry::word))) {
            output.report(found);
        }
    }
}

struct Search<'a> {
    found: &'a mut Found,
    outputs: Vec<Output>,
}

impl Search<'_> {
    fn document(&mut self, document: &Document) {
        if matches!(document.format, Format::Yaml | Format::Json) {
            let is_beat =
                [&*document.text, &document.name, &document.place.file].iter().any(|text| BEATS.is_match(text));
            document.parts.iter().for_each(|part| self.node(document, "", part, is_beat));
        } else if ![".txt", ".out"].iter().any(|ending| document.name.ends_with(ending)) {
            self.outputs.extend(logstash::outputs(document));
        }
    }

    /// Charts and operators put a configuration below keys of their own, as a mapping or as text.
    fn node(&mut self, document: &Document, key: &str, node: &Node, is_beat: bool) {
        if document.owner.is_none() && node.text().is_some_and(|text| OUTPUT.is_match(text)) {
            for format in [Format::Yaml, Format::Text] {
                self.document(&document.embedded(key, key, format, node));
            }
        }
        self.collector(node);
        self.outputs.extend(is_beat.then(|| beat(node)).flatten());
        node.items().iter().for_each(|item| self.node(document, key, item, is_beat));
        node.fields().iter().for_each(|(key, child)| self.node(document, key, child, is_beat));
    }

    fn collector(&mut self, config: &Node) {
        let mut exporters = children(config, "exporters").flat_map(Node::fields).peekable();
        if exporters.peek().is_none() {
            return;
        }
        let mut service: Vec<Entry> = children(config, "service").flat_map(Node::entries).collect();
        service.retain(|entry| entry.key.starts_with("pipelines"));
        let listed = service.iter().filter(|entry| entry.key.contains(".exporters"));
        let used: HashSet<&str> = listed.clone().map(|entry| entry.value.as_str()).collect();
        let has_all_pipelines = !used.is_empty()
            && listed.into_iter().all(|entry| entry.value.is_known())
            && service.iter().all(|entry| entry.gap().is_none());
        for (key, node) in exporters.filter(|(key, _)| unconditional(key).split('/').next() == Some("kafka")) {
            let is_used = used.contains(unconditional(key));
            // Charts also list Prometheus's exporter for Kafka under this key.
            let has = |key: &&str| node.get(key).is_some();
            let is_collector =
                !service.is_empty() || ["protocol_version", "topic", "logs", "traces", "producer"].iter().any(has);
            if !is_used && has_all_pipelines {
                trees::explain_all(node, self.found);
            } else if is_collector {
                let (name, place) = (format!("exporter {}", unconditional(key)), node.place.clone());
                let entries = node.entries();
                self.outputs.push(Output { tool: &COLLECTOR, name, place, prefix: "", entries, is_complete: is_used });
            }
        }
    }
}

/// A key without the condition of its branch.
fn unconditional(key: &str) -> &str {
    Gap::in_key(key).filter(|gap| gap.is_branch).map_or(key, |gap| gap.start)
}

fn children<'a>(node: &'a Node, name: &'a str) -> impl Iterator<Item = &'a Node> {
    node.fields().iter().filter(move |(key, _)| unconditional(key) == name).map(|(_, child)| child)
}

/// Beats treats a key with dots as nested keys.
fn beat(config: &Node) -> Option<Output> {
    const PREFIX: &str = "output.kafka.";
    let dotted = config.fields().iter().map(|(key, node)| (unconditional(key), node));
    let nested = children(config, "output").flat_map(Node::fields).map(|(key, node)| (unconditional(key), node));
    let all = dotted.filter_map(|(key, node)| Some((key.strip_prefix("output.")?, node))).chain(nested);
    let own = all.filter(|(key, _)| key.split('.').next() == Some("kafka"));
    let fields: Vec<_> = own.map(|(key, node)| (format!("output.{key}"), node.clone())).collect();
    let place = fields.first()?.1.place.clone();
    let entries = trees::mapping(&place, fields).entries();
    let is_complete = entries.iter().any(|entry| entry.key.starts_with("output.kafka.hosts"));
    Some(Output { tool: &BEAT, name: "the Kafka output".to_owned(), place, prefix: PREFIX, entries, is_complete })
}

impl Output {
    fn get(&self, key: &str) -> Option<&Entry> {
        self.entries.iter().rfind(|entry| entry.key.strip_prefix(self.prefix) == Some(key) && !entry.value.is_empty())
    }

    fn acks(&self) -> Option<&Entry> {
        self.get(self.tool.acks.0)
    }

    /// The entry with the default of its variable.
    fn resolved(&self, entry: &Entry) -> Entry {
        let default = placeholders::reference(&entry.value).and_then(|(_, default)| default);
        let value = default.and_then(|default| placeholders::default_value(default, Some(self.tool.is_like_shell)));
        value.map_or_else(|| entry.clone(), |value| entry.with_value(value))
    }

    fn report(self, found: &mut Found) {
        let (key, all) = (format!("{}{}", self.prefix, self.tool.acks.0), self.tool.acks.1);
        self.entries.iter().filter_map(Entry::place).for_each(|place| found.explain(place));
        let enabled = self.get("enabled").map(|entry| self.resolved(entry));
        if enabled.as_ref().is_some_and(|entry| entry.value == "false") {
            return;
        }
        let may_set_acks = |entry: &Entry| match entry.gap() {
            Some(gap) => key.starts_with(gap.start),
            None => !entry.value.is_known() && key.starts_with(&entry.key),
        };
        let is_used = self.is_complete && enabled.is_none_or(|entry| entry.value.is_known());
        let acks = match self.acks() {
            Some(entry) => self.resolved(entry).renamed(ACKS),
            None if is_used && !self.entries.iter().any(may_set_acks) => Entry::default_of(self.tool.name, ACKS, "1"),
            None => {
                let tool = self.tool.name;
                let why = format!("Only a part of this configuration is known, and the default of {tool} is {key}=1.");
                return found.unread_producer(&self.place, why);
            }
        };
        // These programs retry by themselves, which the models lack. So only acks is judged.
        let retries = Entry { origin: Origin::Other(self.tool.name.to_owned()), ..Entry::default_of("", RETRIES, "1") };
        let spelling =
            Spelling::new(move |_, value| (key.clone(), if value == "all" { all } else { value }.to_owned()));
        let server = self.get(self.tool.servers).or_else(|| self.get(&format!("{}[0]", self.tool.servers)));
        found.applications.push(Application {
            cluster: server.map(|entry| self.resolved(entry).value.to_string()),
            client: Client::Java,
            producer: Some(Config::new(&self.place, vec![acks, retries], spelling)),
            consumer: None,
            name: self.name,
        });
    }
}
