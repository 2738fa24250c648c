//! Reads files of values that no release refers to.
//!
//! A chart's `values.yaml` is judged by itself. A file such as `values-prod.yaml` is judged on top of it.

use std::collections::{BTreeMap, HashSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::bitnami::may_matter;
use super::charts::{CHART_FILE, Chart, REQUIREMENTS_FILE, VALUES_FILES};
use super::{Reader, Values, signs};
use crate::repository::files_in;
use crate::repository::paths::is_ignored;
use crate::source::{Document, Format, Node, without_sample_ending};

/// How many folders below its chart a file of values may lie, as in `environments/prod/values.yaml`.
const MAX_DISTANCE: usize = 2;

impl Reader<'_> {
    pub(super) fn files(&mut self, documents: Vec<&Document>) {
        let named: HashSet<_> = self.repository.named.iter().collect();
        // A chart comes before its subcharts, because it uses their values.
        let mut folders: BTreeMap<&Path, Vec<&Document>> = BTreeMap::new();
        for document in documents {
            match document.owner {
                Some(_) if self.by_content(document) => self.found.claim(document),
                Some(_) => {}
                None => folders.entry(&document.folder).or_default().push(document),
            }
        }
        for (folder, mut documents) in folders {
            // A finding is named after the first values that have it.
            documents.sort_by_key(|document| !VALUES_FILES.contains(&&*document.name));
            // Values that only change a number have none of Kafka's words, so they are not among the documents.
            let is_searched = documents.iter().any(|document| !named.contains(&document.place));
            let has_values = documents.iter().any(|one| one.name.contains("values") || is_chart_file(&one.name));
            let known: HashSet<&str> = documents.iter().map(|document| document.name.as_str()).collect();
            let is_more = |path: &PathBuf| {
                let name = path.file_name().unwrap_or_default().to_string_lossy();
                Format::of(&name) == Some(Format::Yaml) && !known.contains(&*name) && !is_ignored(path)
            };
            let more = if is_searched && has_values { files_in(folder) } else { Vec::new() };
            let more: Vec<Arc<Document>> = more
                .into_iter()
                .filter(is_more)
                .filter_map(|path| self.repository.load(&path, Format::Yaml).ok()?)
                .filter(|document| document.name.contains("values") || document.text.contains("replicaCount"))
                .collect();
            let chart = self.chart_above(folder);
            for document in documents.iter().copied().chain(more.iter().map(|document| &**document)) {
                self.file(document, chart.as_deref());
            }
        }
    }

    /// The folder of the chart that the files in this folder may have values for.
    fn chart_above(&self, folder: &Path) -> Option<PathBuf> {
        let chart = folder.ancestors().take(MAX_DISTANCE + 1).find(|folder| folder.join(CHART_FILE).is_file())?;
        let is_inside = ["templates", "charts", "crds"].iter().any(|name| folder.starts_with(chart.join(name)));
        (!is_inside).then(|| chart.to_owned())
    }

    fn file(&mut self, document: &Document, chart: Option<&Path>) {
        let is_beside = chart == Some(&*document.folder);
        if is_beside && is_chart_file(&document.name) {
            // A chart without values installs its dependencies with their defaults.
            if !VALUES_FILES.iter().any(|name| document.folder.join(name).is_file()) {
                self.install(&Chart::Local(document.folder.clone()), Values::new(&document.place, Vec::new()));
            }
            return;
        }
        let Some(own) = values_in(document).filter(|_| !self.used.contains(&document.place.file)) else { return };
        if let Some(folder) = chart {
            let chart = Chart::Local(folder.to_owned());
            if is_beside && VALUES_FILES.contains(&&*document.name) {
                self.install(&chart, Values::new(&own.place, vec![own.clone()]));
                return;
            }
            // Other files in a chart's folder may be for other charts.
            let base = self.own_values(folder);
            let is_overlay = base.as_ref().map_or(document.name.contains("values"), |base| fits(own, base));
            if is_overlay && (self.install(&chart, overlay(document, own, base)) || document.name.starts_with("values"))
            {
                return;
            }
        }
        let base = base_name(&document.name).and_then(|name| self.load(&document.folder.join(name)));
        let is_named_kafka = is_named_kafka(document);
        // `redis-values.yaml` is for another chart, but `values-prod.yaml` is for the same one.
        let is_ours = |base: &Node| {
            let is_kafka = |values| signs::are_bitnamis(values, false);
            let is_variant =
                document.name.find("values").is_some_and(|at| !document.name[at..].starts_with("values.y"));
            fits(own, base)
                && (is_variant || is_kafka(own) == is_kafka(base) && (is_kafka(own) || own.get("kafka").is_some()))
        };
        match base.filter(is_ours) {
            Some(base) => self.install(&Chart::Unknown(is_named_kafka), overlay(document, own, Some(base))),
            None => self.by_content(document) || self.resizing(document, own),
        };
    }

    /// A file of any name that sets the number of Kafka's nodes is judged on top of the `values.yaml` beside it.
    fn resizing(&mut self, document: &Document, own: &Node) -> bool {
        let base = signs::counts_roles(own).then(|| self.own_values(&document.folder)).flatten();
        let base = base.filter(|base| signs::are_bitnamis(base, false) && !document.name.contains("values"));
        base.is_some() && self.install(&Chart::Unknown(false), overlay(document, own, base))
    }

    fn by_content(&mut self, document: &Document) -> bool {
        let chart = Chart::Unknown(is_named_kafka(document));
        values_in(document).is_some_and(|own| self.install(&chart, Values::new(&own.place, vec![own.clone()])))
    }
}

fn is_chart_file(name: &str) -> bool {
    [CHART_FILE, REQUIREMENTS_FILE].contains(&name)
}

/// `None` for a Kubernetes resource or a Compose file.
fn values_in(document: &Document) -> Option<&Node> {
    let is_other = |part: &Node| {
        part.get("apiVersion").is_some() && part.get("kind").is_some() || part.at("services.kafka.image").is_some()
    };
    document.parts.first().filter(|part| !is_other(part))
}

/// Whether the file is called like `kafka-values.yaml` or `kafka/values.yaml`.
fn is_named_kafka(document: &Document) -> bool {
    let folder = document.folder.file_name().unwrap_or_default().to_string_lossy();
    document.name.to_lowercase().contains("kafka") || folder.to_lowercase().ends_with("kafka")
}

/// The file that a file with this name overlays: `kafka-values.yaml` for `kafka-values-prod.yaml`, and `values.yaml`
/// for `prod-values.yaml`.
fn base_name(name: &str) -> Option<String> {
    let (stem, extension) = without_sample_ending(name).rsplit_once('.')?;
    let (before, after) = stem.split_once("values")?;
    match (before, after) {
        ("", "") => None,
        (_, "") => Some(format!("values.{extension}")),
        _ => Some(format!("{before}values.{extension}")),
    }
}

/// Whether some values can change what a base says about Kafka. If they cannot, the base's findings are theirs too.
fn fits(own: &Node, base: &Node) -> bool {
    let keys: HashSet<&str> = base.fields().iter().map(|(key, _)| key.as_str()).collect();
    let is_shared = own.fields().iter().any(|(key, _)| keys.contains(key.as_str()) || key.contains("kafka"));
    is_shared || signs::are_bitnamis(own, true) || own.fields().iter().any(|(key, _)| may_matter(key))
}

fn overlay(document: &Document, own: &Node, base: Option<Node>) -> Values {
    let folder = document.folder.file_name().filter(|_| VALUES_FILES.contains(&&*document.name));
    let variant =
        folder.map_or(document.name.clone(), |folder| format!("{}/{}", folder.to_string_lossy(), document.name));
    Values { variant: Some(variant), ..Values::new(&own.place, base.into_iter().chain([own.clone()]).collect()) }
}
