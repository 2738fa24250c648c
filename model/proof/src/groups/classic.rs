//! The tie of `groups-classic.spec`: membership with the classic protocol.

use bellwether_model::groups::step::holder;
use bellwether_model::groups::{Action, Bound, Group, Phase, ReplyKind, Stage};

use super::{GroupTie, LATE_READS, Node, Protocol, commit_of};
use crate::spec::Spec;
use crate::structure::{Structure, Value};
use crate::theorems::{Models, Ties};
use crate::tie::{Calls, names};

names!(Classic {
    sorts: generation, assignment;
    symbols: gives, current_generation, completing, stable, present, assigned, loaded, stored_generation,
        stored_present, stored_assigned, reads, sync_response, deposed_assigns;
    actions: join, replace, store_members, remove, rebalance, complete_join, store_assignment, stabilise,
        respond_to_sync, receive, lose_response, revoke, deposed_sync;
});

/// The ties for the bounds with the classic protocol.
pub fn ties(spec: &Spec, models: Models) -> Ties {
    super::ties::<Classic>(spec, models)
}

const CLASSIC: Bound = Bound { consumer: false, ..LATE_READS };

impl Protocol for Classic {
    const IS_CONSUMER: bool = false;
    const BOUNDS: &[Bound] = &[
        // A failover loses a generation, or a part of the log, while a request is late.
        Bound { failovers: 1, uncommitted: 2, ..CLASSIC },
        // A second failover loses what the first one has kept.
        Bound { failovers: 2, late: 0, ..CLASSIC },
        // A member is removed while its commit is late, and the offsets of the empty group expire.
        Bound { members: 1, joins: 1, expiries: 1, failovers: 1, retention: 1, ..CLASSIC },
        // Static members.
        Bound { instances: 2, failovers: 1, ..CLASSIC },
        // A static member is removed, and takes its place back while its commit is late.
        Bound { instances: 2, expiries: 1, ..CLASSIC },
    ];

    fn new(spec: &Spec) -> Result<Self, String> {
        Classic::of(spec)
    }

    fn explain(tie: &GroupTie<Self>, before: &Node, action: Action, after: &Node, calls: &mut Calls) {
        let (names, old, new) = (&tie.protocol, &before.state, &after.state);
        tie.explain_log(before, action, after, calls);
        match action {
            Action::Replicate if old.group.phase != new.group.phase => calls.push(names.stabilise, &[0]),
            Action::Replicate | Action::Failover { .. } | Action::Depose { .. } | Action::Retain => {}
            _ if commit_of(old, action, new).is_none() => tie.explain_membership(before, after, calls),
            _ => {}
        }
        // The specification treats an empty group like one that prepares a rebalance.
        if new.group.phase == Phase::Empty
            && (before.appends(after) || matches!(action, Action::Failover { .. } | Action::Depose { .. }))
        {
            calls.push(names.rebalance, &[]);
        }
        if let Some((member, client)) = tie.deposed_response(before, action)
            && client.reply.said == ReplyKind::Synced
        {
            calls.push(names.deposed_sync, &[member.into(), client.epoch.into()]);
            calls.push(names.receive, &[member.into()]);
        }
        for id in tie.config().ids() {
            let (was, is, c) = (old.client(id), new.client(id), Value::from(id));
            if is.owned.is_empty() && !was.owned.is_empty() {
                calls.push(names.revoke, &[c]);
            }
            match (was.reply.said, is.reply.said) {
                (earlier, later) if earlier == later => {}
                (_, ReplyKind::Synced) => calls.push(names.respond_to_sync, &[c, is.epoch.into()]),
                (ReplyKind::Synced, _) if was.stage != is.stage && is.stage == Stage::In => {
                    calls.push(names.receive, &[c]);
                }
                (ReplyKind::Synced, _) => calls.push(names.lose_response, &[c]),
                _ => {}
            }
        }
    }

    fn map(tie: &GroupTie<Self>, node: &Node, out: &mut Structure) {
        let (names, config, state) = (&tie.protocol, tie.config(), &node.state);
        out.resize(names.generation, usize::from(node.highest) + 1);
        let base = config.members as Value + 1;
        out.resize(names.assignment, base.pow(config.partitions).into());
        for assignment in 0..base.pow(config.partitions) {
            for partition in 0..config.partitions {
                if let Some(place) = (assignment / base.pow(partition) % base).checked_sub(1) {
                    out.set(names.gives, &[assignment, place, partition as Value], true);
                }
            }
        }
        out.set(names.current_generation, &[], state.group.epoch);
        out.set(names.completing, &[], state.group.phase == Phase::Completing);
        out.set(names.stable, &[], state.group.phase == Phase::Stable);
        out.set(names.loaded, &[], node.version(state.pending.iter().filter(|batch| batch.loaded).count() as u8));
        for id in state.group.present().iter() {
            out.set(names.present, &[id.into()], true);
            for partition in state.group.member(id).assigned.iter() {
                out.set(names.assigned, &[tie.place(id), partition.into()], true);
            }
        }
        for (version, group) in (0..).zip(&node.versions) {
            out.set(names.stored_generation, &[version], group.epoch);
            for id in group.present().iter() {
                out.set(names.stored_present, &[version, id.into()], true);
                for partition in group.member(id).assigned.iter() {
                    out.set(names.stored_assigned, &[version, tie.place(id), partition.into()], true);
                }
            }
        }
        for id in config.ids() {
            let (client, c) = (state.client(id), Value::from(id));
            for partition in client.owned.iter() {
                out.set(names.reads, &[c, client.epoch.into(), partition.into()], true);
            }
            for partition in client.reply.set.iter().filter(|_| client.reply.said == ReplyKind::Synced) {
                out.set(names.sync_response, &[c, client.reply.epoch.into(), partition.into()], true);
            }
        }
    }

    fn unmapped(tie: &GroupTie<Self>) -> Vec<usize> {
        vec![tie.protocol.deposed_assigns]
    }
}

impl GroupTie<Classic> {
    /// The number of a group's assignment. It has one digit for each partition: the owner's place plus 1, or 0.
    fn assignment(&self, group: &Group) -> Value {
        let base = self.config().members as Value + 1;
        let digits = |id| group.member(id).assigned.iter().map(move |p| (self.place(id) + 1) * base.pow(p.into()));
        group.present().iter().flat_map(digits).sum()
    }

    /// Explains how a request or a timeout changes the members, the generation and the stored group.
    fn explain_membership(&self, before: &Node, after: &Node, calls: &mut Calls) {
        let (names, old, new) = (&self.protocol, &before.state.group, &after.state.group);
        let mut removed = old.present().minus(new.present());
        for id in new.present().minus(old.present()).iter() {
            if let Some(replaced) = holder(old, id, self.config()) {
                calls.push(names.replace, &[id.into(), replaced.into()]);
                removed = removed.without(replaced);
            } else {
                calls.push(names.join, &[id.into()]);
            }
        }
        removed.iter().for_each(|id| calls.push(names.remove, &[id.into()]));
        if new.epoch != old.epoch || new.phase == Phase::Preparing && old.phase != Phase::Preparing {
            calls.push(names.rebalance, &[]);
        }
        if new.epoch != old.epoch {
            calls.push(names.complete_join, &[new.epoch.into()]);
        }
        // The batch with a generation's number changes nothing that the specification has.
        if !before.appends(after) || new.phase == Phase::Completing && old.epoch != new.epoch {
            return;
        }
        if new.phase == Phase::Stable {
            calls.push(names.store_members, &[]);
        } else {
            calls.push(names.store_assignment, &[self.assignment(after.state.last())]);
        }
    }
}
