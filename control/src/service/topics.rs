//! The topics that a call asks for.

use std::collections::{BTreeMap, BTreeSet};

use crate::admin::NewTopic;
use crate::error::Error;
use crate::fields::{MAX_PARTITIONS, Values};

pub(super) fn from_fields(values: &Values) -> Result<NewTopic, Error> {
    let topic = NewTopic {
        name: values.need("name")?,
        partitions: values.get("partitions").unwrap_or(1),
        replicas: values.get("replicas"),
        configs: values.get("configs").unwrap_or_default(),
    };
    topic.check()?;
    topic.configs.iter().try_for_each(|(name, value)| NewTopic::check_config(name, value))?;
    Ok(topic)
}

/// The topics that a reset names, and the startup topics with other names. They are checked here, because the
/// controller would find mistakes only after everything has been deleted.
pub(super) fn after_reset(values: &Values, startup_topics: &[NewTopic], nodes: usize) -> Result<Vec<NewTopic>, Error> {
    let given = values.get::<Vec<_>>("topics").unwrap_or_default().into_iter();
    let given: Vec<_> = given.map(|fields| from_fields(&Values(fields))).collect::<Result<_, _>>()?;
    let kept = startup_topics.iter().filter(|topic| given.iter().all(|other| other.name != topic.name));
    let topics: Vec<_> = given.iter().chain(kept).cloned().collect();
    let mut names = BTreeMap::new();
    for NewTopic { name, replicas, .. } in &topics {
        match names.insert(name.replace('.', "_"), name) {
            Some(other) if other == name => return Err(Error::Invalid(format!("topic '{name}' appears twice"))),
            Some(other) => return Err(Error::Invalid(format!("topic '{name}' collides with '{other}'"))),
            None => {}
        }
        if let Some(replicas) = replicas.filter(|replicas| *replicas as usize > nodes) {
            return Err(Error::Refused(format!("topic '{name}' cannot have {replicas} replicas on {nodes} node(s)")));
        }
    }
    if topics.iter().map(|topic| topic.partitions as u64).sum::<u64>() > MAX_PARTITIONS {
        return Err(Error::Invalid(format!("a reset creates at most {MAX_PARTITIONS} partitions")));
    }
    Ok(topics)
}

/// Adds the startup topics of other processes, except topics that need more brokers than there are.
pub(super) fn add_others(topics: &mut Vec<NewTopic>, others: Vec<NewTopic>, nodes: usize) {
    let mut names: BTreeSet<_> = topics.iter().map(|topic| topic.name.replace('.', "_")).collect();
    let possible = others.into_iter().filter(|topic| topic.replicas.is_none_or(|replicas| replicas as usize <= nodes));
    topics.extend(possible.filter(|topic| names.insert(topic.name.replace('.', "_"))));
}
