//! Decides whether a topic is on a single broker, which is taken for development.
//!
//! Such a topic is not judged, so this needs evidence. That a repository describes no other cluster is none.

use std::collections::{HashMap, HashSet};
use std::path::Path;

use crate::common::brokers::node::{host_of, is_local};
use crate::found::{Cluster, Topic};
use crate::lines::Lines;
use crate::place::Place;
use crate::source::{Document, Format};

#[derive(Clone, Copy, PartialEq, Eq)]
enum FileKind {
    Compose,
    /// Terraform, a manifest, a chart's values, or a file that is named after production.
    Deployment,
    Other,
}

impl FileKind {
    fn of(document: &Document) -> FileKind {
        let has = |key| document.parts.iter().any(|part| part.get(key).is_some());
        let mut words = document.name.split(['.', '-', '_']);
        let is_named_so = words.any(|word| ["values", "prod", "production", "staging"].contains(&word));
        match is_named_so || document.format == Format::Hcl || has("apiVersion") {
            true => FileKind::Deployment,
            false if has("services") => FileKind::Compose,
            false => FileKind::Other,
        }
    }
}

/// An index of the single brokers.
pub(super) struct Development<'a> {
    clusters: &'a [Cluster],
    lines: &'a Lines,
    kinds: HashMap<&'a str, FileKind>,
    /// The [`Self::project`] of each single broker.
    projects: HashSet<&'a Path>,
    /// The same for the larger clusters.
    of_larger: HashSet<&'a Path>,
}

impl<'a> Development<'a> {
    pub(super) fn of(clusters: &'a [Cluster], lines: &'a Lines) -> Self {
        let (kinds, projects, of_larger) = Default::default();
        let mut index = Development { clusters, lines, kinds, projects, of_larger };
        for cluster in clusters {
            let project = index.project(&cluster.config.place);
            let projects = if cluster.is_single() { &mut index.projects } else { &mut index.of_larger };
            projects.insert(project);
        }
        index
    }

    /// `named` are the positions of the clusters that have the address which the topic names.
    pub(super) fn holds(&mut self, topic: &'a Topic, named: &[usize]) -> bool {
        let (clusters, place) = (self.clusters, &topic.config.place);
        // A job of CI may start its broker with a script.
        let is_of_ci = [".github/workflows/", ".circleci/", ".gitlab-ci.", ".travis."]
            .iter()
            .any(|sign| place.file.contains(sign));
        if self.projects.is_empty() && !is_of_ci || named.iter().any(|nth| !clusters[*nth].is_single()) {
            return false;
        }
        let Some(servers) = &topic.cluster else {
            let project = self.project(place);
            return self.projects.contains(project) && !self.of_larger.contains(project);
        };
        let mut hosts =
            servers.split(',').map(|server| host_of(server.trim().rsplit("://").next().unwrap_or_default()));
        if hosts.all(|host| !host.is_empty() && is_local(host)) {
            return true;
        }
        // In Kubernetes, `kafka` is not the service of that name in a Compose file.
        let is_deployed = self.kind(place) == FileKind::Deployment || servers.contains(".svc");
        named.iter().any(|nth| !is_deployed || self.kind(&clusters[*nth].config.place) == FileKind::Deployment)
    }

    /// What is started together with a place: its file, or all Compose files of its folder.
    fn project(&mut self, place: &'a Place) -> &'a Path {
        let file = Path::new(&*place.file);
        file.parent().filter(|_| self.kind(place) == FileKind::Compose).unwrap_or(file)
    }

    fn kind(&mut self, place: &'a Place) -> FileKind {
        let kind = || self.lines.document(place).map_or(FileKind::Other, FileKind::of);
        *self.kinds.entry(&place.file).or_insert_with(kind)
    }
}
