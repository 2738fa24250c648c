//! The specifications that ship, and the tie of each.

use bellwether_model::bound::Scope;
use bellwether_model::rules::Rules;
use bellwether_trace::Rule;

use crate::spec::Spec;
use crate::tie::Check;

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
    pub ties: fn(&Spec, Models) -> Ties,
}

pub const SOURCES: &[Source] = &[
    // replication
    Source { name: "replication", text: include_str!("../specs/replication.spec"), ties: crate::replication::ties },
    // groups
    Source {
        name: "groups-consumer",
        text: include_str!("../specs/groups-consumer.spec"),
        ties: crate::groups::consumer::ties,
    },
    Source {
        name: "groups-classic",
        text: include_str!("../specs/groups-classic.spec"),
        ties: crate::groups::classic::ties,
    },

    // quorum
    Source { name: "quorum", text: include_str!("../specs/quorum.spec"), ties: crate::quorum::ties },
];
