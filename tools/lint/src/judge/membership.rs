//! Decides which cluster a topic or a client belongs to.

use std::collections::HashMap;

use crate::found::Cluster;
use crate::place::{Place, scopes};

/// More candidates than this are copies of an example, and say nothing about where a topic lives.
const MAX_CANDIDATES: usize = 16;

/// An index of the clusters.
pub(crate) struct Membership<'a> {
    /// The positions of the clusters that have an address, within a file or folder and all that it holds.
    by_address: HashMap<(String, &'a str), Vec<usize>>,
    /// The brokers of the only cluster that has several.
    only: Vec<usize>,
}

impl<'a> Membership<'a> {
    pub(crate) fn of(clusters: &'a [Cluster]) -> Self {
        let mut by_address: HashMap<_, Vec<usize>> = HashMap::new();
        for (nth, cluster) in clusters.iter().enumerate() {
            for address in &cluster.addresses {
                for scope in scopes(&cluster.config.place.file) {
                    by_address.entry((address.to_lowercase(), scope)).or_default().push(nth);
                }
            }
        }
        let mut only: Vec<usize> = (0..clusters.len()).filter(|nth| !clusters[*nth].is_single()).collect();
        let is_one = only.iter().all(|nth| clusters[*nth].identity() == clusters[only[0]].identity());
        only.truncate(if is_one { MAX_CANDIDATES } else { 0 });
        Membership { by_address, only }
    }

    /// The clusters with this name or one of these bootstrap servers. Only the nearest to `place` count.
    pub(crate) fn named(&self, reference: &str, place: &'a Place) -> &[usize] {
        let reference = reference.to_lowercase();
        let mut addresses = Vec::new();
        for server in reference.split([',', ' ']).take(MAX_CANDIDATES) {
            let server = server.rsplit("://").next().unwrap_or_default();
            let host = server.split(':').next().unwrap_or_default();
            // In Kubernetes, the namespace and the domain may follow the name of a service.
            let mut labels = host.split('.');
            let service = labels.next().filter(|_| labels.nth(1).is_none_or(|third| third == "svc"));
            addresses.extend([server, host].into_iter().chain(service));
        }
        let within = |scope| addresses.iter().find_map(|address| self.by_address.get(&((*address).to_owned(), scope)));
        scopes(&place.file).find_map(within).filter(|found| found.len() <= MAX_CANDIDATES).map_or(&[], Vec::as_slice)
    }

    /// Empty if the files describe several clusters, or none. Single brokers do not count.
    pub(super) fn only(&self) -> &[usize] {
        &self.only
    }
}
