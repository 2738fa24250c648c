//! Finds the rules, invariants and deviations that are about some words.

use super::{Section, first_sentence};

/// Endings that are cut off a word, so that `durability` finds `durable`.
const ENDINGS: [&str; 9] = ["ility", "ation", "ions", "ion", "ing", "le", "ed", "es", "s"];

/// The sections that have all the words, the best first. A word counts most in the id, then in the first sentence.
pub(super) fn search<'a>(sections: &'a [Section], words: &[String]) -> Vec<&'a Section> {
    let stems: Vec<String> = words.iter().flat_map(|words| words.split_whitespace()).map(stem).collect();
    let score = |section: &Section| {
        let [id, first, all] = [section.id, &first_sentence(section.text), section.text].map(str::to_lowercase);
        let of = |stem: &String| {
            let count = |text: &str| text.matches(stem.as_str()).count();
            Some(16 * count(&id).min(1) + 8 * count(&first).min(1) + count(&all).min(7)).filter(|score| *score > 0)
        };
        stems.iter().map(of).sum::<Option<usize>>().filter(|score| *score > 0)
    };
    let mut found: Vec<_> = sections.iter().filter_map(|section| Some((score(section)?, section))).collect();
    found.sort_by_key(|(score, _)| std::cmp::Reverse(*score));
    found.into_iter().map(|(_, section)| section).collect()
}

/// Cuts the ending off a word. Names of settings and ids are kept whole.
fn stem(word: &str) -> String {
    let word = word.to_lowercase();
    let is_plain = word.chars().all(char::is_alphabetic);
    let stem = ENDINGS.iter().find_map(|ending| word.strip_suffix(ending).filter(|stem| is_plain && stem.len() >= 4));
    stem.unwrap_or(&word).to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ids(words: &str) -> Vec<&'static str> {
        search(&super::super::sections(), &[words.to_owned()]).iter().map(|section| section.id).collect()
    }

    #[test]
    fn words_find_their_entries_first() {
        for (words, within, expected) in [
            ("min.insync.replicas", 8, &["acks.min-isr", "high-watermark.min-isr", "acks.all-is-replicated"][..]),
            ("Durability", 4, &["acks.all-is-durable", "offsets.durable", "quorum.committed-durable"]),
            ("unclean elections", 3, &["election.unclean-loses"]),
        ] {
            let found = ids(words);
            assert!(expected.iter().all(|id| found.iter().take(within).any(|first| first == id)), "{words}: {found:?}");
        }
    }

    #[test]
    fn every_word_must_occur() {
        assert!(!ids("zombie").is_empty() && ids("zombie xylophone").is_empty() && ids(" ").is_empty());
    }
}
