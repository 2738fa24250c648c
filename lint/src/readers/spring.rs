//! Finds the settings of Kafka's Java clients in a Spring Boot application's file.

use crate::clients::may_matter;
use crate::settings::{Entry, Notes, same_name};

/// Spring's own names, below `spring.kafka.producer` or `.consumer`, and the client's setting that each becomes.
const TYPED: [(&str, &str); 6] = [
    ("acks", "acks"),
    ("retries", "retries"),
    ("transaction-id-prefix", "transactional.id"),
    ("enable-auto-commit", "enable.auto.commit"),
    ("auto-offset-reset", "auto.offset.reset"),
    ("isolation-level", "isolation.level"),
];

/// Parts of Spring that configure their Kafka clients differently.
const OTHER_CLIENTS: [&str; 2] = ["spring.cloud.stream", "spring.kafka.streams"];

pub(crate) fn is_spring(documents: &[Vec<Entry>]) -> bool {
    documents.iter().flatten().any(|entry| below(&entry.key, "spring").is_some())
}

/// Tells Kafka settings from those of other libraries, which also have keys such as `retries`.
fn is_about_kafka(entry: &Entry) -> bool {
    let key = entry.key.to_lowercase();
    key.contains("kafka") || key.ends_with(".acks")
}

fn is_typed(entry: &Entry) -> bool {
    TYPED.iter().any(|(name, _)| entry.resembles(name))
}

/// Strips the prefix `parts` from a key, in any spelling that Spring accepts.
fn below<'a>(key: &'a str, parts: &str) -> Option<&'a str> {
    let rest = parts.split('.').try_fold(key, |rest, part| {
        let (first, rest) = rest.split_at(rest.find(['.', '[', '_'])?);
        first.eq_ignore_ascii_case(part).then(|| rest.trim_start_matches(['.', '_']))
    })?;
    Some(rest.trim_matches(['[', ']']))
}

/// The settings of the `producer` or the `consumer`, under Java's names. Entries with higher precedence come later.
pub(crate) fn client_entries(documents: &[Vec<Entry>], role: &str, notes: &mut Notes) -> Vec<Entry> {
    let (own, own_properties) = (format!("spring.kafka.{role}"), format!("spring.kafka.{role}.properties"));
    let mut ranked = Vec::new();
    for document in documents {
        let is_profile =
            |entry: &&Entry| below(&entry.key, "spring.config.activate").is_some() || entry.is("spring.profiles");
        if let Some(profile) = document.iter().find(is_profile) {
            let is_other = |entry: &Entry| OTHER_CLIENTS.iter().any(|prefix| below(&entry.key, prefix).is_some());
            let note = profile.note("makes its document conditional, so its settings for Kafka were not used.");
            if document.iter().any(is_other)
                || document
                    .iter()
                    .filter(|entry| is_about_kafka(entry))
                    .any(|entry| may_matter(entry) || is_typed(entry))
            {
                notes.push_unread(note);
            } else if document.iter().any(is_about_kafka) {
                notes.push(note);
            }
            continue;
        }
        for prefix in OTHER_CLIENTS {
            if let Some(entry) = document.iter().find(|entry| below(&entry.key, prefix).is_some()) {
                notes.push_unread(entry.note(&format!("and the rest of {prefix} were not understood.")));
            }
        }
        for entry in document {
            let (rank, key) = if let Some(key) = below(&entry.key, &own_properties) {
                (2, key.to_owned())
            } else if let Some(key) = below(&entry.key, "spring.kafka.properties") {
                (0, key.to_owned())
            } else if let Some(key) = below(&entry.key, &own) {
                let typed = TYPED.iter().find(|(name, _)| same_name(name, key));
                // Spring ignores any other name here. With the prefix, the entry is not read as a setting but gets a
                // note.
                (1, typed.map_or_else(|| format!("{role}.{key}"), |(_, java)| (*java).to_owned()))
            } else if below(&entry.key, "spring").is_none() && is_about_kafka(entry) {
                // The application defines this key itself, and may pass it to the client. We cannot know, so it gets a
                // note.
                (0, entry.key.clone())
            } else {
                continue;
            };
            ranked.push((rank, Entry { key, ..entry.clone() }));
        }
    }
    ranked.sort_by_key(|(rank, _)| *rank);
    ranked.into_iter().map(|(_, entry)| entry).collect()
}
