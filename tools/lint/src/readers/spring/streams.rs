//! Collects the `StreamsConfig` of Spring Boot, and of Spring Cloud Stream's Kafka Streams binder.

use super::binder::Scope;
use super::bindings::STREAMS;
use super::boot::{self, Role};
use super::environment::Environment;
use super::{Context, KAFKA, Subject};
use crate::clients::{ACKS, RESET};
use crate::found::Config;
use crate::server::REPLICATION_FACTOR;
use crate::settings::Entry;

const OWN: &str = "spring.kafka.streams";
const NAME: &str = "the Kafka Streams application";

/// What `KafkaProperties.buildStreamsProperties` returns.
fn entries(environment: &Environment, servers: Option<String>) -> Vec<Entry> {
    let mut entries = Vec::from_iter(servers.map(|servers| Entry::default_of("Spring", "bootstrap.servers", &servers)));
    entries.extend(boot::properties(environment, &format!("{KAFKA}.properties")));
    entries.extend(environment.setting(&format!("{OWN}.replication-factor"), REPLICATION_FACTOR));
    entries.extend(boot::properties(environment, &format!("{OWN}.properties")));
    entries
}

pub(super) fn of_boot(environment: &Environment, context: &Context) -> Option<Subject> {
    let (place, servers) = (environment.place(OWN), boot::servers(environment, "streams"));
    let is_partial = boot::is_override(context, servers.is_some());
    let entries = entries(environment, servers);
    // The application's id may come from `spring.application.name`, so that no key starts with `streams`.
    let place = place.or_else(|| entries.iter().find(|entry| entry.key == "processing.guarantee")?.place())?.clone();
    let config = context.config(&place, entries, |name| match name {
        REPLICATION_FACTOR => format!("{OWN}.replication-factor"),
        _ => format!("{OWN}.properties.{name}"),
    });
    Some(Subject::Streams(NAME.to_owned(), Config { is_partial, ..config }))
}

/// Each input may start a topology with settings of its own. Without inputs, the binder's settings stand for them.
pub(super) fn of_bindings(scopes: &[Scope]) -> Vec<Subject> {
    let is_input = |scope: &&Scope| scope.binding.is_some_and(|binding| binding.role == Role::Consumer);
    let inputs: Vec<&Scope> = scopes.iter().filter(is_input).collect();
    let fallback = scopes.first().filter(|_| inputs.is_empty());
    inputs.into_iter().chain(fallback).map(of_binding).collect()
}

/// See `KafkaStreamsBinderSupportAutoConfiguration` and `AbstractKafkaStreamsBinderProcessor`.
fn of_binding(scope: &Scope) -> Subject {
    let (environment, function) = (scope.environment(), scope.binding.and_then(|binding| binding.function.as_ref()));
    // This binder inherits `required-acks` from the Kafka binder's properties, but never reads it.
    if let Some(entry) = environment.setting(&format!("{STREAMS}.binder.required-acks"), ACKS) {
        environment
            .ignore(&entry, &format!("has no effect on Kafka Streams. Set {STREAMS}.binder.producer-properties.acks."));
    }
    let replicas = environment.setting(&format!("{STREAMS}.binder.replication-factor"), REPLICATION_FACTOR);
    let mut all = Vec::from_iter(replicas);
    all.extend(entries(environment, scope.servers("streams")));
    all.extend(boot::properties(environment, &format!("{STREAMS}.binder.configuration")));
    for role in Role::BOTH {
        let merged = scope.merged(role).into_iter().filter(|entry| role.names().contains(&&*entry.key));
        all.extend(merged.map(|entry| entry.renamed(&format!("{}.{}", role.word(), entry.key))));
    }
    let of_function = function.map(|function| format!("{STREAMS}.binder.functions[{function}].configuration"));
    for key in of_function.into_iter().chain(scope.keys("consumer.configuration")) {
        all.extend(boot::properties(environment, &key));
    }
    all.extend(scope.settings("consumer.start-offset", &format!("consumer.{RESET}")));
    let name = function.map_or(NAME.to_owned(), |function| format!("function {function}"));
    Subject::Streams(name, scope.config(scope.place, all, |name| format!("{STREAMS}.binder.configuration.{name}")))
}
