//! Finds the clients that Spring Boot configures from `spring.kafka.*`. The precedence is that of `KafkaProperties`.

use super::environment::Environment;
use super::files::Kind;
use super::{Context, KAFKA, Subject, streams};
use crate::clients::{
    ACKS, AUTO_COMMIT, IDEMPOTENCE, IN_FLIGHT, ISOLATION, PROTOCOL, RESET, RETRIES, TRANSACTIONAL_ID,
};
use crate::found::Config;
use crate::server::{MIN_ISR, REPLICATION_FACTOR, UNCLEAN};
use crate::settings::Entry;

/// Settings that the judge reads besides those of the two roles, or reports as misplaced.
const OTHER_NAMES: [&str; 6] =
    [MIN_ISR, UNCLEAN, REPLICATION_FACTOR, "processing.guarantee", "share.acknowledgement.mode", "share.acquire.mode"];

const TRANSACTION_PREFIX: &str = "spring.kafka.producer.transaction-id-prefix";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    Producer,
    Consumer,
}

impl Role {
    pub(super) const BOTH: [Role; 2] = [Role::Producer, Role::Consumer];

    pub(super) fn word(self) -> &'static str {
        if self == Role::Producer { "producer" } else { "consumer" }
    }

    /// Kafka's names for the settings that matter.
    pub(super) fn names(self) -> &'static [&'static str] {
        match self {
            Role::Producer => &[ACKS, IDEMPOTENCE, RETRIES, IN_FLIGHT, TRANSACTIONAL_ID],
            Role::Consumer => &[AUTO_COMMIT, RESET, ISOLATION, PROTOCOL],
        }
    }

    /// The settings that have a property of their own. Its name has dashes for the dots.
    fn typed(self) -> &'static [&'static str] {
        if self == Role::Producer { &[ACKS, RETRIES] } else { &[AUTO_COMMIT, RESET, ISOLATION] }
    }

    /// The property that sets one of Kafka's settings.
    pub(super) fn key(self, name: &str) -> String {
        match name {
            TRANSACTIONAL_ID => TRANSACTION_PREFIX.to_owned(),
            _ if self.typed().contains(&name) => format!("{KAFKA}.{}.{}", self.word(), name.replace('.', "-")),
            _ => format!("{KAFKA}.{}.properties.{name}", self.word()),
        }
    }

    fn other(self) -> Role {
        if self == Role::Producer { Role::Consumer } else { Role::Producer }
    }

    /// The entries of a map that may matter to a client in this role.
    pub(super) fn map(self, environment: &Environment, name: &str) -> Vec<Entry> {
        let mut entries = properties(environment, name);
        entries.retain(|entry| !self.other().names().contains(&&*entry.key));
        entries
    }

    /// Whether one of these entries is a line that sets a setting of this role.
    pub(super) fn is_set_by(self, entries: &[Entry]) -> bool {
        entries.iter().any(|entry| entry.place().is_some() && self.names().contains(&&*entry.key))
    }
}

/// The entries of a map of Kafka's settings that may matter. Spring passes the keys on as they are written.
pub(super) fn properties(environment: &Environment, name: &str) -> Vec<Entry> {
    let names = || Role::BOTH.iter().flat_map(|role| role.names()).chain(&OTHER_NAMES);
    let mut entries = environment.map(name, |entry| names().any(|name| entry.resembles(name)));
    entries.retain(|entry| {
        let meant = names().find(|name| entry.is(name) && entry.key != **name);
        meant
            .inspect(|name| environment.ignore(entry, &format!("has no effect: Kafka knows it only as {name}.")))
            .is_none()
    });
    entries
}

/// What `buildProducerProperties` or `buildConsumerProperties` returns.
pub(super) fn entries(environment: &Environment, role: Role) -> Vec<Entry> {
    let mut entries = role.map(environment, &format!("{KAFKA}.properties"));
    if role == Role::Consumer {
        // This is the only typed property with a default, and that default overrides the common properties.
        for entry in entries.extract_if(.., |entry| entry.key == ISOLATION && entry.word() != "read_uncommitted") {
            if !environment.has(&role.key(ISOLATION)) {
                environment
                    .ignore(&entry, &format!("has no effect: the default of {} overrides it.", role.key(ISOLATION)));
            }
        }
    }
    for name in role.typed() {
        entries.extend(environment.setting(&role.key(name), name).map(|entry| match *name {
            // The value of an enum may be written in any spelling.
            ISOLATION if entry.value.is_known() => {
                entry.with_value(&entry.word().replace(['-', '_'], "").replace("read", "read_"))
            }
            _ => entry,
        }));
    }
    entries.extend(role.map(environment, &format!("{KAFKA}.{}.properties", role.word())));
    entries
}

/// The bootstrap servers of the `producer`, the `consumer` or `streams`.
pub(super) fn servers(environment: &Environment, client: &str) -> Option<String> {
    let own = [format!("{client}.properties.bootstrap.servers"), format!("{client}.bootstrap-servers")];
    let common = ["properties.bootstrap.servers", "bootstrap-servers"].map(str::to_owned);
    let mut lists = own.iter().chain(&common).map(|key| environment.list(&format!("{KAFKA}.{key}")));
    Some(lists.find(|list| !list.is_empty())?.join(","))
}

/// `of_binders` is what Spring Cloud Stream makes of the same properties.
pub(super) fn read(environment: &Environment, context: &Context, of_binders: &[Subject]) -> Vec<Subject> {
    let has_streams_binder = of_binders.iter().any(|subject| matches!(subject, Subject::Streams(..)));
    let mut subjects = Vec::from_iter((!has_streams_binder).then(|| streams::of_boot(environment, context)).flatten());
    // Binders ignore Spring Boot's group and listeners, so only those show that there is a consumer besides theirs.
    let has_listener = ["consumer.group-id", "listener"].iter().any(|key| environment.has(&format!("{KAFKA}.{key}")));
    let has_binding = |subject: &Subject| matches!(subject, Subject::Clients(both) if both.consumer.is_some());
    let is_only_for_binders = !has_listener && (has_streams_binder || of_binders.iter().any(has_binding));
    let producer = client(environment, context, Role::Producer, subjects.is_empty());
    let consumer = client(environment, context, Role::Consumer, subjects.is_empty()).filter(|_| !is_only_for_binders);
    if producer.is_some() || consumer.is_some() {
        let cluster = servers(environment, if producer.is_some() { "producer" } else { "consumer" });
        subjects.push(Subject::clients("the Spring application".to_owned(), cluster, producer, consumer));
    }
    subjects
}

/// `None` if the properties show no sign of such a client. `counts_common` makes `spring.kafka.properties` a sign.
fn client(environment: &Environment, context: &Context, role: Role, counts_common: bool) -> Option<Config> {
    let mut own = entries(environment, role);
    let user = if role == Role::Producer { "template" } else { "listener" };
    let place = [role.word(), user].iter().find_map(|key| environment.place(&format!("{KAFKA}.{key}")));
    let place = place.or_else(|| own.first()?.place().filter(|_| counts_common && role.is_set_by(&own)))?.clone();
    let entries = match role {
        Role::Producer => {
            own.extend(environment.setting(TRANSACTION_PREFIX, TRANSACTIONAL_ID));
            own
        }
        // See `KafkaMessageListenerContainer.determineAutoCommit`.
        Role::Consumer => [vec![Entry::default_of("Spring's listener containers", AUTO_COMMIT, "false")], own].concat(),
    };
    let is_partial = is_override(context, servers(environment, role.word()).is_some());
    Some(Config { is_partial, ..context.config(&place, entries, move |name| role.key(name)) })
}

/// Whether properties only override those of other files. A file that names the brokers is taken to be complete.
pub(super) fn is_override(context: &Context, names_brokers: bool) -> bool {
    context.kind == Kind::Variables || context.kind == Kind::Detached && !names_brokers
}
