//! `rpk cluster health`: judges a cluster by its metadata, or asks the admin port of a container of the image.

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::{Value, json};

use super::{TIMEOUT_MS, addresses, connect, table};
use crate::admin::{To, Topic, all_topics};
use crate::failure::{Failure, Outcome, RUNTIME, throw, unsupported, warn};
use crate::http::Request;
use crate::java::join;
use crate::options::Options;

const UNHEALTHY: u8 = 10;
const PAUSE: Duration = Duration::from_millis(250);

pub async fn run(options: &Options) -> Outcome {
    let format = match options.last("format") {
        None | Some("text") => as_text,
        Some("json") => Value::to_string,
        Some(other) => return unsupported(format_args!("--format {other}")),
    };
    let (hosts, mut printed) = (addresses(options, "api-urls", "admin.hosts", 9644), Value::Null);
    let repeats = options.count(&["watch", "exit-when-healthy"]) > 0;
    loop {
        let found = if hosts.is_empty() { from_brokers(options).await } else { from_admin_port(&hosts).await };
        match found {
            Err(Failure::Thrown(error) | Failure::Call(error)) if repeats => warn(&error.message),
            found => {
                let mut overview = found?;
                let text = format(&overview);
                // Brokers name any one of them as the controller, so another id is no change.
                overview["controller_id"].take();
                if overview != printed {
                    say!("{text}");
                }
                printed = overview;
            }
        }
        match printed["is_healthy"] == true {
            true if !repeats || options.has("exit-when-healthy") => return Ok(()),
            false if !repeats => return Err(Failure::Exit(UNHEALTHY)),
            _ => tokio::time::sleep(PAUSE).await,
        }
    }
}

async fn from_brokers(options: &Options) -> Outcome<Value> {
    let admin = connect(options).await?;
    let metadata = admin.call(To::Any, all_topics(), Ok).await?;
    let up = BTreeSet::from_iter(metadata.brokers.iter().map(|broker| broker.node_id.0));
    let (mut all, mut leaderless, mut under_replicated) = (up.clone(), Vec::new(), Vec::new());
    // Older releases do not list fenced brokers. Those that have replicas are found below.
    all.extend(admin.describe_cluster(true).await.unwrap_or_default().1.iter().map(|node| node.id));
    for topic in Topic::all_in(&metadata) {
        for partition in topic.partitions {
            let name = || format!("kafka/{}/{}", topic.name, partition.index);
            leaderless.extend(partition.leader.is_none().then(name));
            under_replicated.extend((partition.isr.len() < partition.replicas.len()).then(name));
            all.extend(partition.replicas);
        }
    }
    let down = Vec::from_iter(all.difference(&up));
    let reasons = [("nodes_down", down.is_empty() && !up.is_empty()), ("leaderless_partitions", leaderless.is_empty())];
    let reasons = Vec::from_iter(reasons.iter().filter(|(_, is_fine)| !is_fine).map(|(reason, _)| reason));
    Ok(json!({
        "is_healthy": reasons.is_empty(),
        "unhealthy_reasons": reasons,
        "controller_id": metadata.controller_id.0,
        "all_nodes": all,
        "nodes_down": down,
        "leaderless_partitions": leaderless,
        "under_replicated_partitions": under_replicated,
    }))
}

async fn from_admin_port(hosts: &[String]) -> Outcome<Value> {
    let mut problems = Vec::new();
    for host in hosts {
        let request = Request::get(format!("{host}/v1/cluster/health_overview"), Duration::from_millis(TIMEOUT_MS));
        problems.push(match request.send().await {
            Ok(response) => match serde_json::from_slice::<Value>(response.body()) {
                Ok(overview) if overview["is_healthy"].is_boolean() => return Ok(overview),
                _ => format!("{host} responds with {}, and no overview", response.status()),
            },
            Err(error) => format!("{host}: {error}"),
        });
    }
    throw(RUNTIME, format!("cannot get the cluster's health ({})", problems.join("; ")))
}

fn as_text(overview: &Value) -> String {
    let items = |key: &str| overview[key].as_array().map_or(&[][..], Vec::as_slice);
    let list = |key| format!("[{}]", join(items(key), " ").replace('"', ""));
    let counted = |kind, key| format!("{kind} partitions ({}):\t{}", items(key).len(), list(key));
    let rows = vec![
        format!("Unhealthy reasons:\t{}", list("unhealthy_reasons")),
        format!("Controller ID:\t{}", overview["controller_id"]),
        format!("All nodes:\t{}", list("all_nodes")),
        format!("Nodes down:\t{}", list("nodes_down")),
        counted("Leaderless", "leaderless_partitions"),
        counted("Under-replicated", "under_replicated_partitions"),
    ];
    let rows = table(&format!("Healthy:\t{}", overview["is_healthy"]), rows);
    format!("CLUSTER HEALTH OVERVIEW\n=======================\n{rows}")
}
