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

impl std::fmt::Display for UnknownCheck {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "there is no check '{}'; did you mean {}?", self.typed, self.nearest)
    }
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
    Err(UnknownCheck { typed: typed.to_owned(), nearest: nearest(&name_of(&part), parts.map(name_of)) })
}

/// The known text that is most similar to what a user typed.
pub(crate) fn nearest(typed: &str, known: impl IntoIterator<Item = String>) -> String {
    let start: String = typed.chars().take(80).collect();
    known.into_iter().min_by_key(|known| strsim::levenshtein(known, &start)).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_and_its_id_select_the_same_checks() {
        let ids: Vec<String> = crate::checks().into_iter().map(|check| check.id).collect();
        for (typed, id) in [
            ("responses.produce", "answers.produce"),
            ("answers.produce", "answers.produce"),
            ("guarantees", "promises"),
        ] {
            assert_eq!(resolve(typed, &ids).unwrap(), id);
        }
        assert!(covers("guarantees.groups", "promises.groups.static") && !covers("responses.txn", "answers.txn-end"));
        for typed in ["guarantees.groups.statik", "promises.groups.statik"] {
            assert_eq!(resolve(typed, &ids).unwrap_err().nearest, "guarantees.groups.static");
        }
    }
}
