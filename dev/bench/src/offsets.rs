//! The load of a client that commits or fetches a group's offset, one request at a time.

use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use bellwether_wire::messages::offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic};
use bellwether_wire::messages::offset_fetch_request::OffsetFetchRequestGroup;
use bellwether_wire::messages::{OffsetCommitRequest, OffsetFetchRequest};
use bellwether_wire::{ResponseKind, StrBytes};

use crate::connection::Connection;
use crate::coordinator::{self, KeyType, back_off};
use crate::load::{Outcome, micros};
use crate::system::Cluster;
use crate::topic;

const VERSION: i16 = 8;
const OFFSET: i64 = 42;
/// Number of requests before the clock starts.
const UNMEASURED: usize = 20;

/// The request that is measured.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Api {
    OffsetCommit,
    OffsetFetch,
}

/// Repeats the request for this long.
pub(crate) fn run(cluster: &Cluster, api: Api, time: Duration) -> anyhow::Result<Outcome> {
    let mut coordinator = coordinator::find(&cluster.bootstrap, KeyType::Group, group())?;
    commit(&mut coordinator)?;
    let mut request = || match api {
        Api::OffsetCommit => commit(&mut coordinator),
        Api::OffsetFetch => fetch(&mut coordinator),
    };
    (0..UNMEASURED).try_for_each(|_| request())?;
    let mut outcome = Outcome::default();
    let began = Instant::now();
    while began.elapsed() < time {
        let sent = Instant::now();
        request()?;
        outcome.latencies.push(micros(sent));
    }
    outcome.latencies.sort_unstable();
    Ok(outcome)
}

fn group() -> StrBytes {
    StrBytes::from_static_str("bench")
}

fn commit(coordinator: &mut Connection) -> anyhow::Result<()> {
    let topic = OffsetCommitRequestTopic::default()
        .with_name(topic::name())
        .with_partitions(vec![OffsetCommitRequestPartition::default().with_committed_offset(OFFSET)]);
    let request = OffsetCommitRequest::default().with_group_id(group().into()).with_topics(vec![topic]);
    let began = Instant::now();
    loop {
        let ResponseKind::OffsetCommit(response) = coordinator.call(VERSION, request.clone())? else {
            bail!("not a response to OffsetCommit")
        };
        match response.topics.first().and_then(|topic| topic.partitions.first()).context("no partition")?.error_code {
            0 => return Ok(()),
            error => back_off("OffsetCommit", &[error], began)?,
        }
    }
}

fn fetch(coordinator: &mut Connection) -> anyhow::Result<()> {
    let group = OffsetFetchRequestGroup::default().with_group_id(group().into()).with_topics(None);
    let request = OffsetFetchRequest::default().with_groups(vec![group]);
    let ResponseKind::OffsetFetch(response) = coordinator.call(VERSION, request)? else {
        bail!("not a response to OffsetFetch")
    };
    let found = response.groups.first().and_then(|group| group.topics.first()?.partitions.first());
    ensure!(found.is_some_and(|partition| partition.committed_offset == OFFSET), "OffsetFetch: {response:?}");
    Ok(())
}
