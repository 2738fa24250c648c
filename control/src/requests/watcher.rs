//! Receives what our nodes know of their clients, and what no request or response shows.

use bellwether_broker::{Need, Watcher};

use super::Requests;
use super::journal::shortened;

impl Watcher for Requests {
    fn decide(&self, need: &Need<'_>, is_allowed: bool) -> bool {
        self.permissions.decide(need, is_allowed)
    }

    fn has_expired(&self, user: &str) -> bool {
        self.permissions.has_expired(user)
    }

    fn refused(&self, why: &str) {
        let mut journal = self.journal.lock();
        journal.activity.refusals.of_connection(why);
        journal.timeline.event(shortened(why));
    }

    fn creates_topic(&self, topic: &str, client_id: &str) {
        let mut journal = self.journal.lock();
        if bellwether_core::check_topic_name(topic).is_ok() && journal.activity.created_automatically(topic, client_id)
        {
            journal.timeline.start(&shortened(client_id), &format!("makes the broker create the topic {topic}"));
        }
    }
}
