//! The topics as one client sees them.

use bellwether_core::Topics;
use bellwether_wire::Uuid;

/// All topics, and a test for those that a client may describe. The other topics never match the client's regular
/// expressions.
pub(super) struct Visible<'a>(pub(super) &'a dyn Topics, pub(super) &'a dyn Fn(&str) -> bool);

impl Topics for Visible<'_> {
    fn topic(&self, name: &str) -> Option<(Uuid, i32)> {
        self.0.topic(name)
    }

    fn name(&self, id: Uuid) -> Option<String> {
        self.0.name(id)
    }

    fn names(&self) -> Vec<String> {
        self.0.names().into_iter().filter(|name| self.1(name)).collect()
    }

    fn offset(&self) -> i64 {
        self.0.offset()
    }

    fn group_config(&self, group: &str, name: &str) -> Option<i32> {
        self.0.group_config(group, name)
    }

    fn transaction_version(&self) -> i16 {
        self.0.transaction_version()
    }
}
