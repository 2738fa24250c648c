//! Puts a user's question to the models: once for the clients, and once for each way in which topics are replicated.

use std::collections::BTreeMap;

use bellwether_model::guarantees::advice::{
    Advisor, Answer, Availability, Harm, Log, Possibility, Setup, Topic, availability,
};

use super::question::{Promise, Question, log_of};

/// Topics that get the same answer.
pub(super) struct Group {
    pub(super) log: Log,
    /// Their names; none for a topic that does not exist yet.
    pub(super) topics: Vec<String>,
    /// The settings that occur among them, all with the same number of replicas. The example is for the first.
    pub(super) settings: Vec<Topic>,
    pub(super) lost: Answer,
    pub(super) availability: Availability,
    /// The same after the remedy.
    pub(super) remedied: Option<Availability>,
}

pub(super) struct Answers {
    /// The user's own topics first, the worst answer first.
    pub(super) groups: Vec<Group>,
    /// Whether records are repeated, reordered, missed and processed twice, on the topic where that is worst.
    pub(super) clients: Vec<Answer>,
    /// Whether every topic could be read.
    is_whole: bool,
}

impl Answers {
    pub(super) fn of(question: &Question, advisor: &mut Advisor<'_>) -> Answers {
        let mut alike: BTreeMap<Topic, Vec<String>> = BTreeMap::new();
        let mut internal = Vec::new();
        for (name, topic) in question.topics.iter().flatten() {
            match log_of(name) {
                Log::Topic => alike.entry(*topic).or_default().push(name.clone()),
                _ => internal.push(name.clone()),
            }
        }
        if alike.is_empty() {
            alike.insert(question.setup.topic, Vec::new());
        }
        let setups: Vec<Setup> = alike.keys().map(|&topic| Setup { topic, ..question.setup }).collect();
        let mut answer = |setup: &Setup, harm| advisor.answer(setup, harm, question.protocol);

        let mut groups: Vec<Group> = Vec::new();
        for (setup, topics) in setups.iter().zip(alike.into_values()) {
            let group = Group::new(setup, Log::Topic, topics, answer(setup, Harm::Lost(Log::Topic)));
            match groups.iter_mut().find(|other| other.says_the_same(&group)) {
                Some(other) => {
                    other.topics.extend(group.topics);
                    other.settings.extend(group.settings);
                }
                None => groups.push(group),
            }
        }
        groups.iter_mut().for_each(|group| group.topics.sort());
        groups.sort_by_key(|group| std::cmp::Reverse(group.lost.possibility));
        for log in [Log::Offsets, Log::Transactions] {
            let names = internal.iter().filter(|name| log_of(name) == log).cloned().collect();
            groups.push(Group::new(&question.setup, log, names, answer(&question.setup, Harm::Lost(log))));
        }
        let worst = |harm| {
            let all = setups.iter().map(|setup| answer(setup, harm));
            all.max_by_key(|answer| (answer.possibility, answer.on_kafka.is_some()))
        };
        let clients =
            [Harm::Repeated, Harm::Reordered, Harm::Missed, Harm::Twice].into_iter().filter_map(worst).collect();
        Answers { groups, clients, is_whole: question.unread.is_empty() }
    }

    fn all(&self) -> impl Iterator<Item = &Answer> {
        self.groups.iter().map(|group| &group.lost).chain(&self.clients)
    }

    pub(super) fn is_complete(&self) -> bool {
        self.is_whole && self.all().all(|answer| answer.possibility != Possibility::Undecided)
    }

    /// Whether a promise can be broken.
    pub(super) fn breaks(&self, promise: Promise) -> Possibility {
        let can = |harm| self.all().filter(|answer| answer.harm == harm).map(|answer| answer.possibility).max();
        let worst = match promise {
            Promise::NoLoss => {
                let counted = self.groups.iter().filter(|group| group.log == Log::Topic || !group.topics.is_empty());
                counted.map(|group| group.lost.possibility).max()
            }
            Promise::NoDuplicate => can(Harm::Repeated),
            Promise::InOrder => can(Harm::Reordered),
            Promise::AtLeastOnce => can(Harm::Missed).max(Some(self.breaks(Promise::NoLoss))),
            Promise::ExactlyOnce => {
                let own = [Harm::Repeated, Harm::Twice, Harm::Lost(Log::Transactions)].into_iter().filter_map(can);
                own.chain([self.breaks(Promise::AtLeastOnce)]).max()
            }
        };
        let least = if self.is_whole { Possibility::Never } else { Possibility::Undecided };
        worst.map_or(Possibility::Undecided, |worst| worst.max(least))
    }
}

impl Group {
    fn new(setup: &Setup, log: Log, topics: Vec<String>, lost: Answer) -> Group {
        let available = |setup: &Setup| availability(setup.log(log), setup.acks(log), setup.elr);
        let remedied = lost.remedy.as_ref().map(|changes| available(&setup.changed(changes)));
        Group { log, topics, settings: vec![setup.log(log)], availability: available(setup), remedied, lost }
    }

    fn says_the_same(&self, other: &Group) -> bool {
        let said = |group: &Group| {
            let Answer { possibility, finding, remedy, on_kafka, .. } = &group.lost;
            (
                group.settings[0].replicas,
                group.availability,
                group.remedied,
                *possibility,
                *finding,
                remedy.clone(),
                *on_kafka,
            )
        };
        said(self) == said(other)
    }
}
