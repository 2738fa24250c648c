//! Judges producers and consumers, on a cluster that loses nothing.

use bellwether_model::guarantees::advice::{Anomaly, Answer, Change, Log, Producer, Setup};

use super::findings::{Problem, consequence, plain, present, written};
use super::replication::Home;
use super::values::{is_certain, variants};
use super::{Judge, is_problem};
use crate::checks::{Check, SAFE, Severity};
use crate::claim::Claim;
use crate::clients;
use crate::found::{Application, Config};
use crate::place::printable;
use crate::settings::{Entry, Notes};

/// An application, with the sources of its settings.
struct Subject<'a> {
    application: &'a Application,
    of_producer: Notes,
    of_consumer: Notes,
    /// The other producers that it may have, because a value could not be read.
    variants: Vec<Producer>,
}

impl<'a> Subject<'a> {
    /// The client that a setting belongs to, and the setting's present source.
    fn source(&self, name: &str) -> Option<(&'a Config, Option<&Entry>)> {
        match clients::is_of_consumers(name) {
            true => Some((self.application.consumer.as_ref()?, self.of_consumer.source(name))),
            false => Some((self.application.producer.as_ref()?, self.of_producer.source(name))),
        }
    }

    /// A setting with a new value, in the words of the application's file.
    fn written(&self, name: &str, value: &str) -> String {
        match self.source(name) {
            Some((config, entry)) => written(config, entry, name, value),
            None => format!("{name}={value} in its producer"),
        }
    }

    fn fix(&self, changes: &[Change], more: &[(&str, &str)]) -> Option<String> {
        let of_change = |change: &Change| {
            let (name, value) = self.application.client.setting(*change)?;
            Some(self.written(name, &value) + self.application.client.advice_on_code(*change))
        };
        let more = more.iter().map(|(name, value)| self.written(name, value));
        let all: Vec<String> = changes.iter().filter_map(of_change).chain(more).collect();
        (!all.is_empty()).then(|| format!("set {}", all.join(" and ")))
    }
}

impl<'a> Judge<'a> {
    /// Returns whether the application has a producer whose acks is known.
    pub(super) fn application(&mut self, application: &'a Application, home: &Home<'a>) -> bool {
        let Some((subject, mut setup)) = self.read(application) else { return false };
        let Some(config) = application.producer.as_ref().or(application.consumer.as_ref()) else { return false };
        self.versions.insert(home.version);
        setup.kip_890 = home.setup.kip_890;
        let (writes, reads) = (application.producer.is_some(), application.consumer.is_some());
        let is_transactional = setup.producer.transactional;
        let anomalies = [
            (Anomaly::Lost(Log::Topic), writes),
            (Anomaly::Repeated, writes),
            (Anomaly::Reordered, writes),
            (Anomaly::Missed, reads || is_transactional),
            // Without transactions, every consumer can process a record twice, and everybody expects that.
            (Anomaly::Twice, is_transactional || reads && self.is_required(Anomaly::Twice)),
        ];
        // A problem is left out if the repair of an earlier one removes it, and that one is at least as severe.
        let (mut without_errors, mut without_any) = (setup, setup);
        for anomaly in anomalies.into_iter().filter_map(|(anomaly, applies)| applies.then_some(anomaly)) {
            let is_error = self.is_required(anomaly) || anomaly == Anomaly::Lost(Log::Topic);
            // A line with acks overrides whatever else there is.
            let has_acks = subject.of_producer.source(clients::ACKS).is_some_and(|entry| entry.place().is_some());
            let of_consumer = matches!(anomaly, Anomaly::Missed | Anomaly::Twice);
            let of_producer = anomaly != Anomaly::Missed && !(has_acks && anomaly == Anomaly::Lost(Log::Topic));
            for (config, matters) in [(&application.producer, of_producer), (&application.consumer, of_consumer)] {
                config.iter().filter(|_| matters).for_each(|own| self.require_all(anomaly, &application.name, own));
            }
            let claim = Claim {
                client: application.client,
                setup: if is_error { without_errors } else { without_any },
                anomaly,
            };
            let (reported, accepted) = self.anomaly(&subject, config, claim, home);
            without_any = without_any.changed(&reported);
            // The finding about duplicates also speaks of reordering, so one comment accepts both.
            if anomaly == Anomaly::Repeated {
                without_any = without_any.changed(&accepted);
            }
            if is_error {
                without_errors = without_errors.changed(&reported);
            }
        }
        if let Some((why, changes)) = application.client.refusal(&setup.producer) {
            let assumed = |name| subject.source(name).is_some_and(|(config, entry)| !is_certain(config, entry));
            if ![clients::ACKS, clients::IDEMPOTENCE, clients::IN_FLIGHT].into_iter().any(assumed) {
                let name = printable(&application.name);
                let rest = name.strip_prefix("the producer ").map_or_else(|| format!("of {name}"), str::to_owned);
                let message = format!("The producer {rest} would not start: {why}.");
                let line = subject.of_producer.source(clients::IDEMPOTENCE).and_then(Entry::place);
                self.findings.remark(
                    Check::InvalidProducer,
                    line.unwrap_or(&config.place),
                    message,
                    subject.fix(&changes, &[]),
                );
            }
        }
        subject.source(clients::ACKS).is_some_and(|(config, entry)| is_certain(config, entry))
    }

    fn read(&mut self, application: &'a Application) -> Option<(Subject<'a>, Setup)> {
        let (client, mut setup) = (application.client, SAFE);
        let mut subject =
            Subject { application, of_producer: Notes::default(), of_consumer: Notes::default(), variants: Vec::new() };
        if let Some(config) = &application.producer {
            (setup.producer, subject.of_producer) = self.interpret(config, |all, notes| client.producer(all, notes))?;
            let mut starting = variants(setup.producer, &subject.of_producer);
            starting.retain(|producer| client.refusal(producer).is_none());
            if let Some((first, others)) = starting.split_first() {
                (setup.producer, subject.variants) = (*first, others.to_vec());
            }
        }
        if let Some(config) = &application.consumer {
            (setup.consumer, subject.of_consumer) = self.interpret(config, |all, notes| client.consumer(all, notes))?;
        }
        Some((subject, setup))
    }

    /// Reports the settings that allow an anomaly. Returns the changes that the findings ask for, and the changes of
    /// the findings that a comment accepts.
    fn anomaly(
        &mut self,
        subject: &Subject<'a>,
        config: &'a Config,
        claim: Claim,
        home: &Home<'a>,
    ) -> (Vec<Change>, Vec<Change>) {
        let (mut reported, mut accepted) = (Vec::new(), Vec::new());
        let answer = self.ask(&claim, &config.place);
        let with = |producer: &Producer| Claim { setup: Setup { producer: *producer, ..claim.setup }, ..claim };
        if !is_problem(&answer)
            || !subject.variants.iter().all(|other| is_problem(&self.ask(&with(other), &config.place)))
        {
            return (reported, accepted);
        }
        let (own, features): (Vec<Change>, Vec<Change>) =
            answer.remedy.iter().flatten().partition(|change| claim.client.setting(**change).is_some());
        features.into_iter().for_each(|change| self.feature(claim, change, home));
        // The two ways to miss a record have nothing to do with each other. Other changes help only together.
        let together = if claim.anomaly == Anomaly::Missed { 1 } else { own.len().max(1) };
        let groups: Vec<&[Change]> = if answer.remedy.is_some() { own.chunks(together).collect() } else { vec![&[]] };
        for changes in groups {
            if let Some(problem) = self.problem(subject, config, (claim, &answer), changes) {
                let list = if self.findings.add(problem) { &mut reported } else { &mut accepted };
                list.extend(changes);
            }
        }
        (reported, accepted)
    }

    /// The finding that asks for these changes. `None` if the settings that they replace are not known for sure.
    fn problem(
        &mut self,
        subject: &Subject<'a>,
        config: &'a Config,
        (claim, answer): (Claim, &Answer),
        changes: &[Change],
    ) -> Option<Problem<'a>> {
        let (departure, anomaly) = (claim.departure(answer), claim.anomaly);
        let changed = changes.iter().filter_map(|change| Some(claim.client.setting(*change)?.0));
        let names: Vec<&str> = departure.map_or_else(|| changed.collect(), |departure| vec![departure.setting]);
        let sources: Vec<_> = names.iter().filter_map(|name| subject.source(name)).collect();
        let blamed = sources.iter().find(|(_, entry)| entry.is_some_and(|entry| entry.place().is_some()));
        // Among defaults, the lack of idempotence is the cause, and the other changes only make it possible.
        let idempotence =
            sources.iter().find(|(_, entry)| entry.is_some_and(|entry| entry.key == clients::IDEMPOTENCE));
        let (config, entry) = blamed.or(idempotence).or(sources.last()).copied().unwrap_or((config, None));
        if !is_certain(config, entry) {
            return None;
        }
        let mut cause = match entry {
            Some(entry) => present(config, entry),
            None if anomaly == Anomaly::Twice => "no transactions".to_owned(),
            None if anomaly == Anomaly::Repeated => "retries without idempotence".to_owned(),
            None => "these settings".to_owned(),
        };
        if let Some(departure) = departure {
            cause += &format!(", with which {} (bellwether spec {})", departure.cause, departure.id);
        }
        let check = match (departure, anomaly) {
            (Some(departure), Anomaly::Lost(_)) if departure.needs_more => Check::ClientDefect,
            (Some(_), Anomaly::Lost(_)) => Check::ClientLoss,
            // Without a change, `Check::of` goes by the anomaly alone.
            _ => Check::of(anomaly, changes.first().copied().unwrap_or(Change::Idempotence)),
        };
        let reorders = Claim { anomaly: Anomaly::Reordered, ..claim };
        let repaired = Claim { setup: claim.setup.changed(changes), ..reorders };
        let also_reorders = anomaly == Anomaly::Repeated
            && is_problem(&self.ask(&reorders, &config.place))
            && !is_problem(&self.ask(&repaired, &config.place));
        let fix = subject.fix(
            changes,
            departure.filter(|_| changes.is_empty()).map_or(&[], |one| one.repair(&claim.setup.producer)),
        );
        // A warning that nobody can act on would stay forever.
        let severity = match self.severity(check, anomaly) {
            Severity::Warning if fix.is_none() => Severity::Note,
            severity => severity,
        };
        Some(Problem {
            check,
            severity,
            claim,
            subject: &subject.application.name,
            place: entry.and_then(Entry::place).unwrap_or(&config.place).clone(),
            consequence: if also_reorders {
                "A retry can write a record twice or out of order"
            } else {
                consequence(&claim)
            },
            cause,
            setting: entry.map(plain).unwrap_or_default(),
            fix,
        })
    }
}
