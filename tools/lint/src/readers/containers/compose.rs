//! Reads Compose files, and merges their services as compose-go does (`loader`, `override`).

use std::collections::{BTreeMap, HashMap, HashSet};
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::Arc;

use super::images::Image;
use super::mounts::{Content, Mount};
use super::variables::{Variables, interpolate, listed};
use super::{Container, Reader, Source, command, config_maps, dockerfile};
use crate::common::brokers::node::Copies;
use crate::place::printable;
use crate::repository::normalised;
use crate::settings::Entry;
use crate::source::{Document, Format, Node, Value};
use crate::values::placeholders;

/// The names that Compose looks for, in order (`DefaultFileNames` and `DefaultOverrideFileNames`).
const DEFAULT_NAMES: [&str; 4] = ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"];
const OVERRIDE_NAMES: [&str; 4] =
    ["compose.override.yml", "compose.override.yaml", "docker-compose.override.yml", "docker-compose.override.yaml"];
/// A service has at least one of these keys.
const SERVICE_KEYS: [&str; 8] = ["image", "build", "extends", "environment", "env_file", "deploy", "scale", "command"];
/// How deeply `include` and `extends` may nest.
const MAX_DEPTH: usize = 16;

struct File {
    source: Rc<Source>,
    name: String,
    root: Node,
    services: BTreeMap<String, Node>,
}

impl File {
    fn of(document: &Document) -> Option<Rc<File>> {
        let root = document.parts.first()?.clone();
        let services = services(document)?.into_iter().cloned().collect();
        Some(Rc::new(File { source: Source::of(document), name: document.name.clone(), root, services }))
    }

    /// Whether a value has the tag `!override` or `!reset`, with which it replaces the value of an earlier file.
    fn replaces(&self, node: &Node) -> bool {
        let rest = self.source.start(&node.place).map_or(&[][..], |at| &self.source.text.as_bytes()[at..]);
        let line = rest[..rest.len().min(256)].split(|byte| *byte == b'\n').next().unwrap_or_default();
        [": !override", ": !reset"].iter().any(|tag| String::from_utf8_lossy(line).contains(tag))
    }
}

/// `None` if the document is no Compose file.
pub(super) fn services(document: &Document) -> Option<Vec<&(String, Node)>> {
    let root = document.parts.first().filter(|root| document.format == Format::Yaml && root.get("kind").is_none())?;
    let has = |(_, service): &&(String, Node), keys: &[&str]| keys.iter().any(|key| service.get(key).is_some());
    if let Some(services) = root.get("services") {
        let services: Vec<_> = services.fields().iter().collect();
        // A chart's values may have services too.
        let is_chart = services.iter().any(|service| has(service, &["env", "replicaCount"]));
        return (!is_chart && services.iter().any(|service| has(service, &SERVICE_KEYS))).then_some(services);
    }
    // The first version of the format has the services at the top.
    let all: Vec<_> = root.fields().iter().filter(|(name, _)| !name.starts_with("x-")).collect();
    let is_old = all.iter().all(|one| has(one, &SERVICE_KEYS[..3])) && all.iter().any(|one| has(one, &["environment"]));
    is_old.then_some(all).or((root.get("include").is_some() && document.name.contains("compose")).then(Vec::new))
}

/// One file's part of a service.
#[derive(Clone)]
struct Layer {
    file: Rc<File>,
    node: Node,
    /// The folder against which its paths are resolved.
    folder: PathBuf,
    /// The variables of `.env`.
    variables: Rc<Variables>,
}

impl Layer {
    fn resolve(&self, entry: &Entry) -> Entry {
        interpolate(entry, &|name| self.variables.get(name))
    }

    fn entry(&self, node: &Node) -> Option<Entry> {
        Some(self.resolve(&Entry::at(&node.place, "", node.text()?)))
    }

    fn text(&self, node: Option<&Node>) -> Option<String> {
        Some(self.entry(node?)?.value.to_string())
    }

    fn path(&self, node: Option<&Node>) -> Option<PathBuf> {
        Some(normalised(&self.folder.join(self.text(node)?)))
    }
}

#[derive(Default)]
struct Project {
    services: BTreeMap<String, Vec<Layer>>,
    /// The top-level `configs` and `secrets`.
    configs: HashMap<String, Content>,
    files: HashSet<Arc<str>>,
    /// The files that supply variables for interpolation.
    env_files: Vec<Arc<Document>>,
}

struct Compose<'a, 'b> {
    reader: &'a mut Reader<'b>,
    files: HashMap<PathBuf, Option<Rc<File>>>,
    /// The services that others extend, each with its file.
    extended: HashSet<(PathBuf, String)>,
}

/// A value, or the items of a list.
fn one_or_more(node: Option<&Node>) -> impl Iterator<Item = &Node> {
    node.into_iter().flat_map(|node| if node.items().is_empty() { std::slice::from_ref(node) } else { node.items() })
}

fn path_of(file: &File) -> PathBuf {
    PathBuf::from(&*file.source.place.file)
}

pub(super) fn read(reader: &mut Reader<'_>) {
    let mut compose = Compose { reader, files: HashMap::new(), extended: HashSet::new() };
    let (mut roots, mut included) = (Vec::new(), HashSet::new());
    for document in compose.reader.repository.documents() {
        let Some(file) = File::of(document) else { continue };
        compose.reader.found.claim(document);
        let path = |node: &Node| Some(normalised(&document.folder.join(node.text()?)));
        for extends in file.services.values().filter_map(|service| service.get("extends")) {
            let (other, name) = (extends.get("file").and_then(path), extends.text().or(extends.text_at("service")));
            compose.extended.insert((other.unwrap_or_else(|| path_of(&file)), name.unwrap_or_default().to_owned()));
        }
        let includes =
            one_or_more(file.root.get("include")).flat_map(|item| one_or_more(item.get("path").or(Some(item))));
        included.extend(includes.filter_map(path));
        compose.files.insert(path_of(&file), Some(file.clone()));
        roots.push(file);
    }
    // A file that another one includes or is merged with is read there, and not by itself.
    roots.sort_by_key(|file| (included.contains(&path_of(file)), !DEFAULT_NAMES.contains(&&*file.name)));
    let mut done = HashSet::new();
    for file in roots {
        if !done.contains(&file.source.place.file) {
            done.extend(compose.project(&file));
        }
    }
}

impl Compose<'_, '_> {
    fn file(&mut self, path: &Path) -> Option<Rc<File>> {
        let repository = self.reader.repository;
        let load = |path: &PathBuf| File::of(&*repository.load(path, Format::Yaml).ok()??);
        self.files.entry(normalised(path)).or_insert_with_key(load).clone()
    }

    fn first_of(&mut self, folder: &Path, names: &[&str]) -> Option<Rc<File>> {
        names.iter().find_map(|name| self.file(&folder.join(name)))
    }

    /// The file that this one is merged into, if it cannot run by itself.
    fn base_of(&mut self, file: &File) -> Option<Rc<File>> {
        let is_fragment = |service: &Node| SERVICE_KEYS[..3].iter().all(|key| service.get(key).is_none());
        let mut lacking: Vec<&str> = Vec::new();
        for (name, service) in &file.services {
            let needed = service.get("depends_on");
            let names = needed.iter().flat_map(|needed| needed.fields()).map(|(name, _)| &**name);
            let names = names.chain(one_or_more(needed).filter_map(Node::text));
            lacking.extend(names.filter(|name| !file.services.contains_key(*name)));
            lacking.extend(is_fragment(service).then_some(&**name));
        }
        let is_override = file.name.contains("override");
        if !is_override && (lacking.is_empty() || file.root.get("include").is_some()) {
            return None;
        }
        let stem = file.name.split('.').next().unwrap_or_default();
        let (yml, yaml) = (format!("{stem}.yml"), format!("{stem}.yaml"));
        let mut names: Vec<&str> = [&*yml, &*yaml].into_iter().chain(DEFAULT_NAMES).collect();
        names.retain(|name| *name != file.name && !DEFAULT_NAMES.contains(&&*file.name));
        let base = self.first_of(file.source.folder(), &names)?;
        (is_override || lacking.iter().any(|name| base.services.contains_key(*name))).then_some(base)
    }

    /// Reads the project that `docker compose` runs for a file. Returns the files of the project.
    fn project(&mut self, file: &Rc<File>) -> HashSet<Arc<str>> {
        let (folder, base) = (file.source.folder(), self.base_of(file));
        let is_default = DEFAULT_NAMES.contains(&&*file.name);
        let overrides = is_default.then(|| self.first_of(folder, &OVERRIDE_NAMES)).flatten();
        let files: Vec<Rc<File>> = base.iter().chain([file]).chain(&overrides).cloned().collect();
        let mut project = Project::default();
        self.add(&mut project, &files, folder, &[], &Variables::default(), 0);
        let mut containers = Vec::new();
        for (name, layers) in &project.services {
            let mut container = self.container(&project, name, layers, &file.source);
            // The other services of the base are reported with the base. They only count as brokers and hosts here.
            container.is_inherited = base.is_some() && !file.services.contains_key(name) && !container.is_extended;
            if !self.reader.has_room_for(&container) {
                // Some of a cluster's brokers would be taken for all of them.
                return project.files;
            }
            containers.push(container);
        }
        if self.reader.deploy(&containers) {
            self.reader.interpolated.extend(project.env_files.iter().map(|file| file.place.clone()));
        }
        if let Some(base) = base {
            project.files.remove(&base.source.place.file);
        }
        project.files
    }

    /// Adds files that are merged with each other, and the files that they include.
    fn add(
        &mut self,
        project: &mut Project,
        files: &[Rc<File>],
        folder: &Path,
        env_files: &[PathBuf],
        outer: &Variables,
        depth: usize,
    ) {
        let default = [folder.join(".env")];
        let mut variables = Variables::default();
        for path in if env_files.is_empty() { &default[..] } else { env_files } {
            let Some(file) = self.reader.variables_file(path) else { continue };
            variables.import("", Variables::of_file(file.entries(), outer).iter());
            project.env_files.push(file);
        }
        variables.import("", outer.iter());
        let variables = Rc::new(variables);
        for file in files {
            if !project.files.insert(file.source.place.file.clone()) {
                continue;
            }
            let top = Layer {
                file: file.clone(),
                node: file.root.clone(),
                folder: folder.to_owned(),
                variables: variables.clone(),
            };
            for include in one_or_more(file.root.get("include")) {
                self.include(project, &top, include, depth);
            }
            for (name, node) in &file.services {
                project.services.entry(name.clone()).or_default().push(Layer { node: node.clone(), ..top.clone() });
            }
            for (name, config) in
                ["configs", "secrets"].iter().filter_map(|key| file.root.get(key)).flat_map(Node::fields)
            {
                let content =
                    top.path(config.get("file")).map(Content::Disk).or_else(|| self.inline(&top, name, config));
                project.configs.insert(name.clone(), content.unwrap_or(Content::Unknown));
            }
        }
    }

    fn include(&mut self, project: &mut Project, top: &Layer, include: &Node, depth: usize) {
        let paths = |node| one_or_more(node).filter_map(|node| top.path(Some(node))).collect::<Vec<_>>();
        let mut files = Vec::new();
        for path in paths(include.get("path").or(Some(include))) {
            match self.file(&path).filter(|_| depth < MAX_DEPTH) {
                Some(file) => files.push(file),
                None if !path.is_file()
                    && path.file_name().is_some_and(|name| name.to_string_lossy().contains("kafka")) =>
                {
                    let why = format!("The included file {} cannot be read.", printable(&path.to_string_lossy()));
                    self.reader.found.unread(&include.place, why);
                }
                None => {}
            }
        }
        if let Some(first) = files.first().filter(|first| !project.files.contains(&first.source.place.file)) {
            let folder = top.path(include.get("project_directory")).unwrap_or_else(|| first.source.folder().to_owned());
            self.add(project, &files, &folder, &paths(include.get("env_file")), &top.variables, depth + 1);
        }
    }

    /// A config whose `content` stands in the Compose file.
    fn inline(&mut self, top: &Layer, name: &str, config: &Node) -> Option<Content> {
        let content = config.get("content")?;
        let text = top.text(Some(content))?.into();
        let value = if matches!(content.value, Value::Block(_)) { Value::Block(text) } else { Value::Text(text) };
        let node = Node { place: content.place.clone(), value };
        let embedded = || config_maps::embedded(&top.file.source, &format!("config {name}"), name, &node);
        self.reader.documents.push(embedded());
        Some(Content::Embedded(embedded().into()))
    }

    /// A layer, after the services that it extends.
    fn with_bases(&mut self, layer: &Layer, container: &mut Container) -> Vec<Layer> {
        let mut chain = vec![layer.clone()];
        while let Some((last, extends)) = chain.last().and_then(|last| Some((last, last.node.get("extends")?))) {
            let name = last.text(extends.get("service").or(Some(extends))).unwrap_or_default();
            let (file, folder) = match last.path(extends.get("file")) {
                Some(path) => (self.file(&path), path.parent().unwrap_or(Path::new("")).to_owned()),
                None => (Some(last.file.clone()), last.folder.clone()),
            };
            let node = file.as_ref().and_then(|file| file.services.get(&name).cloned());
            let Some((file, node)) = file.zip(node).filter(|_| chain.len() < MAX_DEPTH) else {
                container.misses(&extends.place, &format!("service {name}"));
                break;
            };
            chain.push(Layer { file, node, folder, variables: layer.variables.clone() });
        }
        chain.reverse();
        chain
    }

    fn container(&mut self, project: &Project, name: &str, own: &[Layer], source: &Rc<Source>) -> Container {
        let with_variables = own.iter().rev().find_map(|layer| layer.node.get("environment"));
        let place = with_variables.or(own.first().map(|layer| &layer.node)).map_or(&source.place, |node| &node.place);
        let mut container = Container::new(source, name, place);
        container.is_extended =
            own.iter().any(|layer| self.extended.contains(&(path_of(&layer.file), name.to_owned())));
        let layers: Vec<Layer> = own.iter().flat_map(|layer| self.with_bases(layer, &mut container)).collect();
        let last = |path: &str| layers.iter().rev().find_map(|layer| Some((layer, layer.node.at(path)?)));
        let text = |path: &str| last(path).and_then(|(layer, node)| layer.text(Some(node)));
        // The values that are merged, from the last one that replaces its predecessors.
        let all = |key: &str| {
            let all: Vec<_> = layers.iter().filter_map(|layer| Some((layer, layer.node.get(key)?))).collect();
            all[all.iter().rposition(|(layer, node)| layer.file.replaces(node)).unwrap_or(0)..].to_vec()
        };

        container.image = last("image").and_then(|(layer, node)| layer.entry(node));
        container.is_partial = container.image.is_none() && last("build").is_none();
        let mut start =
            last("build").map(|(layer, build)| self.build(layer, build, &mut container)).unwrap_or_default();
        let words = |key| {
            last(key).map(|(layer, node)| {
                command::resolved(command::of_node(&layer.file.source, node), |word| layer.resolve(word))
            })
        };
        if let Some(entrypoint) = words("entrypoint") {
            start = (entrypoint, Vec::new());
        }
        container.words = [start.0, words("command").unwrap_or(start.1)].concat();

        for (layer, list) in all("env_file") {
            one_or_more(Some(list)).for_each(|item| self.env_file(layer, item, &mut container));
        }
        for (layer, environment) in all("environment") {
            for variable in listed(environment) {
                let name = layer.resolve(&variable.with_value(&variable.key)).value;
                container.variables.set(&variable.renamed(&name), layer.resolve(&variable));
            }
        }
        // The tag `!override` drops the variables of earlier files.
        let dropped =
            layers.iter().filter_map(|layer| layer.node.get("environment")).rev().skip(all("environment").len());
        container.variables.note_dropped(&dropped.flat_map(listed).collect::<Vec<_>>());
        for (key, folder) in [("volumes", ""), ("configs", "/"), ("secrets", "/run/secrets/")] {
            for (layer, list) in all(key) {
                container.mounts.extend(list.items().iter().filter_map(|item| mount(project, layer, item, folder)));
            }
        }

        container.copies = match text("deploy.replicas").or_else(|| text("scale")) {
            _ if text("deploy.mode").is_some_and(|mode| mode == "global") => Copies::Stated(None),
            Some(count) => Copies::Stated(count.parse().ok()),
            None => Copies::One,
        };
        let networks = all("networks");
        let aliases = networks.iter().flat_map(|(_, networks)| networks.fields()).flat_map(|(_, network)| {
            one_or_more(network.get("aliases")).chain(network.get("ipv4_address")).filter_map(Node::text)
        });
        let names = [name.to_owned()].into_iter().chain(text("container_name")).chain(text("hostname"));
        container.hosts = names.chain(aliases.map(str::to_owned)).map(|host| host.to_lowercase()).collect();
        container.machine = match text("network_mode") {
            Some(mode) if mode == "host" => String::new(),
            mode => mode.and_then(|mode| Some(mode.strip_prefix("service:")?.to_owned())).unwrap_or(name.to_owned()),
        };
        container
    }

    /// Applies the Dockerfile from which a service is built. Returns its entrypoint and its command.
    fn build(&mut self, layer: &Layer, build: &Node, container: &mut Container) -> (Vec<Entry>, Vec<Entry>) {
        let context = layer.path(build.get("context").or(Some(build))).unwrap_or_else(|| layer.folder.clone());
        let path = context.join(layer.text(build.get("dockerfile")).unwrap_or_else(|| "Dockerfile".to_owned()));
        let Ok(Some(document)) = self.reader.repository.load(&path, Format::Text) else { return Default::default() };
        let mut arguments = Variables::default();
        for argument in build.get("args").map(listed).unwrap_or_default() {
            arguments.set(&argument, layer.resolve(&argument));
        }
        self.reader.found.claim(&document);
        let own_name = container.image.take();
        let start = dockerfile::apply(&document, &context, &arguments, layer.text(build.get("target")), container);
        // The name of the result says more than that of a base such as a JDK.
        if container.image.as_ref().is_none_or(|base| Image::named(&base.value) == Image::Other) {
            container.image = own_name.or(container.image.take());
        }
        start
    }

    fn env_file(&mut self, layer: &Layer, item: &Node, container: &mut Container) {
        let Some(path) = layer.path(item.get("path").or(Some(item))) else { return };
        if container.variables.is_full() {
            return;
        }
        match self.reader.variables_file(&path) {
            Some(file) => {
                self.reader.found.claim(&file);
                container.variables.import("", Variables::of_file(file.entries(), &layer.variables).iter());
            }
            None if item.text_at("required") == Some("false") && !path.exists() => {}
            None => container.misses(&item.place, &path.file_name().unwrap_or_default().to_string_lossy()),
        }
    }
}

/// An item of `volumes`, or of a list whose items are mounted in `folder` by default.
fn mount(project: &Project, layer: &Layer, item: &Node, folder: &str) -> Option<Mount> {
    let short = layer.text(Some(item));
    let mut parts = short.iter().flat_map(|short| short.split(':')).map(str::to_owned);
    let source = parts.next().or_else(|| layer.text(item.get("source")))?;
    let target = parts.next().or_else(|| layer.text(item.get("target")));
    let (target, content) = if folder.is_empty() {
        // The shell sets this variable to the folder in which Compose runs.
        let (source, _) = placeholders::interpolate(&source, &|name| (name == "PWD").then_some(&"."));
        let is_here = source.starts_with('.') || item.text_at("type") == Some("bind") && !source.starts_with('/');
        (target?, if is_here { Content::Disk(normalised(&layer.folder.join(&*source))) } else { Content::Unknown })
    } else {
        let content = project.configs.get(&source).cloned().unwrap_or(Content::Unknown);
        let target = target.unwrap_or(source);
        (if target.starts_with('/') { target } else { format!("{folder}{target}") }, content)
    };
    Some(Mount { target, content, place: item.place.clone() })
}
