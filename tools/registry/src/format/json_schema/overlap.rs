//! A `oneOf` rejects a value that matches two branches, and an `anyOf` accepts it.
//!
//! Where the writer has an `anyOf`, the reader's other branches must therefore reject each of its alternatives. Elsewhere
//! `oneOf` counts as `anyOf`, because a union of open objects could otherwise never gain a branch.

use super::compare::{Comparison, Facts, Id, Limit, Outcome, problem};
use super::rule::Kind;
use super::value::{ANY, OBJECT, Types};

/// How many nested properties and unions are searched for a contradiction.
const MAX_DEPTH: usize = 8;

impl<'a> Comparison<'a> {
    /// Whether a union of the writer is an `anyOf` in which two branches allow the same type.
    pub(super) fn may_overlap(&mut self, union: Id, facts: &Facts<'a>) -> Result<bool, Limit> {
        if self.is_one_of(union) {
            return Ok(false);
        }
        let mut seen = 0;
        for branch in self.children(union) {
            let types = self.possible_types(branch, facts)?;
            if types & seen != 0 {
                return Ok(true);
            }
            seen |= types;
        }
        Ok(false)
    }

    /// Checks that only the branch at `position` of the reader's union accepts the value, if that matters.
    pub(super) fn no_other_branch(&mut self, union: Id, position: usize, facts: &Facts<'a>) -> Outcome {
        if !facts.is_overlapping || !self.is_one_of(union) {
            return Ok(vec![]);
        }
        for (other, branch) in self.children(union).enumerate().filter(|(other, _)| *other != position) {
            let both = self.assume(facts, &[branch])?;
            if !self.is_impossible(&both, 0)? {
                let text =
                    format!("the writer's 'anyOf' may allow a value that matches the branches {position} and {other}");
                return problem(union, &text);
            }
        }
        Ok(vec![])
    }

    fn is_one_of(&self, union: Id) -> bool {
        self.rule(union).kind == Kind::Union { exclusive: true }
    }

    /// The types that a schema allows, also by the branches of its own unions.
    fn possible_types(&mut self, schema: Id, facts: &Facts<'a>) -> Result<Types, Limit> {
        let own = self.facts(&[schema], facts.types)?;
        let mut types = own.types;
        for (union, _) in self.kinds(&own).filter(|(_, kind)| matches!(kind, Kind::Union { .. })) {
            types &= self.children(union).try_fold(0, |types, branch| Ok(types | self.facts(&[branch], ANY)?.types))?;
        }
        Ok(types)
    }

    /// True only if no value satisfies all these facts.
    fn is_impossible(&mut self, facts: &Facts<'a>, depth: usize) -> Result<bool, Limit> {
        if self.values(facts)?.is_some_and(|values| values.is_empty()) {
            return Ok(true);
        }
        for (rule, kind) in self.kinds(facts) {
            self.spend(facts.rules.len())?;
            let contradicts = match kind {
                Kind::Bound(bound) if facts.types & !bound.types == 0 => {
                    self.spend_on_numbers(rule, facts)?;
                    self.kinds(facts).any(|(_, other)| matches!(other, Kind::Bound(other) if bound.contradicts(other)))
                }
                _ if depth == MAX_DEPTH => false,
                Kind::Required(names) if facts.types == OBJECT => self.lacks_any(names.keys(), facts, depth + 1)?,
                Kind::Union { .. } => self.fails_every_branch(rule, facts, depth + 1)?,
                _ => false,
            };
            if contradicts {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Whether one of these properties can have no value, such as a tag with a different constant in each branch.
    fn lacks_any(
        &mut self,
        names: impl Iterator<Item = &'a String>,
        facts: &Facts<'a>,
        depth: usize,
    ) -> Result<bool, Limit> {
        for name in names {
            let schemas = self.writer_schemas(facts, name)?;
            let property = self.facts(&schemas, ANY)?;
            if self.is_impossible(&property, depth)? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    fn fails_every_branch(&mut self, union: Id, facts: &Facts<'a>, depth: usize) -> Result<bool, Limit> {
        let others = Facts { rules: facts.rules.iter().copied().filter(|rule| *rule != union).collect(), ..*facts };
        for branch in self.children(union) {
            let case = self.assume(&others, &[branch])?;
            if !self.is_impossible(&case, depth)? {
                return Ok(false);
            }
        }
        Ok(true)
    }
}
