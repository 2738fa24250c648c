//! Applies the patches of Kustomize overlays to Strimzi's resources.
//!
//! Kustomize has no schema for them, so a strategic merge patch merges mappings and replaces lists.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::path::{Path, PathBuf};
use std::sync::{Arc, LazyLock};

use regex_automata::meta::Regex;

use super::{Kind, Resource, resources};
use crate::common::trees::{MAX_PATH, explain_all, mapping, merged, nested};
use crate::found::Found;
use crate::place::Place;
use crate::repository::paths::find;
use crate::repository::{Repository, files_in, normalised, words};
use crate::source::{Document, Format, Node, Value};

const FILE_NAMES: [&str; 3] = ["kustomization.yaml", "kustomization.yml", "Kustomization"];
/// The lists of patches, in the order in which Kustomize applies them. The last two are Flux's and Argo CD's.
const PATCH_LISTS: [&str; 5] =
    ["patchesStrategicMerge", "patches", "patchesJson6902", "spec.patches", "spec.source.kustomize.patches"];
/// How many folders below its kustomization a patch may lie.
const MAX_DISTANCE: usize = 3;
/// How deep kustomizations may include each other.
const MAX_DEPTH: usize = 32;
/// Overlays multiply their bases. This limits the files, resources and values that all of them may visit.
const MAX_STEPS: usize = 2_000_000;
/// What following a path and compiling a pattern count towards that limit.
const STEPS_PER_PATH: usize = 10;
const STEPS_PER_PATTERN: usize = 1_000;

/// The paths of the fields that matter, as a replacement writes them.
static REPLACED: LazyLock<Regex> =
    LazyLock::new(|| words(r"^spec(\.kafka)?(\.replicas|\.roles.*|\.config(.*(replica|isr|unclean).*)?)?$"));

#[derive(Default)]
pub(super) struct Overlays {
    /// Where the documents start that are patches, and so are no resources by themselves.
    pub(super) patches: HashSet<Place>,
    /// The folder of each overlay that changes something, and the resources on which that has an effect.
    pub(super) results: Vec<(PathBuf, Vec<Resource>)>,
    /// The patches that resize a node pool that was not found, such as those of a component whose overlay is unknown.
    pub(super) stray_sizes: Vec<Place>,
}

/// A resource in a kustomization, and whether a patch has changed it.
type Built = (Resource, bool);

struct Builder<'a> {
    repository: &'a Repository,
    found: &'a mut Found,
    /// The files that the user asked about.
    wanted: HashSet<&'a str>,
    patches: HashSet<Place>,
    /// For each path, the resources in the file or the kustomization in the folder.
    contents: HashMap<PathBuf, (Vec<Resource>, Option<Arc<Document>>)>,
    /// The kustomizations that are being built, which must not include themselves.
    open: HashSet<Place>,
    /// The overlays that have been built, and the components that they include.
    done: HashSet<Place>,
    /// Whether the current overlay has a patch in a file that the user asked about.
    is_wanted: bool,
    /// The first base or chart of the current overlay that is not among the files.
    missing: Option<Place>,
    steps: usize,
}

pub(super) fn overlays(repository: &Repository, found: &mut Found) -> Overlays {
    let documents = || {
        let may_patch = |text: &str| text.contains("Kafka") || text.contains("/spec/kafka/");
        repository
            .documents()
            .filter(move |one| matches!(one.format, Format::Yaml | Format::Json) && may_patch(&one.text))
    };
    // A kustomization that only lists files has none of Kafka's words, so it is not among the documents.
    let folders: BTreeSet<&Path> = documents().flat_map(|one| one.folder.ancestors().take(MAX_DISTANCE)).collect();
    let loaded: Vec<_> = folders.into_iter().filter_map(|folder| kustomization(repository, folder)).collect();
    let wanted = repository.documents().map(|document| &*document.place.file).collect();
    let mut all: Vec<(&Document, &Node)> = Vec::new();
    for document in loaded.iter().map(|one| &**one).chain(documents()) {
        all.extend(document.parts.iter().filter(|part| is_overlay(document, part)).map(|part| (document, part)));
    }
    // A component is judged by itself only if no overlay includes it.
    all.sort_by_key(|(_, part)| part.text_at("kind") == Some("Component"));
    let (patches, contents, open, done) = Default::default();
    let mut builder =
        Builder { repository, found, wanted, patches, contents, open, done, is_wanted: false, missing: None, steps: 0 };
    let (mut results, mut stray_sizes) = (Vec::new(), Vec::new());
    let is_folder_searched = repository.paths.len() > repository.named.len();
    for (document, part) in all {
        if !builder.done.insert(part.place.clone()) {
            continue;
        }
        (builder.is_wanted, builder.missing) = (false, None);
        let mut built = Vec::new();
        builder.build(document, part, &mut built);
        // A patch may lack Kafka's words, and then only its resource is among the documents.
        let patches_wanted = |(resource, is_patched): &Built| *is_patched && builder.wanted.contains(&*resource.file);
        builder.is_wanted |= is_folder_searched && built.iter().any(patches_wanted);
        if builder.steps > MAX_STEPS {
            builder.found.unread(&part.place, "The overlays are too large to apply their patches.");
        } else if builder.is_wanted {
            let strays = || built.iter().map(|(resource, _)| resource).filter(|resource| resource.is_patch);
            if let Some(base) = builder.missing.as_ref().filter(|_| strays().next().is_some()) {
                builder
                    .found
                    .unread(base, "The overlay patches Strimzi's resources, but this base is not among the files.");
            }
            let pools = strays().filter(|resource| resource.kind == Kind::Pool);
            stray_sizes.extend(pools.filter_map(|pool| Some(pool.node.at("spec.replicas")?.place.clone())));
            results.push((document.folder.clone(), builder.affected(built)));
        }
    }
    Overlays { patches: builder.patches, results, stray_sizes }
}

fn kustomization(repository: &Repository, folder: &Path) -> Option<Arc<Document>> {
    FILE_NAMES.iter().find_map(|name| repository.load(&folder.join(name), Format::Yaml).ok().flatten())
}

fn is_overlay(document: &Document, part: &Node) -> bool {
    let is_kustomization =
        FILE_NAMES.contains(&&*document.name) || matches!(part.text_at("kind"), Some("Kustomization" | "Application"));
    is_kustomization && PATCH_LISTS.iter().chain(&["components", "replacements"]).any(|path| part.at(path).is_some())
}

fn list<'a>(node: &'a Node, path: &str) -> &'a [Node] {
    node.at(path).map(Node::items).unwrap_or_default()
}

impl Builder<'_> {
    fn may_spend(&mut self, steps: usize) -> bool {
        self.steps = self.steps.saturating_add(steps);
        self.steps <= MAX_STEPS
    }

    /// The clusters and their pools, and the topics that have changed or whose cluster may have.
    fn affected(&self, built: Vec<Built>) -> Vec<Resource> {
        let is_changed = built.iter().any(|(resource, is_patched)| *is_patched && resource.kind != Kind::Topic);
        let is_wanted = |resource: &Resource| self.wanted.contains(&*resource.file);
        let is_affected = |(resource, is_patched): &Built| match resource.kind {
            Kind::Topic => *is_patched || is_changed && is_wanted(resource),
            _ => is_changed,
        };
        built.into_iter().filter(is_affected).map(|(resource, _)| resource).collect()
    }

    /// Adds the resources of a kustomization to `built`, and patches all of them.
    fn build(&mut self, document: &Document, part: &Node, built: &mut Vec<Built>) {
        if self.open.len() == MAX_DEPTH || !self.open.insert(part.place.clone()) {
            return;
        }
        for key in ["bases", "resources", "components"] {
            for item in list(part, key) {
                let path = normalised(&document.folder.join(item.text().unwrap_or_default()));
                self.include(path, &item.place, key == "components", built);
            }
        }
        // Flux and Argo CD name a folder. Without a kustomization, they take the files in it.
        if let Some(source) = part.at("spec.path").or(part.at("spec.source.path")) {
            let paths = match source.text().and_then(|path| find(&document.folder, path)) {
                Some(folder) if kustomization(self.repository, &folder).is_some() => vec![folder],
                Some(folder) => files_in(&folder),
                None => Vec::new(),
            };
            self.note_missing(paths.is_empty().then_some(&source.place));
            paths.into_iter().for_each(|path| self.include(path, &source.place, false, built));
        }
        self.note_missing(part.get("helmCharts").map(|charts| &charts.place));
        self.open.remove(&part.place);
        self.patch(document, part, built);
        self.report_replacements(document, part, built);
    }

    fn note_missing(&mut self, place: Option<&Place>) {
        self.missing = self.missing.take().or(place.cloned());
    }

    /// Reports the replacements that can change a setting or the number of brokers.
    fn report_replacements(&mut self, document: &Document, part: &Node, built: &[Built]) {
        for item in list(part, "replacements") {
            let file = item
                .text_at("path")
                .and_then(|path| self.repository.load(&document.folder.join(path), Format::Yaml).ok()?);
            let parts = file.as_ref().map_or(std::slice::from_ref(item), |file| &file.parts);
            let replacements = parts.iter().flat_map(|part| part.items().iter().chain([part]));
            for target in replacements.flat_map(|replacement| list(replacement, "targets")) {
                if !self.may_spend(built.len() + size(target)) {
                    return;
                }
                let (kind, name) = (target.text_at("select.kind"), target.text_at("select.name"));
                let is_target = |(resource, _): &Built| match kind {
                    Some(kind) => Kind::of(kind) == Some(resource.kind),
                    None => name.is_none_or(|name| name == resource.name()),
                };
                let is_wanted = built.iter().filter(|one| is_target(one)).any(|(resource, _)| {
                    [&resource.file, &target.place.file].iter().any(|file| self.wanted.contains(&***file))
                });
                for path in list(target, "fieldPaths").iter().filter(|_| is_wanted) {
                    if path.text().is_some_and(|path| REPLACED.is_match(path)) {
                        self.found.unread(
                            &path.place,
                            "This replacement is not applied. Check the output of `kustomize build`.",
                        );
                    }
                }
            }
        }
    }

    /// `place` is the line that names the path.
    fn include(&mut self, path: PathBuf, place: &Place, is_component: bool, built: &mut Vec<Built>) {
        if !self.may_spend(STEPS_PER_PATH) {
            return;
        }
        if !self.contents.contains_key(&path) && !path.exists() {
            return self.note_missing(Some(place));
        }
        let (own, inner) = self.contents.entry(path).or_insert_with_key(|path| {
            let file = self.repository.load(path, Format::Yaml).ok().flatten();
            (file.map(|file| resources(&file)).unwrap_or_default(), kustomization(self.repository, path))
        });
        self.steps += own.len();
        built.extend(own.iter().map(|resource| (resource.clone(), false)));
        let Some(inner) = inner.clone() else { return };
        for part in inner.parts.iter().take(1) {
            // A component patches what was there before it. A base patches only its own resources.
            let mut own = if is_component { std::mem::take(built) } else { Vec::new() };
            self.done.extend(is_component.then(|| part.place.clone()));
            self.build(&inner, part, &mut own);
            self.steps += own.len();
            built.append(&mut own);
        }
    }

    fn patch(&mut self, document: &Document, part: &Node, built: &mut Vec<Built>) {
        for item in PATCH_LISTS.iter().flat_map(|path| list(part, path)) {
            let source = item.get("path").or(item.get("patch")).unwrap_or(item);
            let Some(text) = source.text().filter(|text| self.may_spend(STEPS_PER_PATH + text.len() / 16)) else {
                continue;
            };
            let patches = match item.get("patch").is_some() || text.contains('\n') {
                true => Ok(Some(Arc::new(document.embedded("a patch", "", Format::Yaml, source)))),
                false => self.repository.load(&document.folder.join(text), Format::Yaml),
            };
            let patches = patches.ok().flatten().filter(|patches| patches.error.is_none());
            let target = item.get("target");
            if patches.is_none() && target.and_then(|target| Kind::of(target.text_at("kind")?)).is_some() {
                self.found.unread(&source.place, "This patch cannot be read.");
            }
            for patch in patches.iter().flat_map(|patches| &patches.parts) {
                if self.apply(patch, target, built) {
                    self.is_wanted |=
                        [&patch.place, &item.place].iter().any(|place| self.wanted.contains(&*place.file));
                    self.patches.insert(patch.place.clone());
                    [patch, source].into_iter().for_each(|node| explain_all(node, self.found));
                }
            }
        }
    }

    /// Returns whether the patch is for one of Strimzi's resources.
    fn apply(&mut self, patch: &Node, target: Option<&Node>, built: &mut Vec<Built>) -> bool {
        let kind = target.unwrap_or(patch).text_at("kind");
        let name = target.map_or(patch.text_at("metadata.name"), |target| target.text_at("name"));
        let group = target.map_or(patch.text_at("apiVersion"), |target| target.text_at("group"));
        let is_other =
            kind.is_some_and(|kind| Kind::of(kind).is_none()) || group.is_some_and(|group| !group.contains("strimzi"));
        if is_other || !self.may_spend(built.len() + size(patch)) {
            return false;
        }
        // A target's name is a regular expression.
        let is_pattern = |name: &&str| name.contains(|c| "*+?[(|^$".contains(c)) && self.may_spend(STEPS_PER_PATTERN);
        let pattern = name.filter(is_pattern).and_then(|name| Regex::new(&format!("^(?:{name})$")).ok());
        let is_target = |resource: &Resource| {
            kind.is_none_or(|kind| Kind::of(kind) == Some(resource.kind))
                && pattern
                    .as_ref()
                    .map_or(name.is_none_or(|name| name == resource.name()), |p| p.is_match(resource.name()))
                && target.is_none_or(|target| is_selected(resource, target))
        };
        let mut targets: Vec<usize> = (0..built.len()).filter(|nth| is_target(&built[*nth].0)).collect();
        if let Some(kind) = kind.and_then(Kind::of).filter(|_| targets.is_empty()) {
            // The resource comes from a remote base or a chart, so the patch is all that is known of it.
            let name =
                Node { place: patch.place.clone(), value: Value::Text(name.unwrap_or("with this patch").into()) };
            let node = nested(&["metadata".to_owned(), "name".to_owned()], name);
            targets.push(built.len());
            built.push((Resource { kind, node, file: patch.place.file.clone(), is_patch: true }, true));
        }
        let changes = changes(patch);
        for nth in &targets {
            let (resource, is_patched) = &mut built[*nth];
            for change in &changes {
                if self.may_spend(size(&resource.node) + size(change)) {
                    resource.node = merged(&resource.node, change);
                }
            }
            *is_patched = true;
        }
        if patch.text_at("$patch") == Some("delete") {
            built.retain(|(resource, _)| resource.node.get("$patch").is_none());
        }
        !targets.is_empty()
    }
}

fn size(node: &Node) -> usize {
    1 + node.items().len() + node.fields().iter().map(|(_, node)| size(node)).sum::<usize>()
}

/// Whether a resource has the labels and annotations that a target asks for. A condition without `=` counts as met.
fn is_selected(resource: &Resource, target: &Node) -> bool {
    [("labelSelector", "labels"), ("annotationSelector", "annotations")].into_iter().all(|(selector, group)| {
        let is_met = |(key, value): (&str, &str)| {
            let is_equal =
                resource.metadata(group, key.trim_matches(['!', ' '])) == Some(value.trim_matches(['=', ' ']));
            is_equal != key.ends_with('!')
        };
        target.text_at(selector).unwrap_or_default().split(',').filter_map(|one| one.split_once('=')).all(is_met)
    })
}

/// A patch that removes each mapping that has one of these directives in its `$patch`.
fn nulls(patch: &Node, directives: &[&str]) -> Node {
    let field = |(key, node): &(String, Node)| {
        let is_removed = node.text_at("$patch").is_some_and(|directive| directives.contains(&directive));
        let inner = if is_removed { null(&node.place) } else { nulls(node, directives) };
        (is_removed || !inner.fields().is_empty()).then(|| (key.clone(), inner))
    };
    mapping(&patch.place, patch.fields().iter().filter_map(field).collect())
}

fn null(place: &Place) -> Node {
    Node { place: place.clone(), value: Value::Null("".into()) }
}

/// A patch as mappings to merge, one after the other.
fn changes(patch: &Node) -> Vec<Node> {
    if !matches!(patch.value, Value::List(_)) {
        // With a target, the patch's own name does not count.
        let metadata =
            patch.get("metadata").map(Node::fields).unwrap_or_default().iter().filter(|(key, _)| key != "name");
        let metadata = ("metadata".to_owned(), mapping(&patch.place, metadata.cloned().collect()));
        let fields = patch.fields().iter().filter(|(key, _)| key != "metadata").cloned();
        let patch = mapping(&patch.place, fields.chain([metadata]).collect());
        return vec![nulls(&patch, &["replace", "delete"]), patch.clone(), nulls(&patch, &["delete"])];
    }
    let mut changes = Vec::new();
    for operation in patch.items() {
        let steps = operation.text_at("path").unwrap_or_default().split('/').skip(1);
        let mut path: Vec<String> = steps.map(|key| key.replace("~1", "/").replace("~0", "~")).collect();
        // The only list that matters is a pool's roles. Changing an item makes them unknown.
        let item = path.iter().position(|key| key == "-" || key.parse::<usize>().is_ok());
        let text = |text: &str| Node { place: operation.place.clone(), value: Value::Text(text.into()) };
        path.truncate(item.unwrap_or(MAX_PATH).min(MAX_PATH));
        let new = match operation.text_at("op") {
            Some("test") => continue,
            _ if item.is_some() => Some(text("")),
            Some("remove") => None,
            _ => Some(operation.get("value").cloned().unwrap_or_else(|| text("(a value from elsewhere)"))),
        };
        changes.extend([null(&operation.place)].into_iter().chain(new).map(|value| nested(&path, value)));
    }
    changes
}
