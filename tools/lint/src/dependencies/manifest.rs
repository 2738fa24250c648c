//! Knows dependency files by their names, and collects what the files of one project say.

use std::collections::HashMap;
use std::path::Path;

use super::libraries::{Library, is_among};
use super::{gradle, maven, packages, toml};
use crate::place::{Place, Unread};
use crate::repository::{Repository, files_in, refusal};
use crate::source::{Document, Format};

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum Ecosystem {
    Jvm,
    Go,
    Python,
    Npm,
    /// A language whose libraries are only named.
    Other(&'static str),
}

impl Ecosystem {
    pub(super) fn language(self) -> &'static str {
        match self {
            Ecosystem::Jvm => "Java",
            Ecosystem::Go => "Go",
            Ecosystem::Python => "Python",
            Ecosystem::Npm => "JavaScript",
            Ecosystem::Other(language) => language,
        }
    }

    /// Whether a file can choose the version of a library without naming it, as Spring Boot's parent does.
    fn has_platforms(self) -> bool {
        self == Ecosystem::Jvm
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Role {
    Direct,
    /// The line only chooses a version: in a parent, a lock file, or for a dependency of a dependency.
    Version,
}

/// A line that names a package. Dependencies of tests are left out.
pub(super) struct Package {
    pub(super) name: String,
    /// As it is written, with its variables. Empty if there is none.
    pub(super) version: String,
    pub(super) role: Role,
    pub(super) place: Place,
}

/// What the files of one project say.
#[derive(Default)]
pub(super) struct Manifest {
    pub(super) packages: Vec<Package>,
    /// A variable that has several values is empty.
    pub(super) variables: HashMap<String, String>,
    /// The name by which other projects depend on it: its artifact id, its Go module, or its name in `package.json`.
    pub(super) artifact: Option<String>,
    pub(super) parent: Option<maven::Parent>,
    /// Whether a file that may choose a version could not be read. No other file may then stand in for it.
    pub(super) hides_versions: bool,
    /// The malformed files that may name a Kafka library.
    pub(super) unread: Vec<Unread>,
}

/// The names of some files, their ecosystem, and their parser.
type Kind = (&'static str, Ecosystem, fn(&Document, Ecosystem, &mut Manifest));

const MANIFESTS: &[Kind] = &[
    ("pom.xml", Ecosystem::Jvm, maven::read),
    (
        "*.gradle *.gradle.kts gradle.properties *.sbt WORKSPACE WORKSPACE.bazel MODULE.bazel",
        Ecosystem::Jvm,
        gradle::read,
    ),
    ("go.mod", Ecosystem::Go, packages::go),
    ("package.json", Ecosystem::Npm, packages::json),
    ("requirements*.txt *requirements.txt requirements*.in", Ecosystem::Python, packages::requirements),
    ("pyproject.toml Pipfile", Ecosystem::Python, toml::python_project),
    ("setup.cfg", Ecosystem::Python, packages::setup_cfg),
    ("setup.py", Ecosystem::Python, packages::setup_py),
    ("Cargo.toml", Ecosystem::Other("Rust"), toml::cargo),
    ("Gemfile *.gemspec", Ecosystem::Other("Ruby"), packages::names),
    ("*.csproj *.fsproj packages.config", Ecosystem::Other(".NET"), packages::names),
    ("mix.exs", Ecosystem::Other("Elixir"), packages::names),
    ("rebar.config", Ecosystem::Other("Erlang"), packages::names),
    ("composer.json", Ecosystem::Other("PHP"), packages::json),
    ("CMakeLists.txt vcpkg.json conanfile.* meson.build configure.ac", Ecosystem::Other("C or C++"), packages::names),
    ("project.clj deps.edn", Ecosystem::Other("Clojure"), packages::names),
];

/// Files that belong to the project of a folder above them, each with the path from that folder.
const PARTS: &[(&str, Kind)] = &[
    ("gradle", ("*.toml", Ecosystem::Jvm, toml::catalog)),
    ("gradle", ("*.gradle *.gradle.kts", Ecosystem::Jvm, gradle::read)),
    ("buildSrc/src/main/kotlin", ("*.kt *.gradle.kts", Ecosystem::Jvm, gradle::read)),
    ("buildSrc/src/main/groovy", ("*.gradle", Ecosystem::Jvm, gradle::read)),
    ("project", ("Dependencies.scala Versions.scala plugins.sbt", Ecosystem::Jvm, gradle::read)),
    ("requirements", ("*.txt *.in", Ecosystem::Python, packages::requirements)),
];

/// Bazel's macros lie in any folder, so they do not make it a project.
const MACROS: Kind = ("*.bzl", Ecosystem::Jvm, gradle::read);

const LOCKS: &[Kind] = &[
    ("gradle.lockfile", Ecosystem::Jvm, gradle::lock),
    ("package-lock.json npm-shrinkwrap.json yarn.lock pnpm-lock.yaml", Ecosystem::Npm, packages::lock),
    ("poetry.lock uv.lock pdm.lock", Ecosystem::Python, toml::python_lock),
    ("Pipfile.lock", Ecosystem::Python, packages::lock),
    ("constraints.txt", Ecosystem::Python, packages::requirements),
];

/// The project's folder and the ecosystem, if this file is a manifest.
pub(super) fn project_of(path: &Path) -> Option<(&Path, Ecosystem)> {
    let (folder, name) = (path.parent()?, path.file_name()?.to_str()?);
    // This saves most files of a repository the search through the tables.
    if matches!(name.rsplit('.').next(), Some("go" | "java" | "js" | "ts" | "tsx" | "md" | "yaml" | "yml")) {
        return None;
    }
    match PARTS.iter().find(|(below, kind)| folder.ends_with(below) && is_among(name, kind.0)) {
        Some((below, kind)) => Some((folder.ancestors().nth(below.split('/').count())?, kind.1)),
        None => MANIFESTS.iter().find(|kind| is_among(name, kind.0)).map(|kind| (folder, kind.1)),
    }
}

impl Manifest {
    pub(super) fn of(repository: &Repository, folder: &Path, ecosystem: Ecosystem, locks: bool) -> Manifest {
        let mut manifest = Manifest::default();
        let mut read = |folder: &Path, kinds: &[Kind]| {
            for path in files_in(folder) {
                let name = path.file_name().unwrap_or_default().to_string_lossy();
                let Some((.., parse)) = kinds.iter().find(|kind| kind.1 == ecosystem && is_among(&name, kind.0)) else {
                    continue;
                };
                match repository.load(&path, Format::Text) {
                    Ok(Some(document)) => parse(&document, ecosystem, &mut manifest),
                    Ok(None) => {}
                    Err(_) => manifest.hides_versions |= ecosystem.has_platforms(),
                }
            }
        };
        if locks {
            read(folder, LOCKS);
        } else {
            read(folder, &[MANIFESTS, &[MACROS]].concat());
            for (below, kind) in PARTS.iter().filter(|(_, kind)| kind.1 == ecosystem) {
                read(&folder.join(below), &[*kind]);
            }
        }
        manifest
    }

    pub(super) fn is_empty(&self) -> bool {
        self.packages.is_empty() && self.variables.is_empty() && !self.hides_versions
    }

    /// Records that a file is malformed, as a template often is. That matters only if it may concern Kafka.
    pub(super) fn refuse(&mut self, document: &Document, ecosystem: Ecosystem, line: usize, why: &str) {
        let text = document.text.to_ascii_lowercase();
        let mut words = text.split(|c: char| !c.is_ascii_alphanumeric() && c != '-');
        let may_name_library = words.any(|word| word.contains("kafka") || Library::named(ecosystem, word).is_some());
        if may_name_library {
            self.unread.push(refusal(&document.place_of(line), why));
        }
        self.hides_versions |= may_name_library || ecosystem.has_platforms();
    }

    pub(super) fn add(&mut self, name: &str, version: &str, role: Role, place: Place) {
        self.packages.push(Package { name: name.to_owned(), version: version.trim().to_owned(), role, place });
    }

    pub(super) fn define(&mut self, name: &str, value: &str) {
        let known = self.variables.entry(name.to_owned()).or_insert_with(|| value.to_owned());
        if known != value {
            known.clear();
        }
    }
}

/// The lines of a file with their places, without the comments that start with one of `marks`. `/*` and `<!--` start
/// comments that span lines. A mark counts only outside quotes, and at the start of a word.
pub(super) fn lines<'a>(document: &'a Document, marks: &[&str]) -> Vec<(Place, &'a str)> {
    let (mut all, mut closing) = (Vec::new(), None);
    for (number, mut line) in (1..).zip(document.text.lines()) {
        while !line.is_empty() {
            if let Some(end) = closing {
                let Some((_, rest)) = line.split_once(end) else { break };
                line = rest;
            }
            let mut quote = None;
            let comment = line.char_indices().find(|&(at, c)| {
                if matches!(c, '"' | '\'') && quote.is_none_or(|open| open == c) {
                    quote = quote.xor(Some(c));
                }
                let starts_word = at == 0 || line[..at].ends_with([' ', '\t', ')', '>']);
                quote.is_none() && starts_word && marks.iter().any(|mark| line[at..].starts_with(mark))
            });
            let (code, comment) = line.split_at(comment.map_or(line.len(), |(at, _)| at));
            all.push((document.place_of(number), code.trim_end()));
            closing =
                [("/*", "*/"), ("<!--", "-->")].iter().find(|ends| comment.starts_with(ends.0)).map(|ends| ends.1);
            line = if closing.is_some() { comment } else { "" };
        }
    }
    all
}

/// Whether the name of a group, a configuration or a file says that it is for tests or for development.
pub(super) fn is_for_tests(name: &str) -> bool {
    let is_word = |word| is_among(word, "test* dev develop development docs lint") || word.contains("Test");
    name.split(|c: char| !c.is_ascii_alphabetic()).any(is_word)
}
