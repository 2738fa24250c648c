//! Reads back what a script has left in a broker, and checks that restarts change none of it.

use std::time::Duration;

use anyhow::{anyhow, bail};

use crate::host;
use crate::play::Stage;
use crate::value::{Value, differences};

/// After this time the broker has written its checkpoints, and the short timeouts of a script are over.
const SETTLES: Duration = Duration::from_secs(11);
/// After this time its coordinators have loaded their partitions.
const LOADS: Duration = Duration::from_secs(1);
/// A restart may change these fields.
const VOLATILE: [&str; 3] = ["leaderEpoch", "finalizedFeaturesEpoch", "throttleTimeMs"];

/// A request: its API, its version and its body.
struct Question(&'static str, i16, Value);

impl Question {
    fn new(api: &'static str, version: i16, body: &str) -> anyhow::Result<Question> {
        Ok(Question(api, version, Value::parse(body).map_err(|why| anyhow!("{why}"))?))
    }

    fn ask(&self, address: &str) -> anyhow::Result<Value> {
        crate::ask(address, self.0, self.1, &self.2).map_err(|why| anyhow!("{}: {why}", self.0))
    }

    /// The part of the answer that must not change.
    fn lasting_answer(&self, address: &str) -> anyhow::Result<Value> {
        let mut answer = self.ask(address)?;
        sort_and_strip(&mut answer);
        Ok(answer)
    }
}

fn sort_and_strip(value: &mut Value) {
    match value {
        Value::Map(fields) => {
            fields.retain(|(name, _)| !VOLATILE.contains(&name.as_str()));
            fields.iter_mut().for_each(|(_, value)| sort_and_strip(value));
        }
        Value::List(items) => {
            items.iter_mut().for_each(sort_and_strip);
            items.sort_by_cached_key(Value::to_string);
        }
        _ => {}
    }
}

fn items<'a>(value: &'a Value, name: &str) -> &'a [Value] {
    match value.get(name) {
        Some(Value::List(items)) => items,
        _ => &[],
    }
}

/// A field, as it is written in a request.
fn field(value: &Value, name: &str) -> String {
    value.get(name).map(Value::to_string).unwrap_or_default()
}

/// The requests that describe all that the broker has now.
fn questions(address: &str) -> anyhow::Result<Vec<Question>> {
    let mut all = vec![
        Question("ApiVersions", 3, crate::software()),
        Question::new("DescribeClientQuotas", 1, "{components: []}")?,
        Question::new("DescribeUserScramCredentials", 0, "{users: null}")?,
    ];
    let mut add = |api, version, body: &str| {
        let question = Question::new(api, version, body)?;
        let answer = question.ask(address);
        all.push(question);
        answer
    };
    for topic in items(&add("Metadata", 12, "{topics: null}")?, "topics") {
        // Coordinators write to their topics when they load.
        let is_users = topic.get("isInternal") != Some(&Value::Bool(true));
        let (name, partitions) = (field(topic, "name"), items(topic, "partitions"));
        for index in partitions.iter().take(4).filter(|_| is_users).map(|partition| field(partition, "partitionIndex"))
        {
            let mut start = String::new();
            for timestamp in [-1, -3, 0, -2] {
                let partition = format!("{{partitionIndex: {index}, timestamp: {timestamp}}}");
                let body = format!("{{replicaId: -1, topics: [{{name: {name}, partitions: [{partition}]}}]}}");
                let answer = add("ListOffsets", 7, &body)?;
                start = answer.at("topics.0.partitions.0").map(|found| field(found, "offset")).unwrap_or_default();
            }
            let partition = format!("{{partition: {index}, fetchOffset: {start}, partitionMaxBytes: 5000}}");
            add(
                "Fetch",
                12,
                &format!("{{isolationLevel: 1, topics: [{{topic: {name}, partitions: [{partition}]}}]}}"),
            )?;
            add("DescribeProducers", 0, &format!("{{topics: [{{name: {name}, partitionIndexes: [{index}]}}]}}"))?;
        }
    }
    // Topics, brokers, subscriptions to client metrics, and groups.
    for resource in items(&add("ListConfigResources", 1, "{resourceTypes: [2, 4, 16, 32]}")?, "configResources") {
        let (kind, name) = (field(resource, "resourceType"), field(resource, "resourceName"));
        let resource = format!("{{resourceType: {kind}, resourceName: {name}, configurationKeys: null}}");
        add("DescribeConfigs", 4, &format!("{{resources: [{resource}]}}"))?;
    }
    for transaction in items(&add("ListTransactions", 1, "{}")?, "transactionStates") {
        add("DescribeTransactions", 0, &format!("{{transactionalIds: [{}]}}", field(transaction, "transactionalId")))?;
    }
    for group in items(&Question::new("ListGroups", 5, "{}")?.ask(address)?, "groups") {
        let id = field(group, "groupId");
        add("OffsetFetch", 8, &format!("{{groups: [{{groupId: {id}, topics: null}}]}}"))?;
        // A classic group is stored only at the end of a rebalance.
        match (field(group, "groupType").as_str(), field(group, "groupState").as_str()) {
            ("consumer", _) => add("ConsumerGroupDescribe", 1, &format!("{{groupIds: [{id}]}}"))?,
            (_, "Stable") => add("DescribeGroups", 5, &format!("{{groups: [{id}]}}"))?,
            _ => continue,
        };
    }
    Ok(all)
}

/// Kills node 1 and then stops it cleanly. Fails if it answers differently after either.
pub(crate) fn survives_restarts(stage: &mut dyn Stage) -> anyhow::Result<()> {
    host::sleep(SETTLES)?;
    let address = stage.address(1);
    let questions = questions(&address)?;
    let before = questions.iter().map(|question| question.lasting_answer(&address)).collect::<Result<Vec<_>, _>>()?;
    for how in ["kill", "stop"] {
        stage.act(how, 1)?;
        stage.act("start", 1)?;
        host::sleep(LOADS)?;
        for (question, before) in questions.iter().zip(&before) {
            if let Some(difference) = differences(before, &question.lasting_answer(&address)?).first() {
                bail!("after a {how} and a start, {} {} has a different answer: {difference}", question.0, question.2);
            }
        }
    }
    Ok(())
}
