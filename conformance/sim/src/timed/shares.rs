//! Timed scenarios for a share group whose coordinators are deposed, or cannot write.

use std::time::Duration;

use bellwether_client::Acks;
use bellwether_client::share::{AcknowledgeType, ShareMember};
use bellwether_env::time;
use bellwether_wire::messages::alter_partition_reassignments_request::{ReassignablePartition, ReassignableTopic};
use bellwether_wire::messages::{AlterPartitionReassignmentsRequest, GroupId, ShareGroupDescribeRequest, TopicName};

use super::{CONTROLLERS, TOPIC, TimedScenario};
use crate::expect::{Checked, call, expect, require};

/// With this timeout, a leader gives up a write of share state before its client gives up the request.
pub(super) const SETTINGS: [(&str, &str); 1] = [("share.coordinator.write.timeout.ms", "1000")];
/// With one partition in each coordinators' topic, a scenario can choose the coordinators.
pub(super) const ONE_COORDINATOR: [(&str, &str); 3] =
    [SETTINGS[0], ("offsets.topic.num.partitions", "1"), ("share.coordinator.state.topic.num.partitions", "1")];
/// Node 1 gets no metadata for this many seconds, which is too short for it to be fenced.
const CUT_OFF: u64 = 5;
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

    async fn allow_writes(&self, log: &str, allows: bool) -> Checked {
        self.set(log, "max.message.bytes", if allows { None } else { Some("1") }).await
    }

    async fn count_share_members(&self) -> Checked<usize> {
        let request = ShareGroupDescribeRequest::default().with_group_ids(vec![GroupId(GROUP.into())]);
        let groups = call!(self.client, self.client.coordinator(GROUP).await?, ShareGroupDescribe, request).groups;
        expect("the list of errors for a share group", groups.iter().map(|group| group.error_code).collect(), vec![0])?;
        Ok(groups[0].members.len())
    }

    async fn lead_on_node_1(&self, log: &str) -> Checked {
        self.client.reassign(log, 0, Some(&[1, 2, 3])).await?;
        self.restore_leader(log).await
    }

    /// Moves the share coordinator from node 1 to node 2, while node 1 cannot learn of that.
    async fn depose_share_coordinator(&self) -> Checked {
        self.lead_on_node_1(STATE_LOG).await?;
        self.cut(1, &CONTROLLERS, CUT_OFF);
        let moved = ReassignablePartition::default().with_replicas(Some(vec![2.into(), 3.into()]));
        let moved = ReassignableTopic::default().with_name(TopicName(STATE_LOG.into())).with_partitions(vec![moved]);
        let request = AlterPartitionReassignmentsRequest::default().with_topics(vec![moved]);
        let response = call!(self.client, 2, AlterPartitionReassignments, request);
        expect("the error of a reassignment", response.error_code, 0)?;
        time::sleep(Duration::from_secs(1)).await;
        Ok(())
    }

    /// A reset takes effect although the leader still asks a deposed share coordinator, which does not know of it.
    pub(super) async fn reset_behind_share_coordinator(&mut self) -> Checked {
        let mut first = self.join_share_group(1).await?;
        first.acknowledge(1, &[], true).await?;
        first.leave().await?;
        self.client.reassign(GROUPS_LOG, 0, Some(&[2, 3])).await?;
        self.depose_share_coordinator().await?;
        self.client.reset_share(GROUP, TOPIC, 0, 0).await?;

        let mut second = self.join_share_group(2).await?;
        time::sleep(Duration::from_secs(3 * CUT_OFF)).await;
        expect("the list of records after a reset", acquire(&mut second).await?, vec![(0, 1)])
    }

    /// A deposed share coordinator shows no start offset, because its successor may have another.
    pub(super) async fn describe_at_deposed_share_coordinator(&mut self) -> Checked {
        self.join_share_group(1).await?;
        self.lead_on_node_1(GROUPS_LOG).await?;
        self.depose_share_coordinator().await?;
        // As on Kafka, a partition whose share coordinator fails has neither a start offset nor an error.
        let starts = self.client.share_starts(GROUP, TOPIC, 1).await?;
        require(starts.is_empty(), "a deposed share coordinator shows no start offset")?;
        time::sleep(Duration::from_secs(3 * CUT_OFF)).await;
        expect("the list of start offsets", self.client.share_starts(GROUP, TOPIC, 1).await?, [(0, 1)].into())
    }

    /// If an acknowledgement cannot be stored, it is rolled back. The member keeps the record until the lock expires.
    pub(super) async fn refuse_acknowledgements(&mut self) -> Checked {
        let (mut holder, mut other) = (self.join_share_group(1).await?, self.join_share_group(2).await?);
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
        self.allow_writes(GROUPS_LOG, false).await?;
        time::sleep(SESSION).await;
        self.idle(5).await?;
        expect("the number of members while nothing is stored", self.count_share_members().await?, 1)?;
        self.allow_writes(GROUPS_LOG, true).await?;
        time::sleep(Duration::from_secs(1)).await;
        expect("the number of members after their sessions", self.count_share_members().await?, 0)
    }
}
