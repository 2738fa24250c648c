//! Why a request to the control address failed.

use bellwether_trace::NodeId;

/// An error, by what the caller can do about it. The text is for the user.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum Error {
    /// The request is malformed.
    #[error("{0}")]
    Invalid(String),
    /// It names a node, topic, group or fault that does not exist.
    #[error("{0}")]
    NotFound(String),
    /// This cluster cannot do it, or not in its current state.
    #[error("{0}")]
    Refused(String),
    /// A node did not respond, or the cluster is not ready. A retry may succeed.
    #[error("{0}")]
    Unavailable(String),
    /// A condition was not met in time.
    #[error("{0}")]
    TimedOut(String),
}

impl Error {
    /// For a fault on a node that this process does not run.
    pub(crate) fn elsewhere(node: NodeId) -> Error {
        Error::Refused(format!("node {node} runs in another process: use the control address of that process"))
    }
}
