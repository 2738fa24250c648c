//! Finds the clusters and topics in a root module, and in the modules that it calls.

use std::collections::HashSet;
use std::path::PathBuf;
use std::sync::{Arc, LazyLock};

use hcl_edit::Span;
use hcl_edit::structure::Block;
use regex_automata::meta::Regex;

use super::evaluator::{Evaluator, Instance};
use super::module::{address, first_label, literal, module_source};
use super::value::{Kind, Value};
use super::{msk, topics};
use crate::found::Found;
use crate::repository::words;

/// What the sources of well-known modules contain, as names in the registry and as Git repositories.
const MODULES: [(&str, &msk::Arguments); 4] = [
    ("terraform-aws-modules/msk-kafka-cluster/aws", &msk::AWS_MODULES),
    ("terraform-aws-modules/terraform-aws-msk-kafka-cluster", &msk::AWS_MODULES),
    ("cloudposse/msk-apache-kafka-cluster/aws", &msk::CLOUD_POSSE),
    ("cloudposse/terraform-aws-msk-apache-kafka-cluster", &msk::CLOUD_POSSE),
];

static STRIMZI_KIND: LazyLock<Regex> = LazyLock::new(|| words(r#"kind"?\s*[:=]\s*"?Kafka(Topic)?\b"#));

/// What a block creates.
#[derive(Clone, Copy)]
enum Creates {
    Cluster(&'static msk::Arguments),
    Configuration,
    /// A cluster of MSK Serverless. It has no settings.
    Serverless,
    Topic(&'static topics::Arguments),
    /// A release of a chart called Kafka, or one of Strimzi's resources in a form that is not read.
    InKubernetes,
}

fn creates(block: &Block) -> Option<Creates> {
    if let Some(source) = module_source(block).filter(|source| !source.starts_with('.')) {
        let (_, arguments) = MODULES.iter().find(|(name, _)| source.contains(name))?;
        return Some(if source.contains("serverless") { Creates::Serverless } else { Creates::Cluster(arguments) });
    }
    match Some(first_label(block)).filter(|_| block.has_ident("resource"))? {
        "aws_msk_cluster" => Some(Creates::Cluster(&msk::RESOURCE)),
        "aws_msk_configuration" => Some(Creates::Configuration),
        "aws_msk_serverless_cluster" => Some(Creates::Serverless),
        "helm_release" => literal(block, "chart")
            .filter(|chart| chart.rsplit('/').next() == Some("kafka"))
            .map(|_| Creates::InKubernetes),
        "kubernetes_manifest" | "kubectl_manifest" => {
            let manifest = &block.body.get_attribute("manifest").or(block.body.get_attribute("yaml_body"))?.value;
            let text = manifest.to_string();
            let kind = &text[STRIMZI_KIND.find(&text).filter(|_| text.contains("kafka.strimzi.io"))?.range()];
            Some(if kind.ends_with("Topic") && manifest.is_object() {
                Creates::Topic(&topics::MANIFEST)
            } else {
                Creates::InKubernetes
            })
        }
        other => topics::TOPICS.iter().find(|topic| topic.resource == other).map(Creates::Topic),
    }
}

pub(super) fn is_relevant(block: &Block) -> bool {
    creates(block).is_some()
}

/// Whether a block calls a module with the argument that most modules for clusters have.
pub(super) fn seems_to_create_cluster(block: &Block) -> bool {
    module_source(block).is_some() && block.body.has_attribute("kafka_version")
}

/// What to report.
pub(super) struct Selection<'a> {
    /// The files that the user asked about.
    pub(super) files: &'a HashSet<Arc<str>>,
    /// The modules that create clusters or topics, themselves or through other modules.
    pub(super) modules: &'a HashSet<PathBuf>,
}

/// An instance that is to be read.
struct Resource {
    instance: usize,
    /// `None` for a module that cannot be read.
    creates: Option<Creates>,
    /// Whether it stands in a selected file, or in a module that such a file calls.
    is_selected: bool,
}

impl Evaluator<'_> {
    /// The clusters and topics that the selected files create or give a setting, and the clusters of those topics.
    pub(super) fn read(&mut self, selection: &Selection) -> Found {
        let mut resources = Vec::new();
        self.collect(0, false, selection, &mut resources);
        resources.sort_by_key(|resource| matches!(resource.creates, Some(Creates::Configuration)));
        let (mut parts, mut in_use) = (Vec::new(), HashSet::new());
        for Resource { instance, creates, is_selected } in resources {
            let mut part = Found::default();
            match creates {
                _ if self.is_exhausted() => break,
                Some(Creates::Cluster(arguments)) => in_use.extend(self.cluster(instance, arguments, &mut part)),
                Some(Creates::Configuration) if !in_use.contains(&instance) => self.configuration(instance, &mut part),
                Some(Creates::Topic(arguments)) => self.topic(instance, arguments, &mut part),
                Some(Creates::InKubernetes) => {
                    let Instance { block, scope, place, .. } = self.instances[instance].clone();
                    self.mark_used(&scope.source, block.span());
                    part.unread(&place, "What this block installs in Kubernetes is not read. Check it as YAML.");
                }
                Some(_) => {}
                None => part.unread(
                    &self.instances[instance].place,
                    "This module seems to create a cluster, but its source cannot be read.",
                ),
            }
            let has_selected_line = part.configs().any(|config| {
                let mut places = config.entries.iter().filter_map(|entry| entry.place()).chain([&config.place]);
                places.any(|place| selection.files.contains(&place.file))
            });
            if !self.is_exhausted() {
                parts.push((part, is_selected || has_selected_line));
            }
        }
        let mut addresses = parts.iter().flat_map(|(part, _)| &part.clusters).flat_map(|cluster| &cluster.addresses);
        let only = addresses.next().filter(|_| addresses.next().is_none()).cloned();
        let mut homes = HashSet::new();
        for topic in parts.iter_mut().filter(|(_, is_selected)| *is_selected).flat_map(|(part, _)| &mut part.topics) {
            topic.cluster = topic.cluster.take().or_else(|| only.clone());
            homes.extend(topic.cluster.clone());
        }
        let mut all = Found::default();
        for (part, is_selected) in parts {
            if is_selected || part.clusters.iter().flat_map(|cluster| &cluster.addresses).any(|one| homes.contains(one))
            {
                append(&mut all, part);
            }
        }
        all
    }

    fn collect(&mut self, call: usize, is_selected: bool, selection: &Selection, resources: &mut Vec<Resource>) {
        let module = self.calls[call].module;
        for (position, definition) in module.definitions.iter().enumerate() {
            let Some(()) = self.spend(0) else { return };
            let Some(block) = definition.structure.as_block() else { continue };
            let is_local = module.callee(block).is_some_and(|folder| selection.modules.contains(&folder));
            let creates = creates(block);
            if creates.is_none() && !is_local && !seems_to_create_cluster(block) {
                continue;
            }
            let header = block.ident.span().zip(block.labels.last().and_then(Span::span));
            self.mark_used(&definition.source, header.map(|(first, last)| first.start..last.end));
            let is_selected = is_selected || selection.files.contains(&definition.source.document.place.file);
            let all = self.definition(call, position, &address(block));
            if all.is_unknown() && !self.is_exhausted() {
                self.unread.push((definition.source.place(block), "The instances of this block cannot be resolved."));
            }
            for (_, one) in all.pairs().unwrap_or_else(|| vec![(Value::null(&all.place), all.clone())]) {
                let Kind::Block(instance) = one.kind else { continue };
                match self.callee(instance).filter(|callee| !self.calls[*callee].module.definitions.is_empty()) {
                    Some(callee) => self.collect(callee, is_selected, selection, resources),
                    None => resources.push(Resource { instance, creates, is_selected }),
                }
            }
        }
    }

    /// The value of the argument that names an instance, or else the label of its block.
    pub(super) fn name(&mut self, instance: usize, argument: &str) -> String {
        let name = self.get(instance, argument).text().filter(|name| !name.is_empty());
        let label = |instance: usize| self.instances[instance].block.labels.last().map_or("", |label| label.as_str());
        // In a module, a label such as `this` says less than the label of the call.
        let caller = self.calls[self.instances[instance].scope.call].caller;
        let caller = caller.filter(|_| ["this", "default", "main"].contains(&label(instance)));
        name.unwrap_or_else(|| label(caller.unwrap_or(instance)).to_owned())
    }
}

pub(super) fn append(all: &mut Found, part: Found) {
    all.clusters.extend(part.clusters);
    all.topics.extend(part.topics);
    all.unread.extend(part.unread);
    all.ignored.extend(part.ignored);
}
