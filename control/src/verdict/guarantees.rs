//! Finds the guarantees of `specs/guarantees.md` that do not apply to a topic, given its configuration and its
//! producers.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use bellwether_oracle::PartitionUsage;
use bellwether_trace::Invariant::{self, AckedAllIsDurable, ConsistentRead, ProducerInOrder, ProducerNoDuplicate};
use bellwether_wire::messages::DescribeConfigsRequest;
use bellwether_wire::messages::describe_configs_request::DescribeConfigsResource;
use bellwether_wire::{ResponseKind, StrBytes};
use serde::Serialize;

use crate::target::{NodeState, Target};

const FLUSH_MESSAGES: &str = "flush.messages";
/// The resource type of topics in DescribeConfigs.
const TOPIC: i8 = 2;
const TIMEOUT: Duration = Duration::from_secs(5);

/// A guarantee that does not apply to a topic.
#[derive(Serialize)]
pub(super) struct NotGuaranteed<'a> {
    topic: &'a str,
    id: &'static str,
    why: String,
}

/// One entry for each topic and guarantee. The coordinators' topics appear only if they have lost records.
pub(super) fn not_guaranteed<'a>(
    partitions: &'a [PartitionUsage],
    flushed: &BTreeSet<String>,
) -> Vec<NotGuaranteed<'a>> {
    const INTERNAL: [&str; 3] = ["__consumer_offsets", "__share_group_state", "__transaction_state"];
    let internal = |p: &PartitionUsage| INTERNAL.contains(&p.topic.as_str());
    let mut found: BTreeMap<_, BTreeSet<String>> = BTreeMap::new();
    for p in partitions.iter().filter(|p| !internal(p) || !p.lost.is_empty()) {
        let mut note = |guarantee: Invariant, risk: &'static str, cause: &str| {
            found.entry((p.topic.as_str(), guarantee.id(), risk)).or_default().insert(cause.into());
        };
        let loss = "Acknowledged records may be lost";
        for cause in threats(p, flushed.contains(&p.topic)) {
            note(AckedAllIsDurable, loss, &cause);
            note(ConsistentRead, "Records that a consumer has read may vanish or change", &cause);
        }
        for acks in p.acks.range(0..) {
            note(AckedAllIsDurable, loss, &format!("a producer used acks={acks}"));
        }
        if p.without_idempotence && !internal(p) {
            let cause = "a producer was not idempotent";
            note(ProducerNoDuplicate, "A retry may write a record twice", cause);
            note(ProducerInOrder, "A retry may reorder records if several requests are in flight", cause);
        }
    }
    let why = |risk: &str, causes: BTreeSet<String>| format!("{risk}: {}.", Vec::from_iter(causes).join("; "));
    found.into_iter().map(|((topic, id, risk), causes)| NotGuaranteed { topic, id, why: why(risk, causes) }).collect()
}

/// The reasons why a partition may lose committed records.
fn threats(p: &PartitionUsage, flushed: bool) -> Vec<String> {
    let mut causes = Vec::new();
    if p.unclean_elected {
        causes.push("a leader was elected uncleanly".into());
    } else if p.unclean_allowed && p.replicas > 1 {
        causes.push("unclean.leader.election.enable is true".into());
    }
    let weakness = match p {
        _ if flushed => None,
        PartitionUsage { replicas: 1, .. } => Some("with a replication factor of 1"),
        PartitionUsage { min_isr: 1, .. } => Some("with min.insync.replicas=1"),
        PartitionUsage { elr: false, .. } => Some("without eligible leader replicas"),
        _ => None,
    };
    causes.extend(weakness.map(|weakness| format!("{weakness}, one crash that loses unflushed records is enough")));
    if causes.is_empty() && !p.durable && !(flushed && p.lost.is_empty()) {
        causes.push(format!("there were more crashes than min.insync.replicas={} protects against", p.min_isr));
    }
    causes
}

/// The topics that flush every record. A trace does not show this, so a node is asked. Empty if no node responds.
pub(super) async fn flushed_topics(target: &dyn Target, partitions: &[PartitionUsage]) -> BTreeSet<String> {
    let resources = partitions.iter().filter(|p| p.partition == 0).map(|p| {
        DescribeConfigsResource::default()
            .with_resource_type(TOPIC)
            .with_resource_name(p.topic.clone().into())
            .with_configuration_keys(Some(vec![StrBytes::from_static_str(FLUSH_MESSAGES)]))
    });
    let request = DescribeConfigsRequest::default().with_resources(resources.collect());
    let node = target.nodes().into_iter().find(|node| node.state == NodeState::Running);
    let Some(node) = node.filter(|_| !partitions.is_empty()) else { return BTreeSet::new() };
    let response = tokio::time::timeout(TIMEOUT, target.ask(node.id, 1..=4, request.into())).await;
    let Ok(Ok(ResponseKind::DescribeConfigs(response))) = response else { return BTreeSet::new() };
    let flushed = response.results.iter().filter(|topic| {
        topic.configs.iter().any(|c| c.name.as_str() == FLUSH_MESSAGES && c.value.as_deref() == Some("1"))
    });
    flushed.map(|topic| topic.resource_name.to_string()).collect()
}
