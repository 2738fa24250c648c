//! The scripts for any cluster: those steps that touch only names with our prefix, and do not depend on the cluster's
//! nodes or configuration. Scripts and recordings are built into the program.

mod apis;
mod correct;
mod detail;
mod exchange;
mod harm;
mod names;
mod plan;
mod play;
mod routes;
mod table;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::time::Duration;

use bellwether_client::ClientSecurity;
pub use exchange::{Exchange, StepId};
pub use table::{PortableScript, SCRIPTS};

/// A cluster that scripts can be played to.
#[derive(Clone, Debug, Default)]
pub struct ClusterInfo {
    /// `host:port` of each broker.
    pub brokers: BTreeMap<i32, String>,
    /// The broker that creates and deletes topics.
    pub controller: i32,
    /// The first and last version of each API that the cluster offers, by key.
    pub versions: BTreeMap<i16, (i16, i16)>,
    /// The beginning of every name of a topic, a group or a transactional id.
    pub prefix: String,
    /// Settings that give a topic the defaults of the recorded cluster.
    pub topic_configs: Vec<(String, String)>,
    /// Whether CreateTopics can put all partitions of a topic on one of several brokers.
    pub assigns_replicas: bool,
    /// The timeout for a response, or for the cluster to reach an expected state.
    pub timeout: Duration,
    /// The TLS and SASL settings for the cluster's listener.
    pub security: ClientSecurity,
    /// Set to make all scripts end after their current request.
    pub stop: Arc<AtomicBool>,
}

/// What a script needs besides topics.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Requirement {
    /// A group coordinator.
    Groups,
    /// The group protocol of KIP-848.
    ConsumerProtocol,
    /// A transaction coordinator.
    Transactions,
    /// `transaction.version` 2.
    Kip890,
}

/// The result of a script.
#[derive(Clone, Debug, Default)]
pub struct ScriptResult {
    /// The number of the script's steps that apply to any cluster. Each version of a request is a step.
    pub steps: usize,
    /// The steps whose responses were compared, and are like Kafka's.
    pub passed: Vec<StepId>,
    /// The number of steps whose responses were compared.
    pub compared: usize,
    /// The differences that can harm a client, one for each step and version.
    pub harmful: Vec<Difference>,
    /// Why the script ended early, if it did.
    pub halt: Option<Halt>,
    /// The step on which the script has worked last.
    pub last_step: Option<StepId>,
    /// That step's request, if it got no response or one that cannot be decoded.
    pub broken_exchange: Option<Exchange>,
    /// The request that got no response in time, if that ended the script.
    pub unanswered: Option<Unanswered>,
    /// The broker with which the script has talked last.
    pub last_broker: Option<i32>,
    /// Whether a coordinator was unavailable, was loading or had moved. Later differences may be due to that.
    pub lost_coordinator: bool,
    /// The topics that the script may have created.
    pub topics: BTreeSet<String>,
    /// The groups that the script may have created.
    pub groups: BTreeSet<String>,
    /// The transactional ids that the script has used.
    pub transactional_ids: BTreeSet<String>,
}

/// A request that got no response in time.
#[derive(Clone, Debug)]
pub struct Unanswered {
    /// The API, such as `Fetch`.
    pub api: String,
    /// The version in which it was sent.
    pub version: i16,
    /// How long the script has waited.
    pub waited: Duration,
}

/// A response that differs from Apache Kafka's.
#[derive(Clone, Debug)]
pub struct Difference {
    /// Where it is.
    pub step: StepId,
    /// The request and the response.
    pub exchange: Exchange,
    /// The field, and both values.
    pub what: String,
    /// The difference in a few words, such as `baseOffset is 0, not -1`.
    pub brief: String,
    /// The field, and how it differs. Two differences of one API are alike if they have the same kind.
    pub kind: String,
    /// Whether a consumer gets a damaged batch, or another key or value than was written.
    pub is_corrupt: bool,
}

/// Why a script ended early.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Halt {
    /// The cluster lacks an API or a version that later steps depend on.
    NotOffered(String),
    /// The cluster did nothing wrong, but its state is not the one that later steps expect.
    Diverged(String),
    /// The cluster did not respond, or not in Kafka's protocol.
    Broken(String),
    /// [`ClusterInfo::stop`] was set.
    Stopped,
}

/// The number of steps in all scripts that apply to any cluster.
pub fn steps() -> Result<usize, String> {
    let count = |portable: &PortableScript| {
        let ([reference, _], script) = (portable.recordings()?, portable.script()?);
        Ok(plan::Plan::of(portable, &script, &reference)?.compared())
    };
    SCRIPTS.iter().map(count).sum()
}
