//! Checks that an option without a default has a value in every stage of a service.
//!
//! Only a program's code shows whether its files are merged or replace each other. So a value counts for all stages
//! only in a file that is a base by convention. Otherwise, everything that looks like that file must have it too.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use regex_automata::meta::Regex;

use crate::common::unknown_tool::keys::{before, before_any, listed, split_last, words_of};
use crate::common::unknown_tool::outline::Outliner;
use crate::common::unknown_tool::values::is_value;
use crate::place::{Place, printable};
use crate::repository::{Repository, words};
use crate::settings::{Entry, same_name};

const PRODUCTION: &str = "prod prd production live";
const DEVELOPMENT: &str = "dev devel development local test testing ci example sample template dist";
const OTHER_STAGES: &str = "staging stage stg preprod preview qa uat sit sandbox canary";
/// The names of files and folders over which their tools lay the others.
const BASES: &str = "application appsettings values default defaults base common reference dockerfile";
/// With more words after these, a file's name is that of a profile.
const WITH_PROFILES: &str = "application appsettings values";
/// Other sections with the same keys belong to other systems, or to other kinds of clients.
const KINDS: &str = "kafka producer producers writer publisher consumer consumers reader subscriber";
/// The most sections with the option for which similar ones are sought.
const MAX_SETTERS: usize = 64;

/// The words of the keys that stand beside a producer's options.
static NEIGHBOURS: LazyLock<Regex> =
    LazyLock::new(|| words(r"acks | idempoten | kafka | broker | bootstrap | topic | producer"));

/// The keys directly below one key of a document, or the variables of a container.
struct Section {
    place: Place,
    /// The folder of the service to which its file belongs.
    service: PathBuf,
    /// Counts the parts of all documents.
    part: usize,
    /// The keys above it, without those of stages.
    path: Vec<String>,
    entries: Vec<Entry>,
    /// The last parts of its keys that are about Kafka.
    neighbours: HashSet<String>,
    /// The stages that its file, its profile or the keys above it name.
    stages: Vec<String>,
    is_base: bool,
}

pub(super) struct Stages<'a> {
    repository: &'a Repository,
    sections: Vec<Section>,
    /// The files whose paths name a stage, by their services and the rest of their paths.
    files: HashMap<(PathBuf, Vec<String>), Vec<&'a Path>>,
}

impl<'a> Stages<'a> {
    /// A file belongs to the nearest of the `services` above it.
    pub(super) fn of(repository: &'a Repository, services: &HashSet<PathBuf>) -> Self {
        let service = |file: &Path| {
            file.ancestors().find(|folder| services.contains(*folder)).map(Path::to_owned).unwrap_or_default()
        };
        let (outliner, mut sections) = (Outliner::of(repository, &NEIGHBOURS), Vec::new());
        let parts = repository.documents().flat_map(|one| outliner.parts(one).into_iter().map(move |all| (one, all)));
        for (part, (document, entries)) in parts.enumerate() {
            let file = Path::new(&*document.place.file);
            let service = service(file);
            let (mut stages, rest) = divided(file, &service);
            let is_profile = |entry: &&Entry| before_any(&entry.key, "on.profile spring.profiles").is_some();
            stages.extend(entries.iter().filter(is_profile).map(Entry::word));
            let name = words_of(&file.file_stem().unwrap_or_default().to_string_lossy());
            if let [first, profile, ..] = &name[..]
                && listed(WITH_PROFILES, first)
            {
                stages.push(profile.clone());
            }
            let is_base = matches!(&name[..], [only] if listed(BASES, only)) || rest.iter().any(|word| word == "base");
            let mut by_path = BTreeMap::<String, Vec<Entry>>::new();
            for entry in entries.into_iter().filter(|entry| !outliner.is_repeated(document, entry)) {
                by_path.entry(split_last(&entry.key).0.to_owned()).or_default().push(entry);
            }
            for (path, entries) in by_path {
                let keys = path.split(['.', '[']).filter(|key| !key.is_empty()).map(str::to_ascii_lowercase);
                let (own, path): (Vec<_>, Vec<_>) = keys.partition(|key| key.starts_with('%') || is_stage(key));
                let own = own.iter().map(|key| key.trim_start_matches('%').to_owned());
                let stages: Vec<String> = stages.iter().cloned().chain(own).collect();
                let place = entries.iter().find_map(Entry::place).unwrap_or(&document.place).clone();
                let is_base = is_base && stages.is_empty();
                let about_kafka = entries.iter().filter(|entry| NEIGHBOURS.is_match(&entry.key));
                let neighbours = about_kafka.map(|entry| split_last(&entry.key).1.to_owned()).collect();
                let service = service.clone();
                sections.push(Section { place, service, part, path, entries, neighbours, stages, is_base });
            }
        }
        let mut files = HashMap::<_, Vec<_>>::new();
        for file in repository.paths.iter().filter(|file| !repository.is_left_out(file)) {
            let service = service(file);
            let (stages, rest) = divided(file, &service);
            if !stages.is_empty() && !is_for_development(&stages) {
                files.entry((service, rest)).or_default().push(file.as_path());
            }
        }
        Stages { repository, sections, files }
    }

    /// The end of a sentence, if some stage of the service with these files of `code` may not set the option.
    pub(super) fn gap(&self, option: &str, code: &[&Path]) -> Option<String> {
        let is_own = |section: &&Section| {
            code.iter().any(|file| file.starts_with(&section.service)) && !self.repository.is_left_out(section.file())
        };
        let (setters, others): (Vec<&Section>, Vec<&Section>) =
            self.sections.iter().filter(is_own).partition(|section| section.sets(option));
        let name = printable(option);
        let lacks = |place: &Place| format!("comes from {name}, which has no default, and no value in {place}");
        let bases = Vec::from_iter(setters.iter().filter(|setter| setter.is_base));
        for setter in setters.iter().take(MAX_SETTERS) {
            let is_covered =
                |other: &Section| bases.iter().any(|base| base.part != other.part || base.path == other.path);
            let is_gap =
                |other: &&&Section| !is_for_development(&other.stages) && setter.is_like(other) && !is_covered(other);
            if let Some(other) = others.iter().find(is_gap) {
                return Some(lacks(&other.place));
            }
            // A stage's file that says nothing about Kafka has no sections.
            let (_, rest) = divided(setter.file(), &setter.service);
            let mut siblings = self.files.get(&(setter.service.clone(), rest)).into_iter().flatten();
            if let Some(file) = siblings.find(|file| bases.is_empty() && setters.iter().all(|it| it.file() != **file)) {
                return Some(lacks(&Place::of_file(&file.to_string_lossy())));
            }
        }
        let is_general =
            |setter: &&Section| setter.stages.is_empty() || setter.stages.iter().any(|stage| listed(PRODUCTION, stage));
        let first = setters.first().filter(|_| !setters.iter().any(is_general))?;
        Some(format!(
            "comes from {name}, which has no default, and a value only for some stages, as in {}",
            first.place
        ))
    }
}

impl Section {
    fn file(&self) -> &Path {
        Path::new(&*self.place.file)
    }

    fn sets(&self, option: &str) -> bool {
        let is_option = |key: &str| same_name(key, option) || before(key, option).is_some();
        self.entries.iter().any(|entry| is_option(&entry.key) && is_value(entry))
    }

    /// Whether another section configures the same thing: it shares a key at the same or a parallel path, or is Kafka's
    /// section in another file of the folder.
    fn is_like(&self, other: &Section) -> bool {
        let mut differences = self.path.iter().zip(&other.path).filter(|(own, other)| own != other);
        let is_kind = |key: &String| words_of(key).iter().any(|word| listed(KINDS, word));
        let is_parallel = differences.next().is_none_or(|(own, other)| !is_kind(own) && !is_kind(other));
        let is_same_in_folder =
            self.path == other.path && self.path.iter().any(is_kind) && self.file().parent() == other.file().parent();
        self.path.len() == other.path.len()
            && is_parallel
            && differences.next().is_none()
            && (is_same_in_folder || !self.neighbours.is_disjoint(&other.neighbours))
    }
}

fn is_stage(word: &str) -> bool {
    [PRODUCTION, DEVELOPMENT, OTHER_STAGES].iter().any(|list| listed(list, word))
}

fn is_for_development(stages: &[String]) -> bool {
    !stages.is_empty() && stages.iter().all(|stage| listed(DEVELOPMENT, stage))
}

/// The words of a file's path within its service: those that name stages, and the others.
fn divided(file: &Path, service: &Path) -> (Vec<String>, Vec<String>) {
    let path = file.strip_prefix(service).unwrap_or(file).to_string_lossy();
    words_of(&path).into_iter().partition(|word| is_stage(word))
}
