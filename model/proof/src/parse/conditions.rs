//! Finds the conditions on which the meaning of a theorem depends, and replaces one of them for a mutant.

use std::collections::BTreeSet;
use std::ops::Range;

use super::Parser;
use crate::spec::{Condition, Expr, Type};

/// What the parser notes about conditions. Each range is one of tokens.
#[derive(Default)]
pub(super) struct Conditions<'a> {
    /// The start and the end of each atomic formula, and of each whole value of a definition.
    seen: BTreeSet<(usize, usize)>,
    definitions: Vec<Definition<'a>>,
    pub theorems: Vec<Range<usize>>,
    pub replaced: Option<(Range<usize>, bool)>,
}

/// A `define`, or an update of a ghost.
struct Definition<'a> {
    name: &'a str,
    title: String,
    tokens: Range<usize>,
}

impl Parser<'_> {
    /// Notes the expression that was read from `start` on, if it is a condition. Returns what stands for it.
    pub(super) fn condition(&mut self, start: usize, expr: Expr) -> Expr {
        if self.type_of(&expr) != Some(Type::Bool) || matches!(self.tokens[start].text, "true" | "false") {
            return expr;
        }
        self.conditions.seen.insert((start, self.at));
        match &self.conditions.replaced {
            Some((tokens, value)) if *tokens == (start..self.at) => Expr::Bool(*value),
            _ => expr,
        }
    }

    /// Notes the definition that was read from `start` on, where its name is.
    pub(super) fn definition(&mut self, start: usize, title: String) {
        let (definitions, tokens) = (&mut self.conditions.definitions, start..self.at);
        if definitions.iter().all(|known| known.tokens != tokens) {
            definitions.push(Definition { name: self.tokens[start].text, title, tokens });
        }
    }

    /// The conditions in each definition that a theorem mentions, directly or through other definitions.
    pub(super) fn conditions_of_theorems(&self) -> Vec<Condition> {
        let Conditions { seen, definitions, theorems, .. } = &self.conditions;
        let (mut mentioned, mut unread) = (BTreeSet::new(), theorems.clone());
        while let Some(tokens) = unread.pop() {
            for token in self.tokens[tokens].iter().filter(|token| mentioned.insert(token.text)) {
                unread.extend(definitions.iter().filter(|d| d.name == token.text).map(|d| d.tokens.clone()));
            }
        }
        let mut all = Vec::new();
        for Definition { title, tokens, .. } in definitions.iter().filter(|each| mentioned.contains(each.name)) {
            for &(start, end) in seen.range((tokens.start, 0)..(tokens.end, 0)) {
                let is_whole = end == tokens.end && matches!(self.tokens[start - 1].text, "=" | ":=");
                let name = if is_whole { title.clone() } else { format!("{title} with {}", self.text(start..end)) };
                all.push(Condition { name, tokens: start..end });
            }
        }
        all
    }
}
