//! Reads the workloads of Kubernetes and OpenShift, with the patches that kustomize applies to them.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::path::PathBuf;
use std::rc::Rc;

use super::config_maps::{self, ConfigMap, Nearest};
use super::mounts::{Content, Mount};
use super::variables::expand;
use super::{Container, Reader, Setup, Source, command};
use crate::common::brokers::node::Copies;
use crate::repository::files_in;
use crate::settings::Entry;
use crate::source::{Document, Format, Node, Value};
use crate::values::Scalar;

/// Where a workload has the specification of its pods.
const POD_PATHS: [&str; 2] = ["spec.template.spec", "spec.jobTemplate.spec.template.spec"];
/// The kinds that a patch may name without any pod.
const SCALED_KINDS: [&str; 4] = ["Deployment", "StatefulSet", "DeploymentConfig", "Rollout"];
/// At most this many Services are tried for one label, and this many patches applied to one workload.
const MAX_RELATED: usize = 32;

/// An object of a manifest.
#[derive(Clone)]
pub(super) struct Object {
    pub(super) node: Node,
    pub(super) source: Rc<Source>,
}

impl Object {
    pub(super) fn kind(&self) -> &str {
        self.node.text_at("kind").unwrap_or_default()
    }

    pub(super) fn name(&self) -> String {
        text(self.node.at("metadata.name")).unwrap_or_default()
    }

    pub(super) fn namespace(&self) -> Option<String> {
        text(self.node.at("metadata.namespace"))
    }

    fn pod(&self) -> Option<&Node> {
        pod_of(&self.node)
    }

    /// A patch names a workload, but lacks the selector or the images that every workload has.
    fn is_patch(&self) -> bool {
        !items(self.pod(), "containers").iter().any(|container| container.get("image").is_some())
            || SCALED_KINDS.contains(&self.kind()) && self.node.at("spec.template.metadata").is_none()
    }
}

fn entry(key: &str, node: Option<&Node>) -> Option<Entry> {
    Some(Entry::of(&node?.place, key, node?.scalar()?.clone()))
}

fn text(node: Option<&Node>) -> Option<String> {
    node?.text().map(str::to_owned)
}

fn pod_of(node: &Node) -> Option<&Node> {
    let own = node.get("spec").filter(|_| node.text_at("kind") == Some("Pod"));
    own.or_else(|| POD_PATHS.iter().find_map(|path| node.at(path)))
}

/// Whether this module reads the variables of an object.
pub(super) fn is_read(node: &Node) -> bool {
    let kind = node.text_at("kind");
    kind.is_some()
        && (pod_of(node).is_some() || members(node).is_some() || [Some("ConfigMap"), Some("Secret")].contains(&kind))
}

fn members(node: &Node) -> Option<&Node> {
    let kind = node.text_at("kind")?;
    node.get(if kind == "Template" { "objects" } else { "items" })
        .filter(|_| kind == "Template" || kind.ends_with("List"))
}

fn items<'a>(node: Option<&'a Node>, key: &str) -> &'a [Node] {
    node.and_then(|node| node.get(key)).map_or(&[], Node::items)
}

fn objects(document: &Document) -> Vec<Object> {
    let is_object = |node: &&Node| node.get("kind").is_some() || document.name.starts_with("kustomization.");
    let has_trees = document.format == Format::Yaml || document.format == Format::Json;
    let mut open: Vec<&Node> = document.parts.iter().filter(|_| has_trees).filter(is_object).rev().collect();
    let Some(source) = (!open.is_empty()).then(|| Source::of(document)) else { return Vec::new() };
    let mut all = Vec::new();
    while let Some(node) = open.pop() {
        match members(node) {
            Some(members) => open.extend(members.items().iter().rev()),
            None => all.push(Object { node: node.clone(), source: source.clone() }),
        }
    }
    all
}

/// The patches that stand inside a kustomization, each with the name of its workload.
fn inline_patches(object: &Object) -> Vec<(String, Object)> {
    let scaled = |name: Option<&str>, count: &Node| {
        let entry = Entry::at(&count.place, "replicas", count.text()?);
        let spec = Node::of_entries(&count.place, [entry]);
        let node = Node { place: count.place.clone(), value: Value::Map([("spec".to_owned(), spec)].into()) };
        Some((name?.to_owned(), Object { node, ..object.clone() }))
    };
    let list = |key| items(Some(&object.node), key).iter();
    let mut all: Vec<_> = list("replicas").filter_map(|one| scaled(one.text_at("name"), one.get("count")?)).collect();
    for patch in list("patches").chain(list("patchesJson6902")) {
        let Some(text) = patch.get("patch") else { continue };
        for node in object.source.parent.embedded("", "", Format::Yaml, text).parts {
            let name = patch.text_at("target.name").or(node.text_at("metadata.name"));
            let counts = node.items().iter().filter(|operation| operation.text_at("path") == Some("/spec/replicas"));
            all.extend(counts.filter_map(|operation| scaled(name, operation.get("value")?)));
            let name = name.filter(|_| node.get("spec").is_some()).map(str::to_owned);
            all.extend(name.map(|name| (name, Object { node, ..object.clone() })));
        }
    }
    all
}

struct Kubernetes<'a, 'b> {
    reader: &'a mut Reader<'b>,
    maps: Nearest<ConfigMap>,
    /// The files whose ConfigMaps are in `maps`, and the folders all of whose files are.
    indexed: HashSet<PathBuf>,
    /// The Services by their folder and the first label that they select.
    services: HashMap<(PathBuf, String, String), Vec<Object>>,
}

pub(super) fn read(reader: &mut Reader<'_>) {
    let mut all = Kubernetes { reader, maps: Nearest::new(), indexed: HashSet::new(), services: HashMap::new() };
    let (mut maps, mut workloads, mut bases) = (Vec::new(), Vec::new(), Nearest::new());
    let mut patches: BTreeMap<(PathBuf, String), Vec<Object>> = BTreeMap::new();
    for document in all.reader.repository.documents() {
        all.indexed.insert(PathBuf::from(&*document.place.file));
        for object in objects(document) {
            maps.extend(all.index(&object));
            let mut own = if object.node.get("metadata").is_none() || object.kind() == "Kustomization" {
                inline_patches(&object)
            } else {
                Vec::new()
            };
            if object.pod().is_some() && !object.is_patch() {
                bases.insert(&object.name(), &object.source.place, &Rc::new(object.clone()));
                workloads.push(vec![object.clone()]);
            } else if object.pod().is_some() || SCALED_KINDS.contains(&object.kind()) {
                own.push((object.name(), object.clone()));
            }
            for (name, patch) in own {
                patches.entry((document.folder.clone(), name)).or_default().push(patch);
            }
            if is_read(&object.node) {
                all.reader.found.claim(document);
            }
        }
    }
    for ((_, name), own) in patches {
        let base = bases.get(&name, &own[0].source.place, |_| true).into_iter().take(1).map(|base| (*base).clone());
        let layers: Vec<Object> = base.collect();
        // Without a base, patches with the same name may be for different workloads.
        match layers.is_empty() {
            true => workloads.extend(own.into_iter().map(|patch| vec![patch])),
            false => workloads.extend(own.chunks(MAX_RELATED).map(|own| [&layers[..], own].concat())),
        }
    }

    let home = |layers: &[Object]| (layers[layers.len() - 1].source.folder().to_owned(), layers[0].namespace());
    let mut copies: HashMap<_, usize> = HashMap::new();
    for layers in workloads.iter().filter(|layers| !layers[0].node.at("metadata.name").is_some_and(Node::is_template)) {
        *copies.entry((home(layers), layers[0].name())).or_default() += 1;
    }
    let mut groups: BTreeMap<_, Vec<Container>> = BTreeMap::new();
    for layers in &workloads {
        // Workloads with the same name are alternatives, so each runs only with the rest of its file.
        let has_alternative = copies.get(&(home(layers), layers[0].name())) > Some(&1);
        let file = has_alternative.then(|| layers[layers.len() - 1].source.place.clone());
        groups.entry((home(layers), file)).or_default().extend(all.containers(layers));
    }
    groups.values().for_each(|containers| _ = all.reader.deploy(containers));
    maps.iter().for_each(|map| map.pass_on(all.reader));
}

impl Kubernetes<'_, '_> {
    /// Adds an object to the indexes. Returns its ConfigMaps.
    fn index(&mut self, object: &Object) -> Vec<Rc<ConfigMap>> {
        let selector = object.node.at("spec.selector").filter(|_| object.kind() == "Service");
        if let Some((key, value)) = selector.and_then(|selector| selector.fields().first()) {
            let label = (object.source.folder().to_owned(), key.clone(), value.text().unwrap_or_default().to_owned());
            self.services.entry(label).or_default().push(object.clone());
        }
        let maps: Vec<_> = ConfigMap::all_of(self.reader, object).into_iter().map(Rc::new).collect();
        maps.iter().for_each(|map| map.add_to(&mut self.maps));
        maps
    }

    /// The ConfigMap or Secret that an object refers to, after the one that it is merged into.
    fn find(&mut self, user: &Object, kind: &str, name: &str) -> Vec<Rc<ConfigMap>> {
        // It may be in a file that was not named, or that has none of Kafka's words.
        if self.indexed.insert(user.source.folder().to_owned()) {
            for path in files_in(user.source.folder()) {
                if Format::of(&path.to_string_lossy()) == Some(Format::Yaml) && self.indexed.insert(path.clone()) {
                    let document = self.reader.repository.load(&path, Format::Yaml).ok().flatten();
                    document.iter().flat_map(|document| objects(document)).for_each(|object| _ = self.index(&object));
                }
            }
        }
        config_maps::find(&self.maps, &format!("{kind} {name}"), user)
    }

    /// The containers of a workload, to which the other layers are patches.
    fn containers(&mut self, layers: &[Object]) -> Vec<Container> {
        let (first, last) = (&layers[0], &layers[layers.len() - 1]);
        let (name, hosts) = (first.name(), self.hosts(first));
        let replicas =
            layers.iter().rev().find_map(|layer| layer.node.at("spec.replicas").map(|count| text(Some(count))));
        let copies = match replicas {
            Some(count) => Copies::Stated(count.and_then(|count| count.parse().ok())),
            None if first.kind() == "DaemonSet" || first.is_patch() => Copies::Stated(None),
            None => Copies::Stated(Some(1)),
        };
        let mut volumes = HashMap::new();
        for volume in layers.iter().flat_map(|layer| items(layer.pod(), "volumes")) {
            volumes.insert(volume.text_at("name").unwrap_or_default(), self.volume(last, volume));
        }
        let (mut all, mut setup) = (Vec::new(), Rc::new(Setup::default()));
        for key in ["initContainers", "containers"] {
            let mut by_name: BTreeMap<&str, Vec<(&Object, &Node)>> = BTreeMap::new();
            for layer in layers {
                for node in items(layer.pod(), key).iter().filter(|node| node.text().is_none()) {
                    by_name.entry(node.text_at("name").unwrap_or_default()).or_default().push((layer, node));
                }
            }
            for (own_name, parts) in &by_name {
                let mut container = self.container(&name, parts, last, &volumes);
                if by_name.len() > 1 || key == "initContainers" {
                    container.owner = format!("container {own_name} of {name}");
                }
                (container.copies, container.hosts, container.machine) = (copies, hosts.clone(), name.clone());
                (container.is_init, container.is_partial) = (key == "initContainers", first.is_patch());
                if !container.is_init {
                    container.setup = setup.clone();
                } else if let Some(setup) = Rc::get_mut(&mut setup) {
                    setup.words.extend(container.words.iter().cloned());
                    setup.mounts.extend(container.mounts.iter().cloned());
                }
                if !self.reader.has_room_for(&container) {
                    return all;
                }
                all.push(container);
            }
        }
        all
    }

    /// The name of a workload, and those of the Services that select its pods.
    fn hosts(&self, workload: &Object) -> Vec<String> {
        let labels = workload.node.at("spec.template.metadata.labels").or(workload.node.at("metadata.labels"));
        let mut hosts: Vec<String> =
            [workload.name()].into_iter().chain(text(workload.node.at("spec.serviceName"))).collect();
        let labels: HashMap<&String, &str> = labels
            .iter()
            .flat_map(|labels| labels.fields())
            .filter_map(|(key, value)| Some((key, value.text()?)))
            .collect();
        for (key, value) in &labels {
            let label = (workload.source.folder().to_owned(), (*key).clone(), (*value).to_owned());
            for service in self.services.get(&label).into_iter().flatten().take(MAX_RELATED) {
                let selector = service.node.at("spec.selector").map_or(&[][..], Node::fields);
                if selector.iter().all(|(key, value)| labels.get(key).copied() == value.text()) {
                    hosts.push(service.name());
                }
            }
        }
        hosts
    }

    /// What a volume holds. `user` is the object from which ConfigMaps are looked up.
    fn volume(&mut self, user: &Object, volume: &Node) -> Content {
        let mut files = BTreeMap::new();
        let sources = items(volume.get("projected"), "sources");
        for source in if sources.is_empty() { std::slice::from_ref(volume) } else { sources } {
            let kinds = [("configMap", "ConfigMap"), ("secret", "Secret")];
            let Some((reference, kind)) = kinds.iter().find_map(|(key, kind)| Some((source.get(key)?, kind))) else {
                continue;
            };
            let name = text(reference.get("name").or(reference.get("secretName"))).unwrap_or_default();
            let (maps, chosen) = (self.find(user, kind, &name), items(Some(reference), "items"));
            if let ([map], [], []) = (&maps[..], chosen, sources) {
                return map.content.clone();
            }
            for map in &maps {
                let renamed =
                    |item: &Node| Some((item.text_at("path")?.to_owned(), map.content.below(item.text_at("key")?)?));
                match &map.content {
                    Content::Folder(all) if chosen.is_empty() => files.extend(all.iter().take(256).cloned()),
                    _ => files.extend(chosen.iter().filter_map(renamed)),
                }
            }
        }
        if files.is_empty() { Content::Unknown } else { Content::Folder(files.into_iter().collect()) }
    }

    /// One container, from its parts in a workload and in the workload's patches.
    fn container(
        &mut self,
        name: &str,
        parts: &[(&Object, &Node)],
        user: &Object,
        volumes: &HashMap<&str, Content>,
    ) -> Container {
        let last = |key: &str| parts.iter().rev().find_map(|(layer, node)| Some((*layer, node.get(key)?)));
        let place = last("env").map_or(&parts[0].1.place, |(_, env)| &env.place);
        let mut container = Container::new(&user.source, name, place);
        container.image = last("image").and_then(|(_, image)| entry("", Some(image)));
        // Whatever their order in the file, single variables override imported ones (`makeEnvironmentVariables`).
        if let Some((_, list)) = last("envFrom") {
            for source in list.items().iter().chain(Some(list).filter(|list| list.items().is_empty())) {
                self.import(user, source, &mut container);
            }
        }
        for (_, node) in parts {
            let generated = node.gaps().filter(|(gap, _)| gap.start.starts_with("env") || node.get("env").is_none());
            generated.for_each(|(_, place)| container.misses(place, "this template"));
            for variable in node
                .get("env")
                .iter()
                .flat_map(|env| if env.items().is_empty() { std::slice::from_ref(*env) } else { env.items() })
            {
                self.variable(user, variable, &mut container);
            }
            for mount in items(Some(node), "volumeMounts") {
                let whole = mount.text_at("name").and_then(|name| volumes.get(name));
                let content = whole.and_then(|whole| whole.below(mount.text_at("subPath").unwrap_or_default()));
                let target = mount.text_at("mountPath").unwrap_or_default().to_owned();
                container.mounts.push(Mount {
                    target,
                    content: content.unwrap_or(Content::Unknown),
                    place: mount.place.clone(),
                });
            }
        }
        for (layer, node) in ["command", "args"].into_iter().filter_map(last) {
            let resolve = |word: &Entry| expand(word, &container.variables);
            let words = command::resolved(command::of_node(&layer.source, node), resolve);
            container.words.extend(words);
        }
        container
    }

    /// Applies an item of `envFrom`.
    fn import(&mut self, user: &Object, source: &Node, container: &mut Container) {
        let kinds = [("configMapRef.name", "ConfigMap"), ("secretRef.name", "Secret")];
        let Some((name, kind)) = kinds.iter().find_map(|(path, kind)| Some((text(source.at(path))?, kind))) else {
            return note_template(source, container);
        };
        let maps = self.find(user, kind, &name);
        if maps.is_empty() {
            container.misses(&source.place, &format!("{kind} {name}"));
        }
        for map in maps.iter().filter(|_| !container.variables.is_full()).collect::<Vec<_>>() {
            container.variables.import(source.text_at("prefix").unwrap_or_default(), map.values.iter());
            map.used.borrow_mut().extend(map.values.iter().map(|entry| entry.key.clone()));
            map.generated.iter().for_each(|place| container.misses(place, "this line"));
        }
    }

    /// Applies an item of `env`.
    fn variable(&mut self, user: &Object, node: &Node, container: &mut Container) {
        let Some(own) = node.get("name").filter(|name| name.text().is_some() && !name.is_template()) else {
            return note_template(node, container);
        };
        let name = own.text().unwrap_or_default();
        let written = Entry::at(&node.get("value").unwrap_or(own).place, name, "");
        let kinds = [("valueFrom.configMapKeyRef", "ConfigMap"), ("valueFrom.secretKeyRef", "Secret")];
        let resolved = match kinds.iter().find_map(|(path, kind)| Some((node.at(path)?, *kind))) {
            Some((reference, kind)) => {
                let (map, key) =
                    (text(reference.get("name")).unwrap_or_default(), reference.text_at("key").unwrap_or_default());
                let value = self.find(user, kind, &map).iter().rev().find_map(|map| {
                    map.used.borrow_mut().insert(key.to_owned());
                    map.values.get(key).cloned()
                });
                reference.get("key").into_iter().for_each(|key| self.reader.found.explain(&key.place));
                value.unwrap_or_else(|| written.with_value(&Scalar::outside(&format!("{} {map}", kind.to_lowercase()))))
            }
            None if node.get("valueFrom").is_some() => written.with_value(&Scalar::outside(name)),
            None => {
                let value = entry(name, node.get("value")).unwrap_or_else(|| written.clone());
                expand(&value, &container.variables)
            }
        };
        // The variable stands at the line of its value.
        if Some(&own.place) != written.place() {
            self.reader.found.explain(&own.place);
        }
        container.variables.set(&written, resolved);
    }
}

/// Records an item that a template turns into any number of variables.
fn note_template(node: &Node, container: &mut Container) {
    if node.entries().iter().any(|entry| entry.gap().is_some() || entry.value.is_template()) {
        container.misses(&node.place, "this template");
    }
}
