//! Lists the ways to start an application: without any choice, and with each of its profiles.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::iter::Peekable;
use std::rc::Rc;
use std::sync::Arc;

use super::environment::{Environment, Ledger};
use super::files::{Family, Part};
use super::{KAFKA, STREAM, order};
use crate::found::Found;
use crate::settings::Entry;
use crate::values::{is_known, placeholders};

/// The most profiles of one expression whose combinations are tried.
const MAX_COMBINED: usize = 8;
/// The profiles that are not for production.
const DEVELOPMENT: [&str; 4] = ["dev", "development", "local", "test"];
/// How deeply an expression may nest.
const MAX_DEPTH: usize = 32;

/// One way to start an application.
pub(super) struct Run<'a> {
    /// The chosen profiles that change something. They may activate others.
    pub(super) profiles: Vec<String>,
    /// The active parts, in order of precedence.
    pub(super) parts: Vec<&'a Part>,
    pub(super) environment: Environment<'a>,
    /// Whether the files suggest that nobody starts it this way. It then counts only for lines that no other run has.
    pub(super) is_doubtful: bool,
    /// The files that override those which the user asked about.
    pub(super) siblings: HashSet<Arc<str>>,
}

impl Run<'_> {
    pub(super) fn is_for_development(&self) -> bool {
        !self.profiles.is_empty() && self.profiles.iter().all(|name| DEVELOPMENT.contains(&name.as_str()))
    }
}

struct Profiles<'a> {
    family: &'a Family,
    ledger: &'a Ledger,
    /// The parts that need no profile.
    base: Environment<'a>,
    /// The profiles that are always active.
    included: Vec<String>,
}

pub(super) fn runs<'a>(family: &'a Family, ledger: &'a Ledger, found: &mut Found) -> Vec<Run<'a>> {
    let is_base = |part: &Part| part.position.conditions.is_empty();
    let unconditional = order::sorted(&family.parts, &HashMap::new(), &is_base, &is_base);
    let layers: Vec<_> = unconditional.iter().map(|part| part.layer.clone()).collect();
    let base = Environment::new(layers, ledger);
    let profiles = Profiles { family, ledger, included: base.lists("spring.profiles.include", usize::MAX), base };
    let mut chosen = profiles.base.list("spring.profiles.active");
    // A placeholder, or a property of Maven or Gradle, shows that a profile is chosen, but not which one.
    let is_chosen_elsewhere = chosen.extract_if(.., |name| !is_known(name)).count() > 0;
    let first = profiles.expanded(&chosen);

    let named = family.parts.iter().flat_map(names).map(str::to_owned);
    let groups = profiles.base.below("spring.profiles.group");
    let known: BTreeSet<String> = named.chain(groups.iter().filter_map(|group| group.rest.first().cloned())).collect();
    let has_only_development = known.iter().all(|name| DEVELOPMENT.contains(&name.as_str()));
    let known = known.into_iter().take_while(|_| !ledger.is_spent());
    let mut others: Vec<_> = known.map(|name| (profiles.expanded(std::slice::from_ref(&name)), name)).collect();
    // A profile that another one activates is judged together with that one.
    others.sort_by_key(|(active, _)| std::cmp::Reverse(active.len()));
    let (mut runs, mut covered) = (vec![profiles.run(&chosen, &first)], HashSet::<String>::from_iter(first));
    for (active, name) in others.into_iter().take_while(|_| !ledger.is_spent()) {
        if !covered.contains(&name) {
            runs.push(profiles.run(&[name], &active));
            covered.extend(active);
        }
    }

    // A part may need several profiles at once.
    let address = |part: &Part| Rc::as_ptr(&part.layer);
    let mut reached: HashSet<_> = runs.iter().flat_map(|run| &run.parts).map(|part| address(part)).collect();
    for part in family.parts.iter().take_while(|_| !ledger.is_spent()) {
        if reached.contains(&address(part)) {
            continue;
        } else if let Some((chosen, active)) = profiles.activating(part) {
            runs.push(profiles.run(&chosen, &active));
            reached.extend(runs.iter().last().into_iter().flat_map(|run| &run.parts).map(|part| address(part)));
        } else if let Some(place) = part.layer.properties.first().and_then(|first| first.entry.place())
            && part.layer.is_relevant
        {
            found.unread(place, "No profiles were found that activate this part of the file.");
        }
    }

    runs[0].siblings.clear();
    let lacks_brokers = !names_brokers(&runs[0].environment) && runs.iter().any(|run| names_brokers(&run.environment));
    if runs.len() > 1 && runs[0].profiles.is_empty() {
        let base = &runs[0].environment;
        let lacks_value =
            |prefix| base.below(prefix).iter().any(|one| needs_a_profile(&one.property.entry, family, base));
        if is_chosen_elsewhere || lacks_brokers || lacks_value(KAFKA) || lacks_value(STREAM) {
            runs[0].is_doubtful = true;
            runs.rotate_left(1);
        }
    } else if has_only_development && !runs[0].profiles.is_empty() {
        // Production chooses another profile, and then has only the base.
        let base = profiles.run(&[], &[]);
        runs.push(Run { is_doubtful: base.is_doubtful || !names_brokers(&base.environment), ..base });
    }
    runs.retain(|run| run.parts.iter().any(|part| part.file.is_listed && part.missing.is_none()));
    runs
}

/// Whether a value refers to a property that only profiles define. A variable could still come from outside.
pub(super) fn needs_a_profile(entry: &Entry, family: &Family, environment: &Environment) -> bool {
    placeholders::whole(&entry.value).is_some_and(|(name, default)| {
        name.contains(char::is_lowercase)
            && default.is_none()
            && !environment.is_spent()
            && environment.text(name).is_none()
            && family.all_parts(environment.ledger).text(name).is_some()
    })
}

fn names_brokers(environment: &Environment) -> bool {
    let of_boot = ["", ".producer", ".consumer", ".streams"].map(|role| format!("{KAFKA}{role}.bootstrap-servers"));
    let of_binder = ["kafka.binder.brokers", "kafka.streams.binder.brokers", "binders"];
    of_boot.into_iter().chain(of_binder.map(|key| format!("{STREAM}.{key}"))).any(|key| environment.has(&key))
}

impl<'a> Profiles<'a> {
    /// All profiles that are active if these are chosen, in order of precedence. See Spring Boot's `Profiles`.
    fn expanded(&self, chosen: &[String]) -> Vec<String> {
        let mut waiting = [&self.included, chosen].concat();
        if waiting.is_empty() {
            waiting = self.base.list("spring.profiles.default");
            waiting.extend(waiting.is_empty().then(|| "default".to_owned()));
        }
        waiting.reverse();
        let (mut active, mut seen) = (Vec::new(), HashSet::new());
        while let Some(name) = waiting.pop().filter(|_| !self.ledger.is_spent()) {
            if !seen.insert(name.clone()) {
                continue;
            }
            // Before Spring Boot 2.4, a profile could include others, which then overrode it.
            self.ledger.spend(self.family.parts.len());
            let own = self.family.parts.iter().filter(|part| {
                !part.position.conditions.is_empty() && part.position.conditions.iter().all(|any| any.contains(&name))
            });
            let own = Environment::new(own.map(|part| part.layer.clone()).collect(), self.ledger);
            let members = self.base.list(&format!("spring.profiles.group[{name}]"));
            waiting.extend(members.into_iter().chain(own.list("spring.profiles.include")).rev());
            active.push(name);
        }
        active
    }

    fn run(&self, chosen: &[String], active: &[String]) -> Run<'a> {
        let ranks: HashMap<&str, usize> = active.iter().map(String::as_str).zip(0..).collect();
        let is_active = |part: &Part| self.is_active(part, &|name| ranks.contains_key(name));
        let is_default = |part: &Part| {
            let (of_client, own) = part.position.conditions.split_at(part.position.client_conditions);
            self.hold(of_client, &|name| ranks.contains_key(name))
                && self.hold(own, &|name| name == "default")
                && self.hold(own, &|name| name == "default" || ranks.contains_key(name))
        };
        let parts = order::sorted(&self.family.parts, &ranks, &is_active, &is_default);
        let asked: HashSet<&str> = parts.iter().flat_map(|part| names(part)).collect();
        let above = parts.iter().rev().take_while(|part| !part.file.is_listed);
        let siblings = above.filter(|part| !part.position.conditions.is_empty() && part.layer.is_relevant);
        let changes_something =
            |name: &&String| asked.contains(name.as_str()) || self.base.has(&format!("spring.profiles.group[{name}]"));
        Run {
            profiles: chosen.iter().filter(changes_something).cloned().collect(),
            environment: Environment::new(parts.iter().map(|part| part.layer.clone()).collect(), self.ledger),
            is_doubtful: self.family.is_shared,
            siblings: siblings.map(|part| part.file.place.file.clone()).collect(),
            parts,
        }
    }

    fn is_active(&self, part: &Part, is_on: &dyn Fn(&str) -> bool) -> bool {
        self.hold(&part.position.conditions, is_on)
    }

    fn hold(&self, conditions: &[Rc<[String]>], is_on: &dyn Fn(&str) -> bool) -> bool {
        let holds = |expression: &String| {
            self.ledger.spend(expression.len());
            let mut rest = tokens(expression).peekable();
            evaluate(&mut rest, is_on, 0) == Some(true) && rest.next().is_none()
        };
        self.ledger.spend(1);
        conditions.iter().all(|any| any.iter().any(holds))
    }

    /// A choice of profiles with which a part is active, and all profiles that are active then.
    fn activating(&self, part: &Part) -> Option<(Vec<String>, Vec<String>)> {
        let mut seen = HashSet::new();
        let names: Vec<&str> = names(part).filter(|name| seen.insert(*name)).take(MAX_COMBINED).collect();
        let subset = |bits: usize| {
            let chosen = names.iter().enumerate().filter(|(nth, _)| bits >> nth & 1 == 1);
            let chosen: Vec<String> = chosen.map(|(_, name)| (*name).to_owned()).collect();
            let active = self.expanded(&chosen);
            (chosen, active)
        };
        let mut subsets = (0..1 << names.len()).take_while(|_| !self.ledger.is_spent()).map(subset);
        subsets.find(|(_, active)| self.is_active(part, &|name| active.iter().any(|own| own == name)))
    }
}

const OPERATORS: [char; 5] = ['(', ')', '&', '|', '!'];

/// The profiles that the conditions of a part mention.
fn names(part: &Part) -> impl Iterator<Item = &str> {
    let expressions = part.position.conditions.iter().flat_map(|any| any.iter());
    expressions.flat_map(|expression| tokens(expression)).filter(|token| !token.starts_with(OPERATORS))
}

fn tokens(expression: &str) -> impl Iterator<Item = &str> {
    let pieces = expression.split_inclusive(OPERATORS);
    let pairs = pieces.flat_map(|piece| <[&str; 2]>::from(piece.split_at(piece.trim_end_matches(OPERATORS).len())));
    pairs.map(str::trim).filter(|token| !token.is_empty())
}

/// Evaluates an expression of Spring's `ProfilesParser`, such as `prod & !(eu | us)`. `None` if it is malformed.
fn evaluate<'a>(
    tokens: &mut Peekable<impl Iterator<Item = &'a str>>,
    is_on: &dyn Fn(&str) -> bool,
    depth: usize,
) -> Option<bool> {
    let (mut result, mut operator) = (false, "|");
    loop {
        let is_negated = std::iter::from_fn(|| tokens.next_if_eq(&"!")).count() % 2 == 1;
        let operand = match tokens.next()? {
            "(" if depth < MAX_DEPTH => evaluate(tokens, is_on, depth + 1).filter(|_| tokens.next() == Some(")"))?,
            token if token.starts_with(OPERATORS) => return None,
            name => is_on(name),
        } != is_negated;
        result = if operator == "&" { result && operand } else { result || operand };
        let Some(next) = tokens.next_if(|token| ["&", "|"].contains(token)) else { return Some(result) };
        operator = next;
    }
}
