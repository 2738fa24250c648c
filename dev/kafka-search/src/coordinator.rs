//! What the search needs from the module of each coordinator.

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::jvm::Jvm;
use crate::outcome::Outcome;

/// One of Kafka's coordinators, with its clients, its faults and its judges.
pub trait Coordinator {
    /// Its name on the command line.
    const NAME: &'static str;
    /// The Java class that implements `Driver`.
    const DRIVER: &'static str;
    /// The model whose rules its traces can show Kafka to lack.
    const MODEL: &'static str;
    /// The beginnings of the names of the classes whose branches count for its coverage. Generated classes never count.
    const CLASSES: &'static [&'static str];
    /// The failures that we have explained.
    const KNOWN: &'static [Known];
    /// The changes that the agent can plant in it, each named after the rule or invariant that it breaks.
    const MISTAKES: &'static [&'static str];

    /// One step of a client, or one fault. A step that is not possible does nothing, so a history stays valid when
    /// steps are left out.
    type Step: Clone + Serialize + DeserializeOwned;

    /// The history of a seed: a path of the model, or the steps of random clients.
    fn history(seed: u64) -> Vec<Self::Step>;

    /// Runs a history from an empty log, and judges it. An error means that the search itself has failed.
    fn run(jvm: &mut Jvm, steps: &[Self::Step], outcome: &mut Outcome) -> anyhow::Result<()>;
}

/// A failure of Kafka that has a finding, or a difference from our core that is declared.
pub struct Known {
    /// The kind, exactly as the search prints it.
    pub kind: &'static str,
    /// The page that explains it, from the root of the repository.
    pub page: &'static str,
}
