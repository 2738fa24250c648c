//! Reads the manifests and lock files of Go, Python and npm, and the names of libraries in those of other languages.
//! [`super::toml`] reads those in TOML.

use std::rc::Rc;

use super::libraries::{Library, is_among};
use super::manifest::{Ecosystem, Manifest, Role, is_for_tests, lines};
use super::range::Range;
use crate::place::Place;
use crate::source::Document;

/// A section and a key are searched again for each line below them.
const LONGEST_KEY: usize = 256;

/// The range of the nearest manifest that names the library, narrowed by the nearest lock file that fits it.
pub(super) fn version(
    library: Library,
    ecosystem: Ecosystem,
    manifests: &[Rc<Manifest>],
    locks: &[Rc<Manifest>],
) -> Option<Range> {
    let ranges = |manifest: &Rc<Manifest>| -> Vec<Range> {
        let own = manifest.packages.iter().filter(|package| Library::named(ecosystem, &package.name) == Some(library));
        // The fork and the former name have the defaults of kafka-python 2.0 in all their releases.
        own.map(|one| Range::parse(if is_among(&one.name, "kafka-python-ng kafka") { "<2.1" } else { &one.version }))
            .collect()
    };
    // A project often has a range in one file, and pins it in another.
    let declared = manifests.iter().map(ranges).find_map(|all| {
        let hull = all.iter().copied().reduce(Range::hull)?;
        Some(all.into_iter().try_fold(hull, Range::intersection).unwrap_or(hull))
    });
    let fitting = |locked: Range| locked.intersection(declared.unwrap_or(Range::ANY));
    locks.iter().find_map(|lock| ranges(lock).into_iter().filter_map(fitting).reduce(Range::hull)).or(declared)
}

pub(super) fn go(document: &Document, _: Ecosystem, manifest: &mut Manifest) {
    let mut block = None;
    for (number, line) in (1..).zip(document.text.lines()) {
        let (code, comment) = line.split_once("//").unwrap_or((line, ""));
        let words: Vec<&str> = block.into_iter().chain(code.split_whitespace()).collect();
        let role = if comment.trim_start().starts_with("indirect") { Role::Version } else { Role::Direct };
        match words[..] {
            [directive, "("] => block = Some(directive),
            [_, ")"] => block = None,
            ["module", name] => manifest.artifact = Some(name.to_owned()),
            ["require", name, version] => manifest.add(name, version, role, document.place_of(number)),
            ["replace", .., "=>", name, version] => {
                manifest.add(name, version, Role::Version, document.place_of(number))
            }
            _ => {}
        }
    }
}

/// `package.json` and `composer.json`.
pub(super) fn json(document: &Document, _: Ecosystem, manifest: &mut Manifest) {
    for (section, packages) in document.parts.iter().flat_map(|part| part.fields()) {
        if section == "name" {
            manifest.artifact = packages.text().map(str::to_owned);
        }
        let role = match section.as_str() {
            "dependencies" | "optionalDependencies" | "peerDependencies" | "require" => Role::Direct,
            "devDependencies" | "overrides" | "resolutions" => Role::Version,
            _ => continue,
        };
        for (name, version) in packages.fields() {
            manifest.add(name, version.text().unwrap_or_default(), role, version.place.clone());
        }
    }
}

/// In the lock files of npm and Pipenv, a line names a package. Its version follows an `@`, or is the next `version`.
pub(super) fn lock(document: &Document, ecosystem: Ecosystem, manifest: &mut Manifest) {
    let mut package = None;
    for (number, line) in (1..).zip(document.text.lines()) {
        let mut words = line.split([' ', '"', '\'', ':', '=', ',']).filter(|word| !word.is_empty());
        let key = match (words.next(), words.next()) {
            (Some("version"), Some(version)) => {
                if let Some(name) = package.take() {
                    manifest.add(name, version, Role::Version, document.place_of(number));
                }
                continue;
            }
            (Some("name"), Some(name)) => name,
            (Some(key), _) if line.ends_with([':', '{']) => key.rsplit("node_modules/").next().unwrap_or(key),
            _ => continue,
        };
        let key = key.trim_start_matches('/');
        let (name, version) = key.rsplit_once('@').filter(|(name, _)| !name.is_empty()).unwrap_or((key, ""));
        package = Library::named(ecosystem, name).map(|_| name);
        if document.name.starts_with("pnpm") && !version.is_empty() && package.take().is_some() {
            manifest.add(name, version, Role::Version, document.place_of(number));
        }
    }
}

pub(super) fn requirements(document: &Document, _: Ecosystem, manifest: &mut Manifest) {
    if !is_for_tests(&document.name) {
        lines(document, &["#"]).into_iter().for_each(|(place, line)| requirement(line, place, manifest));
    }
}

/// Such as `Kafka_Python[lz4] >= 2.0 ; python_version < "3.12"`.
pub(super) fn requirement(text: &str, place: Place, manifest: &mut Manifest) {
    let text = text.rsplit("#egg=").next().unwrap_or(text).trim();
    let (name, rest) =
        text.split_at(text.find(|c: char| !c.is_alphanumeric() && !"-_.".contains(c)).unwrap_or(text.len()));
    let version = rest.split([';', '\\']).next().and_then(|rest| rest.split(" --").next()?.rsplit(']').next());
    let name = name.to_ascii_lowercase().replace(['_', '.'], "-");
    if Library::named(Ecosystem::Python, &name).is_some() {
        manifest.add(&name, version.unwrap_or_default(), Role::Direct, place);
    }
}

pub(super) fn setup_cfg(document: &Document, _: Ecosystem, manifest: &mut Manifest) {
    for Assignment { section, key, value, place } in assignments(document) {
        if section == "options.extras_require" || (section, key) == ("options", "install_requires") {
            requirement(value, place, manifest);
        }
    }
}

pub(super) fn setup_py(document: &Document, _: Ecosystem, manifest: &mut Manifest) {
    for Assignment { key, value, place, .. } in assignments(document) {
        if is_among(key, "name *description keywords packages") {
            continue;
        }
        let strings = value.split(['"', '\'']).skip(1).step_by(2);
        // By itself, `kafka` is more often a keyword or the name of an extra.
        for text in strings.filter(|text| !is_among(text, "kafka Kafka*")) {
            requirement(text, place.clone(), manifest);
        }
    }
}

/// One line of a value in `setup.cfg` or `setup.py`, with the last section and key before it.
struct Assignment<'a> {
    section: &'a str,
    key: &'a str,
    value: &'a str,
    place: Place,
}

/// Leaves out the sections and keys for tests.
fn assignments(document: &Document) -> Vec<Assignment<'_>> {
    let mut all = Vec::new();
    let (mut section, mut key) = ("", "");
    for (place, line) in lines(document, &["#"]) {
        if line.starts_with('[') {
            (section, key) = (line.trim_matches(['[', ']']), "");
            continue;
        }
        // A requirement such as `a>=1` or `a==1` assigns nothing.
        let assignment = line.split_once(['=', ':']).filter(|(name, value)| {
            !value.starts_with('=') && !name.contains(['<', '>', '~', '!', '@', ';', '[', ','])
        });
        let value = assignment.map_or(line, |(_, value)| value);
        key = assignment.map_or(key, |(name, _)| name.trim_matches([' ', '\t', '"', '\'']));
        if section.len() + key.len() <= LONGEST_KEY && !is_for_tests(section) && !is_for_tests(key) {
            all.push(Assignment { section, key, value, place });
        }
    }
    all
}

/// Finds the first line with the name of each library.
pub(super) fn names(document: &Document, ecosystem: Ecosystem, manifest: &mut Manifest) {
    if document.text.contains("Microsoft.NET.Test.Sdk") {
        return;
    }
    let (mut seen, mut in_tests) = (Vec::new(), false);
    for (place, line) in lines(document, &["#", "<!--", "%", ";"]) {
        let is_test =
            [":test", ":dev", "add_development"].iter().any(|sign| line.contains(sign)) && !line.contains(":prod");
        if line.starts_with("group") || line == "end" {
            in_tests = is_test;
        }
        let words = line.split(|c: char| !c.is_alphanumeric() && !"-_./".contains(c)).filter(|_| !is_test && !in_tests);
        // Conan writes `NAME/VERSION`, and a linker takes `-lNAME`.
        for name in words.flat_map(|word| [word, word.split('/').next().unwrap_or(word).trim_start_matches("-l")]) {
            if !name.is_empty() && Library::named(ecosystem, name).is_some() && !seen.contains(&name.to_lowercase()) {
                seen.push(name.to_lowercase());
                manifest.add(name, "", Role::Direct, place.clone());
            }
        }
    }
}
