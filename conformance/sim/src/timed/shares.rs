//! Timed scenarios for a share group whose coordinators cannot write, because their logs have too few in-sync replicas.

use std::time::Duration;

use bellwether_client::Acks;
use bellwether_client::share::{AcknowledgeType, ShareMember};
use bellwether_env::time;
use bellwether_wire::messages::{GroupId, ShareGroupDescribeRequest};

use super::{TOPIC, TimedScenario};
use crate::expect::{Checked, call, expect, require};

/// With this timeout, a leader gives up a write of share state before its client gives up the request.
pub(super) const SETTINGS: [(&str, &str); 1] = [("share.coordinator.write.timeout.ms", "1000")];
const GROUP: &str = "sharing";
const GROUPS_LOG: &str = "__consumer_offsets";
const STATE_LOG: &str = "__share_group_state";
/// Kafka's defaults.
const LOCK: Duration = Duration::from_secs(30);
const SESSION: Duration = Duration::from_secs(45);

/// Fetches from node 1, and returns the offsets with their delivery counts.
async fn acquire(member: &mut ShareMember) -> Checked<Vec<(i64, i16)>> {
    let mut offsets = Vec::new();
    for acquired in member.fetch(1, &[]).await?.acquired {
        offsets.extend(acquired.records()?.into_iter().map(|(offset, count, _)| (offset, count)));
    }
    Ok(offsets)
}

/// Whether node 1 confirms that the record is accepted.
async fn accept(member: &mut ShareMember, offset: i64) -> Checked<bool> {
    Ok(member.acknowledge(1, &[(0, offset..=offset, AcknowledgeType::Accept)], false).await?.confirmed == [0])
}

impl TimedScenario<'_> {
    /// Joins the group, and waits until the member has its partition. The member starts at the end of the log.
    async fn join_share_group(&self, id: u128) -> Checked<ShareMember> {
        self.client.committed(GROUP, TOPIC, 1).await?;
        let (mut member, began) = (ShareMember::new(&self.client, GROUP, TOPIC, id), time::now());
        while member.leaders().await.is_empty() {
            require(began.elapsed() < SESSION, "a member of a share group gets its partition")?;
            member.heartbeat().await?;
            time::sleep(Duration::from_millis(100)).await;
        }
        expect("the list of records for a new member", acquire(&mut member).await?, Vec::new())?;
        Ok(member)
    }

    /// Leaves two replicas in sync, so that `min.insync.replicas` decides whether a log takes writes.
    async fn stop_third_broker(&mut self) -> Checked {
        self.cluster.shut_down(3).await?;
        time::sleep(Duration::from_secs(2)).await;
        Ok(())
    }

    async fn allow_writes(&self, log: &str, allows: bool) -> Checked {
        self.set(log, "min.insync.replicas", Some(if allows { "2" } else { "3" })).await
    }

    async fn count_share_members(&self) -> Checked<usize> {
        let request = ShareGroupDescribeRequest::default().with_group_ids(vec![GroupId(GROUP.into())]);
        let groups = call!(self.client, self.client.coordinator(GROUP).await?, ShareGroupDescribe, request).groups;
        expect("the list of errors for a share group", groups.iter().map(|group| group.error_code).collect(), vec![0])?;
        Ok(groups[0].members.len())
    }

    /// If an acknowledgement cannot be stored, it is rolled back. The member keeps the record until the lock expires.
    pub(super) async fn refuse_acknowledgements(&mut self) -> Checked {
        let (mut holder, mut other) = (self.join_share_group(1).await?, self.join_share_group(2).await?);
        self.stop_third_broker().await?;
        for (offset, tries_again) in [(1, true), (2, false)] {
            self.write(TOPIC, Acks::All, 1).await?;
            expect("the list of acquired records", acquire(&mut holder).await?, vec![(offset, 1)])?;
            self.allow_writes(STATE_LOG, false).await?;
            require(!accept(&mut holder, offset).await?, "an acknowledgement fails if it is not stored")?;
            self.allow_writes(STATE_LOG, true).await?;
            expect("the list of records for another member", acquire(&mut other).await?, Vec::new())?;
            if tries_again {
                require(accept(&mut holder, offset).await?, "a member can repeat an acknowledgement that failed")?;
            }
        }
        time::sleep(LOCK).await;
        expect("the list of records after the locks have expired", acquire(&mut other).await?, vec![(2, 2)])
    }

    /// If a member's session expires while the coordinator cannot write, the member is removed as soon as writes work
    /// again.
    pub(super) async fn refuse_removal_of_member(&mut self) -> Checked {
        self.join_share_group(1).await?;
        self.stop_third_broker().await?;
        self.allow_writes(GROUPS_LOG, false).await?;
        time::sleep(SESSION).await;
        self.idle(5).await?;
        expect("the number of members while nothing is stored", self.count_share_members().await?, 1)?;
        self.allow_writes(GROUPS_LOG, true).await?;
        time::sleep(Duration::from_secs(1)).await;
        expect("the number of members after their sessions", self.count_share_members().await?, 0)
    }
}
