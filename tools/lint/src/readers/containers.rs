//! Reads Compose files, Kubernetes manifests, Dockerfiles and `.env` files.
//!
//! `compose`, `kubernetes`, `dockerfile` and `lists` each describe a [`Container`]: its image, its `variables`, its
//! `command` and its `mounts`. If it is a `broker`, the rules of its image (`images`) turn these into Kafka's settings.
//! The variables of any other container, and the files in `config_maps`, become documents for the other readers.

mod broker;
mod command;
mod compose;
mod config_maps;
mod dockerfile;
mod images;
mod kubernetes;
mod lists;
mod mounts;
#[cfg(test)]
mod tests;
mod topics;
mod variables;

use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::Arc;

use self::mounts::Mount;
use self::variables::Variables;
use crate::common::brokers::cluster;
use crate::common::brokers::node::Copies;
use crate::found::Found;
use crate::place::{LineStarts, Place, Unread, printable};
use crate::repository::Repository;
use crate::settings::Entry;
use crate::source::{Document, Format, Node, without_sample_ending};

/// After they have inherited and imported their variables, the containers of a file may have this size, plus
/// [`MAX_GROWTH`] times the size of the file. Every other reader goes through the variables of each container.
const MAX_EXPANDED: usize = 4 << 20;
const MAX_GROWTH: usize = 8;

/// A file that describes containers.
struct Source {
    /// An empty document in the file's folder, from which the documents inside the file are made.
    parent: Document,
    place: Place,
    text: Arc<str>,
    starts: LineStarts,
}

impl Source {
    fn of(document: &Document) -> Rc<Source> {
        let (place, text) = (document.place.clone(), document.text.clone());
        let starts = LineStarts::of(&text);
        Rc::new(Source { parent: document.variables("", None, &place, Vec::new()), place, text, starts })
    }

    fn folder(&self) -> &Path {
        &self.parent.folder
    }

    /// The position in `text` at which a line starts. `None` if the line is in another file.
    fn start(&self, place: &Place) -> Option<usize> {
        self.starts.offset_of(place.line?).filter(|_| place.file == self.place.file)
    }
}

/// What runs before a container: the init containers of its pod, or the `RUN` lines of its Dockerfile.
#[derive(Default)]
struct Setup {
    words: Vec<Entry>,
    mounts: Vec<Mount>,
}

struct Container {
    source: Rc<Source>,
    /// The name of its service or workload.
    name: String,
    /// What a sentence calls it, such as `container orders`.
    owner: String,
    /// Where a variable would be added.
    place: Place,
    image: Option<Entry>,
    variables: Variables,
    /// The words of its entrypoint and its arguments. Empty if the image's own command runs.
    words: Vec<Entry>,
    mounts: Vec<Mount>,
    setup: Rc<Setup>,
    copies: Copies,
    /// The names by which other containers reach it.
    hosts: Vec<String>,
    /// Containers with the same machine mean the same thing by `localhost`.
    machine: String,
    /// The sources of variables that cannot be read.
    missing: Vec<Unread>,
    /// Whether a chart or a file that was not found defines the rest of it.
    is_partial: bool,
    /// Whether other services extend it, so that it may never run itself.
    is_extended: bool,
    /// Whether it is reported with another file, which the file at hand only adds to.
    is_inherited: bool,
    is_init: bool,
}

impl Container {
    fn new(source: &Rc<Source>, name: &str, place: &Place) -> Container {
        Container {
            source: source.clone(),
            name: name.to_owned(),
            owner: format!("container {name}"),
            place: place.clone(),
            image: None,
            variables: Variables::default(),
            words: Vec::new(),
            mounts: Vec::new(),
            setup: Rc::default(),
            copies: Copies::Unknown,
            hosts: Vec::new(),
            machine: String::new(),
            missing: Vec::new(),
            is_partial: false,
            is_extended: false,
            is_inherited: false,
            is_init: false,
        }
    }

    /// Records that settings may come from `what`, which the files do not show.
    fn misses(&mut self, place: &Place, what: &str) {
        let why = format!("Settings of the broker may come from {}, which cannot be read.", printable(what));
        self.missing.push(Unread { place: place.clone(), why });
    }
}

struct Reader<'a> {
    repository: &'a Repository,
    found: &'a mut Found,
    /// The documents for the other readers.
    documents: Vec<Document>,
    /// How large the containers of each file have become.
    expanded: HashMap<Arc<str>, usize>,
    /// For each folder that deploys brokers, whether each of its clusters has only one.
    folders: HashMap<PathBuf, bool>,
    /// The `.env` files of Compose files that have brokers.
    interpolated: HashSet<Place>,
    /// The lines of variables that some container overrides or has no use for. Another container may still use them.
    unused: HashSet<Place>,
}

/// Reports the brokers. Returns the variables of the other containers, and the files inside other files.
pub(super) fn read(repository: &Repository, found: &mut Found) -> Vec<Document> {
    let (documents, expanded, folders, interpolated, unused) = Default::default();
    let mut reader = Reader { repository, found, documents, expanded, folders, interpolated, unused };
    compose::read(&mut reader);
    kubernetes::read(&mut reader);
    dockerfile::read(&mut reader);
    lists::read(&mut reader);
    let variables = reader.documents.iter().filter(|document| document.text.is_empty());
    for (_, used) in variables.flat_map(|document| &document.parts).flat_map(Node::fields) {
        reader.unused.remove(&used.place);
    }
    reader.unused.iter().for_each(|line| reader.found.explain(line));
    reader.documents
}

/// Programs that run outside any container read a `.env` file too.
fn is_in_dot_env(line: &Place) -> bool {
    line.file.rsplit('/').next().is_some_and(|name| name.starts_with(".env"))
}

impl Reader<'_> {
    /// Loads a file of variables. A sample such as `.env.example` stands in for a file that is not committed.
    fn variables_file(&self, path: &Path) -> Option<Arc<Document>> {
        let with = |ending: &str| {
            let mut path = path.as_os_str().to_owned();
            path.push(ending);
            Some(self.repository.load(Path::new(&path), Format::Variables).transpose()?.ok())
        };
        let document = ["", ".example", ".sample", ".template", ".dist"].into_iter().find_map(with)??;
        // Compose reads such a file as variables, whatever its name announces.
        let is_flat =
            document.format == Format::Variables || without_sample_ending(&document.name).ends_with("properties");
        let path = Path::new(&*document.place.file);
        Some(if is_flat { document } else { Document::of_file(path, Format::Variables, &document.text).into() })
    }

    /// Counts a container towards the size limit of its file. Returns false, and says so, once that is exceeded.
    fn has_room_for(&mut self, container: &Container) -> bool {
        let words: usize = container.words.iter().chain(&container.setup.words).map(variables::size).sum();
        let total = self.expanded.entry(container.source.place.file.clone()).or_default();
        *total += container.variables.size() + words + 64 * (container.mounts.len() + container.hosts.len());
        let has_room =
            *total <= MAX_EXPANDED + MAX_GROWTH * container.source.text.len() && !container.variables.is_full();
        if !has_room {
            self.found.unread(&container.source.place, "The file's containers have too many variables to be read.");
        }
        has_room
    }

    /// Reports containers that run together. Returns whether a broker is among them.
    fn deploy(&mut self, containers: &[Container]) -> bool {
        let hosts: HashSet<String> = containers.iter().flat_map(|container| container.hosts.iter().cloned()).collect();
        let (mut nodes, mut others) = (Vec::new(), Vec::new());
        let mut has_own_broker = false;
        for container in containers {
            self.unused.extend(container.variables.replaced().iter().cloned());
            match broker::read(self, container) {
                Some(node) if broker::is_template(container, &node) => {}
                Some(node) => {
                    has_own_broker |= !container.is_inherited;
                    nodes.push(node);
                    // A list of variables without an image may serve applications too.
                    others.extend(Some(container).filter(|one| one.image.is_none() && one.copies == Copies::Unknown));
                }
                None => others.extend(Some(container).filter(|container| !container.is_inherited)),
            }
        }
        let first_broker = nodes.iter().find_map(|node| node.hosts.first().cloned());
        for container in containers.iter().filter(|container| !container.is_inherited) {
            topics::of_commands(container, &hosts, first_broker.as_deref(), self.found);
        }
        // A broker's entries count as understood, which must not hide the variables that it shares with applications.
        let shared: HashSet<&Place> =
            others.iter().flat_map(|one| one.variables.iter()).filter_map(Entry::place).collect();
        let is_shared = |entry: &Entry| entry.place().is_some_and(|line| shared.contains(line) || is_in_dot_env(line));
        for node in &mut nodes {
            node.config.entries.retain(|entry| broker::is_for_brokers(entry) || !is_shared(entry));
        }
        others.into_iter().for_each(|container| self.pass_on(container));
        let before = self.found.clusters.len();
        if has_own_broker {
            cluster::report(nodes, &hosts, self.found);
        }
        let clusters = &self.found.clusters[before..];
        if let Some(container) = containers.first().filter(|one| one.copies != Copies::Unknown && !clusters.is_empty())
        {
            let are_single = clusters.iter().all(|cluster| cluster.brokers == Some(1));
            *self.folders.entry(container.source.folder().to_owned()).or_insert(true) &= are_single;
        }
        !clusters.is_empty()
    }

    /// Reports variables that no container takes. Beside the files that deploy brokers, they can only be a variant of
    /// the variables of these brokers.
    fn deploy_alone(&mut self, mut container: Container) {
        if let Some(are_single) = self.folders.get(container.source.folder()) {
            container.is_partial = true;
            if *are_single && broker::is_one(self.repository, &container) {
                let of_broker =
                    container.variables.with_lines().filter(|(variable, _)| broker::is_for_brokers(variable));
                of_broker.flat_map(|(_, lines)| lines).for_each(|line| self.found.explain(line));
                return self.pass_on(&container);
            }
        }
        self.deploy(&[container]);
    }

    /// Hands a container's variables and options to the other readers.
    fn pass_on(&mut self, container: &Container) {
        let mut entries = container.variables.at_their_names(&mut self.unused);
        for (named, variable) in entries.iter().zip(container.variables.iter()) {
            // A value inside a longer text, such as JSON, has a key of its own and is not moved.
            if let Some(line) = named.place().filter(|_| named.origin != variable.origin) {
                self.found.holders.insert((line.clone(), named.key.clone()), variable.origin.clone());
            }
        }
        entries.extend(command::options(container));
        if !entries.is_empty() {
            let image = container.image.as_ref().map(|image| &*image.value);
            self.documents.push(container.source.parent.variables(&container.owner, image, &container.place, entries));
        }
    }
}
