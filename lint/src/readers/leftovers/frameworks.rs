//! Reports the channels of frameworks that write with acks=1 by default, if they stand below some other key.
//!
//! A chart can copy such a block from its values into an application's configuration. Spring's reader finds most such
//! blocks, and the reader of Quarkus none.

use std::collections::HashSet;
use std::sync::LazyLock;

use regex_automata::meta::Regex;

use super::keys::before;
use super::part::visit;
use crate::found::Found;
use crate::repository::{Repository, words};

const STREAM: &str = ".spring.cloud.stream.";
const SMALLRYE: &str = ".mp.messaging.outgoing.";

static WORDS: LazyLock<Regex> = LazyLock::new(|| words("bindings|smallrye-kafka"));

pub(super) fn read(repository: &Repository, found: &mut Found) {
    let producers = found.applications.iter().filter_map(|application| application.producer.as_ref());
    let read: HashSet<_> =
        producers.filter(|config| !config.is_partial).map(|config| config.place.file.clone()).collect();
    visit(repository, &WORDS, &found.understood_lines(), classify, |part, hits| {
        let has_binder = !read.contains(&part.document.place.file)
            && part.entries.iter().any(|entry| entry.key.contains(&format!("{STREAM}kafka.")));
        let acks = part.entries.iter().map(|entry| &*entry.key).filter(|key| before(key, "acks").is_some());
        let with_acks: HashSet<_> = acks.filter_map(channel).collect();
        let first = hits.iter().find(|hit| {
            let is_kafkas = if hit.kind == STREAM { has_binder } else { hit.entry.value == "smallrye-kafka" };
            let has_acks = channel(&hit.entry.key).is_some_and(|own| with_acks.contains(&own));
            is_kafkas && !has_acks && !with_acks.contains(&(hit.prefix, None))
        });
        if let Some((hit, place)) = first.and_then(|hit| Some((hit, hit.entry.place()?))) {
            let name = if hit.kind == STREAM { "Spring Cloud Stream" } else { "SmallRye" };
            found.unread(
                place,
                format!("{name} can default to acks=1, and its settings are not read below another key."),
            );
        }
    });
}

/// What stands before the framework's keys, and the channel that the key is for. Without one, it is for all channels.
fn channel(key: &str) -> Option<(&str, Option<&str>)> {
    let (prefix, rest) = [".spring.", ".mp.messaging.", ".kafka."].iter().find_map(|start| key.split_once(start))?;
    let named = rest.split_once("bindings.").or(rest.split_once("outgoing."));
    Some((prefix, named.and_then(|(_, rest)| rest.split('.').next())))
}

/// What stands before the framework's keys, if this key declares a channel that may write.
fn classify(key: &str) -> Option<(&str, &'static str)> {
    let (prefix, rest, framework) = [STREAM, SMALLRYE]
        .into_iter()
        .find_map(|framework| key.split_once(framework).map(|(prefix, rest)| (prefix, rest, framework)))?;
    let is_output = rest.starts_with("bindings.") && rest.ends_with(".destination") && !rest.contains("-in-");
    (is_output || rest.ends_with(".connector")).then_some((prefix, framework))
}
