//! A schema as a graph of rules. A rule is one keyword, or a few keywords that only have a meaning together.

use std::collections::BTreeMap;

use super::value::{ANY, ARRAY, Bound, NUMBER, OBJECT, STRING, Types};
use crate::json::{Json, Number};

/// The rule for a subschema that is left out, such as a missing `additionalProperties`.
pub(super) const ABSENT: usize = 0;
/// The rule for the whole schema.
pub(super) const ROOT: usize = 1;

#[derive(Default)]
pub(super) struct Graph(Vec<Rule>);

pub(super) struct Rule {
    pub(super) kind: Kind,
    pub(super) children: Vec<usize>,
    /// The enclosing schema, or [`ABSENT`] at the top of a document.
    pub(super) parent: usize,
    /// The path from the parent to this rule.
    pub(super) step: String,
    /// The steps that it takes to read the kind once.
    pub(super) cost: usize,
}

#[derive(PartialEq)]
pub(super) enum Kind {
    /// Accepts everything. It differs from `true` only for the `unevaluated` keywords.
    Absent,
    /// A schema with its keywords as children, an `allOf`, or a reference.
    All,
    /// `anyOf`, or `oneOf` if it is exclusive.
    Union {
        exclusive: bool,
    },
    Not,
    /// The children are `if`, `then` and `else`.
    If,
    /// The schema `false` has no types.
    Type(Types),
    /// `enum` or `const`: the types of the values, and the values by their canonical text.
    Values(Types, BTreeMap<String, Json>),
    Bound(Bound),
    MultipleOf(Number),
    Pattern(String),
    /// Each name, and whether its property has a default.
    Required(BTreeMap<String, bool>),
    /// Both lists are sorted. The children are the schemas for the names, for the patterns, and for all other properties.
    Properties {
        names: Vec<String>,
        patterns: Vec<String>,
    },
    PropertyNames,
    /// The child applies to an object that has this property.
    Dependency(String),
    /// The children are the schemas for the first items, and then the schema for all other items.
    Items,
    /// `additionalItems` without a list of `items`. Validators ignore it, but Confluent's registry does not.
    LoneAdditionalItems,
    UniqueItems,
    Contains {
        min: u64,
        max: Option<u64>,
    },
    /// A construct that can only be tested for equality. The children are all that its meaning depends on.
    Opaque(Types, String),
}

impl Kind {
    /// The types of the values that such a rule can reject.
    pub(super) fn restricts(&self) -> Types {
        match self {
            Kind::Absent => 0,
            Kind::All | Kind::Union { .. } | Kind::Not | Kind::If | Kind::Values(..) => ANY,
            Kind::Type(allowed) => ANY & !allowed,
            Kind::Bound(Bound { types, .. }) | Kind::Opaque(types, _) => *types,
            Kind::MultipleOf(_) => NUMBER,
            Kind::Pattern(_) => STRING,
            Kind::Required(_) | Kind::Properties { .. } | Kind::PropertyNames | Kind::Dependency(_) => OBJECT,
            Kind::Items | Kind::LoneAdditionalItems | Kind::UniqueItems | Kind::Contains { .. } => ARRAY,
        }
    }

    fn cost(&self) -> usize {
        let cost = |text: &String| 1 + text.len() / 64;
        match self {
            Kind::Values(_, values) => values.keys().map(cost).sum(),
            Kind::Required(names) => names.keys().map(cost).sum(),
            Kind::Properties { names, patterns } => names.iter().chain(patterns).map(cost).sum(),
            Kind::Pattern(text) | Kind::Dependency(text) | Kind::Opaque(_, text) => cost(text),
            Kind::Bound(Bound { limit: number, .. }) | Kind::MultipleOf(number) => 1 + number.size() / 64,
            _ => 1,
        }
    }
}

#[expect(clippy::indexing_slicing, reason = "every id comes from `add`")]
impl Graph {
    pub(super) fn add(&mut self, parent: usize, step: &str, kind: Kind, children: Vec<usize>) -> usize {
        self.0.push(Rule { cost: kind.cost(), kind, children, parent, step: step.to_owned() });
        self.0.len() - 1
    }

    pub(super) fn rule(&self, id: usize) -> &Rule {
        &self.0[id]
    }

    pub(super) fn adopt(&mut self, parent: usize, child: usize) {
        self.0[parent].children.push(child);
    }

    /// Where the rule is written, such as `#/properties/age/minimum`.
    pub(super) fn path(&self, mut id: usize) -> String {
        let mut steps = Vec::new();
        while id != ABSENT {
            steps.push(self.0[id].step.as_str());
            id = self.0[id].parent;
        }
        steps.retain(|step| !step.is_empty());
        steps.reverse();
        steps.join("/")
    }

    /// Points every rule past the rules that only forward to another, so that a chain of references costs nothing.
    pub(super) fn shorten(&mut self) -> Result<(), String> {
        let mut ends: Vec<usize> = (0..self.0.len()).collect();
        for start in 0..ends.len() {
            let (mut end, mut chain) = (ends[start], Vec::new());
            while let (Kind::All, &[next]) = (&self.0[end].kind, self.0[end].children.as_slice()) {
                if chain.len() > ends.len() {
                    return Err(format!("{}: the references form a loop that contains no schema", self.path(start)));
                }
                chain.push(end);
                end = ends[next];
            }
            chain.into_iter().for_each(|id| ends[id] = end);
        }
        self.0.iter_mut().flat_map(|rule| &mut rule.children).for_each(|child| *child = ends[*child]);
        Ok(())
    }
}
