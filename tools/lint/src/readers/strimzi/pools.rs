//! Counts the brokers in the node pools of a cluster, and finds their storage.
//!
//! A pool names its cluster in a label, but many clusters have the same name. A pool therefore belongs to the cluster
//! in its own file, if there is one. A cluster takes the other pools from the widest folder in which no other cluster
//! has its name, or else from the nearest folder that has any.

use std::collections::{HashMap, HashSet};

use super::{Kind, Resource};
use crate::place::{Place, scopes};
use crate::source::Node;
use crate::values::{Scalar, is_known};

/// Stands for a number of brokers that a template decides.
const UNKNOWN: u64 = u64::MAX;

/// The pools of one cluster within a file or folder.
#[derive(Default)]
struct Group {
    /// Pools with the same name are alternatives. The largest counts, because a single broker is not checked.
    sizes: HashMap<String, u64>,
    total: u64,
    /// The line that gives the brokers of some pool ephemeral storage.
    ephemeral: Option<Place>,
    /// How many clusters with this name there are.
    clusters: usize,
}

#[derive(Default)]
pub(super) struct Pools {
    /// By the name of the cluster, and the file or folder.
    groups: HashMap<(String, String), Group>,
}

impl Pools {
    pub(super) fn add_file(&mut self, resources: &[Resource]) {
        let own: HashSet<_> = resources.iter().filter(|one| one.kind == Kind::Kafka).map(Resource::cluster).collect();
        for resource in resources {
            let is_taken = own.contains(&resource.cluster()) || resource.cluster().is_none() && !own.is_empty();
            let count = if is_taken && resource.kind == Kind::Pool { 1 } else { usize::MAX };
            scopes(&resource.node.place.file).take(count).for_each(|scope| self.add(resource, scope));
        }
    }

    /// The pools of an overlay belong to its clusters, wherever their files are.
    pub(super) fn add_overlay(&mut self, resources: &[Resource]) {
        resources.iter().for_each(|resource| self.add(resource, ""));
    }

    fn add(&mut self, resource: &Resource, scope: &str) {
        if resource.kind == Kind::Topic {
            return;
        }
        let cluster = resource.cluster().unwrap_or_default();
        let group = self.groups.entry((cluster, scope.to_owned())).or_default();
        group.clusters += usize::from(resource.kind == Kind::Kafka);
        if let Some(size) = size(resource).filter(|_| resource.kind == Kind::Pool) {
            let ephemeral = resource.node.at("spec.storage").and_then(ephemeral_volume);
            group.ephemeral = group.ephemeral.take().or(ephemeral);
            let largest = group.sizes.entry(resource.name().to_owned()).or_default();
            group.total =
                if size == UNKNOWN { UNKNOWN } else { group.total.saturating_add(size.saturating_sub(*largest)) };
            *largest = size.max(*largest);
        }
    }

    /// `None` if the cluster has no pool with brokers, and `Some(None)` if their number is unknown.
    pub(super) fn brokers_near(&self, cluster: &Resource) -> Option<Option<u32>> {
        // Kustomize or a template may add the label.
        let file = &cluster.node.place.file;
        self.brokers_of(&cluster.cluster()?, file).or_else(|| self.brokers_of("", file))
    }

    /// The line that gives brokers ephemeral storage, in the pools nearest to the cluster.
    pub(super) fn ephemeral_near(&self, cluster: &Resource) -> Option<Place> {
        let nearest = |name: String| {
            let groups =
                scopes(&cluster.node.place.file).map(|scope| self.groups.get(&(name.clone(), scope.to_owned())));
            groups.flatten().find(|group| !group.sizes.is_empty())
        };
        nearest(cluster.cluster()?).or_else(|| nearest(String::new()))?.ephemeral.clone()
    }

    fn brokers_of(&self, name: &str, file: &str) -> Option<Option<u32>> {
        let group =
            |scope: &str| self.groups.get(&(name.to_owned(), scope.to_owned())).filter(|group| !group.sizes.is_empty());
        let mut scopes = scopes(file);
        let own = scopes.next().and_then(group);
        let folders: Vec<&Group> = scopes.filter_map(group).collect();
        let total = match folders.iter().rfind(|folder| folder.clusters == 1) {
            Some(widest) => widest.total.saturating_add(own.map_or(0, |own| own.total)),
            None => own.or(folders.first().copied())?.total,
        };
        Some(total.try_into().ok())
    }
}

/// The line with `type: ephemeral` in a `storage`, or in one of its volumes.
pub(super) fn ephemeral_volume(storage: &Node) -> Option<Place> {
    let volumes = storage.get("volumes").map(Node::items).unwrap_or_default();
    let mut types = std::iter::once(storage).chain(volumes).filter_map(|volume| volume.get("type"));
    types.find(|kind| kind.text() == Some("ephemeral")).map(|kind| kind.place.clone())
}

/// How many brokers a pool has. `None` if it has only controllers.
fn size(pool: &Resource) -> Option<u64> {
    let roles: Option<Vec<&str>> =
        pool.node.at("spec.roles").and_then(|roles| roles.items().iter().map(Node::text).collect());
    let roles = roles.filter(|roles| !roles.is_empty() && !Scalar::of(pool.name()).may_repeat());
    let count = pool.node.text_at("spec.replicas").and_then(|count| count.parse::<u32>().ok());
    match roles {
        Some(roles) if roles.contains(&"broker") => Some(count.map_or(UNKNOWN, u64::from)),
        Some(roles) if roles.iter().all(|role| is_known(role)) => None,
        _ => Some(UNKNOWN),
    }
}
