//! Packs states into bytes.

use bellwether_trace::ErrorCode;
use smallvec::SmallVec;

use super::log::{Log, PackedLog};
use super::producers::Sent;
use super::state::{
    Alter, AlterStatus, Broker, BrokerSet, Consumer, FetchResponse, Flight, MAX_BROKERS, MetaEntry, Metadata, Phase,
    Remote, State, Used,
};

/// The usual content of a metadata entry, which is not written out: all brokers are replicas, no reassignment or
/// shutdown is in progress, and the configuration is the bound's. It does not depend on the numbering of the brokers.
#[derive(Clone, Copy)]
pub struct Usual {
    /// Number of brokers.
    pub brokers: usize,
    /// Number of initial replicas.
    pub replicas: u32,
    /// min.insync.replicas.
    pub min_isr: u32,
    /// unclean.leader.election.enable.
    pub unclean: bool,
    /// Whether the bound has lost logs, an outage, UnregisterBroker or resuming consumers, whose counters are written.
    pub has_rare_counters: bool,
}

impl Usual {
    fn is(&self, e: &MetaEntry) -> bool {
        let still = !e.is_reassigning() && e.stopping.is_empty();
        still && e.replicas == BrokerSet::all(self.brokers) && (e.min_isr, e.unclean) == (self.min_isr, self.unclean)
    }
}

/// All counters of a state, packed into bytes.
#[inline(always)]
pub fn counters(state: &State<PackedLog>) -> [u8; 13] {
    let u = &state.used;
    let all = [
        u.records << 4 | u.crashes,
        u.lossy << 4 | u.fences,
        u.shrinks << 4 | u.elections,
        u.retries << 4 | u.stops << 2 | u.unclean << 1 | u.standing,
        u.stale | u.beats << 2 | u.orphans << 4 | u.copies << 6,
        // Three bytes about producers follow, and then two about operators.
        state.sent.joined.into(),
        state.sent.second.into(),
        u.resends << 1 | u.misjudged,
        u.shutdowns << 4 | u.reassigns,
        u.reverted << 7 | u.configures << 4 | u.min_isr,
        // The last three bytes are the rare counters.
        u.empty_disks | u.failed_dirs << 2 | u.missing_logs << 4 | u.unregisters << 6,
        u.powered_off << 4 | u.other_lossy,
        u.resumes << 2 | u.skipped << 1 | u.skipped_older,
    ];
    all.map(|n| n as u8)
}

/// Packs a state in normal form. Within a bound, every number fits into a byte.
pub fn pack(state: &State<PackedLog>, usual: Usual, out: &mut Vec<u8>) {
    // More than a state needs, so that the buffer grows only once.
    out.reserve(256);
    let (u, counters) = (&state.used, counters(state));
    out.extend_from_slice(&counters[..5]);
    out.push(state.consumer.as_ref().map_or(255, |c| c.epoch as u8));
    if let Some(consumer) = &state.consumer {
        write_records(&consumer.log, out);
    }
    for ghost in [&state.seen, &state.acked_all, &state.acked_one] {
        write_records(ghost, out);
    }
    // The number of metadata entries is small, so the two highest bits of its byte are free. They say whether the
    // counters for producers and for operator actions follow.
    let more = &counters[5..8];
    let has_more = more != [0; 3];
    let operated = u.shutdowns + u.reassigns + u.configures > 0;
    out.push(state.metadata.entries.len() as u8 | u8::from(has_more) << 7 | u8::from(operated) << 6);
    if has_more {
        out.extend(more);
    }
    if operated {
        out.extend(&counters[8..10]);
    }
    if usual.has_rare_counters {
        out.extend(&counters[10..]);
    }
    for e in &state.metadata.entries {
        out.push(e.leader.unwrap_or(15) << 4 | e.leader_epoch as u8);
        // A set of brokers takes five bits, which leaves three bits of its byte free. In the ISR's byte, they hold the
        // last known leader. In the byte of the fenced brokers, they hold flags for an ELR and for non-default content.
        let last_known = e.last_known_leader.map_or(0, |l| l + 1);
        let unusual = !usual.is(e);
        let fenced = e.fenced.0 | u8::from(!e.elr.is_empty()) << 7 | u8::from(unusual) << 6;
        out.extend([e.isr.0 | last_known << 5, fenced, e.partition_epoch as u8]);
        if !e.elr.is_empty() {
            out.push(e.elr.0);
        }
        if unusual {
            out.extend([e.replicas, e.adding, e.removing, e.stopping].map(|set| set.0));
            out.push((e.min_isr as u8) << 1 | u8::from(e.unclean));
        }
        out.extend(e.incarnations[..usual.brokers].iter().map(|n| *n as u8));
    }
    for broker in &state.brokers {
        write_broker(broker, usual.brokers, out);
    }
}

#[inline(always)]
fn write_records(log: &PackedLog, out: &mut Vec<u8>) {
    let (records, _, len) = log.raw();
    out.push(len);
    // Copy all eight bytes and truncate afterwards, because a copy of a fixed length needs no call to `memcpy`.
    out.extend_from_slice(&records.to_le_bytes());
    out.truncate(out.len() + usize::from(len) - 8);
}

fn write_broker(b: &Broker<PackedLog>, n: usize, out: &mut Vec<u8>) {
    let known = b.remote.iter().fold(false, |any, remote| any | remote.is_some());
    out.push(
        u8::from(b.alive)
            | u8::from(b.lossy) << 1
            | u8::from(b.pending.is_some()) << 2
            | u8::from(b.alter.is_some()) << 3
            | u8::from(known) << 4
            | if b.stale.is_empty() { (b.fetches.len() as u8) << 5 } else { STALE },
    );
    if !b.stale.is_empty() {
        out.extend([b.fetches.len() as u8, b.stale.len() as u8]);
    }
    // Incarnations are small: the three highest bits are flags.
    out.extend([
        b.incarnation as u8 | u8::from(b.unregistered) << 5 | u8::from(b.in_step) << 6 | u8::from(b.clean) << 7,
        b.applied.map_or(255, |a| a as u8),
        b.high_watermark as u8,
    ]);
    write_records(&b.log, out);
    let (_, mut starts, _) = b.log.raw();
    // A byte per epoch (number, start) and an end mark. Starts are small, so no entry looks like the mark.
    let mut epoch = 0;
    while starts != 0 {
        if starts & 15 != 0 {
            out.push(epoch << 4 | (starts & 15) as u8);
        }
        starts >>= 4;
        epoch += 1;
    }
    out.extend([255, b.isr.0, b.partition_epoch as u8, b.epoch_start as u8]);
    let remembers = b.remembered.end() > 0;
    // Few produce requests wait at a time, so the highest bits of their count are free. They hold flags that say which
    // optional fields follow.
    let late = u8::from(!b.copies.is_empty()) << 5 | u8::from(b.beats_on) << 6;
    out.push(b.waiting.len() as u8 | late | u8::from(remembers) << 7);
    out.extend(b.waiting.iter().map(|w| *w as u8));
    if remembers {
        write_records(&b.remembered, out);
    }
    if let Some(pending) = b.pending {
        out.push(pending.0);
    }
    if known {
        for r in &b.remote[..n] {
            out.extend(r.map_or([255, 0], |r| [r.end as u8, r.incarnation as u8]));
        }
    }
    if let Some(a) = &b.alter {
        write_alter(a, n, out);
    }
    if !b.copies.is_empty() {
        out.push(b.copies.len() as u8);
        b.copies.iter().for_each(|copy| write_alter(copy, n, out));
    }
    b.fetches.iter().chain(&b.stale).for_each(|flight| write_flight(flight, out));
}

/// An AlterPartition request as bytes, by which such requests are sorted.
pub fn alter(a: &Alter) -> Vec<u8> {
    let mut out = Vec::new();
    write_alter(a, MAX_BROKERS, &mut out);
    out
}

fn write_alter(a: &Alter, n: usize, out: &mut Vec<u8>) {
    let (status, epoch) = match a.status {
        AlterStatus::Sent => (255, 0),
        AlterStatus::Decided { error, partition_epoch } => (place(error), partition_epoch),
    };
    out.extend([a.isr.0, a.leader_epoch as u8, a.partition_epoch as u8, a.incarnation as u8]);
    out.extend([status, epoch as u8]);
    out.extend(a.incarnations[..n].iter().map(|n| *n as u8));
}

/// Written instead of the number of fetches if some were superseded.
const STALE: u8 = 7 << 5;

/// A fetch as bytes, by which fetches are sorted.
pub fn flight(f: &Flight<PackedLog>) -> Vec<u8> {
    let mut out = Vec::new();
    write_flight(f, &mut out);
    out
}

fn write_flight(f: &Flight<PackedLog>, out: &mut Vec<u8>) {
    out.extend([f.leader, f.leader_epoch as u8, f.fetch_offset as u8]);
    out.extend([f.last_fetched_epoch.map_or(255, |e| e as u8), f.incarnation as u8]);
    match &f.phase {
        Phase::Requested => out.push(0),
        Phase::Received => out.push(1),
        Phase::Answered(FetchResponse::Error(code)) => out.extend([2, place(*code)]),
        Phase::Answered(FetchResponse::Diverging { epoch, end }) => out.extend([3, *epoch as u8, *end as u8]),
        Phase::Answered(FetchResponse::Records { records, high_watermark }) => {
            out.extend([4, *high_watermark as u8]);
            write_records(records, out);
        }
    }
}

/// The error codes that a state can contain.
const CODES: [ErrorCode; 12] = [
    ErrorCode::None,
    ErrorCode::FencedLeaderEpoch,
    ErrorCode::UnknownLeaderEpoch,
    ErrorCode::NotLeaderOrFollower,
    ErrorCode::OffsetOutOfRange,
    ErrorCode::NotController,
    ErrorCode::StaleBrokerEpoch,
    ErrorCode::InvalidRequest,
    ErrorCode::InvalidUpdateVersion,
    ErrorCode::IneligibleReplica,
    ErrorCode::NewLeaderElected,
    ErrorCode::UnknownTopicOrPartition,
];

/// An error code as a byte.
pub fn place(code: ErrorCode) -> u8 {
    CODES.iter().position(|c| *c == code).expect("the step function puts no other error code into a state") as u8
}

/// Unpacks a state packed by [`pack`] in the same program. Other bytes may cause a panic.
pub fn unpack(bytes: &[u8], usual: Usual) -> State<PackedLog> {
    let n = usual.brokers;
    let mut r = Reader { bytes, usual };
    let mut pairs = [(0, 0); 4];
    for pair in &mut pairs {
        let b = r.u8();
        *pair = (u32::from(b >> 4), u32::from(b & 15));
    }
    let [(records, crashes), (lossy, fences), (shrinks, elections), (retries, flags)] = pairs;
    let (stops, unclean, standing) = (flags >> 2, flags >> 1 & 1, flags & 1);
    let late = r.u32();
    let consumer = Some(r.u32()).filter(|e| *e != 255).map(|epoch| Consumer { log: r.records(0), epoch });
    let [seen, acked_all, acked_one] = std::array::from_fn(|_| r.records(0));
    let entries = r.u8();
    let [joined, second, again] = if entries & 128 == 0 { [0; 3] } else { [r.u8(), r.u8(), r.u8()] };
    let operated = entries & 64 != 0;
    let (asked, changed) = if operated { (r.u32(), r.u32()) } else { (0, usual.min_isr.min(usual.replicas)) };
    let [lost_logs, outage, resumed] = if usual.has_rare_counters { [r.u32(), r.u32(), r.u32()] } else { [0; 3] };
    let used = Used {
        records,
        crashes,
        lossy,
        stops,
        fences,
        shrinks,
        elections,
        retries,
        stale: late & 3,
        beats: late >> 2 & 3,
        orphans: late >> 4 & 3,
        copies: late >> 6,
        resends: u32::from(again >> 1),
        misjudged: u32::from(again & 1),
        shutdowns: asked >> 4,
        reassigns: asked & 15,
        configures: changed >> 4 & 7,
        min_isr: changed & 15,
        reverted: changed >> 7,
        unclean,
        standing,
        empty_disks: lost_logs & 3,
        failed_dirs: lost_logs >> 2 & 3,
        missing_logs: lost_logs >> 4 & 3,
        unregisters: lost_logs >> 6,
        powered_off: outage >> 4,
        other_lossy: outage & 15,
        resumes: resumed >> 2,
        skipped: resumed >> 1 & 1,
        skipped_older: resumed & 1,
    };
    let entries = (0..entries & 63).map(|_| r.entry(n)).collect();
    let metadata = Metadata { base: 0, entries };
    let (brokers, sent) = (SmallVec::new(), Sent { joined, second });
    let mut state = State { metadata, brokers, seen, consumer, acked_all, acked_one, sent, used };
    (0..n).for_each(|_| state.brokers.push(r.broker(n)));
    state
}

struct Reader<'a> {
    bytes: &'a [u8],
    usual: Usual,
}

impl Reader<'_> {
    fn u8(&mut self) -> u8 {
        let (first, rest) = self.bytes.split_first().expect("pack wrote the whole state");
        self.bytes = rest;
        *first
    }

    fn u32(&mut self) -> u32 {
        self.u8().into()
    }

    /// Most lists are empty, and `collect` takes time even for an empty iterator.
    #[inline(always)]
    fn list<T, L: Default + FromIterator<T>>(&mut self, len: u8, read: impl Fn(&mut Self) -> T) -> L {
        if len == 0 { L::default() } else { (0..len).map(|_| read(self)).collect() }
    }

    fn set(&mut self) -> BrokerSet {
        BrokerSet(self.u8())
    }

    fn records(&mut self, starts: u64) -> PackedLog {
        let len = self.u8();
        let records = (0..len).fold(0, |all, nth| all | u64::from(self.u8()) << (8 * nth));
        PackedLog::from_raw(records, starts, len)
    }

    fn incarnations(&mut self, n: usize) -> [u16; MAX_BROKERS] {
        let mut incarnations = [0; MAX_BROKERS];
        incarnations.iter_mut().take(n).for_each(|i| *i = self.u8().into());
        incarnations
    }

    fn entry(&mut self, n: usize) -> MetaEntry {
        let first = self.u8();
        let (isr, fenced, partition_epoch) = (self.u8(), self.u8(), self.u32());
        let elr = if fenced & 128 == 0 { BrokerSet::default() } else { self.set() };
        let none = BrokerSet::default();
        let ([replicas, adding, removing, stopping], min_isr, unclean) = if fenced & 64 == 0 {
            ([BrokerSet::all(n), none, none, none], self.usual.min_isr, self.usual.unclean)
        } else {
            let sets = std::array::from_fn(|_| self.set());
            let configured = self.u32();
            (sets, configured >> 1, configured & 1 == 1)
        };
        MetaEntry {
            leader: (first >> 4 != 15).then_some(first >> 4),
            leader_epoch: u32::from(first & 15),
            isr: BrokerSet(isr & 31),
            elr,
            replicas,
            adding,
            removing,
            stopping,
            min_isr,
            unclean,
            last_known_leader: (isr >> 5).checked_sub(1),
            fenced: BrokerSet(fenced & 31),
            partition_epoch,
            incarnations: self.incarnations(n),
        }
    }

    #[inline(always)]
    fn broker(&mut self, n: usize) -> Broker<PackedLog> {
        let flags = self.u8();
        let (fetches, stale) = if flags & STALE == STALE { (self.u8(), self.u8()) } else { (flags >> 5, 0) };
        let life = self.u8();
        let applied = Some(self.u32()).filter(|a| *a != 255);
        let high_watermark = self.u32();
        let log = self.records(0);
        let mut starts = 0;
        loop {
            match self.u8() {
                255 => break,
                byte => starts |= u64::from(byte & 15) << (4 * (byte >> 4)),
            }
        }
        let (records, _, len) = log.raw();
        let isr = self.set();
        let partition_epoch = self.u32();
        let epoch_start = self.u32();
        let waits = self.u8();
        let waiting: SmallVec<[u32; 4]> = self.list(waits & 31, Self::u32);
        let remembered = if waits & 128 == 0 { PackedLog::default() } else { self.records(0) };
        let pending = (flags & 4 != 0).then(|| self.set());
        let mut remote = [None; MAX_BROKERS];
        if flags & 16 != 0 {
            for place in remote.iter_mut().take(n) {
                let (end, incarnation) = (self.u32(), self.u8().into());
                *place = (end != 255).then_some(Remote { end, incarnation });
            }
        }
        let alter = (flags & 8 != 0).then(|| self.alter(n));
        let copies = if waits & 32 == 0 { 0 } else { self.u8() };
        let copies = self.list(copies, |r| r.alter(n));
        let fetches = self.list(fetches, Self::flight);
        let stale = self.list(stale, Self::flight);
        Broker {
            alive: flags & 1 != 0,
            lossy: flags & 2 != 0,
            clean: life & 128 != 0,
            in_step: life & 64 != 0,
            unregistered: life & 32 != 0,
            incarnation: (life & 31).into(),
            applied,
            log: PackedLog::from_raw(records, starts, len),
            high_watermark,
            isr,
            partition_epoch,
            pending,
            alter,
            copies,
            beats_on: waits & 64 != 0,
            epoch_start,
            remote,
            remembered,
            waiting,
            fetches,
            stale,
        }
    }

    fn alter(&mut self, n: usize) -> Alter {
        let isr = self.set();
        let (leader_epoch, partition_epoch, incarnation) = (self.u32(), self.u32(), self.u8().into());
        let (status, epoch) = (self.u8(), self.u32());
        let status = match status {
            255 => AlterStatus::Sent,
            code => AlterStatus::Decided { error: CODES[usize::from(code)], partition_epoch: epoch },
        };
        Alter { isr, incarnations: self.incarnations(n), leader_epoch, partition_epoch, incarnation, status }
    }

    fn flight(&mut self) -> Flight<PackedLog> {
        let (leader, leader_epoch, fetch_offset) = (self.u8(), self.u32(), self.u32());
        let last_fetched_epoch = Some(self.u32()).filter(|e| *e != 255);
        let incarnation = self.u8().into();
        let phase = match self.u8() {
            0 => Phase::Requested,
            1 => Phase::Received,
            2 => Phase::Answered(FetchResponse::Error(CODES[usize::from(self.u8())])),
            3 => Phase::Answered(FetchResponse::Diverging { epoch: self.u32(), end: self.u32() }),
            _ => {
                let high_watermark = self.u32();
                Phase::Answered(FetchResponse::Records { records: self.records(0), high_watermark })
            }
        };
        Flight { leader, leader_epoch, fetch_offset, last_fetched_epoch, incarnation, phase }
    }
}
