//! Puts the active parts of an application in order of precedence, as `ConfigDataEnvironmentContributors` does.
//!
//! Spring Boot follows imports in two passes: before it knows the profiles, and after. An import overrides its
//! importer, and the second pass overrides the first. A file that is imported twice counts where it is reached first.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::rc::Rc;

use super::environment::Layer;
use super::files::{Importer, Part};

struct Loader<'a> {
    parts: &'a [Part],
    /// The active parts that each importer asks for, from the lowest to the highest.
    imports: BTreeMap<Importer, Vec<usize>>,
    /// What each importer got in the first pass.
    early: BTreeMap<Importer, Vec<usize>>,
    is_served_early: &'a dyn Fn(&Part) -> bool,
    loaded: HashSet<*const Layer>,
}

/// A later part overrides an earlier one. `ranks` has the position of each active profile, and `is_default` says
/// whether a part is active with the profile `default`, both alone and beside those profiles.
pub(super) fn sorted<'a>(
    parts: &'a [Part],
    ranks: &HashMap<&str, usize>,
    is_active: &dyn Fn(&Part) -> bool,
    is_default: &dyn Fn(&Part) -> bool,
) -> Vec<&'a Part> {
    // A config server is first asked for the profile `default`, and that response stays whatever the profiles are.
    let is_served_as_default = |part: &Part| part.position.is_requested_as_default && is_default(part);
    let is_served_early = &|part: &Part| !part.position.waits_for_name && is_served_as_default(part);
    let mut active: Vec<usize> =
        (0..parts.len()).filter(|nth| is_active(&parts[*nth]) || is_served_as_default(&parts[*nth])).collect();
    active.sort_by_key(|nth| {
        let position = &parts[*nth].position;
        (position.location, position.profile.is_some(), ranked_profile(&parts[*nth]).and_then(|own| ranks.get(own)))
    });
    let mut loader =
        Loader { parts, is_served_early, imports: BTreeMap::new(), early: BTreeMap::new(), loaded: HashSet::new() };
    for nth in active {
        loader.imports.entry(parts[nth].position.importer).or_default().push(nth);
    }
    let roots = [Importer::BootstrapServer, Importer::WorkingDirectory, Importer::ClassPath, Importer::Bootstrap];
    roots.into_iter().for_each(|root| loader.first_pass(root));
    let trees = roots.map(|root| loader.second_pass(root, None));
    trees.into_iter().flatten().rev().map(|nth| &parts[nth]).collect()
}

/// The profile that decides a file's rank. A config server's file for `default` stays below those of other profiles.
fn ranked_profile(part: &Part) -> Option<&str> {
    part.position.profile.as_deref().filter(|own| !part.position.is_served || *own != "default")
}

impl Loader<'_> {
    /// The wanted imports that are not loaded yet, from the highest to the lowest.
    fn load(&mut self, importer: Importer, is_wanted: &dyn Fn(&Part) -> bool) -> Vec<usize> {
        let all = self.imports.get(&importer).into_iter().flatten().rev().copied();
        all.filter(|nth| is_wanted(&self.parts[*nth]) && self.loaded.insert(Rc::as_ptr(&self.parts[*nth].layer)))
            .collect()
    }

    fn first_pass(&mut self, importer: Importer) {
        let is_served_early = self.is_served_early;
        let is_early =
            |part: &Part| if part.position.is_served { is_served_early(part) } else { part.position.profile.is_none() };
        let early = self.load(importer, &is_early);
        for nth in &early {
            if self.parts[*nth].position.conditions.is_empty() {
                self.first_pass(Importer::Part(*nth));
            }
        }
        self.early.insert(importer, early);
    }

    /// The importer and all that it imports, from the highest to the lowest.
    ///
    /// If the first pass loaded the importer, the files of profiles that it imports move up one level, into `raised`.
    /// So `imported-prod.yml` overrides `application-prod.yml`, although `imported.yml` does not.
    fn second_pass(&mut self, importer: Importer, mut raised: Option<&mut Vec<usize>>) -> Vec<usize> {
        let (mut high, mut low) = (Vec::new(), Vec::new());
        for nth in self.early.remove(&importer).unwrap_or_default() {
            low.extend(self.second_pass(Importer::Part(nth), Some(&mut high)));
        }
        for nth in self.load(importer, &|_| true) {
            let tree = self.second_pass(Importer::Part(nth), None);
            match &mut raised {
                Some(raised) if ranked_profile(&self.parts[nth]).is_some() => raised.extend(tree),
                _ => high.extend(tree),
            }
        }
        high.extend(low);
        if let Importer::Part(nth) = importer {
            high.push(nth);
        }
        high
    }
}
