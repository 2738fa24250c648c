//! The answers in sentences. The terminal, the page and the JSON all show these.

use bellwether_model::bound;
use bellwether_model::guarantees::advice::{
    Answer, Availability, Change, Explored, Finding, Harm, Log, Possibility, Topic,
};
use bellwether_model::kafka::Protocol;
use bellwether_model::replication::{self, Acks};

use super::answers::{Answers, Group};
use super::clients::Client;
use super::cluster::some_of;
use super::question::{Promise, Question};
use super::server;
use crate::settings::printable;

/// One answer, in words.
pub(super) struct Told<'a> {
    pub(super) answer: &'a Answer,
    /// The topics that it is about, if it is about the loss of records.
    pub(super) group: Option<&'a Group>,
    /// The answer in one sentence.
    pub(super) headline: String,
    /// What follows it in the summary: the remedy, and where Apache Kafka differs.
    pub(super) advice: Vec<String>,
    /// What the reader of the example or of the bounds must know.
    pub(super) details: Vec<String>,
}

impl Question {
    pub(super) fn first_sentence(&self) -> &'static str {
        match self.protocol {
            Protocol::Design => {
                "These answers are for our design (--as design), which has rules that Apache Kafka lacks; each says \
                 where Kafka 4.4 differs."
            }
            _ => {
                "These answers are for the model of Apache Kafka 4.4 (--as kafka-4.4), which lacks some rules of our \
                 design (specs/kafka.md)."
            }
        }
    }

    /// The answers in the order in which people ask: their topics, their clients, and then Kafka's own topics.
    pub(super) fn tell<'a>(&self, answers: &'a Answers) -> Vec<Told<'a>> {
        let groups = |own: bool| {
            let chosen = answers.groups.iter().filter(move |group| (group.log == Log::Topic) == own);
            chosen.map(|group| (&group.lost, Some(group)))
        };
        let all = groups(true).chain(answers.clients.iter().map(|answer| (answer, None))).chain(groups(false));
        let mut explained = Vec::new();
        let told = |(answer, group): (&'a Answer, Option<&'a Group>)| Told {
            answer,
            group,
            headline: group.and_then(|group| self.subject(group)).map(|subject| subject + ": ").unwrap_or_default()
                + &self.headline(answer),
            advice: self.advice(answer, answers.is_complete(), &mut explained),
            details: self.details(answer, group),
        };
        all.map(told).collect()
    }

    fn subject(&self, group: &Group) -> Option<String> {
        let is_cluster = self.topics.is_some();
        match (server::internal_name(group.log), &group.topics[..]) {
            (Some(name), []) if is_cluster => Some(format!("{name}, once it is created")),
            (Some(name), _) => Some(name.to_owned()),
            (None, []) => is_cluster.then(|| "A new topic".to_owned()),
            (None, [name]) => Some(format!("Topic {}", printable(name))),
            (None, names) => Some(format!("{} topics ({})", names.len(), some_of(names))),
        }
    }

    fn headline(&self, answer: &Answer) -> String {
        let producer = &self.setup.producer;
        let (subject, never, may) = match answer.harm {
            Harm::Lost(Log::Topic) if producer.acks == Acks::None => ("A record sent with acks=0", "", "be lost"),
            Harm::Lost(Log::Topic) => ("An acknowledged record", "is never lost", "be lost"),
            Harm::Lost(Log::Offsets) => ("A committed offset", "is never lost", "be lost"),
            Harm::Lost(Log::Transactions) => ("A transaction's state", "is never lost", "be lost"),
            Harm::Repeated => ("The producer", "never writes a record twice", "write a record twice"),
            Harm::Reordered => ("The producer", "never reorders records", "reorder records"),
            Harm::Missed => {
                ("A consumer group", "never misses a record, as long as the log loses none", "miss a record")
            }
            Harm::Twice if producer.transactional => {
                ("A record's output", "never appears twice, as long as no log loses a record", "appear twice")
            }
            Harm::Twice => ("A consumer group", "never processes a record twice", "process a record twice"),
        };
        match answer.possibility {
            Possibility::Never => format!("{subject} {never}."),
            Possibility::May => format!("{subject} may {may}."),
            Possibility::Undecided => format!("UNDECIDED, because a search was stopped: {subject} might {may}."),
        }
    }

    /// `explained` has the findings whose cause was told before.
    fn advice(&self, answer: &Answer, is_complete: bool, explained: &mut Vec<Finding>) -> Vec<String> {
        let mut all = Vec::new();
        let mut see = |finding: Finding| {
            let cause = if explained.contains(&finding) { String::new() } else { format!(": {}", finding.cause) };
            explained.push(finding);
            format!("{cause} (specs/{})", finding.page)
        };
        all.extend(answer.finding.map(|finding| format!("This is a finding about Kafka{}.", see(finding))));
        match (&answer.remedy, answer.possibility) {
            (Some(changes), _) => all.push(format!("To rule it out: {}.", self.changes(changes).join(", "))),
            // A search that was stopped may have hidden a remedy.
            (None, Possibility::May) if is_complete => all.push("No setting removes it.".to_owned()),
            (None, _) => {}
        }
        let still = if answer.remedy.is_some() { " even then" } else { "" };
        let on_kafka = |finding| format!("On Apache Kafka 4.4 it may happen{still}{}.", see(finding));
        all.extend(answer.on_kafka.map(on_kafka));
        all
    }

    pub(super) fn changes(&self, changes: &[Change]) -> Vec<String> {
        let word = |&change| server::word(change, |log| self.exists(log)).unwrap_or_else(|| self.client.word(change));
        changes.iter().map(word).collect()
    }

    fn details(&self, answer: &Answer, group: Option<&Group>) -> Vec<String> {
        let mut all = Vec::new();
        if let Some(group) = group {
            all.extend(self.about_topics(group));
        }
        let limit = match answer.harm {
            Harm::Lost(Log::Topic) if self.client == Client::Librdkafka && self.setup.producer.is_idempotent() => {
                "librdkafka can also report a producer's first batch as delivered although no broker took it \
                 (bellwether spec idempotence.first-sequence)."
            }
            Harm::Lost(_) if answer.example.is_none() && answer.possibility == Possibility::May => {
                "Nothing is acknowledged, so nobody notices a record that does not arrive."
            }
            Harm::Repeated => "This is about one run of the producer. What an application sends again is a new record.",
            Harm::Reordered if self.setup.producer.is_idempotent() && self.setup.producer.in_flight > 1 => {
                "A partition that does not know the producer may take its second batch, and then refuse the first. \
                 Kafka 4.4 does so even if the log is empty (bellwether spec idempotence.first-sequence). What the \
                 client does next was not explored."
            }
            Harm::Reordered => "This assumes that no request arrives after the producer has given it up.",
            Harm::Twice if answer.example.as_ref().is_some_and(|example| example.model == replication::NAME) => {
                "The record in the example is a committed offset. Once it is lost, its input is processed again."
            }
            Harm::Missed if answer.possibility == Possibility::Never => {
                "This assumes that retention and compaction remove no record before it is read."
            }
            _ => "",
        };
        all.extend((!limit.is_empty()).then(|| limit.to_owned()));
        all
    }

    fn about_topics(&self, group: &Group) -> Vec<String> {
        let (first, mut all) = (group.settings[0], Vec::new());
        if group.topics.len() > 1 {
            all.push(format!(
                "Topics: {}.",
                group.topics.iter().map(|name| printable(name)).collect::<Vec<_>>().join(", ")
            ));
        }
        all.push(format!("Settings: {}.", group.settings.iter().map(settings).collect::<Vec<_>>().join("; or ")));
        let explored = first.explored(self.setup.elr);
        if explored != (Topic { min_isr: first.effective_min_isr(), ..first }) {
            all.push(format!("These have too many states, so weaker ones were explored: {}.", settings(&explored)));
        }
        let brokers =
            group.lost.example.iter().flat_map(|example| &example.start).filter(|node| node.name.starts_with("broker"));
        if (1..explored.replicas as usize).contains(&brokers.count()) {
            all.push("The example needs only some of the replicas. The others have left the ISR.".to_owned());
        }
        if let Some((remedied, changes)) = group.remedied.zip(group.lost.remedy.as_ref()) {
            let mut setup = self.setup;
            setup.topic = first;
            let replicas = setup.changed(changes).log(group.log).replicas;
            all.push(format!("After the change: {}", available(group.log, replicas, remedied)));
        }
        all
    }

    /// What the answers are based on, apart from the topics' replication.
    pub(super) fn assumptions(&self) -> Vec<String> {
        let (setup, on) = (&self.setup, |on: bool| if on { "on" } else { "off" });
        let (producer, consumer) = (&setup.producer, &setup.consumer);
        let commit = match (producer.transactional, consumer.commits_first) {
            (true, _) => "commits offsets in the producer's transactions",
            (false, true) => "may commit before it has processed a record",
            (false, false) => "commits after it has processed a record",
        };
        vec![
            format!(
                "Cluster: eligible leader replicas {}, transaction.version {}; {} may lose unflushed records \
                 (--lossy-stops); most controllers keep running.",
                on(setup.elr),
                if setup.kip_890 { "2" } else { "below 2" },
                ["no stop", "one stop", "two stops"][setup.lossy_stops as usize],
            ),
            format!(
                "Producer ({}): acks={}, idempotence {}, retries {}, {} in flight.",
                self.client.name(),
                producer.acks.name(),
                on(producer.is_idempotent()),
                on(producer.retries),
                if producer.in_flight == 1 { "one request" } else { "several requests" },
            ),
            format!(
                "Consumer: {commit}; without an offset it {}; {}; group.protocol={}.",
                if consumer.resets_to_latest { "starts at the end" } else { "skips nothing" },
                if consumer.read_committed { "read_committed" } else { "read_uncommitted" },
                if consumer.new_protocol { "consumer" } else { "classic" },
            ),
        ]
    }

    /// The notes, and the topics that could not be read.
    pub(super) fn warnings(&self) -> Vec<String> {
        let names: Vec<String> = self.unread.keys().cloned().collect();
        let unread =
            self.unread.values().next().map(|why| format!("INCOMPLETE: no answer for {} ({why}).", some_of(&names)));
        self.notes.iter().cloned().chain(unread).collect()
    }
}

impl Told<'_> {
    /// How many brokers may be down.
    pub(super) fn availability(&self) -> Option<String> {
        self.group.map(|group| available(group.log, group.settings[0].replicas, group.availability))
    }

    /// The kinds of faults that the bounds allow, and those that they lack.
    pub(super) fn faults(&self) -> String {
        let (with, without) = self.answer.faults();
        let list = |faults: Vec<&str>| if faults.is_empty() { "none".to_owned() } else { faults.join(", ") };
        format!("Faults in the bounds: {}. Not explored: {}.", list(with), list(without))
    }

    /// The bounds behind a "never", or that of the example.
    pub(super) fn bounds(&self) -> Vec<String> {
        let explored = &self.answer.explored;
        let shown = if self.answer.example.is_some() { &explored[explored.len() - 1..] } else { explored };
        let line = |explored: &Explored| {
            let recorded = if explored.recorded { ", from a recorded exploration" } else { "" };
            format!("{} {} ({} states{recorded})", explored.model, bound::line(&explored.bound), explored.distinct)
        };
        shown.iter().map(line).collect()
    }
}

fn settings(topic: &Topic) -> String {
    let Topic { replicas, min_isr, unclean } = *topic;
    let capped = if min_isr > replicas { format!(" (in effect {replicas})") } else { String::new() };
    let elections = if unclean { "unclean" } else { "clean" };
    format!("replication factor {replicas}, min.insync.replicas={min_isr}{capped}, {elections} elections")
}

fn available(log: Log, replicas: u32, most: Availability) -> String {
    let what = match log {
        Log::Topic => "Writes",
        Log::Offsets => "Commits",
        Log::Transactions => "Transactions",
    };
    let (writes, stop) = (most.writes, most.writes + 1);
    let unseen = match most.reads < writes {
        true => format!(" With more than {} down, consumers get no new records.", most.reads),
        false => String::new(),
    };
    match (most.exact, writes) {
        (false, _) => format!("{what} continue with at least {writes} of a partition's {replicas} brokers down."),
        (true, 0) if replicas == 1 => format!("{what} stop when a partition's only broker is down."),
        (true, 0) => format!("{what} stop when 1 of a partition's {replicas} brokers is down."),
        (true, _) => {
            format!(
                "{what} continue with {writes} of a partition's {replicas} brokers down, and stop with {stop}.{unseen}"
            )
        }
    }
}

impl Promise {
    pub(super) fn name(self) -> String {
        clap::ValueEnum::to_possible_value(&self).map(|value| value.get_name().to_owned()).unwrap_or_default()
    }

    pub(super) fn verdict(self, answers: &Answers) -> String {
        let said = match answers.breaks(self) {
            Possibility::Never => "holds in the explored bounds",
            Possibility::Undecided => "is UNDECIDED",
            Possibility::May => "DOES NOT HOLD",
        };
        format!("Required: {} {said}.", self.name())
    }
}
