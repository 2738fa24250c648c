//! Finds the clients and topics of Spring Cloud Stream's Kafka binder.
//!
//! The precedence is that of `BindingUtils` and `KafkaBinderConfigurationProperties`. From the lowest: the binder's
//! defaults and `required-acks`, `spring.kafka.*`, `binder.configuration`, `binder.producer-properties` or
//! `consumer-properties`, `default.*`, and the binding's own settings.

use std::collections::HashSet;

use super::bindings::{self, Binder, Binders, Binding, PLAIN, STREAMS, Type};
use super::boot::{self, Role};
use super::environment::{Environment, letters};
use super::files::Kind;
use super::{Context, STREAM, Subject, streams};
use crate::clients::{ACKS, AUTO_COMMIT, RESET, TRANSACTIONAL_ID};
use crate::found::{Config, Found, Topic};
use crate::place::{Place, printable};
use crate::server::REPLICATION_FACTOR;
use crate::settings::Entry;

const OWNER: &str = "Spring Cloud Stream";
const REQUIRED_ACKS: &str = "spring.cloud.stream.kafka.binder.required-acks";
const TRANSACTION_PREFIX: &str = "spring.cloud.stream.kafka.binder.transaction.transaction-id-prefix";

/// The properties of a binder, and those of one of its bindings.
pub(super) struct Scope<'a> {
    pub(super) context: &'a Context<'a>,
    pub(super) binder: &'a Binder<'a>,
    /// [`PLAIN`] or [`STREAMS`].
    pub(super) root: &'static str,
    /// `None` stands for the bindings that only the code names.
    pub(super) binding: Option<&'a Binding<'a>>,
    /// Where a setting of the binder would be added.
    pub(super) place: &'a Place,
    pub(super) is_partial: bool,
}

pub(super) fn read(environment: &Environment, context: &Context, found: &mut Found) -> Vec<Subject> {
    let all = environment.below(STREAM);
    // The lowest layer is the one that all profiles share.
    let lowest = all.iter().take_while(|one| one.layer == all[0].layer);
    let of_binder =
        lowest.clone().find(|one| one.rest.iter().take(3).any(|word| word == "binder") && one.rest[0] == "kafka");
    let Some(place) = of_binder.or(all.first()).and_then(|one| one.property.entry.place()) else { return Vec::new() };
    let mut binders = Binders::of(environment);
    let bindings = binders.bindings(context);
    let (mut subjects, mut of_streams, mut served) = (Vec::new(), Vec::new(), HashSet::new());
    for binding in bindings.iter().take_while(|_| !environment.is_spent()) {
        let destination = bindings::property(environment, &binding.name, "destination");
        let is_defined = destination.is_some() && !context.declared.contains(&letters(&binding.name));
        let is_partial = context.kind != Kind::Complete && !is_defined;
        let root = if binding.kind == Type::Streams { STREAMS } else { PLAIN };
        let scope = Scope { context, binder: &binding.binder, root, binding: Some(binding), place, is_partial };
        let name = printable(&binding.name);
        match binding.kind {
            Type::Unknown if binding.role == Role::Producer && !is_partial && !context.shows_a_broker => {
                found.unread(&binding.place, format!("The files do not show whether binding {name} writes to Kafka."));
                continue;
            }
            Type::Unknown | Type::Other => continue,
            Type::Streams => {}
            Type::Kafka => subjects.extend(scope.clients(binding, environment)),
            Type::KafkaOrStreams => {
                let unsure = Scope { is_partial: true, ..scope };
                let acks = unsure.producer("producer").entries.into_iter().rfind(|entry| entry.key == ACKS);
                let has_old_default = acks.is_some_and(|acks| acks == context.build.acks && acks.word() != "all");
                if binding.role == Role::Producer && has_old_default && !is_partial {
                    let why = format!(
                        "The files do not show whether binding {name} uses Kafka Streams or the Kafka binder, \
                         whose default is acks=1."
                    );
                    found.unread(&binding.place, why);
                }
                subjects.extend(unsure.clients(binding, environment));
            }
        }
        served.extend([(&binding.binder.name, Some(binding.role.word())), (&binding.binder.name, None)]);
        subjects.extend(scope.topics(binding, destination, found));
        if binding.kind == Type::Streams || binding.kind == Type::KafkaOrStreams && environment.has(STREAMS) {
            of_streams.push(Scope { root: STREAMS, ..scope });
        }
    }
    subjects.extend(streams::of_bindings(&of_streams));
    for (binder, kind) in binders.all(context).iter().filter(|(_, kind)| matches!(kind, Type::Kafka | Type::Streams)) {
        let is_partial = context.kind != Kind::Complete;
        let scope = Scope { context, binder, root: PLAIN, binding: None, place, is_partial };
        let has_streams = binder.environment.has(STREAMS) || *kind == Type::Streams;
        if has_streams && of_streams.is_empty() {
            subjects.extend(streams::of_bindings(&[Scope { root: STREAMS, ..scope }]));
        }
        if *kind == Type::Kafka && (context.build.binders.kafka || !context.build.binders.streams) {
            let is_only_use = bindings.is_empty() && !has_streams && binder.environment.has(PLAIN);
            subjects.extend(scope.unnamed(is_only_use, |role| served.contains(&(&binder.name, role.map(Role::word)))));
        }
    }
    subjects
}

impl Scope<'_> {
    pub(super) fn environment(&self) -> &Environment<'_> {
        &self.binder.environment
    }

    /// The names of a property for all bindings and for this one, in order of precedence (`BindingHandlerAdvise`).
    pub(super) fn keys(&self, key: &str) -> impl DoubleEndedIterator<Item = String> {
        let own = self.binding.map(|binding| format!("{}.bindings[{}].{key}", self.root, binding.name));
        [format!("{}.default.{key}", self.root)].into_iter().chain(own)
    }

    pub(super) fn settings(&self, key: &str, name: &str) -> Vec<Entry> {
        self.keys(key).filter_map(|key| self.environment().setting(&key, name)).collect()
    }

    fn maps(&self, key: &str, role: Role) -> Vec<Entry> {
        self.keys(key).flat_map(|key| role.map(self.environment(), &key)).collect()
    }

    /// Whether a switch that is off by default is on. `if_unresolved` is the result for a placeholder.
    fn is_on(&self, key: &str, if_unresolved: bool) -> bool {
        let environment = self.environment();
        let last = self.keys(key).rfind(|key| environment.text(key).is_some());
        last.is_some_and(|key| environment.is(&key, true) || if_unresolved && !environment.is(&key, false))
    }

    /// `key` gives the property for one of Kafka's settings, as it is written outside a binder's environment.
    pub(super) fn config(&self, place: &Place, entries: Vec<Entry>, key: impl Fn(&str) -> String + 'static) -> Config {
        let prefix = self.binder.prefix.clone();
        let config = self.context.config(place, entries, move |name| format!("{prefix}{}", key(name)));
        Config { is_partial: self.is_partial, ..config }
    }

    pub(super) fn servers(&self, client: &str) -> Option<String> {
        let lists = [self.root, PLAIN].map(|root| self.environment().list(&format!("{root}.binder.brokers")).join(","));
        let own = lists.into_iter().find(|list| !list.is_empty());
        // The binder cannot tell its own default from an address that is set to the same value.
        let chosen = own.clone().filter(|own| !["localhost", "localhost:9092"].contains(&own.as_str()));
        chosen.or_else(|| boot::servers(self.environment(), client)).or(own)
    }

    /// What `mergedProducerConfiguration` or `mergedConsumerConfiguration` returns.
    pub(super) fn merged(&self, role: Role) -> Vec<Entry> {
        let mut entries = boot::entries(self.environment(), role);
        for key in ["configuration".to_owned(), format!("{}-properties", role.word())] {
            entries.extend(role.map(self.environment(), &format!("{}.binder.{key}", self.root)));
        }
        // The binder removes `enable.auto.commit=true` here, and logs a warning.
        if entries.iter().rfind(|entry| entry.key == AUTO_COMMIT).is_some_and(|entry| entry.word() == "true") {
            entries.retain(|entry| entry.key != AUTO_COMMIT);
        }
        entries
    }

    fn transaction_prefix(&self) -> Option<Entry> {
        self.environment().setting(TRANSACTION_PREFIX, TRANSACTIONAL_ID).filter(|prefix| !prefix.word().is_empty())
    }

    /// `own` is the key of the binding's `KafkaProducerProperties`.
    fn producer(&self, own: &str) -> Config {
        let mut entries = vec![self.context.build.acks.clone()];
        entries.extend(self.environment().setting(REQUIRED_ACKS, ACKS));
        entries.extend(self.merged(Role::Producer));
        match self.transaction_prefix() {
            // With transactions, all bindings share one producer factory (`KafkaMessageChannelBinder`).
            Some(prefix) => {
                let shared = format!("{PLAIN}.binder.transaction.producer.configuration");
                entries.extend(Role::Producer.map(self.environment(), &shared).into_iter().chain([prefix]));
            }
            None => entries.extend(self.maps(&format!("{own}.configuration"), Role::Producer)),
        }
        self.config(self.place, entries, |name| match name {
            ACKS => REQUIRED_ACKS.to_owned(),
            TRANSACTIONAL_ID => TRANSACTION_PREFIX.to_owned(),
            _ => format!("{PLAIN}.binder.producer-properties.{name}"),
        })
    }

    fn consumer(&self, has_group: bool) -> Config {
        let reset = match has_group {
            true => Entry::default_of(OWNER, RESET, "earliest"),
            false => Entry::default_of("Spring Cloud Stream for a binding without a group", RESET, "latest"),
        };
        let mut entries = vec![Entry::default_of(OWNER, AUTO_COMMIT, "false"), reset];
        entries.extend(self.merged(Role::Consumer));
        entries.extend(self.maps("consumer.configuration", Role::Consumer));
        entries.extend(self.settings("consumer.start-offset", RESET));
        let own = self.binding.map_or("default".to_owned(), |binding| format!("bindings.{}", binding.name));
        self.config(self.binding.map_or(self.place, |binding| &binding.place), entries, move |name| match name {
            RESET => format!("{PLAIN}.{own}.consumer.start-offset"),
            _ => format!("{PLAIN}.{own}.consumer.configuration.{name}"),
        })
    }

    /// `outer` is the application's own environment, which has the properties that all binders understand.
    fn clients(&self, binding: &Binding, outer: &Environment) -> Vec<Subject> {
        let (name, cluster) = (format!("binding {}", binding.name), self.servers(binding.role.word()));
        if binding.role == Role::Producer {
            return vec![Subject::clients(name, cluster, Some(self.producer("producer")), None)];
        }
        let consumer = self.consumer(bindings::property(outer, &binding.name, "group").is_some());
        // With transactions, the binder's producer commits the consumer's offsets.
        let producer = self.transaction_prefix().map(|_| self.producer("producer"));
        let dead_letters = self.is_on("consumer.enable-dlq", true).then(|| {
            let producer = self.producer("consumer.dlq-producer-properties");
            Subject::clients(format!("the dead-letter queue of {name}"), cluster.clone(), Some(producer), None)
        });
        [Subject::clients(name, cluster, producer, Some(consumer))].into_iter().chain(dead_letters).collect()
    }

    /// The clients and topics that the binder has settings for, although no binding uses them. `is_served` tells
    /// whether a binding has this role, or any role.
    fn unnamed(&self, is_only_use: bool, is_served: impl Fn(Option<Role>) -> bool) -> Vec<Subject> {
        let name = self.binder.name.as_ref().map_or("the Kafka binder".to_owned(), |name| format!("binder {name}"));
        let [producer, consumer] = Role::BOTH.map(|role| {
            let config = if role == Role::Producer { self.producer("producer") } else { self.consumer(true) };
            // Spring Boot's own properties are no sign that the binder has such a client.
            let mut own = config.entries.clone();
            let of_boot = boot::entries(self.environment(), role);
            let of_boot: HashSet<_> = of_boot.iter().filter_map(Entry::place).collect();
            own.retain(|entry| entry.place().is_none_or(|place| !of_boot.contains(place)));
            let is_shown = role.is_set_by(&own) || role == Role::Producer && is_only_use;
            (is_shown && !is_served(Some(role))).then_some(config)
        });
        let topics = self.topic(format!("the topics of {name}"), "producer.topic").filter(|_| !is_served(None));
        let has_clients = producer.is_some() || consumer.is_some();
        let clients = has_clients.then(|| Subject::clients(name, self.servers("producer"), producer, consumer));
        clients.into_iter().chain(topics).collect()
    }

    /// The topics that `KafkaTopicProvisioner` creates for a binding.
    fn topics(&self, binding: &Binding, destination: Option<String>, found: &mut Found) -> Vec<Subject> {
        let own = format!("{}.topic", binding.role.word());
        let assignments =
            self.keys(&format!("{own}.replicas-assignments")).find_map(|key| self.environment().place(&key));
        if let Some(place) = assignments {
            found.unread(place, "A topic whose replicas are assigned to brokers is not read.");
        }
        let mut names = vec![(format!("topic {}", destination.as_ref().unwrap_or(&binding.name)), own.as_str())];
        if binding.role == Role::Consumer && self.is_on("consumer.enable-dlq", true) {
            names.push((
                format!("the dead-letter topic of binding {}", binding.name),
                "consumer.dlq-producer-properties.topic",
            ));
        }
        let is_pattern = binding.role == Role::Consumer && self.is_on("consumer.destination-is-pattern", false);
        let topics = names.into_iter().filter_map(|(name, own)| self.topic(name, own));
        topics.filter(|_| !is_pattern && assignments.is_none()).collect()
    }

    /// `own` is the key of the binding's `KafkaTopicProperties`. `None` if the cluster's defaults decide everything.
    fn topic(&self, name: String, own: &str) -> Option<Subject> {
        let (environment, root) = (self.environment(), self.root);
        let replicas = format!("{root}.binder.replication-factor");
        let mut entries = Vec::from_iter(self.context.build.replicas.clone());
        entries.extend(environment.setting(&replicas, REPLICATION_FACTOR));
        entries.extend(self.settings(&format!("{own}.replication-factor"), REPLICATION_FACTOR));
        for entry in self.keys(&format!("{own}.properties")).flat_map(|key| boot::properties(environment, &key)) {
            match entry.key == REPLICATION_FACTOR {
                true => environment.ignore(&entry, "is not a setting of topics. Set topic.replication-factor."),
                false => entries.push(entry),
            }
        }
        if entries.is_empty() || environment.is(&format!("{root}.binder.auto-create-topics"), false) {
            return None;
        }
        let map = self.binding.map_or("default".to_owned(), |binding| format!("bindings.{}", binding.name));
        let map = format!("{root}.{map}.{own}.properties");
        let key = move |name: &str| if name == REPLICATION_FACTOR { replicas.clone() } else { format!("{map}.{name}") };
        Some(Subject::Topic(Topic {
            name,
            cluster: self.servers("admin"),
            config: self.config(self.place, entries, key),
        }))
    }
}
