//! Lookups in the keys that the models declare in their `bounds.rs`: the help table, the faults that a bound leaves out,
//! and Kafka's names for the keys.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::bound::{Declaration, Value};
use crate::check::MODELS;
use crate::checked::{Checked, for_model};
use crate::kafka::Protocol;

/// A bound as it is written: keys and their values. The value of a key that stands alone is empty.
pub type Pairs = Vec<(String, String)>;

/// A key of a bound.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Key {
    /// The key's name.
    pub key: &'static str,
    /// The value in a custom bound that does not set the key.
    pub default: Value,
    /// The help text.
    pub meaning: &'static str,
    /// The name of the fault that the key allows. None if the key is not about a fault.
    pub fault: Option<&'static str>,
    /// Kafka's setting that can be given instead.
    pub setting: Option<&'static str>,
}

/// A model's keys, and the default of each. None if there is no such model.
fn declared(model: &str, protocol: Protocol) -> Option<(&'static [Declaration], BTreeMap<&'static str, Value>)> {
    fn of<M: Checked>() -> (&'static [Declaration], BTreeMap<&'static str, Value>) {
        (M::DECLARED, M::values(&M::base()))
    }
    MODELS.contains(&model).then(|| for_model!(model, protocol, of()))
}

/// The keys of all models.
pub(crate) fn all_declared() -> impl Iterator<Item = &'static Declaration> {
    fn of<M: Checked>() -> &'static [Declaration] {
        M::DECLARED
    }
    MODELS.iter().flat_map(|model| for_model!(*model, Protocol::Kafka44, of()))
}

/// The keys of a model, in the order of their declaration. Empty if there is no such model. Kafka's model of replication
/// has further keys, which come last.
pub fn keys(model: &str, protocol: Protocol) -> Vec<Key> {
    let (declarations, defaults) = declared(model, protocol).unwrap_or_default();
    let key = |&Declaration { key, meaning, fault, settings, .. }| Key {
        key,
        default: defaults[key],
        meaning,
        fault,
        setting: settings.first().copied(),
    };
    declarations.iter().map(key).collect()
}

/// The defaults of the model that has exactly these keys, with or without those that only Kafka's model has.
pub(crate) fn defaults(values: &BTreeMap<&'static str, Value>) -> Option<BTreeMap<&'static str, Value>> {
    MODELS.iter().find_map(|model| {
        let (declarations, defaults) = declared(model, Protocol::Kafka44)?;
        declarations.get(..values.len())?.iter().all(|known| values.contains_key(known.key)).then_some(defaults)
    })
}

/// The kinds of faults that none of these bounds of a model allows.
pub(crate) fn unexplored(model: &str, bounds: &[&BTreeMap<&'static str, Value>]) -> Vec<&'static str> {
    let is_explored = |known: &Declaration| {
        bounds.iter().any(|bound| bound[known.key].is_set() && known.needs.is_none_or(|other| bound[other].is_set()))
    };
    let (design, _) = declared(model, Protocol::Design).unwrap_or_default();
    let (kafka, _) = declared(model, Protocol::Kafka44).unwrap_or_default();
    let declarations = if bounds.iter().any(|bound| bound.len() > design.len()) { kafka } else { design };
    declarations.iter().filter(|known| !is_explored(known)).filter_map(|known| known.fault).collect()
}

/// Splits a bound such as `brokers=2 unclean` into its keys and values.
pub fn pairs(bound: &str) -> Result<Pairs, String> {
    let pair = |word: &str| match word.split_once('=') {
        Some((key, "")) => Err(format!("{key} has no value")),
        Some((key, value)) => Ok((key.to_owned(), value.to_owned())),
        None => Ok((word.to_owned(), String::new())),
    };
    bound.split_whitespace().map(pair).collect()
}

/// Translates a bound as users write it, perhaps with Kafka's settings, into the models' own keys. An empty value turns
/// a switch on.
pub(crate) fn translated(written: &[(String, String)]) -> Result<Pairs, String> {
    let mut own = Vec::new();
    for (name, value) in written {
        let (name, value) = (name.to_lowercase(), value.to_lowercase());
        // One setting can stand for several keys, as `acks` does.
        let named = all_declared().filter(|known| known.settings.contains(&name.as_str()));
        let mut targets: Vec<_> = named.map(|known| (known.key, known.on, known.off)).collect();
        // Two models may have the same key for it.
        targets.dedup();
        if targets.is_empty() {
            targets.push((&name, &[], &[]));
        }
        for (key, on, off) in targets {
            let is_count = |known: Key| known.key == key && matches!(known.default, Value::Count(_));
            let value = match value.as_str() {
                value if on.contains(&value) => "true",
                value if off.contains(&value) => "false",
                _ if !on.is_empty() => {
                    return Err(format!("{name}: '{value}' is none of {}", [on, off].concat().join(", ")));
                }
                "" if MODELS.iter().flat_map(|model| keys(model, Protocol::Kafka44)).any(is_count) => {
                    return Err(format!("{name} needs a number, as in {name}=1"));
                }
                "" => "true",
                value => value,
            };
            own.push((key.to_owned(), value.to_owned()));
        }
    }
    Ok(own)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bound::{Scope, line};
    use crate::replication;

    fn pasted(text: &str) -> Result<Pairs, String> {
        translated(&pairs(text)?)
    }

    #[test]
    fn every_printed_bound_can_be_pasted() {
        fn of<M: Checked>() {
            let mutants = bellwether_trace::Rule::ALL.iter().filter_map(|rule| Some(M::mutant_of(*rule)?.0));
            for bound in M::bounds(Scope::Deep).into_iter().chain(mutants) {
                let printed = line(&M::values(&bound));
                let again = M::custom(&pasted(&printed).unwrap()).unwrap().unwrap();
                assert_eq!(M::values(&again), M::values(&bound), "{printed}");
            }
        }
        MODELS.iter().for_each(|model| for_model!(*model, Protocol::Design, of()));
    }

    #[test]
    fn a_key_may_stand_alone_but_an_equals_sign_needs_a_value() {
        assert_eq!(pairs("records=2 reads"), Ok(vec![("records".into(), "2".into()), ("reads".into(), "".into())]));
        assert_eq!(pairs("records="), Err("records has no value".into()));
    }

    #[test]
    fn kafkas_names_and_values_are_understood() {
        for (kafka, own) in [
            ("min.insync.replicas=1 replication.factor=2", "min-isr=1 brokers=2"),
            ("acks=1", "acks0=false acks1 acks-all=false"),
            ("ACKS=All", "acks0=false acks1=false acks-all"),
            ("unclean.leader.election.enable=TRUE eligible.leader.replicas.version=0", "unclean elr=false"),
            ("group.protocol=classic transaction.version=1", "consumer=false older"),
        ] {
            assert_eq!(pasted(kafka).unwrap(), pasted(own).unwrap());
        }
        assert_eq!(pasted("acks=2"), Err("acks: '2' is none of 0, 1, all, -1".into()));
        assert_eq!(pasted("crashes"), Err("crashes needs a number, as in crashes=1".into()));
    }

    #[test]
    fn a_loss_without_a_crash_is_not_explored() {
        let with = |crashes| replication::Bound { crashes, lossy: 1, ..replication::scopes::BASE }.values();
        assert!(unexplored("replication", &[&with(0)]).contains(&"lost disk writes"));
        assert!(!unexplored("replication", &[&with(0), &with(1)]).contains(&"lost disk writes"));
    }
}
