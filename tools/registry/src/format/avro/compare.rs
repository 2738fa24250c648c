//! Whether a reader's Avro schema can read all data of a writer's.
//!
//! A pair of types is compatible until something shows that it is not, which settles recursive types. When a pair fails,
//! so do the pairs that need it, except that a reader's union tries its next branch. A second pass follows the failed
//! pairs from the root, and collects the messages. These use the names of Java's `SchemaIncompatibilityType`.

use std::collections::{BTreeMap, BTreeSet};
use std::{iter, mem};

use super::defaults::Defaults;
use super::{Field, Id, Kind, PRIMITIVES, Schema, Type, split};
use crate::json::Json;

/// A step is about one type, field, alias or symbol. Without a limit, two schemas could cost the product of their sizes.
const MAX_STEPS: usize = 1_000_000;
const MAX_MESSAGES: usize = 100;
/// Messages show the last characters of a longer path.
const MAX_PATH: usize = 200;

/// A type of the reader and a type of the writer.
type Pair = (Id, Id);

/// What a pair needs in order to be compatible.
#[derive(Default)]
struct Needs<'a> {
    /// The pairs inside it, each with its segment of the path.
    pairs: Vec<(&'a str, Pair)>,
    problems: Vec<String>,
}

#[derive(Default)]
struct State {
    failed: bool,
    needed_by: Vec<Pair>,
    /// How many branches of the reader's union have failed.
    attempts: usize,
}

/// The ways to find a branch of a union.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Key<'a> {
    Label(&'a str),
    /// An alias of the branch, or a primitive type that is promoted to it.
    AlsoReads(&'a str),
    ShortName(&'a str),
}

struct Comparison<'a> {
    reader: &'a Schema,
    writer: &'a Schema,
    states: BTreeMap<Pair, State>,
    unions: BTreeMap<Id, BTreeMap<Key<'a>, Vec<Id>>>,
    steps: usize,
}

pub(super) fn compare(reader: &Schema, writer: &Schema) -> Result<Vec<String>, String> {
    let mut comparison = Comparison { reader, writer, states: BTreeMap::new(), unions: BTreeMap::new(), steps: 0 };
    comparison.decide((reader.root, writer.root))?;
    Ok(comparison.explain((reader.root, writer.root)))
}

impl<'a> Comparison<'a> {
    fn decide(&mut self, root: Pair) -> Result<(), String> {
        self.states.insert(root, State::default());
        // A pair is `blocked` when a pair that it needs has failed.
        let (mut pending, mut blocked) = (vec![(root, 0)], Vec::new());
        while let Some((pair, attempt)) = pending.pop() {
            let needs = self.needs(pair, attempt);
            self.steps += 1 + needs.pairs.len() + needs.problems.len();
            if self.steps > MAX_STEPS {
                return Err(format!("the schemas are too complex to compare: it takes more than {MAX_STEPS} steps"));
            }
            for (_, inner) in needs.pairs {
                let state = self.states.entry(inner).or_insert_with(|| {
                    pending.push((inner, 0));
                    State::default()
                });
                if state.failed { blocked.push(pair) } else { state.needed_by.push(pair) }
            }
            if !needs.problems.is_empty() {
                blocked.extend(self.fail(pair));
            }
            while let Some(pair) = blocked.pop() {
                if self.is_choice(pair) {
                    let state = self.states.entry(pair).or_default();
                    state.attempts += 1;
                    pending.push((pair, state.attempts));
                } else {
                    blocked.extend(self.fail(pair));
                }
            }
        }
        Ok(())
    }

    /// Returns the pairs that relied on this one.
    fn fail(&mut self, pair: Pair) -> Vec<Pair> {
        let state = self.states.entry(pair).or_default();
        state.failed = true;
        mem::take(&mut state.needed_by)
    }

    fn explain(&mut self, root: Pair) -> Vec<String> {
        let (mut messages, mut seen, mut stack) = (Vec::new(), BTreeSet::new(), vec![(String::new(), root)]);
        while let Some((path, pair)) = stack.pop() {
            if !self.states.get(&pair).is_some_and(|state| state.failed) || !seen.insert(pair) {
                continue;
            }
            let mut needs = self.needs(pair, 0);
            if self.is_choice(pair) {
                needs.problems = vec![missing_branch(self.writer.get(pair.1))];
            }
            for problem in needs.problems {
                if messages.len() == MAX_MESSAGES {
                    messages.push(format!("only the first {MAX_MESSAGES} incompatibilities are shown"));
                    return messages;
                }
                messages.push(format!("at {}: {problem}", if path.is_empty() { "/" } else { &path }));
            }
            stack.extend(needs.pairs.into_iter().rev().map(|(segment, inner)| (join(&path, segment), inner)));
        }
        messages
    }

    /// Whether it is enough that one branch of the reader's type reads the writer's.
    fn is_choice(&self, (reader, writer): Pair) -> bool {
        matches!(self.reader.get(reader).kind, Kind::Union(_))
            && !matches!(self.writer.get(writer).kind, Kind::Union(_))
    }

    fn needs(&mut self, pair: Pair, attempt: usize) -> Needs<'a> {
        let (reader, writer) = (self.reader.get(pair.0), self.writer.get(pair.1));
        let mut needs = Needs::default();
        if reader.kind.name() == writer.kind.name()
            && split(&reader.name).1 != split(&writer.name).1
            && !reader.aliases.set.contains(&writer.name)
        {
            let (own, other) = (describe(reader), &writer.name);
            needs.problems.push(format!("the reader's {own} has no alias for the writer's '{other}' (NAME_MISMATCH)"));
        }
        match (&reader.kind, &writer.kind) {
            (_, Kind::Union(branches)) => needs.pairs.extend(branches.iter().map(|&id| ("", (pair.0, id)))),
            (Kind::Union(branches), _) => match self.candidate(pair.0, branches, writer, attempt) {
                Some(id) => needs.pairs.push(("", (id, pair.1))),
                None => needs.problems.push(missing_branch(writer)),
            },
            (Kind::Primitive(own), Kind::Primitive(other)) if own == other || promotes(other, own) => {}
            (Kind::Array(own), Kind::Array(other)) => needs.pairs.push(("items", (*own, *other))),
            (Kind::Map(own), Kind::Map(other)) => needs.pairs.push(("values", (*own, *other))),
            (Kind::Fixed(own), Kind::Fixed(other)) if own == other => {}
            (Kind::Fixed(own), Kind::Fixed(other)) => {
                needs.problems.push(format!("the reader's size is {own}, the writer's {other} (FIXED_SIZE_MISMATCH)"));
            }
            (Kind::Enum { default: Some(_), .. }, Kind::Enum { .. }) => {}
            (Kind::Enum { symbols: own, .. }, Kind::Enum { symbols: other, .. }) => {
                self.steps += other.list.len();
                let missing = other.list.iter().filter(|&symbol| !own.set.contains(symbol));
                needs.problems.extend(missing.map(|symbol| {
                    format!(
                        "the reader's enum has no default, and lacks the writer's '{symbol}' (MISSING_ENUM_SYMBOLS)"
                    )
                }));
            }
            (Kind::Record { fields: own, .. }, Kind::Record { fields: other, positions, .. }) => {
                for Field { name, aliases, default, type_id, .. } in own {
                    self.steps += 1 + aliases.list.len();
                    let names = iter::once(name).chain(&aliases.list);
                    let mut written = names.filter_map(|name| other.get(*positions.get(name)?));
                    match (written.next(), written.next()) {
                        (Some(field), None) => needs.pairs.push((name, (*type_id, field.type_id))),
                        // Java throws an exception, even if the alias only repeats the field's name.
                        (Some(a), Some(b)) => needs.problems.push(format!(
                            "with its aliases, the reader's field '{name}' matches the writer twice: '{}' and '{}'",
                            a.name, b.name
                        )),
                        (None, _) => {
                            let problem = match default {
                                Some(default) if self.fits(*type_id, default) => continue,
                                Some(_) => "a default of another type",
                                None => "no default",
                            };
                            needs.problems.push(format!(
                                "the reader's field '{name}' has {problem}, and the writer lacks it \
                                 (READER_FIELD_MISSING_DEFAULT_VALUE)"
                            ));
                        }
                    }
                }
            }
            _ => {
                let (own, other) = (describe(reader), describe(writer));
                needs.problems.push(format!("the reader's {own} cannot read the writer's {other} (TYPE_MISMATCH)"));
            }
        }
        needs
    }

    /// Whether a default of the reader is a value of its type. The second pass has its own steps for this.
    fn fits(&mut self, type_id: Id, default: &Json) -> bool {
        let before = (2 * MAX_STEPS).saturating_sub(self.steps);
        let mut defaults = Defaults { schema: self.reader, steps_left: before };
        let fits = defaults.fits(type_id, default, 0);
        self.steps += before - defaults.steps_left;
        fits
    }

    /// A branch of the reader's union that may read the writer's type. The first attempt gets the likeliest one.
    fn candidate(&mut self, union: Id, branches: &[Id], writer: &'a Type, attempt: usize) -> Option<Id> {
        let index = self.unions.entry(union).or_insert_with(|| {
            let mut index = BTreeMap::<_, Vec<_>>::new();
            for &id in branches {
                let branch = self.reader.get(id);
                self.steps += 1 + branch.aliases.list.len();
                let promoted = PRIMITIVES.into_iter().filter(|from| promotes(from, branch.label()));
                let others = promoted.chain(branch.aliases.list.iter().map(String::as_str)).map(Key::AlsoReads);
                for key in others.chain([Key::Label(branch.label()), Key::ShortName(split(branch.label()).1)]) {
                    index.entry(key).or_default().push(id);
                }
            }
            index
        });
        let label = writer.label();
        let keys = [Key::Label(label), Key::AlsoReads(label), Key::ShortName(split(label).1)];
        let [best, good, other] = keys.map(|key| index.get(&key).map(Vec::as_slice).unwrap_or_default());
        best.iter().chain(good).chain(other).nth(attempt).copied()
    }
}

fn promotes(from: &str, to: &str) -> bool {
    match from {
        "int" => matches!(to, "long" | "float" | "double"),
        "long" => matches!(to, "float" | "double"),
        "float" => to == "double",
        "string" => to == "bytes",
        "bytes" => to == "string",
        _ => false,
    }
}

fn missing_branch(writer: &Type) -> String {
    format!("no branch of the reader's union can read the writer's {} (MISSING_UNION_BRANCH)", describe(writer))
}

fn describe(own: &Type) -> String {
    if own.name.is_empty() { own.kind.name().to_owned() } else { format!("{} '{}'", own.kind.name(), own.name) }
}

fn join(path: &str, segment: &str) -> String {
    let path = if segment.is_empty() { path.to_owned() } else { format!("{path}/{segment}") };
    match path.len().checked_sub(MAX_PATH).and_then(|cut| (cut..path.len()).find_map(|start| path.get(start..))) {
        Some(end) => format!("…{end}"),
        None => path,
    }
}
