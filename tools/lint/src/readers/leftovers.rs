//! Reports the lines that can lose a record and that no other reader has understood.
//!
//! Many programs have their own keys for acks and for replication, and their own formats. A program's defaults are not
//! known here, so everything that is reported is partial.

mod clusters;
mod frameworks;
#[cfg(test)]
mod tests;
mod topics;

use std::collections::HashSet;
use std::sync::LazyLock;

use regex_automata::meta::Regex;

use crate::clients::{ACKS, Client};
use crate::common::unknown_tool::keys::before_any;
use crate::common::unknown_tool::part::{Hit, Part, title, visit};
use crate::common::unknown_tool::signs::About;
use crate::common::unknown_tool::{is_of_kafka, values};
use crate::found::{Application, Config, Found, Spelling};
use crate::place::printable;
use crate::repository::{Repository, words};
use crate::settings::Entry;

const REQUIRED_ACKS: &str = "request.required.acks required.acks required.ack require.acks";
/// Names that may stand for acks, or for some other kind of acknowledgement.
const SIMILAR: &str = "acks.mode acks.level acks.policy acks.required acks.count ack.level ack.policy \
                       acknowledgements acknowledgments";

static WORDS: LazyLock<Regex> = LazyLock::new(|| {
    words(r"acks|ack.?(level|policy)|acknowledge?ments|(required|producer|kafka)\W*_?ack\b|\back\W?\s*[:=]")
});

pub(super) fn read(repository: &Repository, found: &mut Found) {
    // In JSON without line breaks, `required_acks` can share its line with an `acks` that has been read.
    let (mut understood, mut shared) = (found.understood_lines(), HashSet::new());
    let entries = || found.applications.iter().flat_map(|both| &both.producer).flat_map(|config| &config.entries);
    let is_required = |entry: &&Entry| before_any(entry.written_key(), REQUIRED_ACKS).is_some();
    shared.extend(entries().filter(|entry| entry.key == ACKS).filter_map(Entry::place).cloned());
    entries().filter(is_required).filter_map(Entry::place).for_each(|place| _ = shared.remove(place));
    understood.retain(|place| !shared.contains(place));
    visit(repository, &WORDS, &understood, classify, |part, hits| {
        let is_new = |entry: &Entry| is_required(&entry) || entry.place().is_some_and(|place| !shared.contains(place));
        let (similar, hits): (Vec<_>, Vec<_>) =
            hits.into_iter().partition(|hit| before_any(&hit.entry.key, SIMILAR).is_some());
        for hit in similar.iter().filter(|hit| part.signs.nearby(hit.prefix, About::Client) == Some(true)) {
            let (entry, _) = values::translated(&part.resolver.resolved(hit.entry, ACKS));
            let why = format!("{} was not understood. It may set {ACKS}.", printable(entry.written_key()));
            let may_lose = !entry.value.is_known() || ["0", "1"].contains(&&*entry.word());
            entry.place().filter(|_| may_lose).inspect(|place| found.unread(place, why));
        }
        found.applications.extend(hits.iter().filter(|hit| is_new(hit.entry)).filter_map(|hit| producer(part, hit)));
    });
    frameworks::read(repository, found);
    clusters::read(repository, found);
    topics::read(repository, found);
}

/// The prefix of a key that sets acks, and whether the name alone shows that the key is a producer's.
fn classify(key: &str) -> Option<(&str, bool)> {
    let of_producer = before_any(key, REQUIRED_ACKS).or_else(|| before_any(key, "producer.ack kafka.ack").map(|_| key));
    of_producer
        .map(|prefix| (prefix, true))
        .or_else(|| Some((before_any(key, "acks acks.config").or_else(|| before_any(key, SIMILAR))?, false)))
}

fn producer(part: &Part<'_>, hit: &Hit<'_, bool>) -> Option<Application> {
    let (entry, words) = values::translated(&part.resolver.resolved(hit.entry, ACKS));
    // A switch turns on some other kind of acknowledgement.
    if ["true", "false"].contains(&&*entry.word()) || !is_of_kafka(part, hit.prefix, &entry, hit.kind) {
        return None;
    }
    let spelling = Spelling::new(move |key, value| {
        let own = words.iter().find(|(java, _)| *java == value).map_or(value, |(_, own)| own);
        (key.to_owned(), own.to_owned())
    });
    let config = Config { is_partial: true, ..Config::new(entry.place()?, vec![entry.clone()], spelling) };
    Some(Application {
        name: format!("the producer in {}", title(part.document)),
        cluster: part.cluster(hit.prefix),
        client: Client::Java,
        producer: Some(config),
        consumer: None,
    })
}
