//! Symmetry: the partitions are interchangeable, and so are the members of a KIP-848 group.
//!
//! A state is read as a table, with a row for each member and a column for each partition. Its hash does not depend on
//! the order of either. The patterns name every field, so that a new one cannot be missed.

use super::action::{Config, owners};
use super::state::{
    Batch, Client, Committed, DeposedGroup, DeposedOffsets, Group, MEMBERS, Member, PARTITIONS, ReplyKind, RequestKind,
    Set, State, Used,
};
use super::step::reported;
use crate::label::{Label, Labels, sum};
use crate::nibbles::of;

/// Writes a hash that does not depend on the numbering of the partitions or, with KIP-848, of the members.
///
/// Classic members are not renumbered, because the model elects the group leader by number, where Kafka takes the first
/// member in a hash map.
pub fn symmetric(state: &State, config: &Config, out: &mut Vec<u8>) {
    let State {
        loaded,
        group,
        committed,
        pending,
        appended,
        clients,
        acked,
        processed,
        twice,
        went_back,
        stolen,
        regressed,
        used,
        cooperative: _,
        has_subscriptions,
        deposed,
        deposed_offsets,
        stale_read,
        deposed_steps: _,
        loads_uncommitted: _,
    } = state;
    let flags = of([*loaded, *twice, *went_back, *stolen, *regressed, *stale_read].map(u8::from));
    let Used {
        joins,
        leaves,
        crashes,
        expiries,
        timeouts,
        failovers,
        lost,
        late,
        retention,
        subscriptions,
        deposed: steps,
    } = *used;
    let used = of([joins, leaves, crashes, expiries, timeouts, failovers, lost, late, retention, subscriptions, steps]);
    let mut table = Table {
        config,
        whole: Label::EMPTY.with(flags, used),
        rows: [Label::EMPTY; MEMBERS],
        columns: std::array::from_fn(|p| u64::from(acked[p] << 4 | processed[p].0)),
        cells: [[0; PARTITIONS]; MEMBERS],
    };
    config.ids().zip(clients).for_each(|(member, client)| table.add_client(member, client));
    table.add_group(committed, 0);
    for Batch { group, assigns, returns, loaded } in &pending[..usize::from(*appended)] {
        table.add_group(group, of([u8::from(*assigns), *returns, u8::from(*loaded)]));
    }
    // With KIP-848, the coordinator's memory equals the state according to the log.
    if !config.consumer {
        table.add_group(group, 0);
    }
    if *has_subscriptions {
        table.add_subscriptions(state);
    }
    if let Some(memory) = &deposed.0 {
        table.add_deposed_group(memory);
    }
    if let Some(memory) = &deposed_offsets.0 {
        table.add_deposed_offsets(memory);
    }
    out.extend_from_slice(&table.hash().to_le_bytes());
}

/// The fields of a state, by what they concern. Each of up to four versions of the group adds 12 bits to a column, and
/// 8 to a cell.
struct Table<'a> {
    config: &'a Config,
    whole: Label,
    rows: [Label; MEMBERS],
    columns: [u64; PARTITIONS],
    cells: [[u64; PARTITIONS]; MEMBERS],
}

impl Table<'_> {
    fn add_client(&mut self, member: u8, client: &Client) {
        let Client {
            stage,
            epoch,
            owned,
            given,
            list,
            resumed,
            cleared,
            positions,
            reply,
            late,
            resubscribes,
            unsubscribed: _,
            revoking: _,
        } = *client;
        // The set in a message has either members or partitions.
        let split = |set: Set, has_members: bool| if has_members { (set.0, Set(0)) } else { (0, set) };
        let (joined, replied) = split(reply.set, reply.said == ReplyKind::Joined);
        let (listed, sent) = split(late.set, late.kind == RequestKind::Sync);
        let class = if self.config.consumer { self.config.is_static(member).into() } else { member };
        let own = of([class, stage as u8, epoch, list.0, reply.said as u8, reply.wait, reply.epoch, joined]);
        let request = of([
            late.kind as u8,
            late.epoch,
            late.offset,
            listed,
            reported(sent).is_some().into(),
            resubscribes.into(),
        ]);
        self.rows[usize::from(member)] = Label::EMPTY.with(own, request);
        let sets =
            [owned, given, resumed, cleared, replied, sent].iter().fold(0, |all, set| all << 4 | u64::from(set.0 & 15));
        self.cells[usize::from(member)] =
            std::array::from_fn(|p| (sets >> p & 0x1111_1111) << 3 | u64::from(positions[p]));
    }

    fn add_group(&mut self, group: &Group, batch: u64) {
        let Group {
            phase,
            initial,
            epoch,
            target_epoch,
            target,
            leader,
            ref members,
            partition_epoch,
            replaced,
            ref offsets,
            skipped,
        } = *group;
        self.whole = self.whole.with(of([phase as u8, initial.into(), epoch, target_epoch, leader, skipped]), batch);
        let partitions = 0..PARTITIONS.min(self.config.partitions as usize);
        for p in partitions.clone() {
            let Committed { offset, epoch, by: _ } = offsets[p];
            let numbers = [offset, epoch, partition_epoch[p]];
            self.columns[p] = numbers.iter().fold(self.columns[p], |all, n| all << 4 | u64::from(*n.min(&15)));
        }
        for (m, member) in self.config.ids().zip(members) {
            let Member {
                present,
                epoch,
                previous,
                status,
                assigned,
                revoking,
                since,
                away,
                joined,
                synced,
                unsubscribed: _,
                claimed: _,
            } = *member;
            let (row, cells) = (&mut self.rows[usize::from(m)], &mut self.cells[usize::from(m)]);
            *row = row.with(
                of([epoch, previous, status as u8]),
                append(0, [present, away, joined, synced, replaced.contains(m)]),
            );
            for p in partitions.clone() {
                let has = [
                    assigned.contains(p as u8),
                    revoking.contains(p as u8),
                    target[p] == m + 1,
                    offsets[p].by == m + 1,
                ];
                cells[p] = append(cells[p] << 4 | u64::from(since[p].min(15)), has);
            }
        }
    }

    /// Adds the sets that the other functions skip. The cells are full by now, so each is replaced by a hash.
    fn add_subscriptions(&mut self, state: &State) {
        let pending = state.pending[..usize::from(state.appended)].iter().map(|batch| &batch.group);
        let versions = pending.chain([&state.committed]).chain((!self.config.consumer).then_some(&state.group));
        for (m, cells) in self.config.ids().zip(&mut self.cells) {
            let Client { unsubscribed, revoking, late, .. } = *state.client(m);
            let known = versions.clone().flat_map(|group| [group.member(m).unsubscribed, group.member(m).claimed]);
            let sets = known
                .chain([unsubscribed, revoking, late.unsubscribed])
                .fold(0, |all, set| all << 4 | u64::from(set.0));
            for (p, owner) in owners(late.target).into_iter().enumerate() {
                let more = (sets >> p & 0x111_1111_1111) << 4 | u64::from(owner);
                cells[p] = mix(cells[p], more);
            }
        }
    }

    fn add_deposed_group(&mut self, memory: &DeposedGroup) {
        let DeposedGroup { group, is_blocked, renamed } = memory;
        // This table has no room for a fifth version, so the version gets a table of its own.
        let mut own = Table { columns: [0; PARTITIONS], cells: [[0; PARTITIONS]; MEMBERS], ..*self };
        own.add_group(group, append(1, [*is_blocked]));
        self.whole = own.whole;
        self.columns = std::array::from_fn(|p| mix(self.columns[p], own.columns[p]));
        for (m, member) in group.members.iter().enumerate() {
            self.rows[m] = own.rows[m].with(renamed.contains(m as u8).into(), 0);
            for (p, cell) in self.cells[m].iter_mut().enumerate() {
                let sets = [member.unsubscribed, member.claimed].map(|set| set.contains(p as u8));
                *cell = mix(*cell, append(own.cells[m][p], sets));
            }
        }
    }

    fn add_deposed_offsets(&mut self, DeposedOffsets { offsets, epochs, unstable }: &DeposedOffsets) {
        for (row, epoch) in self.rows.iter_mut().zip(epochs) {
            *row = row.with((*epoch).into(), 1);
        }
        for (p, column) in self.columns.iter_mut().enumerate() {
            *column = mix(*column, append(offsets[p].into(), [unstable.contains(p as u8)]));
        }
    }

    fn hash(&self) -> u64 {
        let rows = || self.rows.iter().zip(&self.cells).take(self.config.members as usize);
        let mut columns = Labels::new(self.config.partitions as usize);
        for (p, label) in columns.all_mut().iter_mut().enumerate() {
            *label = self.whole.with(self.columns[p], sum(rows().map(|(row, cells)| row.with(0, cells[p]))));
        }
        // If the members differ apart from their partitions, the columns say which member each cell belongs to.
        if (1..self.config.members as usize).all(|m| !self.rows[..m].contains(&self.rows[m])) {
            return sum(columns.all().iter().copied());
        }
        columns.least(&|columns| {
            let across = |cells: &[u64; PARTITIONS]| {
                sum(columns.all().iter().zip(cells).map(|(column, cell)| column.with(0, *cell)))
            };
            sum(rows().map(|(row, cells)| row.with(0, across(cells))))
        })
    }
}

/// A hash of a full word and of more bits.
#[inline(always)]
fn mix(word: u64, more: u64) -> u64 {
    sum([Label::EMPTY.with(word, more)].into_iter())
}

#[inline(always)]
fn append<const N: usize>(word: u64, flags: [bool; N]) -> u64 {
    flags.iter().fold(word, |all, flag| all << 1 | u64::from(*flag))
}
