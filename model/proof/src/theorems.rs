//! The specifications that ship, their theorems, and the tie of each.

use std::sync::LazyLock;

use bellwether_model::bound::Scope;
use bellwether_model::rules::Rules;
use bellwether_trace::{Invariant, Rule};

use crate::spec::Spec;
use crate::tie::{Check, Outcome};
use crate::{groups, idempotence, parallel, parse, quorum, replication, transactions};

/// Which models to tie to a specification.
#[derive(Clone, Copy, Debug)]
pub enum Models {
    /// The bounds of a scope that the specification covers.
    Scope(Scope),
    /// The model without this rule, in the bound in which that mutant is tested, if the specification covers it.
    Mutant(Rule),
}

impl Models {
    /// The bounds, and the rules of the model.
    pub(crate) fn bounds<B>(self, of_scope: fn(Scope) -> Vec<B>, of_mutant: fn(Rule) -> Option<B>) -> (Vec<B>, Rules) {
        match self {
            Models::Scope(scope) => (of_scope(scope), Rules::ALL),
            Models::Mutant(rule) => (of_mutant(rule).into_iter().collect(), Rules::ALL.without(rule)),
        }
    }
}

pub type Ties = Result<Vec<Box<dyn Check>>, String>;

/// A file of `specs/`.
pub struct Source {
    pub name: &'static str,
    pub text: &'static str,
    /// The histories for which its theorems must be false.
    pub forbidden: &'static str,
    pub ties: fn(&Spec, Models) -> Ties,
}

macro_rules! source {
    ($name:literal, $ties:expr) => {
        Source {
            name: $name,
            text: include_str!(concat!("../specs/", $name, ".spec")),
            forbidden: include_str!(concat!("../specs/forbidden/", $name, ".txt")),
            ties: $ties,
        }
    };
}

pub const SOURCES: [Source; 6] = [
    source!("replication", replication::ties),
    source!("groups-consumer", groups::consumer::ties),
    source!("groups-classic", groups::classic::ties),
    source!("quorum", quorum::ties),
    source!("idempotence", idempotence::ties),
    source!("transactions", transactions::ties),
];

/// The parsed [`SOURCES`].
pub static SPECS: LazyLock<[Spec; 6]> = LazyLock::new(|| {
    SOURCES.map(|source| parse::parse(source.name, source.text).expect("a test parses the specifications that ship"))
});

/// A theorem. It is proved when it is proved in each specification that states it.
#[derive(Clone, Debug, Default, serde::Serialize)]
pub struct Theorem {
    pub id: &'static str,
    pub statement: &'static str,
    /// What it leaves out, and what it assumes about clients.
    pub assumes: Vec<&'static str>,
    /// The theorems that it assumes, directly or through another. Their limits apply to it too.
    pub assumes_theorems: Vec<&'static str>,
    /// The invariants of the model that it implies.
    pub invariants: Vec<Invariant>,
    /// The rules on the guards of its specifications.
    pub rules: Vec<Rule>,
}

/// All theorems.
pub fn theorems() -> Vec<Theorem> {
    theorems_of(&*SPECS).expect("a test lists the theorems that ship")
}

pub(crate) fn theorems_of(specs: &'static [Spec]) -> Result<Vec<Theorem>, String> {
    let mut all: Vec<Theorem> = Vec::new();
    for spec in specs {
        for (nth, lemma) in spec.lemmas.iter().enumerate().filter(|(_, lemma)| lemma.is_theorem) {
            let at = all.iter().position(|known| known.id == lemma.name).unwrap_or_else(|| {
                all.push(Theorem { id: &lemma.name, statement: &lemma.comment, ..Theorem::default() });
                all.len() - 1
            });
            // A theorem relies on those before it, and so on their assumptions.
            add(&mut all[at].assumes, spec.lemmas[..=nth].iter().flat_map(|each| &each.assumes).map(String::as_str));
            add(&mut all[at].assumes, spec.assumes.iter().map(String::as_str));
            add(&mut all[at].invariants, lemma.proves.iter().copied());
            add(&mut all[at].rules, Rule::ALL.iter().copied().filter(|rule| spec.has_rule(*rule)));
            for id in spec.lemmas[..=nth].iter().flat_map(|each| &each.assumes_theorems) {
                // Only an earlier theorem may be assumed, so that no argument is circular.
                let (earlier, rest) = all.split_at_mut(at);
                let assumed = earlier.iter().find(|theorem| theorem.id == id);
                let assumed = assumed.ok_or_else(|| format!("{}.spec: `{id}` is not an earlier theorem", spec.name))?;
                add(&mut rest[0].assumes_theorems, assumed.assumes_theorems.iter().copied().chain([assumed.id]));
            }
        }
    }
    Ok(all)
}

fn add<T: PartialEq>(list: &mut Vec<T>, items: impl Iterator<Item = T>) {
    for item in items {
        if !list.contains(&item) {
            list.push(item);
        }
    }
}

/// The theorems to prove, and the rule to switch off.
#[derive(Clone, Debug)]
pub struct Selection {
    pub theorems: Vec<Theorem>,
    pub mutant: Option<Rule>,
}

impl Selection {
    /// Without ids, this selects all theorems or, with a mutant, those that have its rule.
    pub fn new(ids: &[String], mutant: Option<Rule>) -> Result<Selection, String> {
        let mut theorems = theorems();
        if let Some(unknown) = ids.iter().find(|id| theorems.iter().all(|theorem| theorem.id != *id)) {
            let known: Vec<&str> = theorems.iter().map(|theorem| theorem.id).collect();
            return Err(format!("unknown theorem '{}'; available are {}", unknown.escape_debug(), known.join(", ")));
        }
        theorems.retain(|theorem| ids.is_empty() || ids.iter().any(|id| id == theorem.id));
        if let Some(rule) = mutant {
            // A specification without the rule would be proved, although it may not describe the mutant.
            theorems.retain(|theorem| theorem.rules.contains(&rule));
            if theorems.is_empty() {
                return Err(format!(
                    "the rule {rule} is on no guard of these theorems' specifications, so they say nothing about it; \
                     try `bellwether check --mutant {rule}`"
                ));
            }
        }
        Ok(Selection { theorems, mutant })
    }

    pub(crate) fn rules(&self) -> Rules {
        self.mutant.map_or(Rules::ALL, |rule| Rules::ALL.without(rule))
    }

    /// The places of the specifications in [`SPECS`], each with the number of its lemmas that the theorems need.
    pub(crate) fn parts(&self) -> Vec<(usize, usize)> {
        let last = |spec: &Spec| self.theorems.iter().filter_map(|theorem| spec.theorem(theorem.id)).max();
        SPECS.iter().enumerate().filter_map(|(nth, spec)| Some((nth, last(spec)? + 1))).collect()
    }
}

/// Compares the models with the specifications of the theorems, in each bound. `done` gets the number of bounds.
pub fn check_ties(
    selection: &Selection,
    models: Models,
    done: &(dyn Fn(usize) + Sync),
) -> Result<Vec<Outcome>, String> {
    let mut all = Vec::new();
    for (nth, _) in selection.parts() {
        all.extend((SOURCES[nth].ties)(&SPECS[nth], models)?.into_iter().map(|tie| (&SPECS[nth], tie)));
    }
    Ok(parallel::map(&all, |_, (spec, tie)| {
        let outcome = tie.check(spec, u64::MAX);
        done(all.len());
        outcome
    }))
}
