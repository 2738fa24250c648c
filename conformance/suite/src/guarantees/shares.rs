//! Guarantees about share groups.

use std::time::Duration;

use bellwether_client::ResponseError;
use bellwether_client::share::{AcknowledgeType, Acknowledgement, ShareMember, ShareResponse};
use bellwether_env::time::{self, Instant};
use bellwether_wire::ApiKey;

use super::Checked;
use super::probe::{Probe, require};
use crate::report::NotPassed;
use crate::target::PAUSE;

/// Two of Kafka's default heartbeat intervals.
const JOINING: Duration = Duration::from_secs(10);

/// A member of a group that reads one partition.
struct Worker<'a> {
    probe: &'a Probe,
    name: &'static str,
    member: ShareMember,
}

impl Worker<'_> {
    async fn join(&mut self, deadline: Instant) -> Checked {
        while self.member.leaders().await.is_empty() {
            match self.member.heartbeat().await {
                Err(error) if !error.is_retriable() => return Err(error.into()),
                _ if time::now() < deadline => time::sleep(PAUSE).await,
                // With fewer brokers than its replication factor, Kafka never creates the coordinators' topic.
                _ => return Err(NotPassed::not_run("a member got no partition: can __share_group_state be created?")),
            }
        }
        Ok(())
    }

    /// Fetches once. Returns the offsets that it has acquired, each with its delivery count.
    async fn fetch(&mut self) -> Result<Vec<(i64, i16)>, NotPassed> {
        let mut acquired = Vec::new();
        for node in self.member.leaders().await {
            let response = match self.member.fetch(node, &[]).await {
                Err(error) if error.is_retriable() => ShareResponse::default(),
                response => response?,
            };
            for part in response.acquired {
                acquired.extend(part.records()?.into_iter().map(|(offset, count, _)| (offset, count)));
            }
        }
        if !acquired.is_empty() {
            self.probe.note(self.name, &format!("gets these offsets and delivery counts: {acquired:?}"));
        }
        Ok(acquired)
    }

    /// Fetches until the member acquires records, which must have the `expected` offsets and delivery counts.
    async fn gets(&mut self, expected: &[(i64, i16)]) -> Checked {
        let deadline = time::now() + self.probe.target.timeout();
        loop {
            let acquired = self.fetch().await?;
            if !acquired.is_empty() || time::now() >= deadline {
                let name = self.name;
                require!(
                    acquired == expected,
                    "{name} got the offsets and delivery counts {acquired:?}, not {expected:?}"
                );
                return Ok(());
            }
            time::sleep(PAUSE).await;
        }
    }

    async fn acknowledge(
        &mut self,
        sent: &[Acknowledgement],
        closes: bool,
    ) -> Result<Option<ResponseError>, NotPassed> {
        let node = self.member.sessions().pop().ok_or_else(|| NotPassed::incomplete("a share session has ended"))?;
        let ending = if closes { ", ends its session," } else { "" };
        let note = |error: &_| self.probe.note(self.name, &format!("acknowledges {sent:?}{ending} and fails: {error}"));
        let response = self.member.acknowledge(node, sent, closes).await.inspect_err(note)?;
        let error = response.errors.last().map(|(_, error)| *error);
        self.probe.note(self.name, &format!("acknowledges {sent:?}{ending} and is told {error:?}"));
        Ok(error)
    }
}

pub(super) async fn acknowledgements(probe: Probe) -> Checked {
    probe.target.offers(&[ApiKey::ShareGroupHeartbeat, ApiKey::ShareFetch, ApiKey::ShareAcknowledge])?;
    probe.target.groups.clone()?;
    let (topic, group) = (probe.topic(1, &[]).await?, probe.target.group(&probe.name("group")));
    let worker = |name, id| Worker { probe: &probe, name, member: ShareMember::new(&probe.client, &group, &topic, id) };
    let (mut first, mut second) = (worker("member 1", 1), worker("member 2", 2));
    let deadline = time::now() + probe.target.timeout() + JOINING;
    first.join(deadline).await?;
    second.join(deadline).await?;
    // A new group starts at the end of the log, at some time after its first fetch.
    let mut acquired = Vec::new();
    while acquired.is_empty() {
        require!(time::now() < deadline + probe.target.timeout(), "a member gets none of the records that are written");
        probe.write(&topic, &["a", "b", "c"]).await?;
        for _ in 0..5 {
            if acquired.is_empty() {
                acquired = first.fetch().await?;
            }
        }
    }
    let base = acquired.first().map_or(0, |(offset, _)| *offset);
    let is_first_delivery = |(nth, record): (i64, &(i64, i16))| *record == (base + nth, 1);
    require!(acquired.len() >= 3 && (0..).zip(&acquired).all(is_first_delivery), "the first delivery is {acquired:?}");
    let last = base + acquired.len() as i64 - 1;
    let taken = second.fetch().await?;
    require!(taken.iter().all(|(offset, _)| *offset > last), "shared" => "two members hold records: {taken:?}");
    let stolen = second.acknowledge(&[(0, base..=base, AcknowledgeType::Accept)], false).await?;
    require!(stolen == Some(ResponseError::InvalidRecordState), "accepting another member's record gives {stolen:?}");

    let acknowledgements = [
        (0, base..=base, AcknowledgeType::Accept),
        (0, base + 1..=base + 1, AcknowledgeType::Release),
        (0, base + 2..=last, AcknowledgeType::Reject),
    ];
    let error = first.acknowledge(&acknowledgements, false).await?;
    require!(error.is_none(), "the holder's acknowledgements give {error:?}");
    second.gets(&[(base + 1, 2)]).await?;
    second.acknowledge(&[], true).await?;
    first.gets(&[(base + 1, 3)]).await?;
    first.acknowledge(&[], true).await?;
    // The cleanup removes members that could not leave.
    let _ = tokio::join!(first.member.leave(), second.member.leave());
    Ok(())
}
