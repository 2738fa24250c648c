//! Reports settings of Kafka's clients that stand where Spring does not look for them.

use std::collections::HashSet;
use std::rc::Rc;

use super::boot::Role;
use super::environment::{Ledger, Property, elements};
use super::files::File;
use super::{KAFKA, STREAM};
use crate::clients::ACKS;
use crate::found::Found;
use crate::server::MIN_ISR;
use crate::settings::same_name;

/// Below `spring.cloud.stream`, these prefixes belong to Spring Cloud Stream and its Kafka binder.
const OF_BINDER: [&str; 5] = ["bindings", "default", "kafka.binder", "kafka.bindings", "kafka.default"];
/// The Kafka binder reads these. If they were not used, the application uses another binder.
const READ: [&str; 4] = ["required-acks", "configuration", "producer-properties", "consumer-properties"];
/// The most words in the name of a setting.
const MAX_ELEMENTS: usize = 6;

pub(super) fn report(files: &[Rc<File>], ledger: &Ledger, found: &mut Found) {
    let names: HashSet<_> = files.iter().map(|file| &file.place.file).collect();
    found.ignored.extend(ledger.ignored.take().into_iter().filter(|(place, _)| names.contains(&place.file)));
    let (used, of_boot) = (ledger.used(), elements(KAFKA));
    let of_binder = OF_BINDER.map(|prefix| elements(&format!("{STREAM}.{prefix}")));
    for property in files.iter().flat_map(|file| &file.layers).flat_map(|layer| &layer.properties) {
        let Some(place) = property.entry.place().filter(|place| !used.contains(place)) else { continue };
        let why = match property.after(&of_boot) {
            Some(rest) => by_boot(rest),
            None => of_binder.iter().find_map(|prefix| by_binder(property, property.after(prefix)?)),
        };
        found.ignored.extend(why.map(|why| (place.clone(), property.entry.note(&why).text)));
    }
}

/// Applications often read such keys themselves, with `@Value`. An `acks` of this kind may lose records, so it must
/// stay unread.
fn by_boot(rest: &[String]) -> Option<String> {
    let (own, rest) = match Role::BOTH.into_iter().find(|role| rest.first().is_some_and(|one| one == role.word())) {
        Some(role) => (Some(role), rest[1..].concat()),
        None => (None, rest.concat()),
    };
    if own.is_some() && same_name(&rest, MIN_ISR) {
        return Some("is ignored by Spring Boot: it is a setting of brokers and topics.".to_owned());
    }
    let roles = Role::BOTH.into_iter().filter(|role| own.is_none_or(|own| own == *role));
    let mut names = roles.flat_map(|role| role.names().iter().map(move |name| (role, *name)));
    let (role, name) = names.find(|(_, name)| *name != ACKS && same_name(&rest, name))?;
    Some(format!("is ignored by Spring Boot. Unless the application reads it itself, set {}.", role.key(name)))
}

/// A value that could lose records stays unread, in case the binder does see it.
fn by_binder(property: &Property, rest: &[String]) -> Option<String> {
    let entry = &property.entry;
    let mut names = Role::BOTH.into_iter().flat_map(|role| role.names().iter().map(move |name| (role, *name)));
    let ends_with =
        |name| (1..=rest.len().min(MAX_ELEMENTS)).any(|n| same_name(&rest[rest.len() - n..].concat(), name));
    let (role, name) = names.find(|(_, name)| ends_with(*name) || *name == ACKS && ends_with("required-acks"))?;
    let is_read = rest.first().is_some_and(|first| READ.iter().any(|key| same_name(key, first)));
    let is_certain = !property.is_variable && !is_read && (name != ACKS || ["all", "-1"].contains(&&*entry.word()));
    is_certain.then(|| {
        format!(
            "is ignored by the Kafka binder here. It reads {STREAM}.kafka.binder.{}-properties.{name}.",
            role.word()
        )
    })
}
