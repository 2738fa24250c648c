//! When each keyword of the reader follows from the keywords of the writer.

use super::compare::{Comparison, Facts, Id, Limit, Outcome, problem};
use super::rule::Kind;
use super::value::{ANY, BOOLEAN, FRACTION, NULL, NUMBER, OBJECT, STRING, is_multiple, measure, type_names, type_of};
use crate::json::Json;

/// Values with their canonical texts.
type Values<'a> = Vec<(&'a str, &'a Json)>;

impl<'a> Comparison<'a> {
    pub(super) fn keyword(&mut self, rule: Id, facts: &Facts<'a>) -> Outcome {
        match &self.rule(rule).kind {
            Kind::All => self.all(rule, facts),
            Kind::Union { .. } => self.union(rule, facts),
            Kind::Not => self.not(rule, facts),
            Kind::If => self.condition(rule, facts),
            Kind::Properties { .. } => self.properties(rule, facts),
            Kind::PropertyNames => self.inside(self.child(rule, 0), &self.counterparts(rule, facts, 0), STRING),
            Kind::Dependency(name) => self.dependency(rule, name, facts),
            Kind::Required(names) => self.required(rule, names, facts),
            Kind::Items => self.items(rule, facts),
            Kind::LoneAdditionalItems => self.inside(self.child(rule, 0), &self.counterparts(rule, facts, 0), ANY),
            Kind::Contains { min, max } => self.contains(rule, *min, *max, facts),
            _ => self.assertion(rule, facts),
        }
    }

    fn all(&mut self, rule: Id, facts: &Facts<'a>) -> Outcome {
        let mut problems = Vec::new();
        for child in self.children(rule) {
            let more = self.check(child, facts)?;
            if self.collect(&mut problems, more) {
                break;
            }
        }
        Ok(problems)
    }

    fn union(&mut self, rule: Id, facts: &Facts<'a>) -> Outcome {
        // Different branches may accept the different values or types of the writer.
        let cases: Vec<_> = if let Some(values) = self.values(facts)?.filter(|values| values.len() > 1) {
            values
                .iter()
                .map(|(text, value)| Facts { value: Some(text), types: type_of(value), ..facts.clone() })
                .collect()
        } else {
            let problems = self.one_branch(rule, facts)?;
            if problems.is_empty() || facts.types.count_ones() == 1 {
                return Ok(problems);
            }
            (0..ANY.count_ones()).map(|bit| Facts { types: facts.types & 1 << bit, ..facts.clone() }).collect()
        };
        for case in &cases {
            let problems = self.check(rule, case)?;
            if !problems.is_empty() {
                return Ok(problems);
            }
        }
        Ok(vec![])
    }

    fn one_branch(&mut self, rule: Id, facts: &Facts<'a>) -> Outcome {
        let start = self.likely_branch(rule, facts)?;
        let mut problems = problem(rule, "no branch of the reader accepts one of the writer's alternatives")?;
        for position in (start..self.children(rule).len()).chain(0..start) {
            let reasons = self.trial(self.child(rule, position), facts)?;
            if reasons.is_empty() {
                self.state.last_match.insert(rule, position);
                return self.no_other_branch(rule, position, facts);
            }
            self.collect(&mut problems, reasons);
        }
        Ok(problems)
    }

    /// The branch with the writer's label, or else the last match. Trying it first keeps a wide union about linear.
    fn likely_branch(&mut self, rule: Id, facts: &Facts<'a>) -> Result<usize, Limit> {
        if !self.state.labels.contains_key(&rule) {
            for (position, branch) in self.children(rule).enumerate() {
                let label = self.facts(&[branch], ANY).and_then(|branch| self.label(&branch))?;
                let labels = self.state.labels.entry(rule).or_default();
                labels.entry(label).and_modify(|shared| *shared = None).or_insert(Some(position));
            }
        }
        let label = self.label(facts)?;
        let labelled = self.state.labels.get(&rule).and_then(|labels| labels.get(&label)?.as_ref());
        Ok(*labelled.or(self.state.last_match.get(&rule)).unwrap_or(&0))
    }

    /// What usually tells branches apart: a constant, the names of properties, and their constants.
    fn label(&mut self, facts: &Facts<'a>) -> Result<Vec<&'a str>, Limit> {
        let (mut label, mut schemas) = (Vec::from_iter(facts.value), facts.rules.to_vec());
        for (object, kind) in self.kinds(facts) {
            let Kind::Properties { names, .. } = kind else { continue };
            label.extend(names.iter().map(String::as_str));
            schemas.extend(self.children(object));
        }
        let nearby = self.facts(&schemas, ANY)?;
        for (_, kind) in self.kinds(&nearby) {
            if let Kind::Values(_, values) = kind
                && values.len() == 1
            {
                label.extend(values.keys().map(String::as_str));
            }
        }
        self.spend(label.iter().map(|text| text.len() / 64).sum())?;
        Ok(label)
    }

    fn not(&mut self, rule: Id, facts: &Facts<'a>) -> Outcome {
        let excluded = self.facts(&[self.child(rule, 0)], facts.types)?;
        let mut holds = excluded.types == 0;
        for other in self.counterparts(rule, facts, 0) {
            holds = holds || self.trial(other, &excluded)?.is_empty();
        }
        if holds {
            Ok(vec![])
        } else {
            problem(rule, "the reader excludes values that no 'not' of the writer excludes")
        }
    }

    fn condition(&mut self, rule: Id, facts: &Facts<'a>) -> Outcome {
        let mut alike = Vec::new();
        for (other, kind) in self.kinds(facts) {
            if *kind == Kind::If && self.same(self.child(rule, 0), self.child(other, 0))? {
                alike.push(other);
            }
        }
        let mut problems = Vec::new();
        for branch in [1, 2] {
            let schemas: Vec<_> = alike.iter().map(|other| self.child(*other, branch)).collect();
            let case = self.assume(facts, &schemas)?;
            let more = self.check(self.child(rule, branch), &case)?;
            self.collect(&mut problems, more);
        }
        if alike.is_empty() && !problems.is_empty() {
            return problem(
                rule,
                "cannot compare the reader's 'if', because the writer has none with the same condition",
            );
        }
        Ok(problems)
    }

    fn dependency(&mut self, rule: Id, name: &str, facts: &Facts<'a>) -> Outcome {
        self.spend(self.rule(rule).cost)?;
        let counterparts = self.counterparts(rule, facts, 0);
        if !counterparts.is_empty() {
            let case = self.facts(&counterparts, ANY)?;
            return self.check(self.child(rule, 0), &case);
        }
        // A new dependency is harmless if the writer forbids the property, or always satisfies the dependency.
        let property = self.writer_schemas(facts, name)?;
        let types = if self.facts(&property, ANY)?.types == 0 { 0 } else { OBJECT };
        self.check(self.child(rule, 0), &Facts { types, ..facts.clone() })
    }

    fn items(&mut self, rule: Id, facts: &Facts<'a>) -> Outcome {
        let lists = self.kinds(facts).filter(|(_, kind)| **kind == Kind::Items);
        let positions = lists.fold(self.children(rule).len(), |most, (other, _)| most.max(self.children(other).len()));
        let mut problems = Vec::new();
        for position in 0..positions {
            self.spend(facts.rules.len())?;
            let more = self.inside(self.child(rule, position), &self.counterparts(rule, facts, position), ANY)?;
            if self.collect(&mut problems, more) {
                break;
            }
        }
        Ok(problems)
    }

    fn contains(&mut self, rule: Id, min: u64, max: Option<u64>, facts: &Facts<'a>) -> Outcome {
        let (mut enough, mut few_enough) = (min == 0, max.is_none());
        for (other, kind) in self.kinds(facts) {
            let Kind::Contains { min: least, max: most } = *kind else { continue };
            let (own, theirs) = (self.child(rule, 0), self.child(other, 0));
            enough = enough || least >= min && self.inside(own, &[theirs], ANY)?.is_empty();
            few_enough = few_enough || most.is_some() && most <= max && self.same(own, theirs)?;
        }
        if enough && few_enough {
            Ok(vec![])
        } else {
            problem(rule, "no 'contains' of the writer is as strict as the reader's")
        }
    }

    /// A rule that needs no comparison of subschemas.
    fn assertion(&mut self, rule: Id, facts: &Facts<'a>) -> Outcome {
        let kind = &self.rule(rule).kind;
        let types = facts.types & kind.restricts();
        self.spend_on_numbers(rule, facts)?;
        let mut others = self.kinds(facts).map(|(_, other)| other);
        let follows = match kind {
            Kind::Bound(bound) => {
                bound.types != NUMBER && !bound.upper && bound.allows(&0.into())
                    || others.any(|other| matches!(other, Kind::Bound(other) if bound.follows_from(other)))
            }
            Kind::MultipleOf(divisor) => {
                types & FRACTION == 0 && is_multiple(&1.into(), divisor)
                    || others.any(|other| matches!(other, Kind::MultipleOf(other) if is_multiple(other, divisor)))
            }
            _ => false,
        };
        if follows {
            return Ok(vec![]);
        }
        let values = self.values(&Facts { types, ..facts.clone() })?;
        let text = match (kind, values) {
            (Kind::Opaque(_, name), _) => {
                format!("cannot compare '{name:.100}' unless the writer has it too, in an equal schema")
            }
            (Kind::Type(0), _) => "the reader allows no value here, but the writer does".into(),
            (Kind::Type(_), _) => format!("the writer allows types that the reader does not: {}", type_names(types)),
            (Kind::UniqueItems, _) => "the reader requires unique items, but the writer does not".into(),
            (_, Some(values)) => return self.accepts(rule, values),
            (Kind::Bound(bound), _) => {
                format!("the writer allows values beyond the reader's limit of {:.100}", bound.limit)
            }
            (Kind::MultipleOf(divisor), _) => {
                format!("the reader requires multiples of {divisor:.100}, but the writer does not")
            }
            (Kind::Pattern(_), _) => "the writer does not have the reader's pattern".into(),
            _ => "the reader lists the allowed values, but the writer does not".into(),
        };
        problem(rule, &text)
    }

    /// Counts the steps for comparing a rule's number with those of the writer. A number may have any length.
    pub(super) fn spend_on_numbers(&mut self, rule: Id, facts: &Facts<'a>) -> Result<(), Limit> {
        let has_number = |id: &&Id| matches!(self.rule(**id).kind, Kind::Bound(_) | Kind::MultipleOf(_));
        let own = if has_number(&&rule) { self.rule(rule).cost } else { return Ok(()) };
        let steps = facts.rules.iter().filter(has_number).map(|other| own + self.rule(*other).cost).sum();
        self.spend(steps)
    }

    fn accepts(&mut self, rule: Id, values: Values) -> Outcome {
        for (text, value) in values {
            if matches!(self.rule(rule).kind, Kind::Bound(_) | Kind::MultipleOf(_)) {
                self.spend(self.rule(rule).cost)?;
            }
            let is_accepted = match (&self.rule(rule).kind, value) {
                (Kind::Values(_, allowed), _) => allowed.contains_key(text),
                (Kind::Bound(bound), _) => bound.allows(&measure(value)),
                (Kind::MultipleOf(divisor), Json::Number(number)) => is_multiple(number, divisor),
                (Kind::Pattern(pattern), Json::String(text)) => match self.matches(pattern, text)? {
                    Some(is_match) => is_match,
                    None => return problem(rule, "cannot evaluate the reader's pattern"),
                },
                _ => false,
            };
            if !is_accepted {
                return problem(rule, &format!("the writer allows {text:.100}, but the reader does not"));
            }
        }
        Ok(vec![])
    }

    /// All values that the writer may write, if it lists them.
    pub(super) fn values(&mut self, facts: &Facts<'a>) -> Result<Option<Values<'a>>, Limit> {
        let constants = [("null", &Json::Null), ("false", &Json::Bool(false)), ("true", &Json::Bool(true))];
        let mut values = (facts.types & !(NULL | BOOLEAN) == 0).then(|| constants.to_vec());
        for (other, kind) in self.kinds(facts) {
            let Kind::Values(_, listed) = kind else { continue };
            self.spend(if facts.value.is_some() { 1 } else { self.rule(other).cost })?;
            let values = values.get_or_insert_with(|| match facts.value {
                Some(text) => listed.get(text).map(|value| (text, value)).into_iter().collect(),
                None => listed.iter().map(|(text, value)| (text.as_str(), value)).collect(),
            });
            values.retain(|(text, _)| listed.contains_key(*text));
        }
        if let Some(values) = &mut values {
            values.retain(|(text, value)| {
                type_of(value) & facts.types != 0 && facts.value.is_none_or(|only| only == *text)
            });
        }
        Ok(values)
    }

    /// One child of each rule of the writer that has the same kind as `rule`.
    fn counterparts(&self, rule: Id, facts: &Facts, position: usize) -> Vec<Id> {
        let alike = self.kinds(facts).filter(|(_, kind)| **kind == self.rule(rule).kind);
        alike.map(|(other, _)| self.child(other, position)).collect()
    }
}
