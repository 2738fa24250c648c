//! Recognises tests, examples and vendored code by their paths, and also files for development.
//!
//! Leaving out a file of production would hide its errors. So a name that can also mean an environment, a service or a
//! Java package counts only where nothing suggests that meaning.

use std::collections::HashSet;
use std::path::{Component, Path, PathBuf};
use std::sync::LazyLock;

use regex_automata::meta::Regex;

use super::{Repository, is_source_code, normalised, words};
use crate::place::Place;
use crate::source::{Format, Node};

/// Folders whose names have no other meaning.
static CERTAIN: LazyLock<Regex> = LazyLock::new(|| {
    words(
        r"^(tests|examples|__(tests?|mocks|fixtures|snapshots)__|(site|dist)-packages|\.?venv|bower_components|benches|
            test[-_]?(data|resources|fixtures|utils?|helpers?|suite|containers)|.+\.(unit|integration)?tests)$",
    )
});
/// Folders that may also be named after an environment or a service.
static LIKELY: LazyLock<Regex> = LazyLock::new(|| {
    words(
        r"^(test|testing|e2e|mocks?|benchmarks?|example|demos?|.+[-_](tests|examples?|e2e)|
            (unit|int|integ|integration|functional|acceptance|component|system|smoke|load|perf(ormance)?|e2e)[-_]?tests?)$",
    )
});
/// Folders that may also be named after what a program deals with, as in `src/vendor/orders.ts`.
static POSSIBLE: LazyLock<Regex> =
    LazyLock::new(|| words(r"^(_?vendor(ed)?|(third|3rd)[-_]?party|fixtures|samples?|docs?|tutorials?|quickstarts?)$"));
static HOLDS_ENVIRONMENTS: LazyLock<Regex> = LazyLock::new(|| {
    words(
        r"^(envs?|environments?|overlays?|clusters?|stages|stacks|namespaces|tenants|inventory|inventories|group_vars|
            profiles|deploy|deployments?|k8s|kubernetes|charts)$",
    )
});
static PRODUCTION: LazyLock<Regex> = LazyLock::new(|| words(r"^(prod|prd|production|staging)([-_].+)?$"));
static TEST_FILE: LazyLock<Regex> = LazyLock::new(|| {
    words(
        r"_test\.(go|py)$|^(test_.*|tests|conftest)\.(py|js)$|\.(test|spec|e2e|e2e-spec|bench)\.[cm]?[jt]sx?$|
          (?-i:[a-z0-9](Tests?|IT))\.(java|kt)$",
    )
});
static EXAMPLE_FILE: LazyLock<Regex> = LazyLock::new(|| words(r"^example[-_].+\.(ya?ml|json|toml)$"));

/// A word in a file's name that says that it is for development, or a sample. `kind` and `test` have other meanings too.
static DEVELOPMENT: LazyLock<Regex> = LazyLock::new(|| {
    words(r"(^|[-_.])(dev|devel|development|local|localhost|laptop|minikube|microk8s|k3d|samples?|examples?)([-_.]|$)")
});
/// The name of such an environment. A longer name may be that of a service, such as `dev-portal`.
static ENVIRONMENT: LazyLock<Regex> =
    LazyLock::new(|| words(r"^(dev|devel|development|local|minikube|microk8s|k3d|kind)$"));
static FOR_PRODUCTION: LazyLock<Regex> = LazyLock::new(|| words(r"(^|[-_.])(prod|prd|production|staging)([-_.]|$)"));

/// Whether the name of a profile says that it is for production.
pub(crate) fn is_for_production(name: &str) -> bool {
    FOR_PRODUCTION.is_match(name.as_bytes())
}

/// Decides which files are left out.
#[derive(Clone, Default)]
pub(super) struct LeftOut {
    /// The files and folders that the user gave, that a kustomization deploys, or that a program imports.
    given: HashSet<PathBuf>,
    /// The folders that hold a folder such as `prod`. A `test` beside that one is an environment.
    above_production: HashSet<PathBuf>,
}

impl Repository {
    /// Whether a file is a test, an example or vendored code whose path the user did not give. `path` is normalised.
    pub(crate) fn is_left_out(&self, path: &Path) -> bool {
        self.left_out.contains(path)
    }

    /// Whether its path says that a file of settings is for development, or a sample. As above, only the parts below the
    /// nearest given path count, and a folder only if it is an environment.
    pub(crate) fn is_for_development(&self, file: &Path) -> bool {
        let LeftOut { given, above_production } = &self.left_out;
        let below = Vec::from_iter(file.ancestors().take_while(|path| !given.contains(*path)));
        let has = |words: &Regex, path: &Path| words.is_match(path.file_name().unwrap_or_default().as_encoded_bytes());
        let is_environment = |path: &Path| {
            path.parent().is_some_and(|parent| has(&HOLDS_ENVIRONMENTS, parent) || above_production.contains(parent))
        };
        !is_source_code(file)
            && below.len() < file.ancestors().count()
            && below.iter().any(|path| {
                if *path == file { has(&DEVELOPMENT, path) } else { has(&ENVIRONMENT, path) && is_environment(path) }
            })
            && !below.iter().any(|path| has(&FOR_PRODUCTION, path))
    }

    /// Moves the documents that are left out to a repository of their own. Both can still [`Self::load`] any file.
    pub(crate) fn split_off_left_out(&mut self) -> Repository {
        self.keep_what_is_deployed();
        self.keep_what_is_imported();
        let is_left_out = |place: &Place| self.left_out.contains(Path::new(&*place.file));
        Repository {
            documents: self.documents.extract_if(.., |document| is_left_out(&document.place)).collect(),
            unread: self.unread.extract_if(.., |unread| is_left_out(&unread.place)).collect(),
            paths: self.paths.iter().filter(|path| self.left_out.contains(path)).cloned().collect(),
            files: self.files.clone(),
            left_out: self.left_out.clone(),
            ..Repository::default()
        }
    }

    /// Keeps the packages of its own module that a `main.go` imports: a monitor may have a feature called `e2e`.
    fn keep_what_is_imported(&mut self) {
        let mut packages = Vec::new();
        for main in self.paths.iter().filter(|path| path.ends_with("main.go") && !self.is_left_out(path)) {
            let text = |path: &Path| Some(self.load(path, Format::Text).ok()??.text.clone());
            let manifest = main.ancestors().skip(1).find_map(|root| Some((root, text(&root.join("go.mod"))?)));
            let Some(((root, manifest), code)) = manifest.zip(text(main)) else { continue };
            let Some(module) = manifest.lines().find_map(|line| line.strip_prefix("module ")) else { continue };
            let imports = code.split('"').filter_map(|path| path.strip_prefix(module.trim())?.strip_prefix('/'));
            packages.extend(imports.map(|path| normalised(&root.join(path))));
        }
        packages.retain(|package| self.is_left_out(&package.join("a.go")));
        self.left_out.given.extend(packages);
    }

    /// Keeps the resources of the kustomizations that stay. Unlike other dependencies, these are judged only if they
    /// are among the documents.
    fn keep_what_is_deployed(&mut self) {
        const NAMES: [&str; 3] = ["kustomization.yaml", "kustomization.yml", "Kustomization"];
        let all =
            self.paths.iter().filter(|path| path.file_name().is_some_and(|own| NAMES.iter().any(|name| own == *name)));
        let mut open: Vec<PathBuf> = all.filter(|path| !self.is_left_out(path)).cloned().collect();
        while let Some(path) = open.pop() {
            let Ok(Some(document)) = self.load(&path, Format::Yaml) else { continue };
            let lists =
                document.parts.iter().flat_map(|part| ["resources", "bases", "components"].map(|key| part.get(key)));
            for item in lists.flatten().flat_map(Node::items).filter_map(Node::text) {
                let resource = normalised(&document.folder.join(item));
                let inner = NAMES.map(|name| resource.join(name));
                if self.is_left_out(&inner[0]) && self.left_out.given.insert(resource) {
                    open.extend(inner);
                }
            }
        }
    }
}

impl LeftOut {
    /// All paths are normalised.
    pub(super) fn new(given: HashSet<PathBuf>, files: &[PathBuf]) -> LeftOut {
        let (mut seen, mut above_production) = (HashSet::new(), HashSet::new());
        for file in files {
            for folder in file.ancestors().skip(1).take_while(|folder| seen.insert(folder.as_os_str())) {
                if folder.file_name().is_some_and(|name| PRODUCTION.is_match(name.as_encoded_bytes())) {
                    above_production.extend(folder.parent().map(Path::to_owned));
                }
            }
        }
        LeftOut { given, above_production }
    }

    /// Only the parts below the nearest given path count.
    fn contains(&self, file: &Path) -> bool {
        let Some(root) = file.ancestors().find(|above| self.given.contains(*above)) else { return false };
        let mut parts = file.strip_prefix(root).unwrap_or(file).components();
        let Some(name) = parts.next_back() else { return false };
        let is_code = is_source_code(file);
        let is_jvm = file.extension().is_some_and(|extension| extension == "java" || extension == "kt");
        let (mut above, mut is_in_program, mut is_in_production) = (root.to_owned(), false, false);
        for part in parts {
            let Component::Normal(part) = part else { return false };
            let (folder, parent) = (part.to_string_lossy(), above.file_name().unwrap_or_default().to_string_lossy());
            if parent == "src" && (folder == "main" || folder.ends_with("Main")) {
                return false;
            }
            // The remaining folders spell a package.
            if is_jvm && ["com", "org", "net", "io"].contains(&&*folder) || above.ends_with("src/main") {
                break;
            }
            let is_source_set = parent == "src" && (folder.ends_with("Test") || ["test", "jmh"].contains(&&*folder));
            let is_environment =
                || is_in_production || HOLDS_ENVIRONMENTS.is_match(&*parent) || self.above_production.contains(&above);
            let is_deployed = || ["services", "apps"].contains(&&*parent) || !is_code && is_environment();
            let is_suggested = LIKELY.is_match(&*folder) || !is_in_program && POSSIBLE.is_match(&*folder);
            if is_source_set || CERTAIN.is_match(&*folder) || is_suggested && !is_deployed() {
                return true;
            }
            is_in_program |= ["src", "app", "internal", "pkg", "cmd", "modules"].contains(&&*folder);
            is_in_production |= PRODUCTION.is_match(&*folder);
            above.push(part);
        }
        let of_files = if is_code { &TEST_FILE } else { &EXAMPLE_FILE };
        of_files.is_match(name.as_os_str().as_encoded_bytes())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn left_out<'a>(given: &[&str], files: &'a str) -> Vec<&'a str> {
        let paths: Vec<PathBuf> = files.split_whitespace().map(PathBuf::from).collect();
        let left_out = LeftOut::new(given.iter().map(PathBuf::from).collect(), &paths);
        files.split_whitespace().filter(|file| left_out.contains(Path::new(file))).collect()
    }

    #[test]
    fn tests_examples_and_vendored_code_are_left_out() {
        let files = "src/test/resources/a.yml a/src/integrationTest/kotlin/A.kt cmd/a/testdata/a.yaml vendor/a/a.go \
                     a/third_party/a.py lib/site-packages/a.py examples/a/src/main/java/A.java docs/compose.yaml \
                     e2e/a.yaml a_test.go test_a.py a_test.py conftest.py a.test.ts src/a.spec.js src/__mocks__/a.js \
                     java/com/shop/OrdersTest.java Shop.Tests/appsettings.json deploy/examples/a.yaml demo/a.yaml \
                     benchmarks/a.go services/a/test/a.yaml integration-tests/pom.xml example_a.yaml";
        assert_eq!(left_out(&[""], files), files.split_whitespace().collect::<Vec<_>>());
    }

    #[test]
    fn packages_environments_and_services_with_such_names_stay() {
        let files = "src/main/java/com/example/demo/A.java src/com/example/A.java src/main/java/AbTest.java \
                     src/main/resources/application-test.yml envs/test/a.tf overlays/demo/a.yaml kafka/test/a.tf \
                     kafka/prod/demo/a.tf services/vendor/a.go src/vendor/a.ts internal/samples/a.go latest.py \
                     contests/a.yaml Latest.java test.yaml ../test/a.yaml";
        assert_eq!(left_out(&[""], files), [""; 0]);
    }

    #[test]
    fn only_the_parts_below_a_given_path_count() {
        let files = "examples/a/a.yaml examples/a/test/a.yaml examples/b/a.yaml a_test.go /tests/shop/a.yaml";
        let given = ["", "examples/a", "a_test.go", "/tests/shop"];
        assert_eq!(left_out(&given, files), ["examples/a/test/a.yaml", "examples/b/a.yaml"]);
    }
}
