//! Finds the files that Spring Boot loads without an import: on the class path, and in the working directory.

use std::path::{Path, PathBuf};

use super::{APPLICATION, BOOTSTRAP, File, Files, Importer, Variant, inherits};
use crate::found::Found;
use crate::readers::spring::environment::Environment;
use crate::repository::{files_in, normalised};

const RESOURCES: &str = "src/main/resources";

fn home(folder: &Path) -> String {
    folder.to_string_lossy().into_owned()
}

/// The root of the class path, for a folder among a project's resources or one that is searched in the project itself.
pub(super) fn resources(folder: &Path) -> Option<PathBuf> {
    let config = folder.ancestors().take(2).find(|one| one.ends_with("config"));
    let projects = [folder].into_iter().chain(config.and_then(Path::parent));
    let of_project = projects.map(|project| project.join(RESOURCES)).find(|root| root.is_dir());
    of_project.or_else(|| folder.ancestors().find(|one| one.ends_with("resources")).map(Path::to_owned))
}

impl Files<'_> {
    /// The files of the application `name`.
    pub(super) fn members(
        &mut self,
        start: &File,
        name: &str,
        ending: &str,
        found: &mut Found,
    ) -> Vec<(Importer, Variant)> {
        let mut homes = vec![(Importer::ClassPath, start.home.clone())];
        if name == APPLICATION
            && start.owner.is_none()
            && let Some(root) = resources(&start.folder)
        {
            let searched = self.searched(&root, found);
            if searched.iter().any(|(_, home)| *home == start.home) {
                homes = searched;
                // A test sees the main files, unless it has a file with the same name.
                let has_base = self.variants(&start.home, APPLICATION, ending, found).iter().any(|one| one.0.is_none());
                if root.ends_with("test/resources") && !has_base {
                    homes.insert(0, (Importer::ClassPath, home(&normalised(&root.join("../../main/resources")))));
                }
            }
        }
        let names = match name {
            APPLICATION => vec![BOOTSTRAP, APPLICATION],
            _ if inherits(name) => vec![APPLICATION, name],
            _ => vec![name],
        };
        let mut members = Vec::new();
        for name in names {
            for (importer, home) in &homes {
                let importer = if name == BOOTSTRAP { Importer::Bootstrap } else { *importer };
                members.extend(self.variants(home, name, ending, found).into_iter().map(|variant| (importer, variant)));
            }
        }
        members
    }

    /// The default locations of `ConfigDataEnvironment`, if the project's folder is the working directory.
    fn searched(&mut self, root: &Path, found: &mut Found) -> Vec<(Importer, String)> {
        if let Some(known) = self.searched.get(root) {
            return known.clone();
        }
        let mut homes = vec![(Importer::ClassPath, home(root))];
        if !self.is_config_server(&home(root), found) {
            homes.push((Importer::ClassPath, home(&root.join("config"))));
            if let Some(project) = root.ancestors().nth(3).filter(|_| root.ends_with(RESOURCES)) {
                let mut inner: Vec<String> = files_in(&project.join("config")).iter().map(|path| home(path)).collect();
                inner.retain(|home| !self.variants(home, APPLICATION, "", found).is_empty());
                // Folders such as `config/prod` and `config/qa` may be alternatives. One must not hide another.
                let only = inner.pop().filter(|_| inner.is_empty());
                let all = [home(project), home(&project.join("config"))].into_iter().chain(only);
                homes.extend(all.map(|home| (Importer::WorkingDirectory, home)));
            }
        }
        self.searched.insert(root.to_owned(), homes.clone());
        homes
    }

    /// A config server keeps other applications' files in its folder `config`.
    fn is_config_server(&mut self, home: &str, found: &mut Found) -> bool {
        let files = self.variants(home, APPLICATION, "", found).into_iter().filter_map(|(_, file)| file.ok());
        let all = Environment::new(files.flat_map(|file| file.layers.clone()).collect(), self.ledger);
        all.has("spring.cloud.config.server") || all.list("spring.profiles.active").iter().any(|one| one == "native")
    }
}
