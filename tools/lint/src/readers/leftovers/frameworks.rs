//! Reports SmallRye's channels that stand below some other key, because they write with acks=1 by default.
//!
//! A chart can copy such a block from its values into an application's configuration. The reader of Quarkus does not
//! see it there.

use std::collections::HashSet;
use std::sync::LazyLock;

use regex_automata::meta::Regex;

use crate::common::unknown_tool::keys::before;
use crate::common::unknown_tool::part::visit;
use crate::found::Found;
use crate::repository::{Repository, words};

const OUTGOING: &str = ".mp.messaging.outgoing.";

static WORDS: LazyLock<Regex> = LazyLock::new(|| words("smallrye-kafka"));

pub(super) fn read(repository: &Repository, found: &mut Found) {
    visit(repository, &WORDS, &found.understood_lines(), classify, |part, hits| {
        let acks = part.entries.iter().map(|entry| &*entry.key).filter(|key| before(key, "acks").is_some());
        let with_acks: HashSet<_> = acks.filter_map(channel).collect();
        let first = hits.iter().find(|hit| {
            let has_acks = channel(&hit.entry.key).is_some_and(|own| with_acks.contains(&own));
            hit.entry.value == "smallrye-kafka" && !has_acks && !with_acks.contains(&(hit.prefix, None))
        });
        if let Some(place) = first.and_then(|hit| hit.entry.place()) {
            found.unread(place, "SmallRye can default to acks=1, and its settings are not read below another key.");
        }
    });
}

/// What stands before the framework's keys, and the channel that the key is for. Without one, it is for all channels.
fn channel(key: &str) -> Option<(&str, Option<&str>)> {
    let (prefix, rest) = [".mp.messaging.", ".kafka."].iter().find_map(|start| key.split_once(start))?;
    Some((prefix, rest.split_once("outgoing.").and_then(|(_, rest)| rest.split('.').next())))
}

/// What stands before the framework's keys, if this key declares an outgoing channel.
fn classify(key: &str) -> Option<(&str, ())> {
    let (prefix, rest) = key.split_once(OUTGOING)?;
    rest.ends_with(".connector").then_some((prefix, ()))
}
