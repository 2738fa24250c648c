//! Fills a Helm chart's values into its templates.
//!
//! A chart is rendered with its `values.yaml`, and again with each other set of values that the repository has for it.
//! An action that cannot be evaluated stays in the text, so that `values` takes its result for unknown.

mod data;
mod functions;
mod render;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use self::data::{Data, Mark, Text};
use self::render::Definitions;
use crate::place::{Place, Unread};
use crate::repository::paths::is_ignored;
use crate::repository::{Repository, files_in};
use crate::settings::Entry;
use crate::source::{Document, Format, Holder, Node};

/// Each set of values costs as much as the whole chart.
const MAX_VARIANTS: usize = 64;
/// Where a release of Flux or Argo CD names its chart, and where it has values.
const RELEASES: [(&str, &str); 3] = [
    ("spec.chart.spec.chart", "spec.values"),
    ("spec.source.path", "spec.source.helm.valuesObject"),
    ("spec.source.path", "spec.source.helm.values"),
];

/// The templates of a chart with one set of values.
#[derive(Default)]
pub(crate) struct Rendering {
    /// The file whose values were laid over the chart's own.
    pub(crate) variant: Option<Place>,
    /// Their places count the lines of the rendered text.
    pub(crate) documents: Vec<Arc<Document>>,
    /// The line of a file from which each rendered line comes.
    pub(crate) lines: HashMap<Place, Place>,
}

/// The folder of the chart that has this template.
pub(crate) fn chart_of(document: &Document) -> Option<&Path> {
    let folder = document.folder.ancestors().find(|folder| folder.ends_with("templates"))?.parent()?;
    (document.format == Format::Yaml && is_chart(folder)).then_some(folder)
}

fn is_chart(folder: &Path) -> bool {
    folder.join("Chart.yaml").is_file()
}

fn name_of(path: &Path) -> &str {
    path.file_name().and_then(|name| name.to_str()).unwrap_or_default()
}

/// The renderings of each chart that has one of these templates.
pub(crate) fn render(
    repository: &Repository,
    templates: &[Arc<Document>],
    unread: &mut Vec<Unread>,
) -> Vec<Vec<Rendering>> {
    let mut charts: BTreeMap<&Path, Vec<&Arc<Document>>> = BTreeMap::new();
    for (chart, template) in templates.iter().filter_map(|template| Some((chart_of(template)?, template))) {
        charts.entry(chart).or_default().push(template);
    }
    if charts.is_empty() {
        return Vec::new();
    }
    let others = OtherValues::of(repository);
    charts.iter().map(|(chart, own)| renderings(repository, chart, own, &others, unread)).collect()
}

/// The values that may be laid over those of a chart.
#[derive(Default)]
struct OtherValues<'a> {
    /// The files in each chart's folder.
    inside: HashMap<&'a Path, Vec<&'a PathBuf>>,
    /// The files outside any chart, by the names in their paths.
    outside: HashMap<&'a str, Vec<&'a PathBuf>>,
    /// By the chart's name.
    releases: HashMap<&'a str, Vec<(Place, Data)>>,
}

impl<'a> OtherValues<'a> {
    fn of(repository: &'a Repository) -> Self {
        let (mut all, paths) = (OtherValues::default(), || repository.paths.iter());
        let charts: HashSet<&Path> =
            paths().filter(|path| path.ends_with("Chart.yaml")).filter_map(|path| path.parent()).collect();
        for path in paths().filter(|path| is_yaml(path) && !repository.is_left_out(path)) {
            if let Some(chart) = path.ancestors().find(|folder| charts.contains(folder)) {
                let is_other = ["templates", "crds", "ci"].iter().any(|name| path.starts_with(chart.join(name)));
                all.inside.entry(chart).or_default().extend((!is_other).then_some(path));
            } else if path.ancestors().take(3).any(|part| name_of(part).contains("values")) {
                let stem = name_of(path)
                    .split('.')
                    .next()
                    .map(|stem| stem.trim_start_matches("values-").trim_end_matches("-values"));
                let only = charts.iter().take(usize::from(charts.len() == 1)).map(|chart| name_of(chart));
                for name in path.ancestors().take(4).map(name_of).chain(stem).chain(only) {
                    all.outside.entry(name).or_default().push(path);
                }
            }
        }
        for document in repository.documents() {
            let lines = std::cell::LazyCell::new(|| document.text.lines().collect::<Vec<_>>());
            for (part, (chart, values)) in document.parts.iter().flat_map(|part| RELEASES.map(|paths| (part, paths))) {
                let Some((chart, values)) = part.text_at(chart).zip(part.at(values)) else { continue };
                let inner = document.embedded("", "", Format::Yaml, values);
                let data = Data::of(inner.parts.first().unwrap_or(values), "", &lines);
                all.releases.entry(name_of(Path::new(chart))).or_default().push((values.place.clone(), data));
            }
        }
        all
    }
}

fn is_yaml(path: &Path) -> bool {
    Format::of(name_of(path)) == Some(Format::Yaml)
}

/// `None` if the file is missing or empty, or has a Kubernetes resource. Unknown if it cannot be parsed.
fn values_in(repository: &Repository, path: &Path) -> Option<(Place, Data)> {
    let file = match repository.load(path, Format::Yaml) {
        Ok(file) => file?,
        Err(unread) => return name_of(path).contains("values").then_some((unread.place, Data::Unknown)),
    };
    let is_values = |part: &&Node| !part.fields().is_empty() && part.get("kind").and(part.get("metadata")).is_none();
    Some((
        file.place.clone(),
        Data::of(file.parts.first().filter(is_values)?, "", &file.text.lines().collect::<Vec<_>>()),
    ))
}

fn renderings(
    repository: &Repository,
    chart: &Path,
    templates: &[&Arc<Document>],
    others: &OtherValues<'_>,
    unread: &mut Vec<Unread>,
) -> Vec<Rendering> {
    let (mut base, mut variants, mut helpers) = (Data::map(BTreeMap::new()), Vec::new(), Vec::new());
    // A parent has the values of a subchart below that one's name.
    let mut names: Vec<String> = Vec::new();
    for folder in std::iter::successors(Some(chart), |chart| {
        chart.parent().filter(|all| all.ends_with("charts"))?.parent().filter(|parent| is_chart(parent))
    }) {
        let passed_down = |values: Data| names.iter().rfold(values, |values, name| values.for_subchart(name));
        let own = folder.join("values.yaml");
        base = values_in(repository, &own).into_iter().fold(base, |base, (_, over)| base.merged(&passed_down(over)));
        let mut paths: BTreeSet<PathBuf> = files_in(folder).into_iter().filter(|path| is_yaml(path)).collect();
        paths.extend(
            others
                .inside
                .get(folder)
                .into_iter()
                .chain(others.outside.get(name_of(folder)))
                .flatten()
                .map(|path| (*path).clone()),
        );
        paths.retain(|path| *path != own && !path.ends_with("Chart.yaml") && !is_ignored(path));
        let files = paths.iter().filter_map(|path| values_in(repository, path));
        let all = files.chain(others.releases.get(name_of(folder)).into_iter().flatten().cloned());
        let all = all.map(|(place, values)| (Some(place), passed_down(values)));
        variants.extend(all.filter(|(_, values)| values.truth() != Some(false)).take(MAX_VARIANTS + 1));
        let partials = files_in(&folder.join("templates")).into_iter().filter(|path| name_of(path).starts_with('_'));
        helpers.extend(partials.filter_map(|path| repository.load(&path, Format::Text).ok()?));
        let about = repository.load(&folder.join("Chart.yaml"), Format::Yaml).ok().flatten();
        names.push(
            about.as_ref().and_then(|about| about.parts.first()?.text_at("name")).unwrap_or(name_of(folder)).to_owned(),
        );
    }
    if let Some((Some(place), _)) = variants.get(MAX_VARIANTS) {
        unread.push(Unread {
            place: place.clone(),
            why: format!("Only {MAX_VARIANTS} files of values are read for a chart."),
        });
    }
    let mut definitions = Definitions::new();
    helpers.iter().for_each(|file| _ = render::parse(&file.text, &file.place, &mut definitions));
    let parsed: Vec<_> =
        templates.iter().map(|file| render::parse(&file.text, &file.place, &mut definitions)).collect();
    let (mut all, mut seen, mut spent) = (Vec::new(), HashSet::new(), 0);
    for (variant, values) in [(None, Data::map(BTreeMap::new()))].into_iter().chain(variants).take(MAX_VARIANTS + 1) {
        let root = Data::root(base.merged(&values));
        let texts: Vec<Option<Text>> =
            parsed.iter().map(|items| render::run(items.as_ref()?, &root, &definitions, &mut spent)).collect();
        if seen.insert(texts.iter().flatten().map(|text| text.text.clone()).collect::<Vec<_>>()) {
            let mut rendering = Rendering { variant, ..Rendering::default() };
            for (template, text) in templates.iter().zip(texts) {
                let document = text.and_then(|text| document(template, &text, &mut rendering.lines));
                rendering.documents.push(document.map_or_else(|| Arc::clone(template), Arc::new));
            }
            all.push(rendering);
        }
    }
    all
}

/// `None` if the text cannot be parsed. The template is then read as it is written.
fn document(template: &Document, text: &Text, lines: &mut HashMap<Place, Place>) -> Option<Document> {
    let document = Document::of_file(&template.folder.join(&template.name), Format::Yaml, &text.text);
    let mut document = Some(document).filter(|document| document.error.is_none())?;
    let (mut marks, mut source) = (text.marks.iter().peekable(), &template.place);
    for (nth, line) in text.text.split('\n').enumerate() {
        let place = template.place.with_line(nth + 1);
        while let Some((_, mark)) = marks.next_if(|(at, _)| *at <= nth) {
            match mark {
                Mark::Line(own) => source = own,
                Mark::Value(entry) => document.holders.push(Holder::new(place.clone(), line, Entry::clone(entry))),
            }
        }
        lines.insert(place, source.clone());
    }
    Some(document)
}
