//! Reads back the state that a script has left in a broker, and checks that restarts do not change it.

use std::time::Duration;

use anyhow::{anyhow, bail};

use crate::cluster::TestCluster;
use crate::host;
use crate::value::{Value, differences};

/// After this time the broker has written its checkpoints, and the short timeouts of a script are over.
const SETTLE_TIME: Duration = Duration::from_secs(11);
/// After this time the broker's coordinators have loaded their partitions.
const LOAD_TIME: Duration = Duration::from_secs(1);
/// A restart may change these fields.
const VOLATILE: [&str; 3] = ["leaderEpoch", "finalizedFeaturesEpoch", "throttleTimeMs"];

/// A request: its API, its version and its body.
struct Query(&'static str, i16, Value);

impl Query {
    fn new(api: &'static str, version: i16, body: &str) -> anyhow::Result<Query> {
        Ok(Query(api, version, Value::parse(body).map_err(|why| anyhow!("{why}"))?))
    }

    fn ask(&self, address: &str) -> anyhow::Result<Value> {
        crate::ask(address, self.0, self.1, &self.2).map_err(|why| anyhow!("{}: {why}", self.0))
    }

    /// The part of the response that must not change.
    fn stable_response(&self, address: &str) -> anyhow::Result<Value> {
        let mut response = self.ask(address)?;
        sort_and_strip(&mut response);
        Ok(response)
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

/// The requests that together describe the broker's current state.
fn queries(address: &str) -> anyhow::Result<Vec<Query>> {
    let mut all = vec![
        Query("ApiVersions", 3, crate::software()),
        Query::new("DescribeClientQuotas", 1, "{components: []}")?,
        Query::new("DescribeUserScramCredentials", 0, "{users: null}")?,
    ];
    let mut add = |api, version, body: &str| {
        let query = Query::new(api, version, body)?;
        let response = query.ask(address);
        all.push(query);
        response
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
                let response = add("ListOffsets", 7, &body)?;
                start = response.at("topics.0.partitions.0").map(|found| field(found, "offset")).unwrap_or_default();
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
    for group in items(&Query::new("ListGroups", 5, "{}")?.ask(address)?, "groups") {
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

/// Kills and restarts node 1, then stops it cleanly and restarts it. Fails if a response differs after either restart.
pub(crate) fn survives_restarts(cluster: &mut dyn TestCluster) -> anyhow::Result<()> {
    host::sleep(SETTLE_TIME)?;
    let address = cluster.address(1);
    let queries = queries(&address)?;
    let before = queries.iter().map(|query| query.stable_response(&address)).collect::<Result<Vec<_>, _>>()?;
    for how in ["kill", "stop"] {
        cluster.act(how, 1)?;
        cluster.act("start", 1)?;
        host::sleep(LOAD_TIME)?;
        for (query, before) in queries.iter().zip(&before) {
            if let Some(difference) = differences(before, &query.stable_response(&address)?).first() {
                bail!("after a {how} and a start, {} {} has a different response: {difference}", query.0, query.2);
            }
        }
    }
    Ok(())
}
