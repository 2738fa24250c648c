//! Asks the models about a user's settings, and decides from the answers whether a guarantee holds.
//!
//! Topics with equal settings share their searches, and topics with equal answers are reported together.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use bellwether_model::guarantees::advice::{
    Advisor, Anomaly, Answer, Availability, Log, Possibility, Setup, Topic, availability,
};

use crate::claim::{Claim, Guarantee};
use crate::question::Question;
use crate::server::log_of;
use crate::storage::{Hazard, Racks};

/// An answer, and the topics that it applies to.
#[derive(Clone, Copy)]
pub struct Scoped<'a> {
    /// What the models say about one anomaly.
    pub answer: &'a Answer,
    /// `None` for an answer about the clients.
    pub group: Option<&'a TopicGroup>,
}

impl Guarantee {
    /// Whether the anomaly of this answer would violate the guarantee.
    pub fn depends_on(self, answer: Scoped<'_>) -> bool {
        match answer.group {
            // An internal topic counts like any other if the cluster has it. Otherwise only exactly-once needs
            // `__transaction_state`, and its answer about outputs covers `__consumer_offsets`.
            Some(group) if group.log == Log::Topic || !group.topics.is_empty() => {
                self.forbids(Anomaly::Lost(Log::Topic))
            }
            Some(group) => self == Guarantee::ExactlyOnce && group.log == Log::Transactions,
            None => self.forbids(answer.answer.anomaly),
        }
    }
}

/// Topics that get the same answer.
pub struct TopicGroup {
    /// Whether these are the user's own topics, or an internal topic.
    pub log: Log,
    /// The names of the topics. Empty for a topic that does not exist yet.
    pub topics: Vec<String>,
    /// The distinct settings of the topics, all with the same replication factor. The example uses the first.
    pub settings: Vec<Topic>,
    /// Whether an acknowledged record can be lost.
    pub lost: Answer,
    /// How many replicas can be down while the topics still work.
    pub availability: Availability,
    /// The availability after the changes that `lost` proposes.
    pub availability_after_remedy: Option<Availability>,
    /// What loses records whatever their replication. `lost` is then "may".
    pub hazard: Option<Hazard>,
    /// The worst spread of the replicas over racks, if the racks are known.
    pub racks: Option<Racks>,
    /// Whether each record is flushed, and the models find no loss as long as crashes lose no data.
    pub is_saved_by_flushing: bool,
}

/// All answers for one user's settings.
pub struct Answers {
    /// The user's own topics, with the worst answer first, and then the internal topics.
    groups: Vec<TopicGroup>,
    /// Whether records are repeated, reordered, missed or processed twice. Each answer is the worst among the topics.
    clients: Vec<Answer>,
    /// Whether every topic could be read.
    has_all_topics: bool,
}

impl Answers {
    /// Asks the models about each anomaly, for every distinct set of topic settings in `question`.
    pub fn of(question: &Question, advisor: &mut Advisor<'_>) -> Answers {
        let mut alike: BTreeMap<Topic, Vec<String>> = BTreeMap::new();
        let mut internal = Vec::new();
        for (name, topic) in question.topics.iter().flatten() {
            match log_of(name) {
                Log::Topic => alike.entry(*topic).or_default().push(name.clone()),
                _ => internal.push(name.clone()),
            }
        }
        if alike.is_empty() || question.has_new_topic {
            alike.entry(question.setup.topic).or_default();
        }
        let setups: Vec<Setup> = alike.keys().map(|&topic| Setup { topic, ..question.setup }).collect();
        let mut answer = |&setup: &Setup, anomaly| {
            Claim { client: question.client, setup, anomaly }.answer(advisor, question.protocol)
        };

        let mut groups: Vec<TopicGroup> = Vec::new();
        for (setup, topics) in setups.iter().zip(alike.into_values()) {
            let group = TopicGroup::new(setup, Log::Topic, topics, answer(setup, Anomaly::Lost(Log::Topic)));
            match groups.iter_mut().find(|other| other.has_same_answer(&group)) {
                Some(other) => {
                    other.topics.extend(group.topics);
                    other.settings.extend(group.settings);
                }
                None => groups.push(group),
            }
        }
        for group in &mut groups {
            group.topics.sort();
            group.racks = question.storage.racks_of(&group.topics, group.settings[0].replicas);
            let is_never_lost = |topic: &Topic| {
                let flushed = Setup { topic: *topic, crashes_with_data_loss: 0, ..question.setup };
                answer(&flushed, Anomaly::Lost(Log::Topic)).possibility == Possibility::Never
            };
            group.is_saved_by_flushing =
                question.storage.all_flush(&group.topics) && group.settings.iter().all(is_never_lost);
        }
        groups.sort_by_key(|group| Reverse(group.lost.possibility));
        for log in [Log::Offsets, Log::Transactions] {
            let names = internal.iter().filter(|name| log_of(name) == log).cloned().collect();
            groups.push(TopicGroup::new(&question.setup, log, names, answer(&question.setup, Anomaly::Lost(log))));
        }
        for group in &mut groups {
            group.hazard = question.storage.hazard(group.log).cloned();
            if group.hazard.is_some() {
                group.lost.possibility = Possibility::May;
            }
        }
        let worst = |anomaly| {
            let all = setups.iter().map(|setup| answer(setup, anomaly));
            all.max_by_key(|answer| (answer.possibility, answer.on_kafka.is_some()))
        };
        let clients = [Anomaly::Repeated, Anomaly::Reordered, Anomaly::Missed, Anomaly::Twice]
            .into_iter()
            .filter_map(worst)
            .collect();
        Answers { groups, clients, has_all_topics: question.unread.is_empty() }
    }

    /// The answers about the user's topics, then about the clients, then about the internal topics.
    pub fn all(&self) -> impl Iterator<Item = Scoped<'_>> {
        let groups = |own: bool| {
            let chosen = self.groups.iter().filter(move |group| (group.log == Log::Topic) == own);
            chosen.map(|group| Scoped { answer: &group.lost, group: Some(group) })
        };
        groups(true).chain(self.clients.iter().map(|answer| Scoped { answer, group: None })).chain(groups(false))
    }

    /// The answers in the order "may", undecided, "never". Within each kind, the answers that decide a required
    /// guarantee come first, and then those about a loss.
    pub fn worst_first(&self, required: &[Guarantee]) -> Vec<Scoped<'_>> {
        let mut all: Vec<_> = self.all().collect();
        let is_required = |scoped| required.iter().any(|guarantee| guarantee.depends_on(scoped));
        all.sort_by_key(|&scoped| Reverse((scoped.answer.possibility, is_required(scoped), scoped.group.is_some())));
        all
    }

    /// Whether every topic was read and every answer is decided.
    pub fn is_complete(&self) -> bool {
        self.has_all_topics && self.all().all(|scoped| scoped.answer.possibility != Possibility::Undecided)
    }

    /// Whether a guarantee can be violated. If a topic could not be read, the result is `Undecided` at best.
    pub fn violates(&self, guarantee: Guarantee) -> Possibility {
        let relevant = self.all().filter(|scoped| guarantee.depends_on(*scoped));
        let worst = relevant.map(|scoped| scoped.answer.possibility).max();
        let least = if self.has_all_topics { Possibility::Never } else { Possibility::Undecided };
        worst.map_or(Possibility::Undecided, |worst| worst.max(least))
    }
}

impl TopicGroup {
    fn new(setup: &Setup, log: Log, topics: Vec<String>, lost: Answer) -> TopicGroup {
        let available = |setup: &Setup| availability(setup.log(log), setup.acks(log), setup.elr);
        let availability_after_remedy = lost.remedy.as_ref().map(|changes| available(&setup.changed(changes)));
        TopicGroup {
            log,
            topics,
            settings: vec![setup.log(log)],
            availability: available(setup),
            availability_after_remedy,
            hazard: None,
            racks: None,
            is_saved_by_flushing: false,
            lost,
        }
    }

    fn has_same_answer(&self, other: &TopicGroup) -> bool {
        let summary = |group: &TopicGroup| {
            let Answer { possibility, finding, remedy, on_kafka, .. } = &group.lost;
            (
                group.settings[0].replicas,
                group.availability,
                group.availability_after_remedy,
                *possibility,
                *finding,
                remedy.clone(),
                *on_kafka,
            )
        };
        summary(self) == summary(other)
    }
}
