//! Reads the resources and files that install a chart: Flux, Argo CD, helmfile, Kustomize and k3s.

use std::collections::HashMap;
use std::path::Path;

use super::bitnami::{ChartVersion, may_matter};
use super::charts::{CHART_FILE, Chart, VALUES_FILES, is_before_1_0, is_bitnamis, is_kafka};
use super::{Reader, Values, signs};
use crate::common::trees::{MAX_PATH, TEMPLATE, given, mapping, merged, nested, template_at};
use crate::place::printable;
use crate::repository::paths::find;
use crate::source::{Document, Format, Node, Value};
use crate::values::{is_known, placeholders};

/// Merging takes a pass over the values for each file and parameter, so their number has a limit.
const MAX_LAYERS: usize = 256;

/// How a tool gives values.
#[derive(Clone, Copy)]
enum Source {
    /// A mapping, or YAML in a string.
    Inline,
    /// As `Inline`, unless this other key is given.
    InlineUnless(&'static str),
    /// A path, or a list of paths and mappings.
    Files,
    /// Paths in the chart's folder. `/` and `$NAME/` stand for the root of a repository.
    FilesOfChart,
    /// Like Helm's `--set`: a list of names and values, or a mapping.
    Parameters,
    /// References to ConfigMaps, Secrets, encrypted files or helmfile's templates.
    Elsewhere,
}

/// Where a tool describes a release. If a field has several paths, the first that is given counts.
struct Tool {
    /// The kind of its resource, or nothing for a file of its own.
    kind: &'static str,
    /// A release, or a list of them.
    releases: &'static [&'static str],
    name: &'static str,
    chart: &'static [&'static str],
    repository: &'static [&'static str],
    version: &'static [&'static str],
    /// Later ones win.
    values: &'static [(&'static str, Source)],
}

const ARGO: Tool = Tool {
    kind: "Application",
    releases: &["spec.sources", "spec.source", "spec.template.spec.sources", "spec.template.spec.source"],
    name: "helm.releaseName",
    chart: &["chart", "path"],
    repository: &["repoURL"],
    version: &["targetRevision"],
    // `valuesObject` replaces `values` as a whole (`ApplicationSourceHelm.ValuesYAML`).
    values: &[
        ("helm.valueFiles", Source::FilesOfChart),
        ("helm.values", Source::InlineUnless("helm.valuesObject")),
        ("helm.valuesObject", Source::Inline),
        ("helm.parameters", Source::Parameters),
    ],
};

const TOOLS: [Tool; 6] = [
    ARGO,
    Tool { kind: "ApplicationSet", ..ARGO },
    Tool {
        kind: "HelmRelease",
        releases: &["spec"],
        name: "releaseName",
        chart: &["chart.spec.chart", "chart.name", "chart.path", "chartRef.name"],
        repository: &["chart.spec.sourceRef.name", "chart.repository"],
        version: &["chart.spec.version", "chart.version"],
        values: &[("valuesFrom", Source::Elsewhere), ("values", Source::Inline)],
    },
    Tool {
        kind: "HelmChart",
        releases: &["spec"],
        name: "releaseName",
        chart: &["chart"],
        repository: &["repo"],
        version: &["version"],
        values: &[("valuesContent", Source::Inline), ("valuesSecrets", Source::Elsewhere), ("set", Source::Parameters)],
    },
    Tool {
        kind: "",
        releases: &["releases"],
        name: "name",
        chart: &["chart"],
        repository: &[],
        version: &["version"],
        values: &[
            ("inherit", Source::Elsewhere),
            ("valuesTemplate", Source::Files),
            ("values", Source::Files),
            ("secrets", Source::Elsewhere),
            ("set", Source::Parameters),
            ("setString", Source::Parameters),
        ],
    },
    Tool {
        kind: "",
        releases: &["helmCharts"],
        name: "releaseName",
        chart: &["name"],
        repository: &["repo"],
        version: &["version"],
        values: &[
            ("valuesFile", Source::Files),
            ("valuesInline", Source::Inline),
            ("additionalValuesFiles", Source::Files),
        ],
    },
];

fn first<'a>(release: &'a Node, paths: &[&str]) -> Option<&'a Node> {
    paths.iter().find_map(|path| given(release, path).filter(|node| node.text().is_some()))
}

/// The items of a list, or else the value itself.
fn one_or_more(node: &Node) -> &[Node] {
    if let Value::List(items) = &node.value { items } else { std::slice::from_ref(node) }
}

impl Reader<'_> {
    pub(super) fn releases(&mut self, documents: &[&Document]) {
        let mut all = Vec::new();
        for document in documents {
            let listed = |part| Node::get(part, "items").map_or(std::slice::from_ref(part), Node::items);
            for resource in document.parts.iter().flat_map(listed) {
                self.inline_patches(resource);
                let (kind, name) = (resource.text_at("kind"), resource.text_at("metadata.name"));
                for tool in TOOLS.iter().filter(|tool| tool.kind.is_empty() || kind == Some(tool.kind)) {
                    let releases = tool.releases.iter().find_map(|path| given(resource, path)).map(one_or_more);
                    all.extend(releases.unwrap_or_default().iter().map(|release| (*document, tool, release, name)));
                }
            }
        }
        // A resource without a chart is a Kustomize patch for the resource with its name.
        let mut bases: HashMap<_, Vec<&Node>> = HashMap::new();
        for (_, tool, release, name) in all.iter().filter(|(_, tool, release, _)| first(release, tool.chart).is_some())
        {
            bases.entry((tool.kind, *name)).or_default().push(release);
        }
        for (document, tool, release, name) in all {
            let is_patch = name.is_some() && release.get("ref").is_none() && first(release, tool.chart).is_none();
            match bases.get(&(tool.kind, name)).map(Vec::as_slice) {
                Some([base]) if is_patch => self.release(document, tool, &merged(base, release), name),
                _ => self.release(document, tool, release, name),
            }
        }
    }

    /// Reports the patches inside a kustomization that change the values of a release of Kafka.
    fn inline_patches(&mut self, kustomization: &Node) {
        for item in ["patches", "spec.patches"].iter().filter_map(|path| kustomization.at(path)).flat_map(Node::items) {
            let text: String = item.entries().into_iter().map(|entry| entry.value.to_string()).collect();
            let is_for_kafka = ["HelmRelease", "kafka", "values"].iter().all(|word| text.contains(word));
            if let Some(patch) = item.get("patch").filter(|_| is_for_kafka && may_matter(&text)) {
                self.found.unread(&patch.place, "This patch changes the values of a release, and was not applied.");
            }
        }
    }

    fn release(&mut self, document: &Document, tool: &Tool, release: &Node, name: Option<&str>) {
        let text = |paths| first(release, paths).and_then(Node::text).unwrap_or_default();
        let (chart, repository) = (text(tool.chart), text(tool.repository));
        let may_be_local = chart.starts_with('.') || chart.contains('/') || release.get("path").is_some();
        let folder = may_be_local.then(|| find(&document.folder, &format!("{chart}/{CHART_FILE}"))).flatten();
        let folder = folder.and_then(|file| file.parent().map(Path::to_owned));

        let mut values = Values::new(&release.place, Vec::new());
        values.name = release.text_at(tool.name).or(name).map(str::to_owned);
        values.is_patch = chart.is_empty();
        let inline = tool.values.iter().find(|(_, source)| matches!(source, Source::Inline));
        values.path = inline.map(|(path, _)| format!("{path}.")).unwrap_or_default();
        values.layers.extend(folder.as_deref().and_then(|folder| self.own_values(folder)));
        for (path, source) in tool.values {
            values.unread.extend(template_at(release, path).map(|place| (place.clone(), TEMPLATE.to_owned())));
            if let Some(node) = given(release, path) {
                self.add(document, folder.as_deref(), release, node, *source, &mut values);
            }
        }
        if values.layers.len() > MAX_LAYERS {
            values.layers.truncate(MAX_LAYERS);
            values.unread.push((
                release.place.clone(),
                format!("Only {MAX_LAYERS} files and parameters of a release are read."),
            ));
        }
        let files: Vec<_> = values.layers.iter().map(|layer| layer.place.file.clone()).collect();
        let version = first(release, tool.version).and_then(ChartVersion::of);
        let chart = match folder {
            Some(folder) => Chart::Local(folder),
            None if is_bitnamis(chart, repository) => Chart::Bitnami(version),
            None if is_kafka(chart) && is_before_1_0(text(tool.version)) => return self.used.extend(files),
            // The repository may be a mirror of Bitnami's.
            None if is_kafka(chart) && signs::are_bitnamis(&values.merged(), true) => Chart::Bitnami(version),
            None if chart.is_empty() || !is_known(chart) || chart.contains("kafka") => {
                Chart::Unknown(values.name.as_deref().is_some_and(|name| name.ends_with("kafka")))
            }
            None => Chart::Other,
        };
        if release.text_at("installed") == Some("false") {
            self.skip(values);
            self.used.extend(files);
        } else if self.install(&chart, values) {
            self.used.extend(files);
        }
    }

    /// `chart` is the folder of the chart, if it was found.
    fn add(
        &self,
        document: &Document,
        chart: Option<&Path>,
        release: &Node,
        node: &Node,
        source: Source,
        values: &mut Values,
    ) {
        let mut unread = |node: &Node, why: String| values.unread.push((node.place.clone(), why));
        match source {
            Source::InlineUnless(other) if given(release, other).is_some() => {}
            Source::Inline | Source::InlineUnless(_) if node.text().is_some() => {
                let inner = document.embedded("a release", "", Format::Yaml, node);
                match inner.parts.first().filter(|part| !part.fields().is_empty()) {
                    Some(part) if matches!(node.value, Value::Block(_)) => values.layers.push(part.clone()),
                    Some(part) => values.layers.push(on_one_line(part)),
                    None if inner.parts.is_empty() && inner.error.is_none() => {}
                    None => unread(node, "These values cannot be read as a mapping in YAML.".to_owned()),
                }
            }
            Source::Inline | Source::InlineUnless(_) => values.layers.push(node.clone()),
            Source::Files | Source::FilesOfChart => {
                for item in one_or_more(node) {
                    let Some(path) = item.text() else {
                        values.layers.push(item.clone());
                        continue;
                    };
                    // Argo CD names another source as a variable.
                    let in_root = path.split_once('/').filter(|(root, _)| {
                        root.is_empty() || !item.is_template() && placeholders::reference(root).is_some()
                    });
                    let file = match (source, in_root) {
                        (Source::Files, _) => Some(document.folder.join(path)),
                        (_, Some((_, path))) => find(&document.folder, path),
                        // Every chart gets its own values anyway.
                        _ if path == VALUES_FILES[0] && chart.is_none() && release.get("chart").is_some() => continue,
                        _ => chart.map(|folder| folder.join(path)),
                    };
                    let is_optional = release.text_at("helm.ignoreMissingValueFiles") == Some("true")
                        && is_known(in_root.map_or(path, |(_, path)| path));
                    match file.map_or(Ok(None), |file| self.repository.load(&file, Format::Yaml)) {
                        Ok(Some(file)) => values.layers.extend(file.parts.iter().cloned()),
                        Ok(None) if is_optional && chart.is_some() => {}
                        Ok(None) => unread(item, format!("The values in {} were not found.", printable(path))),
                        Err(_) => unread(item, format!("The values in {} cannot be parsed.", printable(path))),
                    }
                    if values.layers.len() > MAX_LAYERS {
                        break;
                    }
                }
            }
            Source::Parameters => {
                let listed = node
                    .items()
                    .iter()
                    .filter_map(|item| Some((item.text_at("name")?, item.get("value").unwrap_or(item))));
                let mut parameters = Vec::new();
                for (name, value) in listed.chain(node.fields().iter().map(|(name, value)| (name.as_str(), value))) {
                    let path: Vec<String> =
                        name.replace("\\.", "\0").split('.').map(|key| key.replace('\0', ".")).take(MAX_PATH).collect();
                    let is_in_list = ["topics[", "extraEnvVars["].iter().any(|list| name.contains(list));
                    match is_in_list || !is_known(name) {
                        true => unread(value, format!("The parameter {} was not read.", printable(name))),
                        false => parameters.push(nested(&path, value.clone())),
                    }
                }
                values.layers.extend(parameters);
            }
            Source::Elsewhere => {
                // A reference with a `targetPath` sets one value, such as a password.
                let matters = |item: &&Node| item.text_at("targetPath").is_none_or(may_matter);
                for item in one_or_more(node).iter().filter(matters) {
                    unread(item, "More values come from a source that was not read.".to_owned());
                }
            }
        }
    }
}

/// A tree from a quoted string, in which no block has lines of its own in the file.
fn on_one_line(node: &Node) -> Node {
    match &node.value {
        Value::Block(text) => Node { place: node.place.clone(), value: Value::Text(text.clone()) },
        Value::Map(fields) => {
            mapping(&node.place, fields.iter().map(|(key, node)| (key.clone(), on_one_line(node))).collect())
        }
        _ => node.clone(),
    }
}
