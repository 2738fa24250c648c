//! Reads ConfigMaps, Secrets and kustomize's generators, and finds the one that a pod refers to.

use std::cell::RefCell;
use std::collections::{HashMap, HashSet};
use std::path::Path;
use std::rc::Rc;

use super::kubernetes::Object;
use super::mounts::Content;
use super::variables::{Variables, listed};
use super::{Container, Reader, Source};
use crate::place::Place;
use crate::repository::normalised;
use crate::settings::Entry;
use crate::source::{Document, Format, Node, Value};
use crate::values::{Gap, Scalar, starts_unknown};

/// At most this many objects with one name are compared.
const MAX_CANDIDATES: usize = 16;

/// An index of things by their names, which prefers those in the same file, and then those in the nearest folder.
pub(super) struct Nearest<T>(HashMap<(String, String), Vec<Rc<T>>>);

impl<T> Nearest<T> {
    pub(super) fn new() -> Self {
        Nearest(HashMap::new())
    }

    pub(super) fn insert(&mut self, name: &str, place: &Place, thing: &Rc<T>) {
        for scope in Path::new(&*place.file).ancestors() {
            self.0.entry((name.to_owned(), scope.to_string_lossy().into_owned())).or_default().push(thing.clone());
        }
    }

    /// The nearest things for which `fits` is true.
    pub(super) fn get(&self, name: &str, place: &Place, fits: impl Fn(&T) -> bool) -> Vec<Rc<T>> {
        let within = |scope: &Path| {
            let all = self.0.get(&(name.to_owned(), scope.to_string_lossy().into_owned()))?;
            let fitting: Vec<_> = all.iter().take(MAX_CANDIDATES).filter(|thing| fits(thing)).cloned().collect();
            Some(fitting).filter(|fitting| !fitting.is_empty())
        };
        Path::new(&*place.file).ancestors().find_map(within).unwrap_or_default()
    }
}

/// A ConfigMap or a Secret.
pub(super) struct ConfigMap {
    /// Such as `ConfigMap billing`.
    pub(super) owner: String,
    namespace: Option<String>,
    source: Rc<Source>,
    place: Place,
    pub(super) values: Variables,
    /// The keys whose values are whole files.
    files: Vec<(String, Node)>,
    /// What a volume with this ConfigMap holds.
    pub(super) content: Content,
    /// A line that stands for more keys.
    pub(super) generated: Option<Place>,
    /// Whether kustomize merges it into another one.
    is_addition: bool,
    /// The keys that containers have taken as variables. They are reported with those containers.
    pub(super) used: RefCell<HashSet<String>>,
}

impl ConfigMap {
    fn new(object: &Object, owner: String, place: &Place) -> ConfigMap {
        ConfigMap {
            owner,
            namespace: object.namespace(),
            source: object.source.clone(),
            place: place.clone(),
            values: Variables::default(),
            files: Vec::new(),
            content: Content::Unknown,
            generated: None,
            is_addition: false,
            used: RefCell::default(),
        }
    }

    /// The ConfigMaps and Secrets that an object is or generates.
    pub(super) fn all_of(reader: &mut Reader<'_>, object: &Object) -> Vec<ConfigMap> {
        if ["ConfigMap", "Secret"].contains(&object.kind()) {
            return vec![ConfigMap::written(object)];
        }
        let mut all = Vec::new();
        for (key, kind) in [("configMapGenerator", "ConfigMap"), ("secretGenerator", "Secret")] {
            let generators = object.node.get(key).map_or(&[][..], Node::items);
            all.extend(generators.iter().map(|generator| ConfigMap::generated_by(reader, object, kind, generator)));
        }
        all
    }

    fn written(object: &Object) -> ConfigMap {
        let (owner, is_secret) = (format!("{} {}", object.kind(), object.name()), object.kind() == "Secret");
        let plain = object.node.get(if is_secret { "stringData" } else { "data" });
        let mut map = ConfigMap::new(object, owner, &plain.unwrap_or(&object.node).place);
        let mut contents = Vec::new();
        for (key, node) in object.node.get(if is_secret { "data" } else { "binaryData" }).map_or(&[][..], Node::fields)
        {
            let entry = Entry::of(&node.place, key, Scalar::outside(&format!("secret {}", object.name())));
            map.values.set(&entry, entry.clone());
            contents.push((key.clone(), Content::Unknown));
        }
        map.generated = plain.filter(|plain| plain.text().is_some()).map(|plain| plain.place.clone());
        for (key, node) in plain.map_or(&[][..], Node::fields) {
            let gap = Gap::in_key(key);
            let name = gap.map_or(&**key, |gap| gap.start);
            let (key, entry) = (&name.to_owned(), Entry::at(&node.place, name, node.text().unwrap_or_default()));
            if gap.is_some() && (name.is_empty() || !is_file(name, node)) {
                map.generated = Some(node.place.clone());
                continue;
            }
            if is_file(key, node) {
                map.files.push((key.clone(), node.clone()));
                contents.push((key.clone(), Content::Embedded(embedded(&map.source, &map.owner, key, node).into())));
            } else {
                contents.push((key.clone(), Content::Unknown));
            }
            map.values.set(&entry, entry.clone());
        }
        map.with(contents)
    }

    fn generated_by(reader: &mut Reader<'_>, object: &Object, kind: &str, generator: &Node) -> ConfigMap {
        let owner = format!("{kind} {}", generator.text_at("name").unwrap_or_default());
        let mut map = ConfigMap::new(object, owner, &generator.get("literals").unwrap_or(generator).place);
        let items = |key| generator.get(key).map_or(&[][..], Node::items).iter();
        let folder = object.source.folder();
        for item in items("envs").chain(generator.get("env")) {
            match item
                .text()
                .filter(|_| !map.values.is_full())
                .and_then(|path| reader.variables_file(&folder.join(path)))
            {
                Some(file) => {
                    reader.found.claim(&file);
                    map.values.import("", &file.entries());
                }
                None => map.generated = Some(item.place.clone()),
            }
        }
        for literal in generator.get("literals").map(listed).unwrap_or_default() {
            map.values.set(&literal, literal.with_value(literal.value.trim_matches(['"', '\''])));
        }
        let file = |text: &str| {
            let (key, path) = text.split_once('=').unwrap_or((text.rsplit('/').next().unwrap_or_default(), text));
            (key.to_owned(), Content::Disk(normalised(&folder.join(path))))
        };
        map.is_addition = generator.text_at("behavior") == Some("merge");
        map.with(items("files").filter_map(Node::text).map(file).collect())
    }

    fn with(self, mut contents: Vec<(String, Content)>) -> ConfigMap {
        contents.sort_by(|(one, _), (other, _)| one.cmp(other));
        let is_unknown = self.generated.is_some() && self.files.is_empty();
        ConfigMap { content: if is_unknown { Content::Unknown } else { Content::Folder(contents.into()) }, ..self }
    }

    pub(super) fn add_to(self: &Rc<Self>, index: &mut Nearest<ConfigMap>) {
        index.insert(&self.owner, &self.source.place, self);
    }

    /// Hands its files to the other readers, and the keys that no container has taken.
    pub(super) fn pass_on(&self, reader: &mut Reader<'_>) {
        let files = self.files.iter().map(|(key, node)| embedded(&self.source, &self.owner, key, node));
        reader.documents.extend(files);
        let (used, files) = (self.used.borrow(), self.files.iter().map(|(key, _)| key).collect::<HashSet<_>>());
        let mut container = Container::new(&self.source, &self.owner, &self.place);
        let is_left =
            |entry: &&Entry| !used.contains(&entry.key) && (!files.contains(&entry.key) || is_variable(&entry.key));
        container.variables.import("", self.values.iter().filter(is_left));
        (container.owner, container.is_partial) = (self.owner.clone(), self.is_addition || !used.is_empty());
        if let Some(place) = &self.generated {
            container.misses(place, "this line");
        }
        if reader.has_room_for(&container) {
            reader.deploy_alone(container);
        }
    }
}

/// The ConfigMap with this name, after the one that it is merged into. Empty if there is none, or several.
pub(super) fn find(index: &Nearest<ConfigMap>, owner: &str, user: &Object) -> Vec<Rc<ConfigMap>> {
    let namespace = user.namespace();
    let only = |may_add: bool| {
        let is_visible = |map: &ConfigMap| namespace.is_none() || map.namespace.is_none() || map.namespace == namespace;
        // An overlay adds only to the objects that it patches itself.
        let applies =
            |map: &ConfigMap| !map.is_addition || may_add && user.source.folder().starts_with(map.source.folder());
        let mut all = index.get(owner, &user.source.place, |map| is_visible(map) && applies(map));
        all.pop().filter(|_| all.is_empty())
    };
    match only(true) {
        Some(addition) if addition.is_addition => only(false).map(|base| vec![base, addition]).unwrap_or_default(),
        map => map.into_iter().collect(),
    }
}

fn is_variable(key: &str) -> bool {
    key.chars().all(|c| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_')
}

/// A key such as `sasl.jaas.config` looks like the name of a file too.
fn is_file(key: &str, node: &Node) -> bool {
    let text = node.text().unwrap_or_default().trim();
    let has_name = [".properties", ".yaml", ".yml", ".json", ".env"].iter().any(|ending| key.ends_with(ending));
    text.contains(['=', ':']) && (has_name || text.contains('\n') || matches!(node.value, Value::Block(_)))
}

/// The file that is a value. If its name does not announce a format, its lines decide.
pub(super) fn embedded(source: &Source, owner: &str, name: &str, node: &Node) -> Document {
    let text = node.text().unwrap_or_default().trim();
    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
    let (mut count, mut variables, mut properties, mut yaml) = (0, 0, 0, 0);
    for line in lines {
        let key = line.split(['=', ':']).next().unwrap_or_default();
        count += 1;
        match line[key.len()..].chars().next().filter(|_| !key.trim_start_matches("- ").trim().contains(' ')) {
            Some('=') if is_variable(key) => variables += 1,
            Some('=') => properties += 1,
            Some(_) => yaml += 1,
            None => yaml += usize::from(line.starts_with('-')),
        }
    }
    let signs = [
        (name.ends_with(".sh") || text.starts_with("#!"), Format::Text),
        (text.starts_with('{') && !starts_unknown(text), Format::Json),
        (variables * 2 > count, Format::Variables),
        ((variables + properties) * 2 > count, Format::Properties),
        (yaml * 2 > count, Format::Yaml),
    ];
    let detected = signs.into_iter().find_map(|(is_shown, format)| is_shown.then_some(format));
    let format = Format::of(name).or(detected).unwrap_or(Format::Text);
    source.parent.embedded(owner, name, format, node)
}
