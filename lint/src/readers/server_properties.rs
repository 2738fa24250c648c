//! Reads a broker's `server.properties`.

use crate::found::{Cluster, Config, Found, Spelling};
use crate::repository::Repository;
use crate::source::Format;

pub(super) fn read(repository: &Repository, found: &mut Found) {
    for document in repository.documents().filter(|document| document.format == Format::Properties) {
        let entries = document.entries();
        if !found.is_claimed(document) && entries.iter().any(|entry| entry.is("node.id")) {
            let config = Config::new(&document.place, entries, Spelling::prefixed(""));
            found.claim(document);
            found.clusters.push(Cluster::new("the cluster".to_owned(), config));
        }
    }
}
