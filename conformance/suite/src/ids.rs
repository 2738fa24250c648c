//! The ids of checks, and the names under which people see and select them.
//!
//! An id is permanent, because programs and files of expected failures depend on it. Its name differs only in the first
//! word, for the parts in `RENAMED`. Users may write either form.

/// For each renamed part: the first word of its ids, and the first word of its displayed names.
const RENAMED: [(&str, &str); 2] = [("answers", "responses"), ("promises", "guarantees")];

/// Text that selects no check.
#[derive(PartialEq, Eq, Debug)]
pub struct UnknownCheck {
    /// The text as the user wrote it.
    pub typed: String,
    /// The most similar name of a check, or of a group of checks.
    pub nearest: String,
}

/// Whether `part` is the check's id, or a prefix of the id that ends before a dot. Ids that begin with `answers` and
/// `promises` may also be written with `responses` and `guarantees`.
pub fn covers(part: &str, id: &str) -> bool {
    id_of(id).strip_prefix(&id_of(part)).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

/// The name of a check, or of a group of checks.
pub fn name_of(id: &str) -> String {
    with_first_word(id, RENAMED)
}

fn id_of(name: &str) -> String {
    with_first_word(name, RENAMED.map(|(id, name)| (name, id)))
}

fn with_first_word(text: &str, replacements: [(&str, &str); 2]) -> String {
    let (first, rest) = text.split_at(text.find('.').unwrap_or(text.len()));
    let replaced = replacements.iter().find(|(from, _)| *from == first).map_or(first, |(_, to)| to);
    format!("{replaced}{rest}")
}

/// Resolves what a user typed to one of `ids`, or to the id prefix of a group of checks. Case is ignored, and `_` may
/// stand for `-`.
pub fn resolve(typed: &str, ids: &[String]) -> Result<String, UnknownCheck> {
    let part = typed.trim().to_lowercase().replace('_', "-");
    if ids.iter().any(|id| covers(&part, id)) {
        return Ok(id_of(&part));
    }
    let parts = ids.iter().flat_map(|id| id.match_indices('.').map(|(end, _)| &id[..end]).chain([id.as_str()]));
    let start: String = name_of(&part).chars().take(80).collect();
    let nearest = parts.map(name_of).min_by_key(|known| strsim::levenshtein(known, &start)).unwrap_or_default();
    Err(UnknownCheck { typed: typed.to_owned(), nearest })
}

/// Parses a file of expected failures. Each line has a check or a group of checks, and may have a reason after `#`. An
/// error has the number of its line.
pub fn parse_expected_failures(text: &str, ids: &[String]) -> Result<Vec<String>, (usize, UnknownCheck)> {
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let entries = (1..).zip(text.lines().map(|line| line.split('#').next().unwrap_or_default().trim()));
    let mut parts = entries
        .filter(|(_, entry)| !entry.is_empty())
        .map(|(line, entry)| resolve(entry, ids).map_err(|unknown| (line, unknown)))
        .collect::<Result<Vec<_>, _>>()?;
    parts.sort();
    parts.dedup();
    Ok(parts)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_and_its_id_select_the_same_checks() {
        let ids: Vec<String> = crate::checks().into_iter().map(|check| check.id).collect();
        let text = "responses.produce\nanswers.produce\nguarantees # all\npromises\nhistories.calm";
        assert_eq!(parse_expected_failures(text, &ids).unwrap(), ["answers.produce", "histories.calm", "promises"]);
        assert!(covers("guarantees.groups", "promises.groups.static") && !covers("responses.txn", "answers.txn-end"));
        for typed in ["guarantees.groups.statik", "promises.groups.statik"] {
            assert_eq!(resolve(typed, &ids).unwrap_err().nearest, "guarantees.groups.static");
        }
    }
}
