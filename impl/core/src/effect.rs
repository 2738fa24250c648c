//! The effects of a step, and the phases in which a shell carries them out.

use bellwether_trace::{Event, IsrMember, NodeId, TopicPartition};
use bellwether_wire::ResponseError;

/// Milliseconds on a monotonic clock, read by the shell.
pub type Millis = u64;

/// The shell's id for a request that waits for a response.
pub type Token = u64;

/// A single effect. [`Effects::carry_out`] carries out a step's effects in phases: each is a [`Cut`], an event or an
/// [`Action`].
#[derive(Clone, PartialEq, Debug)]
#[allow(clippy::large_enum_variant, reason = "a step's effects live in one vector that is used again and again")]
pub enum Effect {
    /// Append batch `index` of the step's input, stamped with this base offset and leader epoch.
    Append {
        /// Its index among the batches of the input.
        index: usize,
        /// The offset of its first record.
        base_offset: i64,
        /// The leader epoch to stamp.
        leader_epoch: i32,
    },
    /// Truncate the log to this offset. If the log starts above this offset, it becomes empty, and starts and ends at
    /// this offset.
    Truncate {
        /// The new log end offset.
        to: i64,
    },
    /// Move the log start here: segments that are wholly below may be deleted.
    AdvanceStart {
        /// The new log start offset.
        to: i64,
    },
    /// Empty the log: it starts and ends here.
    Reset {
        /// The new start and end of the log.
        to: i64,
    },
    /// Delete the log: the partition has left this broker. Nothing is served afterwards.
    Delete,
    /// The epoch cache changed: write the leader-epoch-checkpoint.
    WriteEpochs,
    /// The step's event: written before any later effect is carried out or leaves the node.
    Trace(Event),
    /// The log has grown: wake followers' fetches.
    LogGrew,
    /// The high watermark has moved: wake consumers' fetches.
    HighWatermarkMoved,
    /// A replica's log start has risen, or a replica has stopped counting for the low watermark: wake DeleteRecords
    /// requests.
    LowWatermarkMoved,
    /// Respond to a waiting produce request with its base offset or an error.
    Produced {
        /// The request.
        token: Token,
        /// The outcome.
        result: Result<i64, ResponseError>,
    },
    /// Request an ISR change from the controller.
    SendAlterPartition {
        /// The partition.
        tp: TopicPartition,
        /// The leader's epoch.
        leader_epoch: i32,
        /// The partition epoch that the change is based on.
        partition_epoch: i32,
        /// The requested ISR.
        isr: Vec<IsrMember>,
    },
    /// This replica has another leader or none: (re)start or stop fetching.
    Follow {
        /// The leader, none to stop.
        leader: Option<NodeId>,
    },
}

/// The first phase of a step: removing data from the log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cut {
    /// See [`Effect::Truncate`].
    Truncate {
        /// The new log end offset.
        to: i64,
    },
    /// See [`Effect::Reset`].
    Reset {
        /// The new start and end of the log.
        to: i64,
    },
    /// See [`Effect::Delete`].
    Delete,
}

/// The last phase of a step: everything that follows its events.
#[derive(Clone, PartialEq, Debug)]
pub enum Action {
    /// See [`Effect::Append`].
    Append {
        /// Its index among the batches of the input.
        index: usize,
        /// The offset of its first record.
        base_offset: i64,
        /// The leader epoch to stamp.
        leader_epoch: i32,
    },
    /// See [`Effect::AdvanceStart`].
    AdvanceStart {
        /// The new log start offset.
        to: i64,
    },
    /// See [`Effect::WriteEpochs`].
    WriteEpochs,
    /// See [`Effect::LogGrew`].
    LogGrew,
    /// See [`Effect::HighWatermarkMoved`].
    HighWatermarkMoved,
    /// See [`Effect::LowWatermarkMoved`].
    LowWatermarkMoved,
    /// See [`Effect::Produced`].
    Produced {
        /// The request.
        token: Token,
        /// The outcome.
        result: Result<i64, ResponseError>,
    },
    /// See [`Effect::SendAlterPartition`].
    SendAlterPartition {
        /// The partition.
        tp: TopicPartition,
        /// The leader's epoch.
        leader_epoch: i32,
        /// The partition epoch that the change is based on.
        partition_epoch: i32,
        /// The requested ISR.
        isr: Vec<IsrMember>,
    },
    /// See [`Effect::Follow`].
    Follow {
        /// The leader, none to stop.
        leader: Option<NodeId>,
    },
}

/// The interface through which a shell carries out a partition's effects.
///
/// Each phase has its own type, and one function calls them, so no shell can mix up the order. Truncations and
/// deletions come before the step's events, and events before everything else. A process that is killed in between
/// leaves a log shorter than its trace, as any crash that loses a suffix does, and never a longer one.
pub trait Shell {
    /// Why an effect cannot be carried out.
    type Error;

    /// Removes data from the log.
    fn cut(&mut self, cut: Cut) -> Result<(), Self::Error>;

    /// Writes the step's events to the trace. Not called if there are none.
    fn record(&mut self, events: impl Iterator<Item = Event>);

    /// Carries out an effect that may be visible from outside.
    fn act(&mut self, action: Action) -> Result<(), Self::Error>;
}

impl Effect {
    fn as_cut(&self) -> Option<Cut> {
        match *self {
            Effect::Truncate { to } => Some(Cut::Truncate { to }),
            Effect::Reset { to } => Some(Cut::Reset { to }),
            Effect::Delete => Some(Cut::Delete),
            _ => None,
        }
    }

    /// Moves the effect's vectors to the action.
    fn take_action(&mut self) -> Option<Action> {
        Some(match self {
            Effect::Truncate { .. } | Effect::Reset { .. } | Effect::Delete | Effect::Trace(_) => return None,
            &mut Effect::Append { index, base_offset, leader_epoch } => {
                Action::Append { index, base_offset, leader_epoch }
            }
            &mut Effect::AdvanceStart { to } => Action::AdvanceStart { to },
            Effect::WriteEpochs => Action::WriteEpochs,
            Effect::LogGrew => Action::LogGrew,
            Effect::HighWatermarkMoved => Action::HighWatermarkMoved,
            Effect::LowWatermarkMoved => Action::LowWatermarkMoved,
            &mut Effect::Produced { token, result } => Action::Produced { token, result },
            &mut Effect::SendAlterPartition { tp, leader_epoch, partition_epoch, ref mut isr } => {
                Action::SendAlterPartition { tp, leader_epoch, partition_epoch, isr: std::mem::take(isr) }
            }
            &mut Effect::Follow { leader } => Action::Follow { leader },
        })
    }
}

/// The effects of one step.
#[derive(Default, Debug)]
pub struct Effects(pub Vec<Effect>);

impl Effects {
    /// Adds an effect.
    pub fn push(&mut self, effect: Effect) {
        self.0.push(effect);
    }

    /// Adds a trace event.
    pub fn trace(&mut self, event: Event) {
        self.0.push(Effect::Trace(event));
    }

    /// Makes the shell carry out the effects, phase by phase. After a failure the remaining ones are dropped. The
    /// vector keeps its memory, so the next step need not allocate.
    pub fn carry_out<S: Shell>(&mut self, shell: &mut S) -> Result<(), S::Error> {
        let outcome = self.in_phases(shell);
        self.0.clear();
        outcome
    }

    fn in_phases<S: Shell>(&mut self, shell: &mut S) -> Result<(), S::Error> {
        self.0.iter().filter_map(Effect::as_cut).try_for_each(|cut| shell.cut(cut))?;
        if self.0.iter().any(|effect| matches!(effect, Effect::Trace(_))) {
            let traced = self.0.extract_if(.., |effect| matches!(effect, Effect::Trace(_)));
            shell
                .record(traced.filter_map(|effect| if let Effect::Trace(event) = effect { Some(event) } else { None }));
        }
        self.0.iter_mut().filter_map(Effect::take_action).try_for_each(|action| shell.act(action))
    }

    /// Removes all effects, in the order in which the step added them.
    pub fn drain(&mut self) -> std::vec::Drain<'_, Effect> {
        self.0.drain(..)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Fails at the action with this number.
    struct Log(Vec<String>, usize);

    impl Shell for Log {
        type Error = usize;

        fn cut(&mut self, cut: Cut) -> Result<(), usize> {
            self.0.push(format!("{cut:?}"));
            Ok(())
        }

        fn record(&mut self, events: impl Iterator<Item = Event>) {
            self.0.extend(events.map(|event| event.name().to_owned()));
        }

        fn act(&mut self, action: Action) -> Result<(), usize> {
            self.0.push(format!("{action:?}"));
            if self.0.len() == self.1 { Err(self.1) } else { Ok(()) }
        }
    }

    #[test]
    fn effects_are_carried_out_by_phase_until_one_fails() {
        let step = || {
            let mut fx = Effects::default();
            fx.push(Effect::LogGrew);
            fx.trace(Event::End { events: 1 });
            fx.push(Effect::WriteEpochs);
            fx.push(Effect::Truncate { to: 7 });
            fx
        };
        let mut log = Log(Vec::new(), usize::MAX);
        let mut fx = step();
        assert_eq!(fx.carry_out(&mut log), Ok(()));
        assert_eq!(log.0, ["Truncate { to: 7 }", "end", "LogGrew", "WriteEpochs"]);
        assert!(fx.0.is_empty() && fx.0.capacity() > 0);
        let mut log = Log(Vec::new(), 3);
        let mut fx = step();
        assert_eq!(fx.carry_out(&mut log), Err(3));
        assert_eq!((log.0.len(), fx.0.len()), (3, 0));
    }
}
