//! Lists the bindings of Spring Cloud Stream, and decides the direction and the binder of each.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::rc::Rc;

use super::boot::Role;
use super::environment::{Environment, Match, letters};
use super::{Context, KAFKA, STREAM};
use crate::place::Place;
use crate::values::is_known;

/// The prefixes of the Kafka binder's properties, and of the Kafka Streams binder's.
pub(super) const PLAIN: &str = "spring.cloud.stream.kafka";
pub(super) const STREAMS: &str = "spring.cloud.stream.kafka.streams";

/// Words in the names, types and prefixes of binders for other message brokers.
const OTHER_BINDERS: [&str; 12] = [
    "rabbit",
    "rocketmq",
    "pubsub",
    "gcp",
    "kinesis",
    "sqs",
    "solace",
    "pulsar",
    "servicebus",
    "eventhubs",
    "nats",
    "jms",
];
/// In a variable, one of these words ends the name of a binding or a binder.
const FIELDS: [&str; 9] =
    ["destination", "group", "binder", "producer", "consumer", "content", "contenttype", "type", "environment"];

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Type {
    Kafka,
    Streams,
    /// The application has both of Kafka's binders, and only its code shows which one a binding uses.
    KafkaOrStreams,
    Other,
    Unknown,
}

/// The properties that one binder sees (`DefaultBinderFactory`).
pub(super) struct Binder<'a> {
    pub(super) name: Option<String>,
    pub(super) environment: Environment<'a>,
    /// What a key must start with to reach this binder.
    pub(super) prefix: String,
    /// The type that its declaration or its name shows.
    kind: Option<Type>,
}

pub(super) struct Binding<'a> {
    pub(super) name: String,
    pub(super) place: Place,
    pub(super) role: Role,
    /// The function that it belongs to, if its name shows one.
    pub(super) function: Option<String>,
    pub(super) binder: Rc<Binder<'a>>,
    pub(super) kind: Type,
}

/// A property of a binding, such as its `group`.
pub(super) fn property(environment: &Environment, binding: &str, key: &str) -> Option<String> {
    let own = environment.text(&format!("{STREAM}.bindings[{binding}].{key}"));
    own.or_else(|| environment.text(&format!("{STREAM}.default.{key}")))
}

/// The keys of a map, each with its first line, by their letters.
fn keys(environment: &Environment, maps: &[String]) -> BTreeMap<String, (String, Place)> {
    let mut all = BTreeMap::new();
    for Match { property, rest, .. } in maps.iter().flat_map(|map| environment.below(map)) {
        let field = rest.iter().skip(1).position(|word| FIELDS.contains(&word.as_str()));
        let length = if property.is_variable { 1 + field.unwrap_or(0) } else { 1 };
        if let Some(place) = property.entry.place().filter(|_| length < rest.len()) {
            let name = rest[..length].join("-");
            all.entry(letters(&name)).or_insert((name, place.clone()));
        }
    }
    all
}

/// The letters of the bindings' names.
pub(super) fn names(environment: &Environment) -> Vec<String> {
    keys(environment, &[format!("{STREAM}.bindings")]).into_keys().collect()
}

/// The message broker that the properties show.
pub(super) fn evidence(environment: &Environment) -> Option<Type> {
    let has_other = || OTHER_BINDERS.iter().any(|name| environment.has(&format!("{STREAM}.{name}")));
    match () {
        _ if environment.has(PLAIN) => Some(Type::Kafka),
        _ if has_other() => Some(Type::Other),
        _ if environment.has(KAFKA) => Some(Type::Kafka),
        _ if ["spring.rabbitmq", "spring.pulsar", "solace"].iter().any(|key| environment.has(key)) => Some(Type::Other),
        _ => None,
    }
}

fn type_of(name: &str) -> Option<Type> {
    let name = name.to_lowercase();
    match &*name {
        "kstream" | "ktable" | "globalktable" => Some(Type::Streams),
        _ if name.contains("kafka") => Some(Type::Kafka),
        _ => OTHER_BINDERS.iter().any(|other| name.contains(other)).then_some(Type::Other),
    }
}

/// The binders of an application.
pub(super) struct Binders<'a> {
    environment: &'a Environment<'a>,
    /// By the letters of their names. The empty name stands for the binder that is not declared.
    all: BTreeMap<String, Rc<Binder<'a>>>,
    default: Option<String>,
}

impl<'a> Binders<'a> {
    pub(super) fn of(environment: &'a Environment<'a>) -> Self {
        let mut binders = Binders { environment, all: BTreeMap::new(), default: None };
        let mut candidates = Vec::new();
        for (name, _) in keys(environment, &[format!("{STREAM}.binders")]).into_values() {
            let is_candidate = !environment.is(&format!("{STREAM}.binders[{name}].default-candidate"), false);
            if binders.named(Some(&name)).kind != Some(Type::Streams) && is_candidate {
                candidates.push(name);
            }
        }
        let only = candidates.pop().filter(|_| candidates.is_empty());
        binders.default = environment.text(&format!("{STREAM}.default-binder")).or(only);
        binders
    }

    fn named(&mut self, name: Option<&str>) -> Rc<Binder<'a>> {
        let outer = self.environment;
        let new = || {
            let Some(name) = name.filter(|_| !outer.is_spent()) else {
                return Binder { name: None, environment: outer.clone(), prefix: String::new(), kind: None };
            };
            let key = |field: &str| format!("{STREAM}.binders[{name}].{field}");
            let inherits = !outer.is(&key("inherit-environment"), false);
            let declared = outer.text(&key("type")).filter(|kind| is_known(kind));
            Binder {
                name: Some(name.to_owned()),
                environment: outer.nested(&key("environment"), inherits),
                prefix: if inherits { String::new() } else { format!("{STREAM}.binders.{name}.environment.") },
                kind: declared.map(|kind| type_of(&kind).unwrap_or(Type::Other)).or_else(|| type_of(name)),
            }
        };
        self.all.entry(letters(name.unwrap_or_default())).or_insert_with(|| Rc::new(new())).clone()
    }

    /// The binders that are declared or used. If there are none, the one that the application has by default.
    pub(super) fn all(&mut self, context: &Context) -> Vec<(Rc<Binder<'a>>, Type)> {
        if self.all.is_empty() {
            self.named(self.default.clone().as_deref());
        }
        self.all.values().map(|binder| (binder.clone(), binder.kind(context))).collect()
    }

    pub(super) fn bindings(&mut self, context: &Context) -> Vec<Binding<'a>> {
        let environment = self.environment;
        let mut names = keys(environment, &[STREAM, PLAIN, STREAMS].map(|prefix| format!("{prefix}.bindings")));
        let mut known = declared_directions(environment, &mut names);
        let has_functions = !known.is_empty()
            || names.values().any(|(name, _)| functional(name).is_some())
            || environment.has("spring.cloud.function.definition");
        let mut bindings = Vec::new();
        for (key, (name, place)) in names.into_iter().take_while(|_| !environment.is_spent()) {
            let (function, role) = known.remove(&key).or_else(|| functional(&name)).unzip();
            let role = role.unwrap_or_else(|| direction(environment, &name, has_functions));
            let own = property(environment, &name, "binder");
            let binder = self.named(own.as_ref().or(self.default.as_ref()).cloned().as_deref());
            // The default binder applies to channels, and not to a `KStream`.
            let kind = match binder.kind(context) {
                Type::Kafka if own.is_none() || binder.kind.is_none() => Type::KafkaOrStreams,
                kind => kind,
            };
            bindings.push(Binding { name, place, role, function, binder, kind });
        }
        choose_between_kafkas_binders(&mut bindings, environment, context, has_functions);
        bindings
    }
}

impl Binder<'_> {
    fn kind(&self, context: &Context) -> Type {
        let built = context.build.binders;
        self.kind.unwrap_or_else(|| match (built.kafka || built.streams, built.other) {
            (true, false) => Type::Kafka,
            (false, true) if !self.environment.has(PLAIN) => Type::Other,
            _ => evidence(&self.environment).unwrap_or(Type::Unknown),
        })
    }
}

/// The function and the direction in a name such as `enrich-out-0`.
fn functional(name: &str) -> Option<(String, Role)> {
    let (rest, _) = name.rsplit_once('-').filter(|(_, index)| index.parse::<u32>().is_ok())?;
    let of = |suffix, role| Some((rest.strip_suffix(suffix)?.to_owned(), role));
    of("-out", Role::Producer).or_else(|| of("-in", Role::Consumer))
}

/// The bindings that rename those of functions, and those that are declared without a function. Adds them to `names`.
fn declared_directions(
    environment: &Environment,
    names: &mut BTreeMap<String, (String, Place)>,
) -> HashMap<String, (String, Role)> {
    let mut declared = Vec::new();
    for Match { property, rest, .. } in environment.below(&format!("{STREAM}.function.bindings")) {
        let original = rest.join("-");
        let alias = environment.text(&format!("{STREAM}.function.bindings[{original}]"));
        declared.extend(alias.zip(functional(&original)).zip(property.entry.place()));
    }
    for (key, role) in
        [("output-bindings", Role::Producer), ("source", Role::Producer), ("input-bindings", Role::Consumer)]
    {
        let (key, suffix) = (format!("{STREAM}.{key}"), if role == Role::Producer { "out0" } else { "in0" });
        let place = environment.place(&key);
        for name in environment.list(&key).iter().flat_map(|list| list.split(';')).map(str::trim) {
            if !names.contains_key(&(letters(name) + suffix)) {
                declared.extend(place.map(|place| ((name.to_owned(), (name.to_owned(), role)), place)));
            }
        }
    }
    let add = |((name, meaning), place): ((String, _), &Place)| {
        names.entry(letters(&name)).or_insert((name.clone(), place.clone()));
        (letters(&name), meaning)
    };
    declared.into_iter().map(add).collect()
}

/// The direction of a binding with a free name. Without any sign of a consumer, `StreamBridge` may write to it.
fn direction(environment: &Environment, name: &str, has_functions: bool) -> Role {
    let spaced = name.chars().flat_map(|c| [c.is_uppercase().then_some(' '), Some(c)]).flatten().collect::<String>();
    let spaced = if name.contains(char::is_lowercase) { spaced } else { name.to_owned() }.to_lowercase();
    let words: Vec<&str> = spaced.split(|c: char| !c.is_alphabetic()).collect();
    let says = |hints: &[&str]| words.iter().any(|word| hints.contains(word));
    let has = |key| {
        [STREAM, PLAIN, STREAMS].iter().any(|prefix| environment.has(&format!("{prefix}.bindings[{name}].{key}")))
    };
    match () {
        _ if says(&["output", "outbound", "outgoing"]) => Role::Producer,
        _ if says(&["input", "inbound", "incoming"]) => Role::Consumer,
        _ if has("producer") || says(&["out", "producer", "publisher"]) => Role::Producer,
        _ if has("group") || has("consumer") => Role::Consumer,
        // With functions, every input has a function's name or is declared.
        _ if !has_functions && says(&["in", "consumer", "listener", "subscriber", "sink"]) => Role::Consumer,
        _ => Role::Producer,
    }
}

/// Spring chooses by the type of a function's argument, of which the properties show only signs.
fn choose_between_kafkas_binders(
    bindings: &mut [Binding],
    environment: &Environment,
    context: &Context,
    has_functions: bool,
) {
    let built = context.build.binders;
    let functions = |test: &dyn Fn(&Binding) -> bool| -> HashSet<String> {
        bindings.iter().filter(|binding| test(binding)).filter_map(|binding| binding.function.clone()).collect()
    };
    let is_below = |prefix, binding: &Binding| environment.has(&format!("{prefix}.bindings[{}]", binding.name));
    let is_streams = |binding: &Binding| {
        let has_settings = |function| environment.has(&format!("{STREAMS}.binder.functions[{function}]"));
        binding.kind == Type::Streams
            || is_below(STREAMS, binding)
            || binding.function.as_ref().is_some_and(has_settings)
    };
    let of_streams = functions(&is_streams);
    let of_kafka = functions(&|binding| binding.kind == Type::Kafka || is_below(PLAIN, binding));
    let with_input = functions(&|binding| binding.role == Role::Consumer);
    let has_streams = built.streams || environment.has(STREAMS) || !of_streams.is_empty();
    let has_kafka = built.kafka || !built.streams && environment.has(&format!("{PLAIN}.binder"));
    // If Kafka Streams has settings, some function uses it. A single candidate must be that function.
    let is_only_one = of_streams.is_empty() && with_input.difference(&of_kafka).count() <= 1;
    let is_clear = is_only_one && (environment.has(STREAMS) || environment.has(&format!("{KAFKA}.streams")));
    for binding in bindings.iter_mut().filter(|binding| binding.kind == Type::KafkaOrStreams) {
        let is_in = |set: &HashSet<String>| binding.function.as_ref().is_some_and(|function| set.contains(function));
        binding.kind = match () {
            _ if !has_streams => Type::Kafka,
            _ if is_streams(binding) || is_in(&of_streams) || built.streams && !built.kafka => Type::Streams,
            // A topology always has an input.
            _ if has_functions && !is_in(&with_input) => Type::Kafka,
            _ if is_below(PLAIN, binding) || is_in(&of_kafka) => Type::Kafka,
            // Without functions, nothing shows which bindings work together.
            _ if is_clear && binding.function.is_some() || !has_kafka => Type::Streams,
            _ => Type::KafkaOrStreams,
        };
    }
}
