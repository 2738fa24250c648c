//! Reads the dependency files in TOML: Python's projects and lock files, Cargo's manifests and Gradle's catalogs.

use toml_edit::{Item, Value};

use super::gradle::{PLUGINS, in_catalog};
use super::libraries::Library;
use super::manifest::{Ecosystem, Manifest, Role, is_for_tests};
use super::packages::requirement;
use crate::place::{LineStarts, Place};
use crate::source::Document;

/// A well-formed file.
struct File<'a> {
    document: &'a Document,
    root: Item,
    starts: LineStarts,
}

/// A key of a table, with its value.
struct Field<'a> {
    key: &'a str,
    value: &'a Item,
    place: Place,
}

impl<'a> File<'a> {
    /// Tells the manifest if the file is malformed.
    fn parse(document: &'a Document, ecosystem: Ecosystem, manifest: &mut Manifest) -> Option<File<'a>> {
        let starts = LineStarts::of(&document.text);
        match toml_edit::Document::parse(&*document.text) {
            Ok(parsed) => Some(File { document, root: parsed.into_item(), starts }),
            Err(error) => {
                let line = starts.line_at(error.span().unwrap_or_default().start);
                manifest.refuse(document, ecosystem, line, error.message());
                None
            }
        }
    }

    /// The value at a path of keys with dots between them.
    fn at(&self, path: &str) -> Option<&Item> {
        path.split('.').try_fold(&self.root, |item, key| item.get(key))
    }

    /// Empty unless the item is a table.
    fn fields<'b>(&self, item: Option<&'b Item>) -> Vec<Field<'b>> {
        let Some(table) = item.and_then(Item::as_table_like) else { return Vec::new() };
        let field = |(key, value)| Field { key, value, place: self.place(table.key(key).and_then(|key| key.span())) };
        table.iter().map(field).collect()
    }

    /// The fields of a table whose keys do not say that they are for tests.
    fn fields_without_tests(&self, path: &str) -> Vec<Field<'_>> {
        self.fields(self.at(path)).into_iter().filter(|field| !is_for_tests(field.key)).collect()
    }

    fn place(&self, span: Option<std::ops::Range<usize>>) -> Place {
        self.document.place_of(self.starts.line_at(span.unwrap_or_default().start))
    }
}

fn text<'a>(item: &'a Item, key: &str) -> Option<&'a str> {
    item.get(key)?.as_str()
}

/// `pyproject.toml` and `Pipfile`.
pub(super) fn python_project(document: &Document, ecosystem: Ecosystem, manifest: &mut Manifest) {
    let Some(file) = File::parse(document, ecosystem, manifest) else { return };
    let extras = file.fields_without_tests("project.optional-dependencies");
    let lists = file.at("project.dependencies").into_iter().chain(extras.iter().map(|extra| extra.value));
    for value in lists.filter_map(Item::as_array).flatten() {
        requirement(value.as_str().unwrap_or_default(), file.place(value.span()), manifest);
    }
    let mut tables = vec![file.at("packages"), file.at("tool.poetry.dependencies")];
    tables.extend(file.fields_without_tests("tool.poetry.group").iter().map(|group| group.value.get("dependencies")));
    for Field { key, value, place } in tables.into_iter().flat_map(|table| file.fields(table)) {
        requirement(&format!("{key} {}", python_constraint(value)), place, manifest);
    }
}

/// The versions in `"^2"`, in `{ version = "^2" }`, or in a list of such tables for different platforms.
fn python_constraint(item: &Item) -> String {
    let Some(alternatives) = item.as_array() else {
        return item.as_str().or(text(item, "version")).unwrap_or_default().to_owned();
    };
    let tables = alternatives.iter().filter_map(Value::as_inline_table);
    let versions = tables.map(|table| table.get("version").and_then(Value::as_str).unwrap_or_default());
    Vec::from_iter(versions).join("||")
}

/// `poetry.lock`, `uv.lock` and `pdm.lock`.
pub(super) fn python_lock(document: &Document, ecosystem: Ecosystem, manifest: &mut Manifest) {
    let Some(file) = File::parse(document, ecosystem, manifest) else { return };
    for package in file.at("package").and_then(Item::as_array_of_tables).into_iter().flatten() {
        if let Some(name) = package.get("name").and_then(Item::as_str)
            && let Some(version) = package.get("version")
            && Library::named(ecosystem, name).is_some()
        {
            manifest.add(name, version.as_str().unwrap_or_default(), Role::Version, file.place(version.span()));
        }
    }
}

/// `Cargo.toml`. No default depends on the version of a crate.
pub(super) fn cargo(document: &Document, ecosystem: Ecosystem, manifest: &mut Manifest) {
    let Some(file) = File::parse(document, ecosystem, manifest) else { return };
    let mut tables = vec![file.at("dependencies")];
    tables.extend(file.fields(file.at("target")).iter().map(|target| target.value.get("dependencies")));
    for Field { key, value, place } in tables.into_iter().flat_map(|table| file.fields(table)) {
        let is_own_crate = value.get("path").is_some();
        if !is_own_crate {
            manifest.add(text(value, "package").unwrap_or(key), "", Role::Direct, place);
        }
    }
}

/// A version catalog of Gradle, such as `gradle/libs.versions.toml`.
pub(super) fn catalog(document: &Document, ecosystem: Ecosystem, manifest: &mut Manifest) {
    let Some(file) = File::parse(document, ecosystem, manifest) else { return };
    for Field { key, value, .. } in file.fields(file.at("versions")) {
        manifest.define(&in_catalog(key), &catalog_version(value));
    }
    for Field { value, place, .. } in file.fields_without_tests("libraries") {
        if let Some((name, version)) = catalog_library(value) {
            manifest.add(&name, &version, Role::Direct, place);
        }
    }
    for Field { value, place, .. } in file.fields_without_tests("plugins") {
        if let Some((id, version)) = catalog_plugin(value).filter(|(id, _)| PLUGINS.contains(id)) {
            manifest.add(&format!("{id}:plugin"), &version, Role::Direct, place);
        }
    }
}

/// `GROUP:ARTIFACT` and the version, from `"G:A:V"` or from a table.
fn catalog_library(item: &Item) -> Option<(String, String)> {
    if let Some(coordinates) = item.as_str() {
        let mut parts = coordinates.split(':');
        let name = format!("{}:{}", parts.next()?, parts.next()?);
        return Some((name, parts.next().unwrap_or_default().to_owned()));
    }
    let name = match text(item, "module") {
        Some(module) => module.to_owned(),
        None => format!("{}:{}", text(item, "group")?, text(item, "name")?),
    };
    Some((name, item.get("version").map(catalog_version).unwrap_or_default()))
}

/// The id and the version, from `"ID:V"` or from a table.
fn catalog_plugin(item: &Item) -> Option<(&str, String)> {
    match item.as_str() {
        Some(both) => both.split_once(':').map(|(id, version)| (id, version.to_owned())),
        None => Some((text(item, "id")?, item.get("version").map(catalog_version).unwrap_or_default())),
    }
}

/// A plain version, the strongest constraint of a rich one, or a variable for `{ ref = "NAME" }`.
fn catalog_version(item: &Item) -> String {
    if let Some(name) = text(item, "ref") {
        return format!("${{{}}}", in_catalog(name));
    }
    let rich = ["strictly", "require", "prefer"].into_iter().find_map(|key| text(item, key));
    item.as_str().or(rich).unwrap_or_default().to_owned()
}
