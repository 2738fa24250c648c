//! One combination of settings: what was claimed about it, which scenarios it meets, and what they show.

use std::collections::BTreeSet;

use super::answers::{Answers, Claim};
use super::examples::{EXAMPLES, Example};
use super::history::{Anomaly, History};
use super::run::Outcome;
use super::scenario::Scenario;
use super::settings::{Key, Library, Settings};

/// The scenarios of every combination. With the wrong idea of a producer's settings, the first shows a repeat and the
/// second a change of order.
const BASIC: [&str; 2] = ["response-lost/once", "not-leader/once"];

/// sarama allows five open requests by default, but sends only one batch of a partition at a time (`partitionMuter`).
const SAFER_THAN_ITS_DEFAULTS: (&str, Anomaly) = ("sarama", Anomaly::Reordered);

pub(super) struct Trial {
    pub(super) library: &'static Library,
    pub(super) settings: Settings,
    /// `None` if the claim is that the client does not start.
    pub(super) answers: Option<Answers>,
    /// An error means that the run did not finish.
    pub(super) runs: Vec<(Scenario, anyhow::Result<Outcome>)>,
}

impl Trial {
    /// What the combinations share that get the same answers for the same reasons.
    pub(super) fn kind(&self) -> impl Ord + use<> {
        let get = |key| self.settings.get(&key).cloned();
        let claims = self.answers.as_ref().map(|answers| answers.claims.clone());
        (get(Key::Acks), get(Key::Retries), get(Key::InFlight).is_some_and(|most| most == "1"), claims)
    }

    /// The basic scenarios and those of this combination's examples, and of the others those that are `wanted`.
    pub(super) fn scenarios(&self, wanted: impl Fn(Scenario) -> bool) -> Vec<Scenario> {
        if self.answers.is_none() {
            return Scenario::all().take(1).collect();
        }
        let can_be_refuted = self.settings.is_empty() || self.claims().any(|(_, claim)| *claim != Claim::May);
        let needed: Vec<_> = self.examples().map(|example| example.scenario).chain(BASIC).collect();
        let retries = self.settings.get(&Key::Retries).map(String::as_str);
        Scenario::all()
            .filter(|scenario| scenario.suits(self.library.acks(&self.settings), retries))
            .filter(|scenario| needed.contains(&scenario.to_string().as_str()) || can_be_refuted && wanted(*scenario))
            .collect()
    }

    pub(super) fn claims(&self) -> impl Iterator<Item = (Anomaly, &Claim)> {
        Anomaly::ALL.into_iter().zip(self.answers.iter().flat_map(|answers| &answers.claims))
    }

    pub(super) fn examples(&self) -> impl Iterator<Item = &'static Example> {
        let words = self.library.spell(&self.settings).join(" ");
        self.library.examples().filter(move |example| example.settings == words)
    }

    /// The runs that show an anomaly.
    pub(super) fn showing(&self, anomaly: Anomaly) -> impl Iterator<Item = (Scenario, &History)> {
        self.runs.iter().filter_map(move |(scenario, outcome)| match outcome {
            Ok(Outcome::Finished(history)) if history.shows(anomaly) => Some((*scenario, history)),
            _ => None,
        })
    }

    /// Everything that contradicts the claims, or leaves them untested.
    pub(super) fn problems(&self) -> Vec<String> {
        let (who, mut problems) = (self.library.describe(&self.settings), Vec::new());
        for (scenario, outcome) in &self.runs {
            problems.extend(match (outcome, &self.answers) {
                (Err(error), _) => Some(format!("{who} did not finish {scenario}: {error:#}")),
                (Ok(Outcome::Rejected(why)), Some(_)) => Some(format!("{who} gets answers, but does not start: {why}")),
                (Ok(Outcome::Finished(_)), None) => Some(format!("{who} starts, but `guarantees` says it does not")),
                _ => None,
            });
        }
        problems.dedup();
        for (anomaly, _) in self.claims().filter(|(_, claim)| **claim == Claim::Never) {
            let (scenarios, histories): (Vec<_>, Vec<_>) =
                self.showing(anomaly).map(|(at, history)| (at.to_string(), history)).unzip();
            if let Some(history) = histories.first() {
                let (name, scenarios) = (anomaly.name(), scenarios.join(", "));
                problems.push(format!("{who}: \"never {name}\" is refuted by {scenarios}. The first:\n{history}"));
            }
        }
        for Example { id, scenario, anomaly, .. } in self.examples() {
            if !self.showing(*anomaly).any(|(at, _)| at.to_string() == *scenario) {
                problems.push(format!("{id} was not reproduced: no record is {} in {scenario}", anomaly.name()));
            }
            let expected = Claim::Departure((*id).to_owned());
            if !self.claims().any(|claim| claim == (*anomaly, &expected)) {
                problems.push(format!("{who}: the answer to '{}' does not name {id}", anomaly.name()));
            }
        }
        problems
    }

    /// A "may" that no run shows. With nothing set, it means that the client's defaults are safer than claimed.
    pub(super) fn unconfirmed(&self) -> impl Iterator<Item = String> {
        let who = self.library.describe(&self.settings);
        self.claims()
            .filter(|(anomaly, claim)| {
                **claim == Claim::May && (self.library.name, *anomaly) != SAFER_THAN_ITS_DEFAULTS
            })
            .filter(|(anomaly, _)| self.showing(*anomaly).count() == 0)
            .map(move |(anomaly, _)| {
                format!("{who}: the answer to '{}' is \"may\", but no run shows it", anomaly.name())
            })
    }
}

/// The departures that the answers name, and the anomalies of each, that have no example.
pub(super) fn without_example(trials: &[Trial]) -> BTreeSet<String> {
    let has_example = |id: &str, anomaly| EXAMPLES.iter().any(|one| one.id == id && one.anomaly == anomaly);
    let missing = trials.iter().flat_map(Trial::claims).filter_map(|(anomaly, claim)| match claim {
        Claim::Departure(id) if !has_example(id, anomaly) => {
            Some(format!("{id} is never reproduced: it has no example in which a record is {}", anomaly.name()))
        }
        _ => None,
    });
    missing.collect()
}

#[cfg(test)]
mod tests {
    use super::super::settings::LIBRARIES;
    use super::Claim::{May, Never};
    use super::*;

    /// A trial of librdkafka with one run.
    fn trial(settings: &str, claims: Option<[Claim; 3]>, outcome: anyhow::Result<Outcome>) -> Trial {
        let library = &LIBRARIES[1];
        let scenario = Scenario::all().find(|at| at.to_string() == "not-enough-replicas/once").unwrap();
        Trial {
            library,
            settings: library.read(settings.split_whitespace()).unwrap(),
            answers: claims.map(|claims| Answers { claims: claims.into(), repaired: Vec::new() }),
            runs: vec![(scenario, outcome)],
        }
    }

    /// A run in which records 0 and 1 were acknowledged.
    fn stored(log: &[usize]) -> anyhow::Result<Outcome> {
        let (sent, acknowledged, stored) = (vec![0, 0], [0, 1].into(), [(0, log.to_vec())].into());
        Ok(Outcome::Finished(History { sent, acknowledged, stored, ..History::default() }))
    }

    #[test]
    fn a_trial_passes_only_if_its_runs_finish_and_agree_with_the_claims() {
        let departs = || Some([Never, May, Claim::Departure("client.librdkafka-one-in-flight".into())]);
        let rejected = || Ok(Outcome::Rejected("no".into()));
        for (settings, claims, outcome, problem) in [
            ("", Some([Never, May, May]), stored(&[1, 0, 0]), ""),
            ("", Some([Never, May, May]), stored(&[1]), "\"never lost\" is refuted"),
            ("", Some([May, Never, May]), stored(&[0, 0, 1]), "\"never repeated\" is refuted"),
            ("", Some([May, May, May]), Err(anyhow::anyhow!("stuck")), "did not finish"),
            ("", Some([May, May, May]), rejected(), "does not start"),
            ("", None, rejected(), ""),
            ("", None, stored(&[0, 1]), "says it does not"),
            ("max.in.flight=1", departs(), stored(&[1, 0]), ""),
            ("max.in.flight=1", departs(), stored(&[0, 1]), "was not reproduced"),
            ("max.in.flight=1", Some([Never, May, May]), stored(&[1, 0]), "does not name"),
        ] {
            let problems = trial(settings, claims, outcome).problems().concat();
            assert!(problems.contains(problem) && problems.is_empty() == problem.is_empty(), "{problem}: {problems}");
        }
    }

    #[test]
    fn a_may_that_no_run_shows_and_a_departure_without_an_example_are_reported() {
        let trial = trial("", Some([Claim::Departure("client.new".into()), May, May]), stored(&[0, 0, 1]));
        assert!(matches!(&Vec::from_iter(trial.unconfirmed())[..], [one] if one.contains("'reordered'")));
        assert_eq!(without_example(&[trial]).len(), 1);
    }

    #[test]
    fn every_example_is_among_the_scenarios_of_its_settings() {
        let mut count = 0;
        for (library, example) in LIBRARIES.iter().flat_map(|one| one.examples().map(move |example| (one, example))) {
            let settings = library.read(example.settings.split_whitespace()).unwrap();
            let trial = Trial { library, settings, ..trial("", Some([May, May, May]), stored(&[])) };
            assert!(trial.scenarios(|_| false).iter().any(|at| at.to_string() == example.scenario), "{example:?}");
            count += 1;
        }
        assert_eq!(count, EXAMPLES.len());
    }
}
