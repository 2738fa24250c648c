//! The messages of `ShareDriver.java`. Each has the name of an operation and some numbers, and gets a list of notes.

use std::collections::BTreeMap;
use std::ops::Range;

use anyhow::{Context as _, bail};
use bellwether_core::share::{CallId, FetchLimit, ShareRequest, ShareResponse, ShareState, ShareWrite};
use bellwether_trace::{Acknowledgement, RecordState, StateRange};
use bellwether_wire::ResponseError;
use bytes::{Buf as _, BufMut as _, Bytes};

use super::GROUPS;
use super::steps::Settings;
use super::topic::Topic;
use crate::fields;
use crate::jvm::Jvm;
use crate::outcome::{Judge, Outcome};

/// The states with their numbers in Kafka, in the order of [`RecordState`].
const STATES: [(RecordState, i64); 4] = [
    (RecordState::Available, 0),
    (RecordState::Acquired, 1),
    (RecordState::Acknowledged, 2),
    (RecordState::Archived, 4),
];

/// What a leader can get. Each range of an acknowledgement has one offset.
#[derive(Clone)]
pub enum Input {
    Open { member: usize },
    Fetch { member: usize, epoch: i32, limit: FetchLimit, batches: u8 },
    Acknowledge { member: usize, epoch: i32, records: Vec<(Range<i64>, Acknowledgement)> },
    Close { member: usize, disconnects: bool },
    Expire { offset: u8, cancelled: bool },
    Respond { call: CallId, response: ShareResponse },
    Resign,
}

/// The state of a `SharePartition` that has loaded.
#[derive(Clone, PartialEq, Debug)]
pub struct Loaded {
    pub leader_epoch: i32,
    pub state_epoch: i32,
    pub start: i64,
    /// While Kafka tracks the gaps in the state that it has loaded: the offset from which it looks for them.
    pub gaps_from: Option<i64>,
    pub records: BTreeMap<i64, Record>,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Record {
    pub state: RecordState,
    pub deliveries: i16,
    /// Whether a write in flight can undo the state.
    pub is_pending: bool,
    /// The time at which its lock began, or 0.
    pub lock: u64,
}

impl Record {
    pub fn at(&self, offset: i64) -> StateRange {
        StateRange { offsets: offset..offset + 1, state: self.state, deliveries: self.deliveries }
    }
}

/// What Kafka has done during one message.
#[derive(Default)]
pub struct Reply {
    pub error: Option<ResponseError>,
    /// A leader's request to the share coordinator.
    pub call: Option<(CallId, ShareRequest)>,
    /// The time at which an acknowledgement was sent, and the error in its response.
    pub acknowledged: Option<(u64, Option<ResponseError>)>,
    /// The offset at which a fetch has read the log.
    pub read_from: Option<i64>,
    pub acquired: Vec<StateRange>,
    /// The lock and the offsets of a timer that has run, unless the timer belongs to a state that was dropped.
    pub expired: Option<(u64, Range<i64>)>,
    pub loaded: Option<Loaded>,
    /// Whether the share coordinator has made a record.
    pub appended: bool,
    /// The response to a read.
    pub found: Option<ShareState>,
    pub stored: [Option<ShareState>; GROUPS.len()],
}

impl Reply {
    pub fn write(&self) -> Option<(CallId, &ShareWrite)> {
        let Some((call, ShareRequest::Write(write))) = &self.call else { return None };
        Some((*call, write))
    }
}

pub struct Kafka<'a> {
    pub jvm: &'a mut Jvm,
    pub outcome: &'a mut Outcome,
    /// Each message takes a millisecond.
    pub now: u64,
}

impl Kafka<'_> {
    pub fn begin(&mut self, settings: Settings) -> anyhow::Result<()> {
        let Settings { limit, window, latest, read_committed, updates_per_snapshot: updates } = settings;
        let numbers = [updates.into(), limit.into(), window.into(), latest.into(), read_committed.into()];
        self.coordinator("begin", &numbers).map(drop)
    }

    pub fn coordinator(&mut self, operation: &str, numbers: &[i64]) -> anyhow::Result<Reply> {
        self.send(operation, &[-1], numbers)
    }

    pub fn request(&mut self, group: usize, request: &ShareRequest, refused: bool) -> anyhow::Result<Reply> {
        let (operation, numbers) = match *request {
            ShareRequest::Initialize { state_epoch, start } => {
                ("initialize", vec![state_epoch.into(), start.unwrap_or(-1)])
            }
            ShareRequest::Read { leader_epoch } => ("read", vec![leader_epoch.into()]),
            ShareRequest::Write(ShareWrite { leader_epoch, state_epoch, start, finished, ref ranges }) => {
                ("write", with_ranges(vec![leader_epoch.into(), state_epoch.into(), start, finished.into()], ranges))
            }
            ShareRequest::Delete => ("delete", Vec::new()),
            ShareRequest::Summary => bail!("the driver has no summaries"),
        };
        self.send(operation, &[-1, group as i64, refused.into()], &numbers)
    }

    pub fn leader(&mut self, broker: usize, epoch: Option<i32>, topic: &Topic, input: &Input) -> anyhow::Result<Reply> {
        let (operation, numbers) = match *input {
            Input::Open { member } => ("open", vec![member as i64]),
            Input::Fetch { member, epoch, limit, batches } => {
                let mut numbers = vec![member as i64, epoch.into(), limit.records, limit.exact.into(), batches.into()];
                numbers.extend(topic.readable().flat_map(|b| [b.offsets.start, b.offsets.end, b.kind as i64]));
                ("fetch", numbers)
            }
            Input::Acknowledge { member, epoch, ref records } => {
                let mut numbers = vec![member as i64, epoch.into(), self.now as i64 + 1];
                for run in records.chunk_by(|(one, _), (next, _)| one.end == next.start) {
                    numbers.extend([run[0].0.start, run.len() as i64]);
                    numbers.extend(run.iter().map(|(_, kind)| *kind as i64));
                }
                ("acknowledge", numbers)
            }
            Input::Close { member, disconnects } => {
                (if disconnects { "disconnect" } else { "close" }, vec![member as i64])
            }
            Input::Expire { offset, cancelled } => ("expire", vec![offset.into(), cancelled.into()]),
            Input::Respond { call, response: Ok(Some(ref found)) } => {
                let numbers = vec![call as i64, 0, found.state_epoch.into(), found.start.unwrap_or(-1)];
                ("respond", with_ranges(numbers, &found.ranges))
            }
            Input::Respond { call, ref response } => {
                ("respond", vec![call as i64, response.as_ref().err().map_or(0, |error| error.code().into()), 0, -1])
            }
            Input::Resign => ("resign", Vec::new()),
        };
        self.send(operation, &[broker as i64, epoch.unwrap_or(-1).into(), topic.start, topic.end()], &numbers)
    }

    fn send(&mut self, operation: &str, header: &[i64], numbers: &[i64]) -> anyhow::Result<Reply> {
        self.now += 1;
        let mut message = Vec::new();
        fields::put(&mut message, operation);
        [self.now as i64].iter().chain(header).chain(numbers).for_each(|number| message.put_i32(*number as i32));
        let (mut notes, mut reply) = (self.jvm.call(&message)?, Reply::default());
        while !notes.is_empty() {
            self.read_note(&mut notes, &mut reply)?;
        }
        Ok(reply)
    }

    /// The kinds are the positions in `Reply.Note`.
    fn read_note(&mut self, notes: &mut Bytes, reply: &mut Reply) -> anyhow::Result<()> {
        let error = |code: i64| ResponseError::try_from_code(code as i16);
        match notes.try_get_i32()? {
            0 => reply.error = numbers(notes).map(|[code]| error(code))?,
            1 => self.outcome.fail(Judge::Thrown, fields::text(notes)?, || format!("in message {}", self.now)),
            kind @ (2 | 3) => {
                let [call] = numbers(notes)?;
                let request = if kind == 2 {
                    ShareRequest::Read { leader_epoch: notes.try_get_i32()? }
                } else {
                    let ShareState { leader_epoch, state_epoch, start, finished, ranges } = state(notes)?;
                    let start = start.unwrap_or(-1);
                    ShareRequest::Write(ShareWrite { leader_epoch, state_epoch, start, finished, ranges })
                };
                if reply.call.replace((call as CallId, request)).is_some() {
                    bail!("a leader has sent two requests in one step");
                }
            }
            4 => reply.acknowledged = numbers(notes).map(|[sent, code]| Some((sent as u64, error(code))))?,
            5 => reply.read_from = Some(notes.try_get_i32()?.into()),
            6 => {
                let [first, last, deliveries] = numbers(notes)?;
                reply.acquired.push(range([first, last, 1, deliveries])?);
            }
            7 => {
                let [lock, first, last, is_current] = numbers(notes)?;
                reply.expired = (is_current != 0).then_some((lock as u64, first..last + 1));
            }
            8 => {
                let (leader_epoch, state_epoch, [start, gaps]) =
                    (notes.try_get_i32()?, notes.try_get_i32()?, numbers(notes)?);
                let gaps_from = (gaps >= 0).then_some(gaps);
                reply.loaded = Some(Loaded { leader_epoch, state_epoch, start, gaps_from, records: BTreeMap::new() });
            }
            9 => {
                let [offset, state, deliveries, is_pending, lock] = numbers(notes)?;
                let StateRange { state, deliveries, .. } = range([offset, offset, state, deliveries])?;
                let record = Record { state, deliveries, is_pending: is_pending != 0, lock: lock as u64 };
                if reply.loaded.as_mut().context("a record has no leader")?.records.insert(offset, record).is_some() {
                    self.outcome
                        .fail(Judge::Violated, "a leader has two states of one record", || format!("at {offset}"));
                }
            }
            10 => reply.appended = true,
            11 => reply.found = Some(state(notes)?),
            12 => {
                let [group] = numbers(notes)?;
                reply.stored[group as usize] = Some(state(notes)?);
            }
            kind => bail!("a note of the driver has the kind {kind}"),
        }
        Ok(())
    }
}

/// The same records, in one range each.
pub fn singly(ranges: &[StateRange]) -> impl Iterator<Item = StateRange> {
    ranges.iter().flat_map(|range| range.offsets.clone().map(|at| StateRange { offsets: at..at + 1, ..*range }))
}

fn with_ranges(mut numbers: Vec<i64>, ranges: &[StateRange]) -> Vec<i64> {
    for StateRange { offsets, state, deliveries } in ranges {
        numbers.extend([offsets.start, offsets.end - 1, STATES[*state as usize].1, (*deliveries).into()]);
    }
    numbers
}

fn numbers<const N: usize>(notes: &mut Bytes) -> anyhow::Result<[i64; N]> {
    let mut numbers = [0; N];
    for number in &mut numbers {
        *number = notes.try_get_i32()?.into();
    }
    Ok(numbers)
}

fn range([first, last, number, deliveries]: [i64; 4]) -> anyhow::Result<StateRange> {
    let (state, _) = STATES.into_iter().find(|(_, known)| *known == number).context("a record has an unknown state")?;
    Ok(StateRange { offsets: first..last + 1, state, deliveries: deliveries as i16 })
}

fn state(notes: &mut Bytes) -> anyhow::Result<ShareState> {
    let [leader_epoch, state_epoch, start, finished, ranges] = numbers(notes)?;
    Ok(ShareState {
        // Kafka stores 0 until a leader has read the state. The search's first leader has the epoch 1.
        leader_epoch: if leader_epoch == 0 { -1 } else { leader_epoch as i32 },
        state_epoch: state_epoch as i32,
        start: (start >= 0).then_some(start),
        finished: finished as i32,
        ranges: (0..ranges).map(|_| range(numbers(notes)?)).collect::<Result<_, _>>()?,
    })
}
