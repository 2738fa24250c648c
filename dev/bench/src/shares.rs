//! The load of a share group: four members fetch a backlog, and accept each fetch's records with the next one.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context as _, anyhow, bail, ensure};
use bellwether_wire::messages::incremental_alter_configs_request::{AlterConfigsResource, AlterableConfig};
use bellwether_wire::messages::share_fetch_request::{AcknowledgementBatch, FetchPartition, FetchTopic};
use bellwether_wire::messages::share_fetch_response::PartitionData;
use bellwether_wire::messages::{
    FindCoordinatorRequest, GroupId, IncrementalAlterConfigsRequest, ShareFetchRequest, ShareGroupHeartbeatRequest,
};
use bellwether_wire::{ResponseError, ResponseKind, StrBytes, Uuid};

use crate::connection::Connection;
use crate::load::Outcome;
use crate::process::cpu_of;
use crate::system::Cluster;
use crate::topic::{self, PARTITIONS, TOPIC};

const MEMBERS: usize = 4;
/// `max.poll.records` of Kafka's Java client.
const RECORDS: i32 = 500;
const ACCEPT: i8 = 1;
/// How long the members may take to get their partitions and their first records.
const TIMEOUT: Duration = Duration::from_secs(60);

/// The broker settings for one node, the same for all systems.
pub(crate) fn settings() -> Vec<String> {
    ["replication.factor", "min.isr"].map(|name| format!("share.coordinator.state.topic.{name}=1")).into()
}

/// Reads the topic of one node in a new group, until the time is over or a member has no more records. Only confirmed
/// accepts count.
pub(crate) fn run(cluster: &Cluster, size: usize, time: Duration) -> anyhow::Result<Outcome> {
    let mut members = join(&cluster.bootstrap)?;
    // The first fetches load the group's state.
    let deadline = Instant::now() + TIMEOUT;
    for member in &mut members {
        while member.partitions.values().any(|progress| progress.acquired == 0) {
            ensure!(Instant::now() < deadline, "a member of the share group gets no records");
            member.fetch()?;
        }
    }
    let (cpu, own, began, is_over) = (cluster.processes.cpu(), cpu_of("self"), Instant::now(), AtomicBool::new(false));
    let work = |mut member: Member| -> anyhow::Result<u64> {
        let mut records = 0;
        while !is_over.load(Ordering::Relaxed) {
            records += member.fetch()?;
            let is_drained = member.partitions.values().all(|progress| progress.acquired == progress.end);
            is_over.fetch_or(is_drained || began.elapsed() >= time, Ordering::Relaxed);
        }
        Ok(records)
    };
    let records = thread::scope(|scope| {
        let threads: Vec<_> = members.into_iter().map(|member| scope.spawn(|| work(member))).collect();
        let ended = threads.into_iter().map(|thread| thread.join().unwrap_or_else(|_| Err(anyhow!("a member died"))));
        ended.sum::<anyhow::Result<u64>>()
    })?;
    Ok(Outcome {
        records,
        bytes: records * size as u64,
        seconds: began.elapsed().as_secs_f64(),
        cpu: (cluster.processes.cpu() - cpu).as_secs_f64(),
        own_cpu: (cpu_of("self") - own).as_secs_f64(),
        latencies: Vec::new(),
    })
}

/// Returns the members once they are in one epoch, and each partition has exactly one of them.
fn join(bootstrap: &str) -> anyhow::Result<Vec<Member>> {
    let (topic, mut connection) = (topic::id(bootstrap)?, Connection::open(bootstrap)?);
    let group = StrBytes::from_string(format!("workers-{topic}"));
    let config =
        AlterableConfig::default().with_name("share.auto.offset.reset".into()).with_value(Some("earliest".into()));
    let resource = AlterConfigsResource::default().with_resource_type(32).with_resource_name(group.clone());
    let request = IncrementalAlterConfigsRequest::default().with_resources(vec![resource.with_configs(vec![config])]);
    let ResponseKind::IncrementalAlterConfigs(altered) = connection.call(1, request)? else {
        bail!("not a response to IncrementalAlterConfigs")
    };
    ensure!(altered.responses.iter().all(|result| result.error_code == 0), "{altered:?}");
    // This creates the offsets topic.
    connection.call(3, FindCoordinatorRequest::default().with_key(group.clone()))?;
    let all = Vec::from_iter(0..PARTITIONS);
    let ends = topic::ends(&mut connection, &all)?;
    let member = |nth| {
        let (id, group) = (StrBytes::from_string(format!("{:021}A", nth + 1)), GroupId(group.clone()));
        let connection = Connection::open(bootstrap)?;
        Ok(Member { connection, group, id, topic, epoch: 0, session: 0, partitions: BTreeMap::new() })
    };
    let mut members = (0..MEMBERS).map(member).collect::<anyhow::Result<Vec<_>>>()?;
    let deadline = Instant::now() + TIMEOUT;
    loop {
        members.iter_mut().try_for_each(|member| member.heartbeat(&ends))?;
        let mut assigned: Vec<i32> = members.iter().flat_map(|member| member.partitions.keys().copied()).collect();
        assigned.sort_unstable();
        if assigned == all && members.iter().all(|member| !member.partitions.is_empty()) {
            return Ok(members);
        }
        ensure!(Instant::now() < deadline, "the share group has only the partitions {assigned:?}");
        thread::sleep(Duration::from_millis(50));
    }
}

/// A member's offsets in a partition.
#[derive(Default)]
struct Progress {
    accepted: i64,
    acquired: i64,
    end: i64,
}

impl Progress {
    /// Processes one partition of a ShareFetch response. Fails unless the acquired records follow the previous ones
    /// without a gap, and are delivered for the first time.
    fn advance(&mut self, data: &PartitionData) -> anyhow::Result<()> {
        ensure!(
            data.error_code == 0 && data.acknowledge_error_code == 0,
            "ShareFetch: {:?}",
            (data.error_code, data.acknowledge_error_code)
        );
        for range in &data.acquired_records {
            ensure!(
                (range.first_offset, range.delivery_count) == (self.acquired, 1),
                "{range:?} after offset {}",
                self.acquired
            );
            ensure!(data.records.as_ref().is_some_and(|records| !records.is_empty()), "{range:?} has no records");
            self.acquired = range.last_offset + 1;
        }
        Ok(())
    }
}

struct Member {
    connection: Connection,
    group: GroupId,
    id: StrBytes,
    topic: Uuid,
    epoch: i32,
    /// The share session epoch of the next fetch.
    session: i32,
    partitions: BTreeMap<i32, Progress>,
}

impl Member {
    fn heartbeat(&mut self, ends: &[i64]) -> anyhow::Result<()> {
        let request = ShareGroupHeartbeatRequest::default()
            .with_group_id(self.group.clone())
            .with_member_id(self.id.clone())
            .with_member_epoch(self.epoch)
            .with_subscribed_topic_names(Some(vec![StrBytes::from_static_str(TOPIC).into()]));
        let ResponseKind::ShareGroupHeartbeat(response) = self.connection.call(1, request)? else {
            bail!("not a response to ShareGroupHeartbeat")
        };
        if let Some(error) = ResponseError::try_from_code(response.error_code) {
            ensure!(error.is_retriable(), "ShareGroupHeartbeat: {error}");
            return Ok(());
        }
        self.epoch = response.member_epoch;
        if let Some(assignment) = response.assignment {
            self.partitions.clear();
            for partition in assignment.topic_partitions.into_iter().flat_map(|topic| topic.partitions) {
                let end = *ends.get(partition as usize).context("an unknown partition")?;
                self.partitions.insert(partition, Progress { end, ..Progress::default() });
            }
        }
        Ok(())
    }

    /// Accepts the records that the member holds, and fetches more. Returns the number of records whose acceptance the
    /// broker confirmed.
    fn fetch(&mut self) -> anyhow::Result<u64> {
        let (mut records, mut partitions) = (0, Vec::new());
        for (index, Progress { accepted, acquired, .. }) in &mut self.partitions {
            let batch = AcknowledgementBatch::default().with_first_offset(*accepted).with_last_offset(*acquired - 1);
            let batches = Vec::from_iter((accepted < acquired).then(|| batch.with_acknowledge_types(vec![ACCEPT])));
            if self.session == 0 || !batches.is_empty() {
                partitions
                    .push(FetchPartition::default().with_partition_index(*index).with_acknowledgement_batches(batches));
            }
            records += acquired.abs_diff(std::mem::replace(accepted, *acquired));
        }
        let request = ShareFetchRequest::default()
            .with_group_id(Some(self.group.clone()))
            .with_member_id(Some(self.id.clone()))
            .with_share_session_epoch(self.session)
            .with_max_wait_ms(500)
            .with_min_bytes(1)
            .with_max_bytes(50 << 20)
            .with_max_records(RECORDS)
            .with_batch_size(RECORDS)
            .with_topics(vec![FetchTopic::default().with_topic_id(self.topic).with_partitions(partitions)]);
        let ResponseKind::ShareFetch(response) = self.connection.call(2, request)? else {
            bail!("not a response to ShareFetch")
        };
        ensure!(response.error_code == 0, "ShareFetch: error {}", response.error_code);
        self.session += 1;
        for data in response.responses.iter().flat_map(|topic| &topic.partitions) {
            self.partitions.get_mut(&data.partition_index).context("an unknown partition")?.advance(data)?;
        }
        Ok(records)
    }
}

#[cfg(test)]
mod tests {
    use bellwether_wire::messages::share_fetch_response::AcquiredRecords;

    use super::*;

    #[test]
    fn gaps_repeats_and_refused_accepts_do_not_pass() {
        let data = |first, count| {
            let range =
                AcquiredRecords::default().with_first_offset(first).with_last_offset(9).with_delivery_count(count);
            PartitionData::default().with_acquired_records(vec![range]).with_records(Some("batches".into()))
        };
        let mut progress = Progress::default();
        for wrong in
            [data(1, 1), data(0, 2), data(0, 1).with_acknowledge_error_code(121), data(0, 1).with_records(None)]
        {
            assert!(progress.advance(&wrong).is_err(), "{wrong:?}");
        }
        progress.advance(&data(0, 1)).unwrap();
        assert_eq!(progress.acquired, 10);
    }
}
