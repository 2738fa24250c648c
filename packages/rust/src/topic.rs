//! A topic to create.

use serde_json::{Value, json};

/// A topic to create.
#[derive(Clone, PartialEq, Eq, Debug)]
#[must_use]
pub struct Topic(pub(crate) Value);

impl Topic {
    /// A topic with a replica on each node, up to three.
    pub fn new(name: &str, partitions: u32) -> Self {
        Self(json!({ "name": name, "partitions": partitions }))
    }

    /// Sets the replication factor.
    pub fn replicas(mut self, replicas: u32) -> Self {
        self.0["replicas"] = replicas.into();
        self
    }

    /// Sets a topic configuration, by Kafka's name.
    pub fn config(mut self, name: &str, value: impl ToString) -> Self {
        self.0["configs"][name] = value.to_string().into();
        self
    }
}
