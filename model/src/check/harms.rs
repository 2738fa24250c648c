//! Finds what can go wrong where a configuration guarantees nothing.
//!
//! An invariant is checked only in states where it is guaranteed. For example, an unclean election ends the guarantee
//! of durability. Users still want to see the loss, so a search also looks for states in which an invariant is neither
//! guaranteed nor true. Such a state, or a witness of a loss or a duplicate, is called a *harm* here.

use bellwether_trace::{Invariant, Kind};
use stateright::{Model, Property};

use crate::compaction::{self, Compaction};
use crate::engine::{Ask, Asked};
use crate::exactly_once::{self, ExactlyOnce};
use crate::groups::{self, Groups};
use crate::quorum::{self, Quorum};
use crate::replication::kafka::KafkaReplication;
use crate::replication::{self, Replication};
use crate::shares::{self, Shares};
use crate::transactions::{self, Transactions};

/// The harms that clients notice, the worst first. Each comes with the wording of the guarantee that it contradicts.
pub const GUARANTEES: [(Invariant, &str); 16] = [
    (Invariant::AckedAllIsDurable, "that a record acknowledged with acks=all survives"),
    (Invariant::AckedOneIsLost, "that a record acknowledged with acks=1 survives"),
    (Invariant::ConsistentRead, "that what a consumer has read stays the same"),
    (Invariant::LeaderCompleteness, "that the leader has every committed record"),
    (Invariant::ConsumerSkipsNothing, "that a consumer skips no record when it resumes"),
    (Invariant::RecordSkipped, "that every record is processed"),
    (Invariant::TxnExactlyOnce, "that every input has exactly one output"),
    (Invariant::EosOneOutput, "that every input of a group has exactly one output"),
    (Invariant::TxnAllOrNothing, "that a transaction is atomic"),
    (Invariant::QuorumLeaderCompleteness, "that committed metadata survives"),
    (Invariant::CompactionStaysDeleted, "that a deleted key stays deleted"),
    (Invariant::ProducerDuplicates, "that a record is written only once"),
    (Invariant::ProducerReorders, "that records keep their order"),
    (Invariant::ProcessedTwice, "that a record is processed only once"),
    (Invariant::AtMostOnce, "that a record is processed at most once"),
    (Invariant::ShareFormerLeaderRepeats, "that a former leader never delivers an accepted record again"),
];

/// An invariant's place in [`GUARANTEES`]. Those that clients do not notice come last.
pub(crate) fn severity_rank(invariant: Invariant) -> usize {
    GUARANTEES.iter().take_while(|(known, _)| *known != invariant).count()
}

/// For a guarantee of [`GUARANTEES`]: with which settings and faults it does not hold, in the terms of Kafka's users.
pub fn when_not_guaranteed(invariant: Invariant) -> Option<&'static str> {
    Some(match invariant {
        Invariant::AckedAllIsDurable | Invariant::ConsistentRead | Invariant::LeaderCompleteness => {
            "after an unclean election, or lost disks or disk writes"
        }
        Invariant::ConsumerSkipsNothing => "if records below its committed offset were lost",
        Invariant::AckedOneIsLost => "if the leader changes or crashes",
        Invariant::RecordSkipped => "if a consumer commits first, and stops before it has processed the record",
        Invariant::TxnExactlyOnce => {
            "if a request arrives late, and transaction.version is below 2 or offsets are sent twice"
        }
        Invariant::TxnAllOrNothing => "if a request arrives late, with transaction.version below 2",
        Invariant::EosOneOutput => {
            "if the application makes a mistake, or a request arrives late with transaction.version below 2"
        }
        Invariant::QuorumLeaderCompleteness => "if a controller of a static quorum loses its disk",
        Invariant::CompactionStaysDeleted => "if a replica is removed and added again while its broker is down",
        Invariant::ProducerDuplicates | Invariant::ProducerReorders => "if a producer without idempotence retries",
        Invariant::ProcessedTwice => "if a consumer loses its partition before it has committed",
        Invariant::AtMostOnce => "if a commit arrives late, or the group's offsets expire",
        Invariant::ShareFormerLeaderRepeats => "in a share group",
        _ => return None,
    })
}

/// What can go wrong in a model without breaking a guarantee.
pub(crate) trait Harms: Model {
    /// The `sometimes` invariants that describe a harm and that apply to this model's clients.
    fn harmful(&self) -> Vec<Invariant> {
        Vec::new()
    }

    /// Whether an `always` invariant is not guaranteed in this state.
    fn gives_up(&self, invariant: Invariant, state: &Self::State) -> bool;

    fn holds(&self, invariant: Invariant, state: &Self::State) -> bool;
}

fn chosen<const N: usize>(all: [(Invariant, bool); N]) -> Vec<Invariant> {
    all.into_iter().filter_map(|(invariant, applies)| applies.then_some(invariant)).collect()
}

impl Harms for Replication {
    fn harmful(&self) -> Vec<Invariant> {
        let resends = self.bound.resends > 0 && !self.bound.idempotent;
        chosen([
            (Invariant::AckedOneIsLost, self.bound.acks1),
            (Invariant::ProducerDuplicates, resends),
            (Invariant::ProducerReorders, resends),
        ])
    }

    #[inline(always)]
    fn gives_up(&self, invariant: Invariant, state: &Self::State) -> bool {
        !replication::is_guaranteed(invariant, state, &self.config)
    }

    #[inline(never)]
    fn holds(&self, invariant: Invariant, state: &Self::State) -> bool {
        replication::holds(invariant, state, &self.config)
    }
}

impl Harms for KafkaReplication {
    fn harmful(&self) -> Vec<Invariant> {
        self.shared.harmful()
    }

    #[inline(always)]
    fn gives_up(&self, invariant: Invariant, state: &Self::State) -> bool {
        self.shared.gives_up(invariant, &state.shared)
    }

    #[inline(never)]
    fn holds(&self, invariant: Invariant, state: &Self::State) -> bool {
        Harms::holds(&self.shared, invariant, &state.shared) || self.suspends(invariant, state)
    }
}

impl Harms for Groups {
    fn harmful(&self) -> Vec<Invariant> {
        let first = self.bound.commit_first;
        chosen([(Invariant::RecordSkipped, first), (Invariant::ProcessedTwice, !first)])
    }

    #[inline(always)]
    fn gives_up(&self, invariant: Invariant, state: &Self::State) -> bool {
        !groups::properties::is_guaranteed(invariant, state, &self.config)
    }

    #[inline(never)]
    fn holds(&self, invariant: Invariant, state: &Self::State) -> bool {
        groups::properties::holds(invariant, state, &self.config)
    }
}

impl Harms for Transactions {
    #[inline(always)]
    fn gives_up(&self, invariant: Invariant, state: &Self::State) -> bool {
        !transactions::properties::is_guaranteed(invariant, state, &self.config)
    }

    #[inline(never)]
    fn holds(&self, invariant: Invariant, state: &Self::State) -> bool {
        transactions::properties::holds(invariant, state, &self.config)
    }
}

impl Harms for Quorum {
    /// The quorum keeps no history during recovery, so its invariants cannot be evaluated in those states.
    #[inline(always)]
    fn gives_up(&self, invariant: Invariant, state: &Self::State) -> bool {
        !state.calm && !quorum::properties::is_guaranteed(invariant, state, self)
    }

    #[inline(never)]
    fn holds(&self, invariant: Invariant, state: &Self::State) -> bool {
        quorum::properties::holds(invariant, state, self)
    }
}

impl Harms for Shares {
    fn harmful(&self) -> Vec<Invariant> {
        chosen([(Invariant::ShareFormerLeaderRepeats, self.config.bound.elections > 0)])
    }

    /// The invariants of share groups are guaranteed with every setting.
    fn gives_up(&self, _: Invariant, _: &Self::State) -> bool {
        false
    }

    #[inline(never)]
    fn holds(&self, invariant: Invariant, state: &Self::State) -> bool {
        shares::properties::holds(invariant, state, &self.config.bound)
    }
}

impl Harms for Compaction {
    fn gives_up(&self, _: Invariant, _: &Self::State) -> bool {
        false
    }

    #[inline(never)]
    fn holds(&self, invariant: Invariant, state: &Self::State) -> bool {
        compaction::properties::holds(invariant, state)
    }
}

impl Harms for ExactlyOnce {
    fn gives_up(&self, invariant: Invariant, state: &Self::State) -> bool {
        invariant == Invariant::EosOneOutput
            && exactly_once::properties::why_not_guaranteed(state, &self.bound).is_some()
    }

    #[inline(never)]
    fn holds(&self, invariant: Invariant, state: &Self::State) -> bool {
        exactly_once::properties::holds(invariant, state, self)
    }
}

/// A model's own properties, followed by one for each harm.
pub(crate) struct Watch<M: Model> {
    own: Vec<Property<M>>,
    harms: Vec<Invariant>,
}

/// A model with these harms as further properties.
pub(crate) fn watched<M: Harms>(model: M, harms: Vec<Invariant>) -> Asked<M, Watch<M>> {
    Asked { question: Watch { own: model.properties(), harms }, model }
}

/// A model with only these of its own invariants, which must be in the order of the registry.
pub(crate) fn watched_for<M: Harms>(model: M, invariants: &[Invariant]) -> Asked<M, Watch<M>> {
    let mut asked = watched(model, Vec::new());
    asked.question.own.retain(|property| invariants.iter().any(|invariant| invariant.id() == property.name));
    asked
}

fn own<M: Harms>(asked: &Asked<M, Watch<M>>, state: &M::State, nth: usize) -> bool {
    (asked.question.own[nth].condition)(&asked.model, state)
}

/// Whether a state shows the harm with index `I` in the registry. The index is a constant, so the compiler removes the
/// code for all other invariants from each copy.
fn is_harmed<M: Harms, const I: usize>(Asked { model, .. }: &Asked<M, Watch<M>>, state: &M::State) -> bool {
    shows_harm(model, Invariant::ALL[I], state)
}

/// Whether an `always` invariant is false in a state where it is not guaranteed, or the state is a witness of another.
#[inline(always)]
pub(crate) fn shows_harm<M: Harms>(model: &M, invariant: Invariant, state: &M::State) -> bool {
    match invariant.kind() {
        Kind::Always => model.gives_up(invariant, state) && !model.holds(invariant, state),
        _ => model.holds(invariant, state),
    }
}

impl<M: Harms> Ask<M> for Watch<M> {
    fn properties(&self) -> Vec<Property<Asked<M, Self>>> {
        let of_own = crate::numbered_conditions!(Asked<M, Self>, own);
        let of_harms = crate::engine::conditions!(is_harmed<M>);
        let own = self.own.iter().enumerate().map(|(nth, own)| Property {
            expectation: own.expectation.clone(),
            name: own.name,
            condition: of_own[nth],
        });
        own.chain(self.harms.iter().map(|harm| Property::sometimes(harm.id(), of_harms[*harm as usize]))).collect()
    }
}
