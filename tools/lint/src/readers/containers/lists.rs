//! Reads lists of variables that stand by themselves: `.env` files, and `env` in a chart's values or a similar file.

use std::rc::Rc;

use super::variables::{Variables, is_name, listed};
use super::{Container, Reader, Source, broker, command, compose, kubernetes};
use crate::common::brokers::node::Copies;
use crate::settings::Entry;
use crate::source::{Document, Format, Node};
use crate::values::Scalar;

/// The keys under which charts, CI services and other tools list a container's variables.
const KEYS: [&str; 8] =
    ["env", "envs", "envVars", "extraEnv", "extraEnvs", "extraEnvVars", "environment", "environmentVariables"];

pub(super) fn read(reader: &mut Reader<'_>) {
    let repository = reader.repository;
    let is_file = |document: &&Document| document.format == Format::Variables && !document.text.is_empty();
    let as_container = |document: &Document| {
        let mut container =
            Container::new(&Source::of(document), document.owner.as_ref().unwrap_or(&document.name), &document.place);
        container.variables = Variables::of_file(document.entries(), &Variables::default());
        container
    };
    let embedded = std::mem::take(&mut reader.documents);
    for document in repository.documents().chain(&embedded).filter(is_file) {
        if !reader.found.is_claimed(document) && !reader.interpolated.contains(&document.place) {
            let container = as_container(document);
            if broker::is_one(repository, &container) {
                reader.found.claim(document);
                reader.deploy_alone(container);
            }
        }
    }
    reader.documents.splice(..0, embedded);

    for document in repository.documents().filter(|document| [Format::Yaml, Format::Json].contains(&document.format)) {
        if compose::services(document).is_some() {
            continue;
        }
        let mut holders = Vec::new();
        for part in document.parts.iter().filter(|part| !kubernetes::is_read(part)) {
            search(part.text_at("metadata.name").unwrap_or(&document.name), part, &mut holders);
        }
        let Some(source) = (!holders.is_empty()).then(|| Source::of(document)) else { continue };
        let mut containers = Vec::new();
        for (name, holder) in holders {
            let container = container(reader, &source, document, name, holder);
            if !reader.has_room_for(&container) {
                break;
            }
            containers.push(container);
        }
        reader.deploy(&containers);
    }
}

/// Collects the mappings that have variables, each with the nearest name.
fn search<'a>(name: &'a str, node: &'a Node, holders: &mut Vec<(&'a str, &'a Node)>) {
    if lists(node).next().is_some() {
        holders.push((node.text_at("name").unwrap_or(name), node));
    }
    node.items().iter().for_each(|item| search(name, item, holders));
    for (key, value) in node.fields().iter().filter(|(key, _)| !KEYS.contains(&&**key)) {
        search(key, value, holders);
    }
}

/// The lists of variables of a mapping, without those of Bitnami's chart, which has a reader of its own.
fn lists(holder: &Node) -> impl Iterator<Item = &Node> {
    let is_of_bitnami = |key: &str, list: &Node| {
        let name = |item| Node::text_at(item, "name").unwrap_or_default();
        key == "extraEnvVars" && list.items().iter().any(|item| name(item).starts_with("KAFKA_CFG_"))
    };
    let is_list = move |(key, list): &&(String, Node)| {
        KEYS.contains(&&**key) && list.text().is_none() && !is_of_bitnami(key, list)
    };
    holder.fields().iter().filter(is_list).map(|(_, list)| list)
}

fn container(
    reader: &mut Reader<'_>,
    source: &Rc<Source>,
    document: &Document,
    name: &str,
    holder: &Node,
) -> Container {
    let place = lists(holder).next().map_or(&holder.place, |list| &list.place);
    let mut container = Container::new(source, name, place);
    for list in lists(holder) {
        let mut variables = listed(list);
        let named = list.items().iter().filter_map(|item| Some((item.get("name").or(item.get("Name"))?, item)));
        for (name, item) in named {
            let (key, value) = (name.text().unwrap_or_default(), item.get("value").or(item.get("Value")));
            let text = value.and_then(Node::scalar).cloned().unwrap_or_else(|| Scalar::outside(key));
            variables.push(Entry::of(&value.unwrap_or(name).place, key, text));
            if value.is_some_and(|value| value.place != name.place) {
                reader.found.explain(&name.place);
            }
        }
        // Some charts have `NAME: {value: VALUE}`.
        let nested = list.fields().iter().filter_map(|(name, node)| Some((name, node.get("value")?)));
        variables.extend(nested.filter_map(|(name, value)| Some(Entry::at(&value.place, name, value.text()?))));
        let is_variable = |entry: &&Entry| is_name(&entry.key) || entry.key.contains('.');
        container.variables.import("", variables.iter().filter(is_variable));
    }
    let image = holder.get("image").or(holder.get("Image"));
    container.image = image.and_then(|image| {
        let name = image.text().or(image.text_at("repository"))?;
        let tag = image.get("tag").or(holder.get("imageTag"));
        let text = tag.and_then(Node::text).map_or_else(|| name.to_owned(), |tag| format!("{name}:{tag}"));
        Some(Entry::at(&tag.unwrap_or(image).place, "", &text))
    });
    container.words = ["command", "args"]
        .iter()
        .filter_map(|key| holder.get(key))
        .flat_map(|node| command::of_node(source, node))
        .collect();
    // A chart's templates add variables and replicas. A CI service or a task has only what the file says.
    container.is_partial = document.name.contains("values") || image.and_then(Node::text).is_none();
    container.copies = match ["replicaCount", "replicas"].iter().find_map(|key| holder.text_at(key)) {
        Some(count) => Copies::Stated(count.parse().ok()),
        None if container.is_partial => Copies::Unknown,
        None => Copies::One,
    };
    (container.hosts, container.machine) = (vec![name.to_lowercase()], name.to_owned());
    container
}
