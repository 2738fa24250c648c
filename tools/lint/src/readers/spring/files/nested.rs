//! Finds Spring's settings below a key of another file, such as the values from which a chart makes `application.yml`.

use std::collections::{HashMap, HashSet};
use std::path::PathBuf;
use std::rc::Rc;

use super::{File, split_name};
use crate::found::Found;
use crate::place::{Place, printable};
use crate::repository::Repository;
use crate::source::{Document, Format, Node, Value};

const VALUES: &str = "values.yaml";

pub(super) struct Nested<'a> {
    repository: &'a Repository,
    /// The lines that have already become a file of a ConfigMap, or a variable of a container.
    unpacked: HashSet<&'a Place>,
    /// The mappings in each folder's `values.yaml`, by their keys.
    bases: HashMap<PathBuf, HashMap<Option<String>, File>>,
}

impl<'a> Nested<'a> {
    pub(super) fn of(repository: &'a Repository) -> Self {
        let mut unpacked = HashSet::new();
        for document in repository.documents().filter(|document| document.owner.is_some()) {
            let variables = document.parts.iter().filter(|_| document.text.is_empty()).flat_map(Node::fields);
            unpacked.extend(variables.map(|(_, node)| &node.place).chain([&document.place]));
        }
        Nested { repository, unpacked, bases: HashMap::new() }
    }

    pub(super) fn files(&mut self, document: &Document, found: &mut Found) -> Vec<Rc<File>> {
        let sections = self.sections(document);
        let is_overlay = document.owner.is_none() && document.name.starts_with("values") && document.name != VALUES;
        let file = |section: Document| {
            let mut file = File::of(&section, true, false, found);
            // Helm merges a mapping with that of `values.yaml`, but replaces a block of text.
            if is_overlay && section.text.is_empty() {
                let inherited = self.base(document, found).get(&section.owner).map(|base| base.layers.clone());
                file.layers.splice(..0, inherited.unwrap_or_default());
            }
            Rc::new(file)
        };
        sections.into_iter().map(file).collect()
    }

    fn base(&mut self, overlay: &Document, found: &mut Found) -> &HashMap<Option<String>, File> {
        if !self.bases.contains_key(&overlay.folder) {
            let base = self.repository.load(&overlay.folder.join(VALUES), Format::Yaml).ok().flatten();
            let mappings = base.iter().flat_map(|base| self.sections(base)).filter(|one| one.text.is_empty());
            let files = mappings.map(|one| (one.owner.clone(), File::of(&one, false, false, found))).collect();
            self.bases.insert(overlay.folder.clone(), files);
        }
        &self.bases[&overlay.folder]
    }

    fn sections(&self, document: &Document) -> Vec<Document> {
        let mut all = Vec::new();
        if matches!(document.format, Format::Yaml | Format::Json) {
            document.parts.iter().for_each(|part| self.search(document, part, &mut Vec::new(), &mut all));
        }
        all
    }

    fn search<'n>(&self, document: &Document, node: &'n Node, path: &mut Vec<&'n str>, all: &mut Vec<Document>) {
        if let (Value::Block(text), Some((key, outer))) = (&node.value, path.split_last()) {
            let Some(line) = text.lines().find(|line| is_spring(line.split([':', '=']).next().unwrap_or_default()))
            else {
                return;
            };
            let is_properties = line.split(':').next().is_some_and(|start| start.contains('='));
            let format = if is_properties { Format::Properties } else { Format::Yaml };
            // Keys such as `application.yml` and `application-prod.yml` are files of one application.
            let (owner, name) = if split_name(key).is_some() { (outer, *key) } else { (&path[..], "") };
            if !self.unpacked.contains(&node.place) {
                all.push(document.embedded(&title(owner), name, format, node));
            }
        } else if !path.is_empty() && node.fields().iter().any(|(key, _)| is_spring(key)) {
            if !node.entries().iter().filter_map(|entry| entry.place()).any(|place| self.unpacked.contains(place)) {
                let mut section = document.embedded(&title(path), "", Format::Yaml, node);
                section.parts = vec![node.clone()];
                all.push(section);
            }
        } else {
            node.items().iter().for_each(|item| self.search(document, item, path, all));
            for (key, child) in node.fields().iter().filter(|(key, _)| !is_spring(key)) {
                path.push(key);
                self.search(document, child, path, all);
                path.pop();
            }
        }
    }
}

fn is_spring(key: &str) -> bool {
    key == "spring" || key.starts_with("spring.")
}

fn title(path: &[&str]) -> String {
    if path.is_empty() { "this file".to_owned() } else { printable(&path.join(".")) }
}
