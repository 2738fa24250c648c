//! Reads the resources that create topics.

use hcl_edit::expr::ObjectKey;

use super::evaluator::{Evaluator, Instance};
use super::msk::quoted;
use super::settings::{config, decode, entry};
use super::value::{Kind, Value};
use crate::found::{Found, Topic};
use crate::server::REPLICATION_FACTOR;
use crate::source::Format;

/// A type of resource, and the names of its arguments.
pub(super) struct Arguments {
    pub(super) resource: &'static str,
    name: &'static str,
    replicas: &'static str,
    /// A map, a string of JSON, or a block whose names have underscores for dots.
    config: &'static str,
}

const fn topic(resource: &'static str, name: &'static str, replicas: &'static str, config: &'static str) -> Arguments {
    Arguments { resource, name, replicas, config }
}

/// The first is from the provider `Mongey/kafka`. The last four are on services whose defaults are not known here.
pub(super) const TOPICS: [Arguments; 6] = [
    topic("kafka_topic", "name", "replication_factor", "config"),
    topic("aws_msk_topic", "name", "replication_factor", "configs"),
    topic("aiven_kafka_topic", "topic_name", "replication", "config"),
    topic("confluent_kafka_topic", "topic_name", "", "config"),
    topic("google_managed_kafka_topic", "topic_id", "replication_factor", "configs"),
    topic("yandex_mdb_kafka_topic", "name", "replication_factor", "topic_config"),
];

/// Strimzi's `KafkaTopic`.
pub(super) const MANIFEST: Arguments =
    topic("kubernetes_manifest", "manifest.metadata.name", "manifest.spec.replicas", "manifest.spec.config");

impl Evaluator<'_> {
    pub(super) fn topic(&mut self, instance: usize, arguments: &Arguments, found: &mut Found) {
        let mut settings = self.get(instance, arguments.config);
        if let Kind::Block(nested) = settings.kind {
            let names = self.instances[nested].block.body.attributes().map(|attribute| attribute.key.as_str());
            settings = Value::map(&settings.place, names.map(|name| (name.replace('_', "."), self.get(nested, name))));
        } else if !settings.is_null() && !settings.is_unknown() {
            settings = decode(&settings, Format::Json).unwrap_or_else(|| Value::unknown(&settings.place));
        }
        let mut config = config(&settings, quoted(), found);
        config.place = self.instances[instance].place.clone();
        let replicas = self.get(instance, arguments.replicas);
        config.entries.extend((!replicas.is_null()).then(|| entry(REPLICATION_FACTOR, &replicas)));
        let cluster = match arguments.resource {
            "kafka_topic" => self.bootstrap_servers(instance),
            "aws_msk_topic" => self.get(instance, "cluster_arn").text(),
            "kubernetes_manifest" => {
                let labels = self.get(instance, "manifest.metadata.labels");
                labels.fields().and_then(|labels| labels.get("strimzi.io/cluster")?.text())
            }
            service => {
                config.is_partial = true;
                Some(service.to_owned())
            }
        };
        found.topics.push(Topic { name: format!("topic {}", self.name(instance, arguments.name)), cluster, config });
    }

    /// The servers of a resource's provider. A module inherits the providers that it does not configure itself.
    fn bootstrap_servers(&mut self, resource: usize) -> Option<String> {
        let Instance { block, scope, .. } = self.instances[resource].clone();
        let chosen = block.body.get_attribute("provider").map(|provider| scope.source.text(&provider.value));
        let (mut name, mut call) = (chosen.unwrap_or("kafka").trim_matches('"').to_owned(), scope.call);
        loop {
            if let Some(Kind::Block(provider)) =
                self.resolve(call, &format!("provider.{name}"), None).map(|one| one.kind)
            {
                let servers = self.get(provider, "bootstrap_servers");
                if !servers.is_null() {
                    return Some(servers.items()?.iter().map(Value::text).collect::<Option<Vec<_>>>()?.join(","));
                }
            }
            let Instance { block, scope, .. } = &self.instances[self.calls[call].caller?];
            if let Some(passed) = block.body.get_attribute("providers") {
                let is_wanted = |key: &ObjectKey| match key {
                    ObjectKey::Ident(key) => key.as_str() == name,
                    ObjectKey::Expression(key) => scope.source.text(key).trim_matches('"') == name,
                };
                if let Some((_, outer)) = passed.value.as_object()?.iter().find(|(key, _)| is_wanted(key)) {
                    name = scope.source.text(outer.expr()).trim_matches('"').to_owned();
                }
            }
            call = scope.call;
        }
    }
}
