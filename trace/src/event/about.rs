//! The name of each event, and the partition or group that it concerns.

use crate::{Event, TopicPartition};

impl Event {
    /// The name in the trace: `high-watermark`, `propose-isr`, …
    pub fn name(&self) -> &'static str {
        match self {
            Event::Start { .. } => "start",
            Event::End { .. } => "end",
            Event::Create { .. } => "create",
            Event::Register { .. } => "register",
            Event::Fence { .. } => "fence",
            Event::Unregister { .. } => "unregister",
            Event::Unfence { .. } => "unfence",
            Event::ShutDown { .. } => "shut-down",
            Event::Reassign { .. } => "reassign",
            Event::Configure { .. } => "configure",
            Event::SwitchElr { .. } => "switch-elr",
            Event::DeleteTopic { .. } => "delete-topic",
            Event::Elect { .. } => "elect",
            Event::AlterPartition { .. } => "alter-partition",
            Event::Apply { .. } => "apply",
            Event::Produce { .. } => "produce",
            Event::Reject { .. } => "reject",
            Event::Duplicate { .. } => "duplicate",
            Event::OutOfOrder { .. } => "out-of-order",
            Event::ForgetProducers { .. } => "forget-producers",
            Event::Ack { .. } => "ack",
            Event::HighWatermark { .. } => "high-watermark",
            Event::LogStart { .. } => "log-start",
            Event::Read { .. } => "read",
            Event::Fetch { .. } => "fetch",
            Event::Receive { .. } => "receive",
            Event::Respond { .. } => "respond",
            Event::Fetched { .. } => "fetched",
            Event::ProposeIsr { .. } => "propose-isr",
            Event::LearnIsr { .. } => "learn-isr",
            Event::GroupLoad(_) => "group-load",
            Event::GroupUnload { .. } => "group-unload",
            Event::GroupRefused { .. } => "group-refused",
            Event::GroupNew(_) => "group-new",
            Event::GroupHeartbeat(_) => "group-heartbeat",
            Event::GroupJoin(_) => "group-join",
            Event::GroupRebalance(_) => "group-rebalance",
            Event::GroupGeneration(_) => "group-generation",
            Event::GroupSubscribe(_) => "group-subscribe",
            Event::GroupSync(_) => "group-sync",
            Event::GroupAssign(_) => "group-assign",
            Event::GroupOwners(_) => "group-owners",
            Event::GroupJoined(_) => "group-joined",
            Event::GroupStable(_) => "group-stable",
            Event::GroupRemove(_) => "group-remove",
            Event::GroupReply(_) => "group-reply",
            Event::GroupDelete(_) => "group-delete",
            Event::GroupUpgrade(_) => "group-upgrade",
            Event::GroupDowngrade(_) => "group-downgrade",
            Event::OffsetCommit(_) => "offset-commit",
            Event::OffsetFetch(_) => "offset-fetch",
            Event::StableFetch(_) => "stable-fetch",
            Event::OffsetDelete(_) => "offset-delete",
            Event::TxnLoad(_) => "txn-load",
            Event::TxnUnload { .. } => "txn-unload",
            Event::TxnRefused { .. } => "txn-refused",
            Event::TxnInit(_) => "txn-init",
            Event::TxnAdd(_) => "txn-add",
            Event::TxnVerify(_) => "txn-verify",
            Event::TxnEnd(_) => "txn-end",
            Event::TxnTimeout(_) => "txn-timeout",
            Event::TxnComplete(_) => "txn-complete",
            Event::TxnExpire(_) => "txn-expire",
            Event::TxnStored(_) => "txn-stored",
            Event::TxnAsk(_) => "txn-ask",
            Event::TxnAppend(_) => "txn-append",
            Event::TxnMarker(_) => "txn-marker",
            Event::TxnForget(_) => "txn-forget",
            Event::TxnRead(_) => "txn-read",
            Event::TxnOffsetCommit(_) => "txn-offset-commit",
            Event::QuorumStart(_) => "quorum-start",
            Event::QuorumStore(_) => "quorum-store",
            Event::QuorumLearn(_) => "quorum-learn",
            Event::QuorumProspect(_) => "quorum-prospect",
            Event::QuorumGiveUp(_) => "quorum-give-up",
            Event::QuorumVote(_) => "quorum-vote",
            Event::QuorumStand(_) => "quorum-stand",
            Event::QuorumLead(_) => "quorum-lead",
            Event::QuorumResign(_) => "quorum-resign",
            Event::QuorumRetire(_) => "quorum-retire",
            Event::QuorumAppend(_) => "quorum-append",
            Event::QuorumRefused(_) => "quorum-refused",
            Event::QuorumFlush(_) => "quorum-flush",
            Event::QuorumFetch(_) => "quorum-fetch",
            Event::QuorumCommit(_) => "quorum-commit",
            Event::QuorumCopy(_) => "quorum-copy",
            Event::QuorumTruncate(_) => "quorum-truncate",
            Event::QuorumInstall(_) => "quorum-install",
            Event::QuorumSnapshot(_) => "quorum-snapshot",
            Event::QuorumActivate(_) => "quorum-activate",
            Event::ShareOpen(_) => "share-open",
            Event::ShareClose(_) => "share-close",
            Event::ShareLoad(_) => "share-load",
            Event::ShareUnload { .. } => "share-unload",
            Event::ShareStep(_) => "share-step",
            Event::ShareCoordinate { .. } => "share-coordinate",
            Event::ShareStore(_) => "share-store",
            Event::ShareRefused { .. } => "share-refused",
            Event::SharePrune { .. } => "share-prune",
            Event::ShareGroup(_) => "share-group",
            Event::ShareInitialize { .. } => "share-initialize",
            Event::Launch(_) => "launch",
            Event::Recover(_) => "recover",
            Event::Activate(_) => "activate",
            Event::BumpEpoch(_) => "bump-epoch",
            Event::ApplyConfig(_) => "apply-config",
            Event::CheckFetch(_) => "check-fetch",
            Event::RecordFetch(_) => "record-fetch",
            Event::Clean(_) => "clean",
            Event::Cleaned(_) => "cleaned",
            Event::CleanReport(_) => "clean-report",
            Event::CleanBound(_) => "clean-bound",
            Event::DiscardLog(_) => "discard-log",
            Event::CoordinatorHold(_) => "coordinator-hold",
            Event::CoordinatorRelease(_) => "coordinator-release",
            Event::TxnIsolation { .. } => "txn-isolation",
            Event::ShareConfigure { .. } => "share-configure",
        }
    }

    /// The partition that the event concerns. None if it concerns a node, and so all its partitions.
    pub fn partition(&self) -> Option<TopicPartition> {
        match self {
            Event::Start { .. }
            | Event::End { .. }
            | Event::Register { .. }
            | Event::Fence { .. }
            | Event::Unregister { .. }
            | Event::Unfence { .. }
            | Event::ShutDown { .. }
            | Event::Configure { .. }
            | Event::SwitchElr { .. }
            | Event::DeleteTopic { .. } => None,
            Event::Elect { change, .. } | Event::Reassign { change, .. } => Some(change.tp),
            Event::Create { tp, .. }
            | Event::AlterPartition { tp, .. }
            | Event::Apply { tp, .. }
            | Event::Produce { tp, .. }
            | Event::Reject { tp, .. }
            | Event::Duplicate { tp, .. }
            | Event::OutOfOrder { tp, .. }
            | Event::ForgetProducers { tp, .. }
            | Event::Ack { tp, .. }
            | Event::HighWatermark { tp, .. }
            | Event::LogStart { tp, .. }
            | Event::Read { tp, .. }
            | Event::Fetch { tp, .. }
            | Event::Receive { tp, .. }
            | Event::Respond { tp, .. }
            | Event::Fetched { tp, .. }
            | Event::ProposeIsr { tp, .. }
            | Event::LearnIsr { tp, .. } => Some(*tp),
            Event::TxnLoad(e) => Some(e.tp),
            Event::TxnUnload { tp } => Some(*tp),
            Event::TxnRefused { tp } | Event::TxnIsolation { tp } => Some(*tp),
            Event::TxnInit(e) => Some(e.tp),
            Event::TxnAdd(e) => Some(e.tp),
            Event::TxnVerify(e) => Some(e.tp),
            Event::TxnEnd(e) => Some(e.tp),
            Event::TxnTimeout(e) => Some(e.tp),
            Event::TxnComplete(e) => Some(e.tp),
            Event::TxnExpire(e) => Some(e.tp),
            Event::TxnStored(e) => Some(e.tp),
            Event::TxnAsk(e) => Some(e.tp),
            Event::TxnAppend(e) => Some(e.tp),
            Event::TxnMarker(e) => Some(e.tp),
            Event::TxnForget(e) => Some(e.tp),
            Event::TxnRead(e) => Some(e.tp),
            Event::ShareLoad(e) => Some(e.tp),
            Event::ShareStep(e) => Some(e.tp),
            Event::ShareStore(e) => Some(e.tp),
            Event::ShareUnload { tp, .. }
            | Event::ShareCoordinate { tp }
            | Event::ShareRefused { tp }
            | Event::SharePrune { tp, .. } => Some(*tp),
            Event::BumpEpoch(e) => Some(e.change.tp),
            Event::ApplyConfig(e) => Some(e.tp),
            Event::CheckFetch(e) => Some(e.tp),
            Event::RecordFetch(e) => Some(e.tp),
            Event::Clean(e) => Some(e.tp),
            Event::DiscardLog(e) => Some(e.tp),
            Event::CoordinatorHold(e) | Event::CoordinatorRelease(e) => Some(e.tp),
            Event::Cleaned(e) | Event::CleanReport(e) | Event::CleanBound(e) => Some(e.tp),
            _ => self.coordinator(),
        }
    }

    /// The partition of the offsets topic, for events of group coordinators.
    pub fn coordinator(&self) -> Option<TopicPartition> {
        match self {
            Event::GroupUnload { tp } | Event::GroupRefused { tp } => Some(*tp),
            Event::GroupLoad(e) => Some(e.tp),
            Event::GroupNew(e) => Some(e.tp),
            Event::GroupHeartbeat(e) => Some(e.tp),
            Event::GroupJoin(e) => Some(e.tp),
            Event::GroupRebalance(e) => Some(e.tp),
            Event::GroupGeneration(e) => Some(e.tp),
            Event::GroupSubscribe(e) => Some(e.tp),
            Event::GroupSync(e) => Some(e.tp),
            Event::GroupAssign(e) => Some(e.tp),
            Event::GroupOwners(e) => Some(e.tp),
            Event::GroupJoined(e) => Some(e.tp),
            Event::GroupStable(e) => Some(e.tp),
            Event::GroupRemove(e) => Some(e.tp),
            Event::GroupReply(e) => Some(e.tp),
            Event::GroupDelete(e) => Some(e.tp),
            Event::GroupUpgrade(e) => Some(e.tp),
            Event::GroupDowngrade(e) => Some(e.tp),
            Event::OffsetCommit(e) => Some(e.tp),
            Event::OffsetFetch(e) => Some(e.tp),
            Event::StableFetch(e) => Some(e.tp),
            Event::OffsetDelete(e) => Some(e.tp),
            Event::TxnOffsetCommit(e) => Some(e.commit.tp),
            Event::ShareGroup(e) => Some(e.tp),
            _ => None,
        }
    }

    /// The group, for events that concern one.
    pub fn group(&self) -> Option<&str> {
        match self {
            Event::GroupNew(e) => Some(&e.group),
            Event::GroupHeartbeat(e) => Some(&e.group),
            Event::GroupJoin(e) => Some(&e.group),
            Event::GroupRebalance(e) => Some(&e.group),
            Event::GroupJoined(e) => Some(&e.group),
            Event::GroupGeneration(e) => Some(&e.group),
            Event::GroupSubscribe(e) => Some(&e.group),
            Event::GroupSync(e) => Some(&e.group),
            Event::GroupAssign(e) => Some(&e.assignment.group),
            Event::GroupStable(e) => Some(&e.group),
            Event::GroupRemove(e) => Some(&e.group),
            Event::GroupDelete(e) => Some(&e.group),
            Event::GroupUpgrade(e) => Some(&e.group),
            Event::GroupDowngrade(e) => Some(&e.group),
            Event::OffsetCommit(e) => Some(&e.group),
            Event::OffsetFetch(e) => Some(&e.group),
            Event::StableFetch(e) => Some(&e.group),
            Event::OffsetDelete(e) => Some(&e.group),
            Event::TxnOffsetCommit(e) => Some(&e.commit.group),
            Event::ShareOpen(e) | Event::ShareClose(e) => Some(&e.group),
            Event::ShareLoad(e) => Some(&e.group),
            Event::ShareUnload { group, .. } | Event::ShareInitialize { group, .. } => Some(group),
            Event::ShareConfigure { group, .. } => Some(group),
            Event::ShareStep(e) => Some(&e.group),
            Event::ShareStore(e) => Some(&e.group),
            Event::ShareGroup(e) => Some(&e.group),
            _ => None,
        }
    }
}
