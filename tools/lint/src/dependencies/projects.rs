//! Tells the repository's own packages from foreign ones, and finds the projects that may use each other's code.

use std::path::Path;
use std::rc::Rc;

use super::Dependencies;
use super::manifest::{Ecosystem, Manifest};
use crate::repository::normalised;

impl Dependencies<'_> {
    /// Whether a module of Go or JavaScript is in one of the repository's projects. `None` if no manifest names it.
    pub(crate) fn is_own(&self, module: &str) -> Option<bool> {
        let holds = |package: &str| {
            module.strip_prefix(package).is_some_and(|rest| rest.is_empty() || rest.starts_with(['/', '.']))
        };
        let all = Vec::from_iter(self.roots().flat_map(|root| self.manifests_of(root)));
        if all.iter().any(|manifest| manifest.artifact.as_deref().is_some_and(holds)) {
            return Some(true);
        }
        all.iter().flat_map(|manifest| &manifest.packages).any(|package| holds(&package.name)).then_some(false)
    }

    /// Whether two of the [`Self::roots`] are parts of one build, or one depends on the other.
    pub(crate) fn are_linked(&self, one: &Path, other: &Path) -> bool {
        let is_project = |folder: &&Path| self.projects.contains_key(&normalised(&self.current_folder.join(folder)));
        let [first, second] = [one, other].map(|root| root.ancestors().filter(is_project).last());
        first.is_none() || second.is_none() || first == second || self.needs(one, other) || self.needs(other, one)
    }

    /// Whether a package is a starter for Spring Boot that is named after Kafka. It can replace Boot's producer.
    pub(super) fn is_foreign_starter(&self, ecosystem: Ecosystem, package: &str) -> bool {
        let Some((group, artifact)) = package.split_once(':').filter(|_| ecosystem == Ecosystem::Jvm) else {
            return false;
        };
        let is_starter = artifact.contains("starter") || artifact.contains("autoconfigure");
        let is_own = |root| self.manifests_of(root).iter().any(|own| own.artifact.as_deref() == Some(artifact));
        is_starter
            && artifact.contains("kafka")
            && !artifact.contains("test")
            && !group.starts_with("org.springframework")
            && !self.roots().any(is_own)
    }

    fn needs(&self, user: &Path, library: &Path) -> bool {
        let names = Vec::from_iter(self.manifests_of(library).into_iter().filter_map(|own| own.artifact.clone()));
        let is_library = |package: &str| names.iter().any(|name| package.rsplit(':').next() == Some(name.as_str()));
        self.manifests_of(user).iter().flat_map(|own| &own.packages).any(|package| is_library(&package.name))
    }

    pub(super) fn manifests_of(&self, root: &Path) -> Vec<Rc<Manifest>> {
        let folder = normalised(&self.current_folder.join(root));
        let ecosystems = self.projects.get(&folder).into_iter().flat_map(|(_, ecosystems)| ecosystems);
        ecosystems.map(|ecosystem| self.manifest(&folder, *ecosystem, false)).collect()
    }
}
