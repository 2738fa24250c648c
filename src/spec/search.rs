//! Finds the rules, invariants, deviations and passages that are about some words, or that answer a question.

use super::{Section, first_sentence};

/// Endings that are cut off a word, so that `durability` finds `durable`. The first that fits is cut.
const ENDINGS: &str = "ility ements ement ments ment ions ion ency ence ent ing ies ied les le ed es e s y";

/// Words that say nothing about the subject of a question.
const FILLERS: &str = "a an and any apache are at be become by can could do does ever for from get guarantee guaranteed \
    guarantees happen happens how i if in is it its kafka may my not of on or possible really setting settings that \
    the there to true under what when where which who why will with";

/// A query with a word on the left also finds the words on the right.
const SYNONYMS: [(&str, &str); 19] = [
    ("data message", "record"),
    ("loss lose lost disappear", "loss lose lost durable"),
    ("acknowledge", "acks"),
    ("duplicate twice repeat deduplicate redelivery reprocess", "duplicate twice"),
    ("order reorder", "order reorder"),
    ("consumer reader", "consumer member"),
    ("back backwards rewind", "back forward"),
    ("die dies dead fail failure", "crash"),
    ("transaction transactional", "transaction txn"),
    ("atomic atomicity", "all-or-nothing"),
    ("exactly-once", "eos"),
    ("become-leader", "elect candidate"),
    ("failover", "election"),
    ("split-brain", "one-leader two-controllers election-safety"),
    ("kraft raft zookeeper", "quorum"),
    ("in-sync", "isr"),
    ("queue", "share"),
    ("fsync", "flush unflushed"),
    ("jbod", "directory disk"),
];

/// Several words that a query means as one.
const PHRASES: [&str; 6] = ["exactly once", "at least once", "at most once", "become leader", "split brain", "in sync"];

/// The stems of a text's words, with a space before and after each. One such text contains another only as whole words.
fn stems(text: &str) -> String {
    let text = text.to_lowercase();
    let words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    words.fold(" ".to_owned(), |all, word| all + stem(word) + " ")
}

fn stem(word: &str) -> &str {
    let cut = |ending| word.strip_suffix(ending).filter(|stem| stem.len() >= 3);
    let stem = ENDINGS.split(' ').find_map(cut).unwrap_or(word);
    // As in `committed` and `skipping`.
    if stem.ends_with("tt") || stem.ends_with("pp") { &stem[..stem.len() - 1] } else { stem }
}

/// A section's stems, by where they stand.
struct Entry {
    id: String,
    statement: String,
    text: String,
}

impl Entry {
    fn of(section: &Section) -> Entry {
        let statement = stems(&first_sentence(section.text));
        Entry { id: stems(section.id), statement, text: stems(section.text) }
    }

    /// How much the section is about one term of a query, which has these spellings.
    fn score(&self, spellings: &[String]) -> usize {
        let count = |text: &str| spellings.iter().map(|stems| text.matches(stems.as_str()).count()).sum::<usize>();
        let place = match (count(&self.id), count(&self.statement)) {
            (0, 0) => 0,
            (0, _) => 10,
            _ => 14,
        };
        place + count(&self.text).min(3)
    }
}

/// The terms of a query: words, phrases, and names such as `acks=all`.
fn terms(words: &[String]) -> Vec<String> {
    let query = words.join(" ").to_lowercase();
    let query = PHRASES.iter().fold(query, |query, phrase| query.replace(phrase, &phrase.replace(' ', "-")));
    let terms = query.split_whitespace().map(|term| term.trim_matches(|c: char| !c.is_alphanumeric()).to_owned());
    let (fillers, terms): (Vec<_>, Vec<_>) =
        terms.filter(|term| !term.is_empty()).partition(|term| FILLERS.split(' ').any(|filler| filler == term));
    if terms.is_empty() { fillers } else { terms }
}

/// Each entry's score for a term. A term that is nowhere a whole word counts as a part of one.
fn scores(entries: &[Entry], term: &str) -> Vec<usize> {
    let own = stems(term);
    let synonyms = SYNONYMS.iter().filter(|(asked, _)| asked.split(' ').any(|word| stems(word) == own));
    let mut spellings = Vec::from_iter(synonyms.flat_map(|(_, found)| found.split(' ')).map(stems));
    spellings.push(own.clone());
    spellings.sort();
    spellings.dedup();
    if entries.iter().all(|entry| entry.score(&spellings) == 0) {
        spellings = vec![own.trim().to_owned()];
    }
    entries.iter().map(|entry| entry.score(&spellings)).collect()
}

/// The sections that have the words, the best first. A word counts most in the id, then in the first sentence, and a
/// rare word counts more than a common one. Invariants count most, then rules, deviations and other passages.
pub(super) fn search<'a>(sections: &'a [Section], words: &[String]) -> Vec<&'a Section> {
    let entries = Vec::from_iter(sections.iter().map(Entry::of));
    let terms = Vec::from_iter(terms(words).iter().map(|term| scores(&entries, term)));
    let rarity = |scores: &Vec<usize>| {
        let matches = scores.iter().filter(|score| **score > 0).count();
        (4 * sections.len() / matches.max(1)).max(2).ilog2() as usize
    };
    let rarities = Vec::from_iter(terms.iter().map(rarity));
    // A question has words that its answer lacks, so one term in four may be missing.
    let needed = (terms.len() - terms.len() / 4).max(1);
    let scored = |(nth, section): (usize, &'a Section)| {
        let present = terms.iter().filter(|scores| scores[nth] > 0).count();
        let sum: usize = terms.iter().zip(&rarities).map(|(scores, rarity)| scores[nth] * rarity).sum();
        let weight = match section.what {
            "invariant" => 6,
            "rule" => 4,
            "deviation" => 2,
            _ => 1,
        };
        (present >= needed).then_some((sum * weight, section))
    };
    let mut found = Vec::from_iter(sections.iter().enumerate().filter_map(scored));
    found.sort_by_key(|(score, _)| std::cmp::Reverse(*score));
    found.into_iter().map(|(_, section)| section).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ids(words: &str) -> Vec<&'static str> {
        let all = [super::super::sections(), super::super::passages()].concat();
        search(&all, &[words.to_owned()]).iter().map(|section| section.id).collect()
    }

    #[test]
    fn an_operators_terms_find_a_page_that_explains_them() {
        for (words, page) in [
            ("commitAsync", "offsets.md"),
            ("offsets.retention.minutes", "offsets.md"),
            ("fsync", "acks.md"),
            ("preferred leader", "election.md"),
            ("replace a disk", "disks.md"),
        ] {
            let found = ids(words);
            assert!(found.contains(&page), "{words}: {found:?}");
        }
    }

    #[test]
    fn words_and_questions_find_their_entries_first() {
        for (words, within, expected) in [
            ("min.insync.replicas", 12, &["acks.min-isr", "high-watermark.min-isr", "acks.all-is-replicated"][..]),
            ("Durability", 4, &["acks.all-is-durable", "offsets.durable", "quorum.committed-durable"]),
            ("unclean elections", 3, &["election.unclean-loses"]),
            ("data loss", 8, &["acks.all-is-durable", "acks.one-is-lost"]),
            ("duplicate messages", 5, &["producer.no-duplicate", "producer.duplicates"]),
            ("message ordering", 3, &["producer.in-order"]),
            ("Can acks=all lose a record?", 3, &["acks.all-is-durable"]),
            ("Who may become leader?", 8, &["replication.leader-candidate-completeness", "election.in-sync"]),
            ("Can a committed offset go back?", 3, &["offsets.forward"]),
            ("Can two consumers read one partition?", 3, &["assignment.one-owner"]),
            ("Is exactly once true on Apache Kafka?", 5, &["txn.exactly-once", "eos.one-output"]),
        ] {
            let found = ids(words);
            assert!(expected.iter().all(|id| found.iter().take(within).any(|first| first == id)), "{words}: {found:?}");
        }
    }

    #[test]
    fn a_part_of_a_word_counts_only_if_the_whole_word_is_nowhere() {
        let entry = |text| Entry { id: String::new(), statement: String::new(), text: stems(text) };
        let entries = ["The metadata is committed.", "Its data."].map(entry);
        assert_eq!(["data", "metad", "commits"].map(|term| scores(&entries, term)), [[0, 1], [1, 0], [1, 0]]);
    }

    #[test]
    fn every_word_of_a_short_query_must_occur() {
        assert!(!ids("zombie").is_empty() && ids("zombie xylophone").is_empty() && ids(" ?").is_empty());
    }
}
