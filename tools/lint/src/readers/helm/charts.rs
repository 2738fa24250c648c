//! Finds the values for Bitnami's chart among those of the chart that is installed, which may depend on it.

use std::path::{Path, PathBuf};

use super::bitnami::{self, ChartVersion};
use super::{Reader, Values, signs};
use crate::common::trees::{TEMPLATE, explain_all, mapping, template_at};
use crate::repository::normalised;
use crate::source::{Format, Node};

pub(super) const CHART_FILE: &str = "Chart.yaml";
pub(super) const VALUES_FILES: [&str; 2] = ["values.yaml", "values.yml"];
/// Helm 2 lists a chart's dependencies in this file.
pub(super) const REQUIREMENTS_FILE: &str = "requirements.yaml";
/// A chart has one Kafka, or a few. Each of them costs a pass over the values.
const MAX_SUBCHARTS: usize = 16;

/// What is known about the chart that gets some values.
pub(super) enum Chart {
    /// Bitnami's chart for Kafka, from a repository.
    Bitnami(Option<ChartVersion>),
    /// The chart in this folder.
    Local(PathBuf),
    /// A chart that is not called Kafka, and whose own values were not found.
    Other,
    /// Only the values can tell. The flag says whether their file or chart has Kafka in its name.
    Unknown(bool),
}

/// Whether a chart's name, and the name or address of its repository, are those of Bitnami's chart.
pub(super) fn is_bitnamis(chart: &str, repository: &str) -> bool {
    is_kafka(chart) && [chart, repository].iter().any(|text| text.contains("bitnami"))
}

pub(super) fn is_kafka(chart: &str) -> bool {
    chart.rsplit('/').next() == Some("kafka")
}

/// Such a version belongs to some other chart called Kafka, because Bitnami's reached 1.0 in 2018.
pub(super) fn is_before_1_0(version: &str) -> bool {
    version.trim_start_matches(['~', '^', 'v']).starts_with("0.")
}

impl Reader<'_> {
    /// The first document of a file.
    pub(super) fn load(&self, path: &Path) -> Option<Node> {
        self.repository.load(path, Format::Yaml).ok()??.parts.first().cloned()
    }

    pub(super) fn own_values(&self, folder: &Path) -> Option<Node> {
        VALUES_FILES.iter().find_map(|name| self.load(&folder.join(name)))
    }

    /// `Some` if the folder holds a copy of Bitnami's chart, with its version if that is known.
    fn copy_in(&self, folder: &Path) -> Option<Option<ChartVersion>> {
        let chart = self.load(&folder.join(CHART_FILE))?;
        let origin = ["home", "icon", "sources", "maintainers"].into_iter().filter_map(|key| chart.get(key));
        let is_from_bitnami =
            origin.flat_map(Node::entries).any(|entry| entry.value.to_lowercase().contains("bitnami"));
        (is_from_bitnami && chart.text_at("name") == Some("kafka"))
            .then(|| chart.get("version").and_then(ChartVersion::of))
    }

    /// Reports the clusters that these values install, and returns whether they configure any.
    pub(super) fn install(&mut self, chart: &Chart, values: Values) -> bool {
        match chart {
            Chart::Bitnami(version) => self.kafka(values, version.clone()),
            Chart::Local(folder) => match self.copy_in(folder) {
                Some(version) => self.kafka(values, version),
                None if signs::are_of_a_copy(&values.merged()) => self.kafka(values, None),
                None => self.dependencies(folder, &values),
            },
            Chart::Unknown(is_named_kafka) if signs::are_bitnamis(&values.merged(), *is_named_kafka) => {
                self.kafka(values, None)
            }
            Chart::Unknown(_) => self.subcharts(&values, false, 0),
            Chart::Other => self.subcharts(&values, true, 0),
        }
    }

    fn kafka(&mut self, values: Values, version: Option<ChartVersion>) -> bool {
        self.read.extend(values.layers.iter().cloned());
        bitnami::read(&values, version, self.found);
        true
    }

    /// Notes values that are not installed.
    pub(super) fn skip(&mut self, values: Values) {
        values.layers.iter().for_each(|layer| explain_all(layer, self.found));
        self.read.extend(values.layers);
    }

    /// Whether an overlay leaves a subchart's values as they are in its base, which is judged by itself.
    fn is_unchanged(&self, values: &Values, key: &str) -> bool {
        let is_judged = |base: &Node| !self.used.contains(&base.place.file);
        values.variant.is_some()
            && matches!(&values.layers[..], [base, own] if own.get(key).is_none() && is_judged(base))
    }

    /// Reads the values for the dependencies that `Chart.yaml` lists.
    fn dependencies(&mut self, folder: &Path, values: &Values) -> bool {
        let lists =
            [CHART_FILE, REQUIREMENTS_FILE].map(|name| self.load(&folder.join(name))?.get("dependencies").cloned());
        let listed = || lists.iter().flatten().flat_map(Node::items);
        let (all, mut is_any) = (values.merged(), false);
        let is_named_kafka = |dependency: &&Node| dependency.text_at("name") == Some("kafka");
        let mut dependencies: Vec<Node> = listed().filter(is_named_kafka).take(MAX_SUBCHARTS).cloned().collect();
        // Helm also installs a subchart that is not listed.
        if dependencies.is_empty() && self.copy_in(&folder.join("charts/kafka")).is_some() {
            dependencies.push(mapping(&values.place, Vec::new()));
        }
        for dependency in &dependencies {
            let key = dependency.text_at("alias").unwrap_or("kafka");
            let source = dependency.text_at("repository").unwrap_or_default();
            let copy = normalised(&folder.join(source.strip_prefix("file://").unwrap_or("charts/kafka")));
            let mut own = below(values, key);
            own.place = all.get(key).map_or(&dependency.place, |node| &node.place).clone();
            if all.get(key).is_some() {
                own.path.clear();
            }
            let mut version = dependency.get("version").and_then(ChartVersion::of);
            if let Some(copied) = self.copy_in(&copy) {
                let defaults = self.own_values(&copy);
                self.used.extend(defaults.iter().map(|defaults| defaults.place.file.clone()));
                own.layers.splice(..0, defaults);
                version = copied;
            } else if copy.is_dir()
                || dependency.text_at("version").is_some_and(is_before_1_0)
                || !source.contains("bitnami") && !signs::are_bitnamis(&own.merged(), true)
            {
                continue;
            }
            is_any = true;
            self.found.explain(&dependency.place);
            if !is_enabled(dependency, &all) {
                self.skip(own);
            } else if !(self.is_unchanged(values, key) && is_enabled(dependency, &values.layers[0])) {
                self.kafka(own, version);
            }
        }
        // A dependency may depend on Kafka in turn.
        let others = listed().filter(|one| !is_named_kafka(one) && is_enabled(one, &all)).take(4 * MAX_SUBCHARTS);
        for key in others.filter_map(|dependency| dependency.text_at("alias").or(dependency.text_at("name"))) {
            is_any |= self.subcharts(&below(values, key), true, 1);
        }
        is_any
    }

    /// Looks for Kafka's values under the keys of a chart that was not found. `has_own_values` says whether that chart
    /// is known to have values besides these.
    fn subcharts(&mut self, values: &Values, has_own_values: bool, depth: usize) -> bool {
        let (all, mut is_any) = (values.merged(), false);
        let is_kafka = |key: &str, node: &Node| signs::are_bitnamis(node, key.to_lowercase().ends_with("kafka"));
        let is_wanted = |(key, node): &&(String, Node)| {
            is_kafka(key, node) || depth == 0 && node.get("kafka").is_some_and(|node| is_kafka("kafka", node))
        };
        for (key, node) in all.fields().iter().filter(is_wanted).take(MAX_SUBCHARTS) {
            let mut own = below(values, key);
            is_any = true;
            if node.text_at("enabled") == Some("false") || self.is_unchanged(values, key) {
                self.skip(own);
            } else if is_kafka(key, node) {
                let why = "The chart that includes Kafka has values of its own, which were not found.";
                own.unread.extend(has_own_values.then(|| (node.place.clone(), why.to_owned())));
                own.name = own.name.or_else(|| Some(key.clone()));
                self.kafka(own, None);
            } else {
                self.subcharts(&own, true, depth + 1);
            }
        }
        is_any
    }
}

/// The values for a subchart.
fn below(values: &Values, key: &str) -> Values {
    let mut own = values.clone();
    own.path = format!("{key}.");
    own.layers = values.layers.iter().filter_map(|layer| layer.get(key)).cloned().collect();
    let whole = own.layers.iter().filter(|layer| layer.is_unknown()).map(|layer| &layer.place);
    let templates = values.layers.iter().filter_map(|layer| template_at(layer, key)).chain(whole);
    own.unread.extend(templates.map(|place| (place.clone(), TEMPLATE.to_owned())));
    own
}

/// The first condition that has a value decides, and else the tags do. `enabled` has no meaning by itself.
fn is_enabled(dependency: &Node, values: &Node) -> bool {
    let conditions = dependency.text_at("condition").unwrap_or_default().split(',');
    let condition = conditions.filter_map(|path| values.text_at(path.trim())).next();
    let tags = dependency.get("tags").map(Node::items).unwrap_or_default().iter();
    let tags: Vec<&str> = tags.filter_map(|tag| values.get("tags")?.get(tag.text()?)?.text()).collect();
    let may_be_true = |text: &str| text != "false";
    condition.map_or(tags.is_empty() || tags.into_iter().any(may_be_true), may_be_true)
}
