//! Reads a file that lists the settings of one client.

use crate::clients::Client;
use crate::found::{Application, Config, Found, Spelling};
use crate::repository::Repository;
use crate::source::Format;

pub(super) fn read(repository: &Repository, found: &mut Found) {
    for document in repository.documents().filter(|document| document.format == Format::Properties) {
        let entries = document.entries();
        if !found.is_claimed(document) && entries.iter().any(|entry| entry.is("acks")) {
            let client = Client::Java;
            let config =
                Config::new(&document.place, entries, Spelling::new(move |key, value| client.spell(key, value)));
            found.claim(document);
            let name = "the producer".to_owned();
            found.applications.push(Application {
                name,
                cluster: None,
                client,
                producer: Some(config),
                consumer: None,
            });
        }
    }
}
