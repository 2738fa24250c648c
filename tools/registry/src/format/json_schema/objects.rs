//! Compares the properties of objects, in open, closed and partially open content models.

use std::collections::{BTreeMap, BTreeSet};

use super::compare::{Comparison, Facts, Id, Limit, Outcome, problem};
use super::pattern::{are_disjoint, compile};
use super::rule::Kind;
use super::value::ANY;

/// The position of `additionalProperties` for [`Comparison::child`].
const ADDITIONAL: usize = usize::MAX;

impl<'a> Comparison<'a> {
    pub(super) fn required(&mut self, rule: Id, names: &BTreeMap<String, bool>, facts: &Facts<'a>) -> Outcome {
        self.spend(self.rule(rule).cost.saturating_mul(1 + facts.rules.len()))?;
        let mut problems = Vec::new();
        for (name, has_default) in names {
            let requires = |(_, kind): (Id, &Kind)| matches!(kind, Kind::Required(names) if names.contains_key(name));
            // A reader can fill in its default. A rule of the writer is a goal only under `not`, where nobody does.
            if !(*has_default && !rule.of_writer || self.kinds(facts).any(requires)) {
                let text = format!("the reader requires the property '{name:.100}', but the writer may omit it");
                if self.collect(&mut problems, problem(rule, &text)?) {
                    break;
                }
            }
        }
        Ok(problems)
    }

    pub(super) fn properties(&mut self, rule: Id, facts: &Facts<'a>) -> Outcome {
        let objects = self.kinds(facts).filter(|(_, kind)| matches!(kind, Kind::Properties { .. }));
        let objects: Vec<_> = objects.map(|(id, _)| id).collect();
        let (mut names, mut problems) = (BTreeSet::new(), Vec::new());
        let patterns = self.declared(rule).1;
        let is_open = patterns.is_empty() && self.child(rule, ADDITIONAL).is_absent();
        for &object in objects.iter().filter(|_| !is_open).chain([&rule]) {
            self.spend(self.rule(object).cost)?;
            names.extend(self.declared(object).0);
        }
        for name in names {
            let more = self.named(rule, name, facts)?;
            if self.collect(&mut problems, more) {
                return Ok(problems);
            }
        }
        for position in 0..=patterns.len() {
            let more = self.unnamed(rule, position, &objects)?;
            if self.collect(&mut problems, more) {
                break;
            }
        }
        Ok(problems)
    }

    fn named(&mut self, rule: Id, name: &str, facts: &Facts<'a>) -> Outcome {
        let written = self.writer_schemas(facts, name)?;
        let (certain, possible) = self.schemas(rule, name)?;
        // If the writer has the same patterns, each matches on both sides or on neither.
        let twin = facts.rules.iter().find(|id| !possible.is_empty() && self.declared(**id).1 == self.declared(rule).1);
        let twins = if let Some(twin) = twin { self.schemas(*twin, name)?.1 } else { vec![] };
        for (position, &schema) in possible.iter().chain(&certain).enumerate() {
            let is_certain = position >= possible.len();
            let schemas: Vec<_> = written.iter().chain(twins.get(position).filter(|_| !is_certain)).copied().collect();
            let problems = self.inside(schema, &schemas, ANY)?;
            let text = if problems.is_empty() {
                continue;
            } else if !is_certain {
                "cannot evaluate the reader's 'patternProperties' for"
            } else if self.rule(schema).kind == Kind::Type(0) {
                "the writer allows, but the reader forbids,"
            } else if written.iter().all(|id| id.is_absent()) {
                "the writer's open content model allows any value, but the reader restricts"
            } else {
                return Ok(problems);
            };
            return problem(rule, &format!("{text} the property '{name:.100}'"));
        }
        Ok(vec![])
    }

    /// Checks the properties that neither side names, for one pattern of the reader or, past the last, for all others.
    fn unnamed(&mut self, rule: Id, position: usize, objects: &[Id]) -> Outcome {
        let (names, patterns) = self.declared(rule);
        let (schema, pattern) = (self.child(rule, names.len() + position), patterns.get(position));
        if objects.is_empty() {
            return self.inside(schema, &[], ANY);
        }
        let mut problems = Vec::new();
        // The writer satisfies all of its rules, so one that is strict enough will do.
        for &object in objects {
            let (names, theirs) = self.declared(object);
            let sources: Vec<_> = if let Some(equal) = pattern.and_then(|own| theirs.binary_search(own).ok()) {
                vec![equal]
            } else {
                self.spend(self.rule(object).cost.saturating_mul(1 + pattern.map_or(0, String::len) / 64))?;
                let overlaps = |other: &String| match pattern {
                    Some(own) => !are_disjoint(own, other),
                    None => patterns.binary_search(other).is_err(),
                };
                (0..=theirs.len()).filter(|source| theirs.get(*source).is_none_or(overlaps)).collect()
            };
            problems.clear();
            for source in sources {
                let more = self.inside(schema, &[self.child(object, names.len() + source)], ANY)?;
                self.collect(&mut problems, more);
            }
            if problems.is_empty() {
                break;
            }
        }
        Ok(problems)
    }

    /// The schemas that the writer certainly applies to a property.
    pub(super) fn writer_schemas(&mut self, facts: &Facts, name: &str) -> Result<Vec<Id>, Limit> {
        self.spend(facts.rules.len() * (1 + name.len() / 64))?;
        let mut schemas = Vec::new();
        for (object, _) in self.kinds(facts).filter(|(_, kind)| matches!(kind, Kind::Properties { .. })) {
            schemas.extend(self.schemas(object, name)?.0);
        }
        Ok(schemas)
    }

    /// The schemas that apply to a property, and the schemas that may apply because a pattern cannot be evaluated.
    fn schemas(&mut self, object: Id, name: &str) -> Result<(Vec<Id>, Vec<Id>), Limit> {
        let (names, patterns) = self.declared(object);
        let (mut certain, mut possible) = (Vec::new(), Vec::new());
        certain
            .extend(names.binary_search_by(|own| own.as_str().cmp(name)).map(|position| self.child(object, position)));
        for (pattern, position) in patterns.iter().zip(names.len()..) {
            match self.matches(pattern, name)? {
                Some(true) => certain.push(self.child(object, position)),
                Some(false) => {}
                None => possible.push(self.child(object, position)),
            }
        }
        if certain.is_empty() {
            if possible.is_empty() { &mut certain } else { &mut possible }.push(self.child(object, ADDITIONAL));
        }
        Ok((certain, possible))
    }

    /// `None` if the pattern cannot be evaluated.
    pub(super) fn matches(&mut self, pattern: &'a str, text: &str) -> Result<Option<bool>, Limit> {
        let is_new = !self.state.patterns.contains_key(pattern);
        let regex = self.state.patterns.entry(pattern).or_insert_with(|| compile(pattern));
        // At worst, a search visits the whole automaton for each byte. A failed compilation may have been a huge one.
        let size = regex.as_ref().map(|regex| regex.memory_usage());
        let compilation = if is_new { size.map_or(100_000, |size| 2_000 + size / 8) } else { 0 };
        self.spend(compilation + 4 + pattern.len() / 64 + text.len().saturating_mul(size.unwrap_or(0)) / 1024)?;
        Ok(self.state.patterns.get(pattern).and_then(|regex| Some(regex.as_ref()?.is_match(text))))
    }

    /// The names and the patterns.
    fn declared(&self, object: Id) -> (&'a [String], &'a [String]) {
        if let Kind::Properties { names, patterns } = &self.rule(object).kind { (names, patterns) } else { (&[], &[]) }
    }
}
