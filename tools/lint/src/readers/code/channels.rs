//! Reports the outputs of Quarkus and Spring Cloud Stream that no file of settings mentions.
//!
//! Quarkus connects such a channel to Kafka by itself, with acks=1, unless the application also reads it. Spring's
//! `StreamBridge` creates a binding for any name.

use std::collections::HashSet;
use std::path::Path;

use super::flow::{Flow, Outcome};
use super::keys::Key;
use crate::clients::{ACKS, Client, TRANSACTIONAL_ID};
use crate::code::{Among, Code, Language};
use crate::dependencies::Dependencies;
use crate::found::Found;
use crate::place::printable;

pub(super) fn of_quarkus<'a>(code: &'a Code<'a>, found: &mut Found) {
    // Like a channel's name, this setting is any text.
    let key = Key::new(Client::Java, TRANSACTIONAL_ID);
    // Quarkus runs with the profile `prod` unless it is told otherwise.
    let is_general = |name: &&str| name.split_once(" with profile ").is_none_or(|(_, own)| own.starts_with("prod"));
    let names = found.applications.iter().map(|one| one.name.as_str()).filter(is_general);
    let names = names.filter_map(|name| name.strip_prefix("channel ")?.split(' ').next());
    let (mut known, mut outgoing): (HashSet<String>, _) = (names.map(str::to_owned).collect(), Vec::new());
    let sources = code.with_word("microprofile.reactive.messaging", Language::Java, Among::All);
    for file in sources.into_iter().flatten().filter_map(|source| source.file()) {
        let words = ["Outgoing", "Channel", "Incoming"].into_iter().flat_map(|word| file.words(word, 0..usize::MAX));
        for word in words.filter(|word| word.previous().is("@") && word.next().is("(")) {
            let values = Flow::new(code, &key).scalar(word.next().next().expression());
            let [Outcome::Value(name, _)] = &values.0[..] else { continue };
            let mut declaration = word.siblings().take(16).take_while(|token| !token.is_any(&[";", ","]));
            match word.is("Outgoing") || word.is("Channel") && declaration.any(|one| one.text().ends_with("Emitter")) {
                true => outgoing.push((name.clone(), word.place())),
                false => _ = known.insert(name.clone()),
            }
        }
    }
    for (name, place) in outgoing.into_iter().filter(|(name, _)| known.insert(name.clone())) {
        let why = format!(
            "No settings for Kafka mention channel {} in production. If it writes to Kafka, its default is acks=1.",
            printable(&name)
        );
        found.unread_producer(&place, why);
    }
}

/// Reports the first `StreamBridge` of each project whose files describe no producer of Kafka's binder.
pub(super) fn of_spring(code: &Code<'_>, dependencies: &Dependencies<'_>, found: &mut Found) {
    let producers = found.applications.iter().flat_map(|both| &both.producer);
    let of_binders = producers.filter(|config| config.spelling.spell(ACKS, "").0.starts_with("spring.cloud.stream"));
    let places = of_binders.map(|config| &config.place).chain(&found.unread_producers);
    let mut seen: HashSet<_> = places.map(|place| dependencies.root_of(Path::new(&*place.file))).collect();
    let sources = code.with_word("StreamBridge", Language::Java, Among::All).into_iter().flatten();
    for file in sources.filter_map(|source| source.file()) {
        let root = dependencies.root_of(file.path());
        if let Some(bridge) = file.words("StreamBridge", 0..usize::MAX).find(|word| !word.is_in_import())
            && dependencies.binders(file.path()).iter().any(|binder| binder.ends_with("kafka"))
            && !seen.iter().any(|other| dependencies.are_linked(other, &root))
        {
            found.unread_producer(&bridge.place(), "No settings describe the bindings that this bridge writes to.");
            seen.insert(root);
        }
    }
}
