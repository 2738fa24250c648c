//! Each client's defaults, and its names for the settings.
//!
//! A client's entries are first translated to the names and values of the Java client. One reader then serves all
//! clients.

pub mod departures;
mod spellings;

use bellwether_model::guarantees::advice::{Change, Consumer, Idempotence, Producer};
use bellwether_model::replication::Acks;

use self::spellings::{FRANZ_GO, KAFKA_GO, KAFKA_GO_CONFIG, KAFKA_PYTHON, KAFKAJS, LIBRDKAFKA, SARAMA, Translation};
use crate::server;
use crate::settings::{Checked, Entry, Kind, Notes, Settings, same_name};

pub(crate) const ACKS: &str = "acks";
pub(crate) const IDEMPOTENCE: &str = "enable.idempotence";
pub(crate) const RETRIES: &str = "retries";
pub(crate) const IN_FLIGHT: &str = "max.in.flight.requests.per.connection";
pub(crate) const TRANSACTIONAL_ID: &str = "transactional.id";
pub(crate) const AUTO_COMMIT: &str = "enable.auto.commit";
/// The Java client lacks this setting. If it is on, an automatic commit can include a record that is not processed yet.
pub(crate) const AUTO_STORE: &str = "enable.auto.offset.store";
/// Not a setting of any client. A reader adds it for a framework that polls before the application has processed the
/// earlier records, so that automatic commits include those records.
pub(crate) const POLLS_AHEAD: &str = "polls ahead";
/// Not a setting of any client. It comes with the defaults of an old version, and has their origin. Its value is how
/// many requests that version allows in flight with idempotence, or 0 if it has no idempotence.
pub(crate) const IDEMPOTENT_IN_FLIGHT: &str = "in flight with idempotence";
pub(crate) const RESET: &str = "auto.offset.reset";
pub(crate) const ISOLATION: &str = "isolation.level";
pub(crate) const PROTOCOL: &str = "group.protocol";

pub(crate) const OF_PRODUCERS: [&str; 5] = [ACKS, IDEMPOTENCE, RETRIES, IN_FLIGHT, TRANSACTIONAL_ID];
pub(crate) const OF_CONSUMERS: [&str; 5] = [AUTO_COMMIT, AUTO_STORE, RESET, ISOLATION, PROTOCOL];

/// Stands for a default above 1. The clients differ in these numbers, and the answers do not depend on them.
pub(crate) const SEVERAL: &str = "several";

const OF_SHARE_CONSUMERS: [&str; 2] = ["share.acknowledgement.mode", "share.acquire.mode"];
const NOT_FOR_SHARES: &str =
    "is for a share group, but these answers are for a consumer group. See `bellwether guarantees shares`.";

/// A Kafka client library.
#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
#[expect(missing_docs, reason = "`Client::title` names each variant, and clap would put comments into the help")]
pub enum Client {
    Java,
    Librdkafka,
    FranzGo,
    Sarama,
    KafkaPython,
    Kafkajs,
    // `guarantees` does not offer the rest: their producers' defaults were tried, but not all of its answers.
    #[value(skip)]
    Aiokafka,
    /// A `Writer` of segmentio's kafka-go.
    #[value(skip)]
    KafkaGo,
    /// The `WriterConfig` that kafka-go's `NewWriter` takes.
    #[value(skip)]
    KafkaGoConfig,
}

impl Client {
    /// Its name on the command line. Empty if `guarantees` does not offer it.
    pub fn name(self) -> String {
        clap::ValueEnum::to_possible_value(&self).map(|value| value.get_name().to_owned()).unwrap_or_default()
    }

    /// What a sentence calls the client.
    pub(crate) fn title(self) -> &'static str {
        match self {
            Client::Java => "the Java client",
            Client::Librdkafka => "librdkafka",
            Client::FranzGo => "franz-go",
            Client::Sarama => "Sarama",
            Client::KafkaPython => "kafka-python",
            Client::Kafkajs => "KafkaJS",
            Client::Aiokafka => "aiokafka",
            Client::KafkaGo | Client::KafkaGoConfig => "kafka-go",
        }
    }

    /// The client's own names for settings, each with the Java client's name.
    pub(crate) fn own_names(self) -> impl Iterator<Item = (&'static str, &'static str)> {
        self.spellings().iter().map(|(own, java, _)| (*own, *java))
    }

    fn spellings(self) -> &'static [Translation] {
        match self {
            Client::Java => &[],
            Client::Librdkafka => LIBRDKAFKA,
            Client::FranzGo => FRANZ_GO,
            Client::Sarama => SARAMA,
            Client::KafkaPython | Client::Aiokafka => KAFKA_PYTHON,
            Client::KafkaGo => KAFKA_GO,
            Client::KafkaGoConfig => KAFKA_GO_CONFIG,
            Client::Kafkajs => KAFKAJS,
        }
    }

    /// librdkafka and KafkaJS allow more than five requests in flight by default, and idempotence lowers that default.
    /// This function uses five in place of any larger number. A client without idempotence allows no request with it.
    fn default_producer(self) -> Producer {
        let (acks, idempotence, in_flight, idempotent_in_flight) = match self {
            Client::Java | Client::KafkaPython => (Acks::All, Idempotence::IfPossible, 5, 5),
            Client::Librdkafka => (Acks::All, Idempotence::Off, 5, 5),
            Client::FranzGo => (Acks::All, Idempotence::On, 1, 1),
            Client::Sarama => (Acks::One, Idempotence::Off, 5, 1),
            Client::Kafkajs => (Acks::All, Idempotence::Off, 5, u32::MAX),
            Client::Aiokafka => (Acks::One, Idempotence::Off, 1, 1),
            Client::KafkaGo => (Acks::None, Idempotence::Off, 1, 0),
            Client::KafkaGoConfig => (Acks::All, Idempotence::Off, 1, 0),
        };
        Producer { acks, idempotence, retries: true, in_flight, idempotent_in_flight, transactional: false }
    }

    pub(crate) fn producer(self, mut entries: Vec<Entry>, notes: &mut Notes) -> Checked<Producer> {
        let mut defaults = self.default_producer();
        let old = entries.extract_if(.., |entry| entry.key == IDEMPOTENT_IN_FLIGHT && entry.place().is_none()).last();
        if let Some(most) = old.as_ref().and_then(|entry| entry.word().parse().ok()) {
            defaults.idempotent_in_flight = most;
        }
        // If the application asks for idempotence, these clients replace their defaults that conflict with it.
        if old.is_some() || self == Client::Aiokafka {
            let mut own = entries.clone();
            own.retain(|entry| old.as_ref().is_none_or(|old| old.origin != entry.origin));
            if self.producer_with(defaults, own.clone(), &mut Notes::default())?.idempotence == Idempotence::On {
                (entries, defaults.acks, defaults.in_flight) = (own, Acks::All, defaults.idempotent_in_flight);
            }
        }
        self.producer_with(defaults, entries, notes)
    }

    fn producer_with(self, mut producer: Producer, entries: Vec<Entry>, notes: &mut Notes) -> Checked<Producer> {
        let mut settings = self.translated(entries);
        if producer.idempotent_in_flight == 0 {
            producer.idempotence = Idempotence::Off;
            for name in [IDEMPOTENCE, TRANSACTIONAL_ID] {
                settings.warn(
                    name,
                    |value| value != "false",
                    Kind::Ignored,
                    "does not exist in this version of the client.",
                );
            }
        }
        let acks = [("all", Acks::All), ("-1", Acks::All), ("1", Acks::One), ("0", Acks::None)];
        producer.acks = settings.choice(ACKS, &acks)?.unwrap_or(producer.acks);
        producer.retries = settings.number(RETRIES, 0)? != Some(0);
        producer.in_flight = settings.number(IN_FLIGHT, 1)?.unwrap_or(producer.in_flight);
        let is_id = |id: Entry| !["", "null", "none", "nil", "~"].contains(&&*id.word());
        producer.transactional = settings.get(TRANSACTIONAL_ID).is_some_and(is_id);
        producer.idempotence = match settings.switch(IDEMPOTENCE)? {
            Some(true) => Idempotence::On,
            Some(false) => Idempotence::Off,
            None if producer.transactional => Idempotence::On,
            None => producer.idempotence,
        };
        // With idempotence, franz-go retries a batch that may have been written, whatever `RecordRetries` says.
        producer.retries |= self == Client::FranzGo && producer.idempotence == Idempotence::On;
        let in_flight = if producer.in_flight == 1 { "1" } else { SEVERAL };
        let idempotence = producer.is_idempotent().to_string();
        for (name, value) in
            [(ACKS, producer.acks.name()), (IDEMPOTENCE, &idempotence), (RETRIES, SEVERAL), (IN_FLIGHT, in_flight)]
        {
            settings.assume(self.title(), name, value);
        }
        self.finish(settings, &OF_PRODUCERS, notes);
        if producer.idempotence == Idempotence::IfPossible && !producer.is_idempotent() {
            let needs = self.describe_all(&producer.conflicts());
            notes.push(format!("The client silently turns idempotence off, because idempotence needs {needs}."));
        }
        Ok(producer)
    }

    /// Why the client would refuse to start with these settings, and the changes that it needs.
    pub(crate) fn refusal(self, producer: &Producer) -> Option<(String, Vec<Change>)> {
        // The Java client turns its default idempotence off if acks or retries conflict with it. With too many requests
        // in flight, it refuses to start instead.
        let too_many = producer.in_flight > producer.idempotent_in_flight && producer.idempotence != Idempotence::Off;
        if producer.idempotence == Idempotence::Off && producer.transactional {
            Some((format!("transactions need {}", self.describe(Change::Idempotence)), vec![Change::Idempotence]))
        } else if !producer.is_valid() || self == Client::Java && too_many {
            let changes = producer.conflicts();
            Some((format!("idempotence is on, and needs {}", self.describe_all(&changes)), changes))
        } else {
            None
        }
    }

    pub(crate) fn consumer(self, entries: Vec<Entry>, notes: &mut Notes) -> Checked<Consumer> {
        let polls_ahead = entries.iter().any(|entry| entry.key == POLLS_AHEAD && entry.place().is_none());
        let mut settings = self.translated(entries);
        for name in OF_SHARE_CONSUMERS {
            settings.warn(name, |_| true, Kind::NotModelled, NOT_FOR_SHARES);
        }
        let auto_commit = settings.switch(AUTO_COMMIT)?.unwrap_or(true);
        let stores_first = match self {
            Client::Librdkafka | Client::FranzGo => settings.switch(AUTO_STORE)?.unwrap_or(self == Client::Librdkafka),
            _ => polls_ahead,
        };
        let latest = match settings.get_with_prefix(RESET, "by_duration:") {
            // A group can then miss a record, just as with `latest`.
            Some(_) => Some(true),
            None => settings.choice(RESET, &[("earliest", false), ("latest", true), ("none", false)])?,
        };
        let levels = [("read_committed", true), ("read_uncommitted", false)];
        let read_committed = settings.choice(ISOLATION, &levels)?;
        let new_protocol = settings.choice(PROTOCOL, &[("classic", false), ("consumer", true)])?;
        let consumer = Consumer {
            commits_first: auto_commit && stores_first,
            resets_to_latest: latest.unwrap_or(self != Client::FranzGo),
            new_protocol: new_protocol.unwrap_or(false),
            read_committed: read_committed.unwrap_or(matches!(self, Client::Librdkafka | Client::Kafkajs)),
        };
        if stores_first && !polls_ahead {
            settings.assume(self.title(), AUTO_STORE, "true");
        }
        for (name, value) in [
            (AUTO_COMMIT, "true"),
            (RESET, if consumer.resets_to_latest { "latest" } else { "earliest" }),
            (ISOLATION, if consumer.read_committed { "read_committed" } else { "read_uncommitted" }),
            (PROTOCOL, "classic"),
        ] {
            settings.assume(self.title(), name, value);
        }
        self.finish(settings, &OF_CONSUMERS, notes);
        Ok(consumer)
    }

    fn translated(self, entries: Vec<Entry>) -> Settings {
        Settings::new(entries.into_iter().map(|entry| self.translate(entry)).collect())
    }

    /// The entry with the Java client's name and value.
    pub(crate) fn translate(self, entry: Entry) -> Entry {
        let Some((_, java, values)) = self.spellings().iter().find(|(own, ..)| entry.is(own)) else { return entry };
        // In Go, a value has its package as a prefix and may be a call: `kgo.NewOffset().AtEnd()`.
        let value = entry.value.map(&|text| {
            let word = entry.with_value(text).word();
            let last = word.rsplit('.').next().unwrap_or_default().trim_end_matches("()");
            values.iter().find(|(own, _)| own.eq_ignore_ascii_case(last)).map_or(text, |(_, java)| java).to_owned()
        });
        Entry { origin: entry.origin, key: (*java).to_owned(), value }
    }

    /// Adds the notes about unused entries. `java` lists the settings that were looked up, by Java's names.
    fn finish(self, settings: Settings, java: &[&str], notes: &mut Notes) {
        let mut foreign: Vec<_> =
            server::NAMES.iter().map(|name| (*name, "brokers or topics".to_owned(), Kind::Ignored)).collect();
        for client in [self].iter().chain(<Client as clap::ValueEnum>::value_variants()) {
            for (own, name, _) in
                client.spellings().iter().filter(|(own, name, _)| !same_name(own, name) || *own == AUTO_STORE)
            {
                let is_ours = self.spellings().iter().any(|(ours, ..)| ours == own);
                let owner = format!("another client (--client {})", client.name());
                match java.contains(name) {
                    true => foreign.push((*own, owner, Kind::Unread)),
                    false if !is_ours => foreign.push((*own, owner, Kind::Remark)),
                    false => {}
                }
            }
        }
        settings.finish(&foreign, notes);
    }

    /// Translates a setting of the Java client to this client's name and value.
    pub(crate) fn spell(self, name: &str, value: &str) -> (String, String) {
        let Some((own, _, values)) = self.spellings().iter().find(|(_, java, _)| *java == name) else {
            return (name.to_owned(), value.to_owned());
        };
        ((*own).to_owned(), values.iter().find(|(_, java)| *java == value).map_or(value, |(own, _)| own).to_owned())
    }

    fn describe_all(self, changes: &[Change]) -> String {
        changes.iter().map(|change| self.describe(*change)).collect::<Vec<_>>().join(" and ")
    }

    /// Describes a change as this client's setting. Empty if the change is to the cluster.
    pub(crate) fn describe(self, change: Change) -> String {
        let Some((name, value)) = self.setting(change) else { return String::new() };
        let (name, value) = self.spell(name, &value);
        format!("{name}={value}{}", self.advice_on_code(change))
    }

    /// What the application's code must do after a change, in brackets. Usually empty.
    pub(crate) fn advice_on_code(self, change: Change) -> &'static str {
        match change {
            Change::Transactions => " (commit the offsets in the transaction)",
            Change::CommitAfter if self == Client::Librdkafka => " (store each offset after processing)",
            _ => "",
        }
    }

    /// The setting that a change sets, by Java's name, and its value. `None` if the change is to the cluster.
    pub(crate) fn setting(self, change: Change) -> Option<(&'static str, String)> {
        let (name, value) = match change {
            Change::AcksAll => (ACKS, "all"),
            Change::Retries => (RETRIES, "10"),
            Change::InFlight(most) => return Some((IN_FLIGHT, most.to_string())),
            Change::Idempotence => (IDEMPOTENCE, "true"),
            Change::Transactions => (TRANSACTIONAL_ID, "ID"),
            Change::CommitAfter if matches!(self, Client::Librdkafka | Client::FranzGo) => (AUTO_STORE, "false"),
            Change::CommitAfter => (AUTO_COMMIT, "false"),
            Change::ResetToEarliest => (RESET, "earliest"),
            Change::ReadCommitted => (ISOLATION, "read_committed"),
            _ => return None,
        };
        Some((name, value.to_owned()))
    }
}

/// Whether the Java client's setting `name` belongs to consumers.
pub(crate) fn is_of_consumers(name: &str) -> bool {
    OF_CONSUMERS.contains(&name)
}

#[cfg(test)]
mod tests {
    use clap::ValueEnum as _;

    use super::*;
    use crate::place::Place;

    fn entries(text: &str) -> Vec<Entry> {
        let entry = |word: &str| {
            let (key, value) = word.split_once('=').unwrap_or((word, ""));
            Entry::at(&Place::of_file("file"), key, value)
        };
        text.split_whitespace().map(entry).collect()
    }

    #[test]
    fn each_client_reads_the_changes_that_are_proposed_for_it() {
        for &client in Client::value_variants() {
            let written = |changes: &[Change]| {
                changes.iter().flat_map(|change| entries(&client.describe(*change)).into_iter().take(1)).collect()
            };
            let mut notes = Notes::default();
            let changes =
                [Change::AcksAll, Change::Retries, Change::InFlight(1), Change::Idempotence, Change::Transactions];
            let producer = client.producer(written(&changes), &mut notes).unwrap();
            assert!(producer.is_idempotent() && producer.transactional && producer.in_flight == 1, "{client:?}");
            let consumer =
                client.consumer(written(&[Change::ResetToEarliest, Change::ReadCommitted]), &mut notes).unwrap();
            assert!(!consumer.resets_to_latest && consumer.read_committed, "{client:?}");
            assert_eq!(notes.all, [], "{client:?}");
        }
    }

    #[test]
    fn values_are_read_as_each_language_writes_them() {
        let producer = |client: Client, text| client.producer(entries(text), &mut Notes::default()).unwrap();
        assert_eq!(producer(Client::Sarama, "Producer.RequiredAcks=sarama.NoResponse").acks, Acks::None);
        assert_eq!(producer(Client::Kafkajs, "acks=1").acks, Acks::One);
        assert_eq!(producer(Client::FranzGo, "RequiredAcks=kgo.LeaderAck() DisableIdempotentWrite()").acks, Acks::One);
        assert!(!producer(Client::KafkaPython, "enable_idempotence=False acks='all'").is_idempotent());
        assert!(!producer(Client::KafkaPython, "transactional_id=None").transactional);
        assert!(!producer(Client::Librdkafka, "message.send.max.retries=0").retries);

        let consumer = |client: Client, text| client.consumer(entries(text), &mut Notes::default()).unwrap();
        assert!(consumer(Client::FranzGo, "ConsumeResetOffset=kgo.NewOffset().AtEnd()").resets_to_latest);
        assert!(consumer(Client::Java, "auto.offset.reset=by_duration:PT1.5S").resets_to_latest);
        assert!(
            consumer(Client::FranzGo, "GreedyAutoCommit").commits_first
                && consumer(Client::Librdkafka, "").commits_first
        );
        assert!(!consumer(Client::Librdkafka, "enable.auto.offset.store=false").commits_first);
        assert!(!consumer(Client::Java, "enable.auto.offset.store=true").commits_first);
    }

    #[test]
    fn a_producer_that_would_not_start_is_told_what_it_needs() {
        for (client, text, needs) in [
            (Client::Java, "acks=1 enable.idempotence=true", "acks=all"),
            (Client::Java, "max.in.flight.requests.per.connection=6", "connection=5"),
            (Client::Java, "transactional.id=a enable.idempotence=false", "enable.idempotence=true"),
            (Client::FranzGo, "RequiredAcks=LeaderAck", "RequiredAcks=AllISRAcks"),
            (Client::Sarama, "Producer.Idempotent=true", "WaitForAll and Net.MaxOpenRequests=1"),
        ] {
            let (why, _) = client.refusal(&client.producer(entries(text), &mut Notes::default()).unwrap()).unwrap();
            assert!(why.ends_with(needs), "{why}");
        }
    }
}
