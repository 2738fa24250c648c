//! Decides for each step whether it is safe to send to a shared cluster, and whether its response is compared.

use super::apis::Api;
use super::correct::is_correct;
use super::harm::has_effect;
use super::table::PortableScript;
use crate::normal::Kept;
use crate::recording::Recording;
use crate::schema::{Field, Kind};
use crate::script::{RequestStep, Script, Step};
use crate::session::fill;
use crate::value::Value;

/// A name in a script must leave room for the prefix.
const LONGEST_NAME: usize = 100;
/// The most partitions that a step may ask for.
const MOST_PARTITIONS: i64 = 20;
/// A placeholder for a value that the script will keep from a response when it is played.
const KEPT: &str = "kept";

/// What to do with a step in one version.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Use {
    Compare,
    /// Send the request only because later steps depend on its effect.
    Effect,
    /// The same, for a request that no correct client sends. Whatever the cluster does with it is no failure.
    Incorrect,
}

/// A step in one version.
pub(super) struct Version {
    pub number: i16,
    pub usage: Use,
    /// All versions in which the request is safe. A script may omit names that only other versions have, which makes
    /// those versions unsafe.
    pub safe_in: Vec<i16>,
}

pub(super) enum Planned<'a> {
    Request(&'a RequestStep, &'static Api, Vec<Version>),
    Collect(&'a str),
}

pub(super) struct Plan<'a>(pub Vec<Planned<'a>>);

impl<'a> Plan<'a> {
    pub(super) fn of(portable: &PortableScript, script: &'a Script, kafka: &Recording) -> Result<Plan<'a>, String> {
        let (mut planned, mut kept) = (Vec::new(), Kept::new());
        for step in &script.steps {
            let ask = match step {
                Step::Ask(ask) if portable.before == Some(&ask.sentence) => break,
                Step::Ask(ask) => ask,
                Step::Collect(connection) => {
                    planned.push(Planned::Collect(connection));
                    continue;
                }
                Step::Node(..) => return Err(format!("{} acts on a node", script.name)),
            };
            let is_in = |list: &[&str]| list.iter().any(|start| ask.sentence.starts_with(start));
            let Some(api) = Api::of(&ask.api).filter(|_| !is_in(portable.without)) else { continue };
            let plan = |number: &i16| {
                let version = Version::of(ask, api, *number, &kept)?;
                let recorded = kafka.of_step(&ask.sentence, *number).unwrap_or(&Value::Null);
                if is_correct(&ask.body, recorded) && !is_in(portable.incorrect) {
                    return Some(version);
                }
                (api.writes && has_effect(recorded)).then_some(Version { usage: Use::Incorrect, ..version })
            };
            let versions: Vec<_> = ask.versions.iter().filter_map(plan).collect();
            for ((name, _), version) in ask.keep.iter().flat_map(|keep| versions.iter().map(move |v| (keep, v))) {
                kept.insert(name.replace("$v", &version.number.to_string()), (String::new(), Value::Text(KEPT.into())));
            }
            planned.push(Planned::Request(ask, api, versions));
        }
        Ok(Plan(planned))
    }

    /// The number of responses to compare.
    pub(super) fn compared(&self) -> usize {
        let count = |planned: &Planned<'_>| match planned {
            Planned::Request(_, _, versions) => versions.iter().filter(|version| version.usage == Use::Compare).count(),
            Planned::Collect(_) => 0,
        };
        self.0.iter().map(count).sum()
    }
}

impl Version {
    fn of(ask: &RequestStep, api: &Api, number: i16, kept: &Kept) -> Option<Version> {
        let (body, message) = (fill(&ask.body, number, kept).ok()?, ask.request()?);
        let is_safe_in =
            |version: &i16| *version <= api.last_version() && is_safe(api, &message.fields, &body, *version);
        let safe_in: Vec<i16> = message.versions.clone().filter(is_safe_in).collect();
        // Where our broker differs from Kafka on purpose, other brokers may differ too.
        let usage = match ask.deviation.is_none() && number <= api.last_version() {
            true => Use::Compare,
            false => api.writes.then_some(Use::Effect)?,
        };
        safe_in.contains(&number.min(api.last_version())).then_some(Version { number, usage, safe_in })
    }
}

/// Whether a request touches only what the prefix will cover, and is one that any client may send.
fn is_safe(api: &Api, fields: &[Field], body: &Value, version: i16) -> bool {
    let all = |path: &str, is_good: &dyn Fn(&Value) -> bool| sent(fields, body, version, path).into_iter().all(is_good);
    let is_null = |value: &Value| *value == Value::Null;
    let is_name = |value: &Value| match value.text() {
        Some(name) => !["", ".", ".."].contains(&name) && !name.starts_with("__") && name.len() <= LONGEST_NAME,
        None => is_null(value),
    };
    // Scripts make up small topic ids. But the id 1, which ends in `AQ`, belongs to the cluster's metadata topic.
    let is_own_id = |id: &Value| {
        id.text().is_some_and(|id| id == KEPT || id.strip_prefix("AAAAAAAAAAAAAAAAAAAA").is_some_and(|end| end != "AQ"))
    };
    let is_few = |count: &Value| count.int().is_some_and(|count| count <= MOST_PARTITIONS);
    let is_minus_one = |value: &Value| *value == Value::Int(-1);
    api.names.iter().all(|(path, _)| all(path, &is_name))
        && ["topics.topicId", "topicData.topicId", "forgottenTopicsData.topicId"].iter().all(|path| all(path, &is_own_id))
        && all("replicaId", &|id| is_minus_one(id) || api.name == "OffsetForLeaderEpoch" && *id == Value::Int(-2))
        && all("replicaState.replicaId", &is_minus_one)
        && all("sessionId", &|id| *id == Value::Int(0) || id.text() == Some(KEPT))
        && all("keyType", &|key_type| [Some(0), Some(1)].contains(&key_type.int()))
        && ["subscribedTopicRegex", "transactionalIdPattern", "topics.assignments"].iter().all(|path| all(path, &is_null))
        && ["topics.numPartitions", "topics.count"].iter().all(|path| all(path, &is_few))
        && all("topics.replicationFactor", &|replicas| *replicas == Value::Int(1))
        // A null list asks for all topics, and so does an empty list in version 0.
        && (api.name != "Metadata" || body.get("topics") != Some(&Value::Null) && (version > 0 || !body.list("topics").is_empty()))
}

/// The values at a path that a request has in this version, including the defaults of fields that the script omits.
fn sent<'a>(fields: &'a [Field], body: &'a Value, version: i16, path: &str) -> Vec<&'a Value> {
    let (first, rest) = path.split_once('.').unwrap_or((path, ""));
    let Some(field) = fields.iter().find(|field| field.name == first && field.versions.contains(&version)) else {
        return Vec::new();
    };
    let values = match body.get(first).unwrap_or(&field.default) {
        Value::List(items) => items.iter().collect(),
        value => vec![value],
    };
    let kind = if let Kind::List(element) = &field.kind { element } else { &field.kind };
    match kind {
        Kind::Struct(inner) if !rest.is_empty() => {
            let structs = values.into_iter().filter(|value| **value != Value::Null);
            structs.flat_map(|value| sent(inner, value, version, rest)).collect()
        }
        _ => values,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_planned(request: &str) -> bool {
        let script = Script::parse("x", &format!("- {{step: a, {request}}}")).unwrap();
        Plan::of(&super::super::SCRIPTS[0], &script, &Recording::default()).unwrap().compared() > 0
    }

    #[test]
    fn requests_that_reach_beyond_the_prefix_are_never_sent() {
        for request in [
            "DeleteTopics 5: {topicNames: [t, __consumer_offsets]}",
            "DeleteTopics 6: {topics: [{topicId: zzzzzzzzzzzzzzzzzzzzzw}]}",
            "DeleteTopics 6: {topics: [{topicId: $unknown}]}",
            "OffsetCommit 9: {topics: [{name: t}]}",
            "OffsetFetch 9: {groups: [{groupId: g}, {groupId: \"\"}]}",
            "Fetch 12: {sessionId: 5, sessionEpoch: -1}",
            "Fetch 12: {replicaId: 1, topics: [{topic: t}]}",
            "ListOffsets 7: {topics: [{name: t}]}",
            "Metadata 12: {topics: null}",
            "CreateTopics 4: {topics: [{name: t, numPartitions: 10001, replicationFactor: 1}]}",
            "ConsumerGroupHeartbeat 1: {groupId: g, subscribedTopicRegex: .*}",
            "UpdateFeatures 2: {}",
        ] {
            assert!(!is_planned(request), "{request}");
        }
        assert!(is_planned("DeleteTopics 5: {topicNames: [t]}") && is_planned("OffsetCommit 9: {groupId: g}"));
    }
}
