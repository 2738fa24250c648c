//! Reads the values of Bitnami's Helm chart for Kafka.
//!
//! `releases` reads what installs a chart, such as Flux, and `files` reads values that nothing refers to. Both stack
//! values in Helm's order of precedence. `charts` finds Kafka's values among them, with the help of `signs` if no file
//! names the chart. `bitnami` does what the chart's templates do with these values.

mod bitnami;
mod charts;
mod files;
mod releases;
mod signs;
#[cfg(test)]
mod tests;

use std::collections::HashSet;
use std::sync::Arc;

use crate::common::trees;
use crate::found::Found;
use crate::place::Place;
use crate::repository::Repository;
use crate::source::{Document, Format, Node};

/// The values with which a chart is installed.
#[derive(Clone)]
struct Values {
    /// The name of the release.
    name: Option<String>,
    /// What tells these values from others for the same release, such as `values-prod.yaml`.
    variant: Option<String>,
    /// Where values would be added.
    place: Place,
    /// The keys below `place` under which the first value would be added, such as `values.` in a release of Flux.
    path: String,
    /// Later ones win.
    layers: Vec<Node>,
    /// Sources of more values that could not be read, each with a sentence that says why.
    unread: Vec<(Place, String)>,
    /// Whether these only override the values of a release that is described elsewhere.
    is_patch: bool,
}

impl Values {
    fn new(place: &Place, layers: Vec<Node>) -> Values {
        let (place, path) = (place.clone(), String::new());
        Values { name: None, variant: None, place, path, layers, unread: Vec::new(), is_patch: false }
    }

    fn merged(&self) -> Node {
        let layers = self.layers.iter().filter(|layer| !layer.fields().is_empty());
        layers.fold(trees::mapping(&self.place, Vec::new()), |all, layer| trees::merged(&all, layer))
    }
}

struct Reader<'a> {
    repository: &'a Repository,
    found: &'a mut Found,
    /// The files whose values were read as a part of something else.
    used: HashSet<Arc<str>>,
    /// Where the chart's values stand, for each time that it is installed.
    read: Vec<Node>,
}

pub(super) fn read(repository: &Repository, found: &mut Found) {
    let mut reader = Reader { repository, found, used: HashSet::new(), read: Vec::new() };
    let is_yaml = |document: &&Document| matches!(document.format, Format::Yaml | Format::Json);
    let documents: Vec<&Document> = repository.documents().filter(is_yaml).collect();
    reader.releases(&documents);
    reader.files(documents);

    // The chart's `extraEnvVars` may also have been unpacked as a container's variables.
    let files: HashSet<&str> = reader.read.iter().map(|values| &*values.place.file).collect();
    let lists = reader.read.iter().flat_map(|values| bitnami::in_any_role(values, "extraEnvVars"));
    let variables: HashSet<Place> = lists.flat_map(Node::entries).filter_map(|entry| entry.place().cloned()).collect();
    for document in repository.documents().filter(|document| files.contains(&*document.place.file)) {
        let is_read = || document.entries().iter().any(|entry| entry.place().is_some_and(|at| variables.contains(at)));
        if document.owner.is_none() || is_read() {
            found.claim(document);
        }
    }
}
