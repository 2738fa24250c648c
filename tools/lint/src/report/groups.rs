//! Joins the findings that have one cause, so that a report shows them once, with all their places.

use std::collections::HashMap;

use super::Report;
use crate::checks::{Check, Finding};
use crate::place::{Place, Unread};

/// Findings or unread lines that differ only in their places.
pub struct Group<'a, T> {
    /// The one that comes first in the report.
    pub first: &'a T,
    /// One sentence that is true of every place.
    pub message: String,
    /// In order, starting with the place of `first`.
    pub places: Vec<&'a Place>,
}

impl Report {
    /// The findings, joined if they have the same check, severity, fix and message.
    pub fn grouped_findings(&self) -> Vec<Group<'_, Finding>> {
        let (mut groups, mut positions) = (Vec::new(), HashMap::new());
        for finding in &self.findings {
            let Finding { check, severity, place, message, fix, .. } = finding;
            let key = (*check, *severity, fix.as_deref().map(without_indexes), shared_message(finding));
            let nth = *positions.entry(key).or_insert(groups.len());
            add(&mut groups, nth, finding, message, place);
            if groups[nth].message != *message {
                groups[nth].message = shared_message(finding);
            }
        }
        groups
    }

    /// The unread lines, joined if they have the same reason.
    pub fn grouped_unread(&self) -> Vec<Group<'_, Unread>> {
        let (mut groups, mut positions) = (Vec::new(), HashMap::new());
        for unread in &self.unread {
            let nth = *positions.entry(&unread.why).or_insert(groups.len());
            add(&mut groups, nth, unread, &unread.why, &unread.place);
        }
        groups
    }
}

/// Adds a place to the `nth` group, or starts that group.
fn add<'a, T>(groups: &mut Vec<Group<'a, T>>, nth: usize, first: &'a T, message: &str, place: &'a Place) {
    match groups.get_mut(nth) {
        Some(group) if group.places.last() == Some(&place) => {}
        Some(group) => group.places.push(place),
        None => groups.push(Group { first, message: message.to_owned(), places: vec![place] }),
    }
}

/// A finding's message without the name of its broker, its file, or its topic in a list.
fn shared_message(Finding { check, place, message, causes, .. }: &Finding) -> String {
    if *check == Check::SingleBroker {
        return "Replication is not checked for these clusters: with one broker each, they are taken for development."
            .to_owned();
    }
    if let [(subject, _)] = &causes[..]
        && subject.starts_with("topic ")
        && without_indexes(message) != *message
    {
        return without_indexes(&message.replacen(&format!("{subject} has"), "these topics have", 1));
    }
    let message = message.replacen(&format!(" of {} ", place.file), " ", 1);
    // `KafkaNode::name_in_defaults` adds this clause.
    let named = message.strip_suffix(" does not set it).").and_then(|rest| rest.rsplit_once("; "));
    named.map_or_else(|| message.clone(), |(start, _)| format!("{start})."))
}

/// `topics[].replicas` for `topics[7].replicas`.
fn without_indexes(text: &str) -> String {
    let pieces: Vec<&str> =
        text.split('[').map(|piece| piece.trim_start_matches(|c: char| c.is_ascii_digit())).collect();
    pieces.join("[")
}
