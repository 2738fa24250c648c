//! What the judges say of one history, and the judge that all coordinators share: the oracle.

use std::collections::BTreeMap;
use std::fmt::Display;

use bellwether_model::kafka::Protocol;
use bellwether_oracle::reader::{Ending, Run, TraceFile};
use bellwether_oracle::{RejectedAt, accepts, judge};
use bellwether_trace::{Header, Line, Rule};

/// The judge that found a failure.
#[derive(Clone, Copy)]
pub enum Judge {
    /// Kafka's log does not load into the state that wrote it.
    Load,
    /// The same for the log of our core.
    OurLoad,
    /// The model of Kafka does not allow a step.
    Rejected,
    /// The model of Kafka allows a step, but an invariant is false after it.
    Violated,
    /// Our core responds differently.
    Differs,
    /// Kafka has thrown an exception that is no error of its protocol.
    Thrown,
}

impl Judge {
    /// The name of a kind of failure.
    pub fn kind(self, what: impl Display) -> String {
        let judge = match self {
            Judge::Load => "load",
            Judge::OurLoad => "our load",
            Judge::Rejected => "rejected",
            Judge::Violated => "violated",
            Judge::Differs => "differs",
            Judge::Thrown => "thrown",
        };
        format!("{judge}: {what}")
    }
}

/// The failures of one history, and what it covered.
#[derive(Default)]
pub struct Outcome {
    /// The first failure of each kind, in detail.
    pub failures: BTreeMap<String, String>,
    /// How much each judge has seen, and how much it had to skip.
    pub counts: BTreeMap<&'static str, u64>,
    /// The rules to look for: a trace shows that Kafka lacks a rule if the oracle rejects it once the rule is added.
    pub wanted: Vec<Rule>,
    /// Those of them that the trace has shown.
    pub lacking: Vec<Rule>,
    /// The events that the oracle got.
    pub trace: Vec<Line>,
}

impl Outcome {
    /// Records a failure. `what` must not depend on ids or numbers, because the search groups and shrinks by it.
    pub fn fail(&mut self, judge: Judge, what: impl Display, detail: impl FnOnce() -> String) {
        self.failures.entry(judge.kind(what)).or_insert_with(detail);
    }

    pub fn count(&mut self, what: &'static str, more: usize) {
        *self.counts.entry(what).or_default() += more as u64;
    }

    /// Judges events, in this order, as `validate --as kafka-4.4` does.
    pub fn validate(&mut self, lines: Vec<Line>) {
        self.validate_naming(lines, |_, _| None);
    }

    /// Like [`Outcome::validate`]. `narrower` may name a failure after its cause, instead of its rule or invariant.
    pub fn validate_naming(&mut self, lines: Vec<Line>, narrower: impl Fn(Judge, &RejectedAt) -> Option<String>) {
        self.count("trace events", lines.len());
        let order = (0..lines.len()).map(|line| (0, line)).collect();
        let header = Header::new("", Vec::new(), &[]);
        let files = vec![TraceFile { path: "".into(), header, lines, ending: Ending::Clean }];
        let run = Ok(Run { id: String::new(), files, order });
        let rules = Protocol::Kafka44.rules();
        let verdict = judge(&run, rules);
        for violation in &verdict.violations {
            self.fail_at(Judge::Violated, violation, &narrower);
        }
        let rejects = |added: &[Rule]| {
            let stricter = added.iter().fold(rules, |rules, rule| rules.with(*rule));
            !added.is_empty() && !run.as_ref().is_ok_and(|run| accepts(run, stricter))
        };
        if let Some(rejection) = &verdict.rejected_at {
            self.fail_at(Judge::Rejected, rejection, &narrower);
        } else if rejects(&self.wanted) {
            self.lacking.extend(self.wanted.iter().filter(|rule| rejects(&[**rule])));
        }
        self.trace = run.into_iter().flat_map(|run| run.files).flat_map(|file| file.lines).collect();
    }

    fn fail_at(&mut self, judge: Judge, at: &RejectedAt, narrower: impl Fn(Judge, &RejectedAt) -> Option<String>) {
        let what = narrower(judge, at).or_else(|| at.id.clone()).unwrap_or_else(|| format!("the event {}", at.event));
        self.fail(judge, what, || format!("line {}, {}: {}", at.line, at.shown, at.why));
    }
}
