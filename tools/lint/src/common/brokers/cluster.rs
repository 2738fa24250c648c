//! Groups nodes into clusters, counts their brokers, and reports them.

use std::collections::hash_map::Entry as Slot;
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use super::node::{Copies, KafkaNode, host_of, is_local};
use super::{IDENTITY, controllers};
use crate::found::{Cluster, Config, Found};
use crate::place::printable;
use crate::server::MIN_ISR;
use crate::settings::Entry;
use crate::values::Scalar;

/// A cluster is known by at most this many addresses.
const MAX_ADDRESSES: usize = 256;

/// Reports nodes that are deployed together. `hosts` are the names of all containers that are deployed with them.
pub(crate) fn report(mut nodes: Vec<KafkaNode>, hosts: &HashSet<String>, found: &mut Found) {
    for node in nodes.iter_mut().filter(|node| node.is_reported) {
        node.drop_misspelt(found);
        node.config.entries.iter().filter_map(Entry::place).for_each(|place| found.explain(place));
    }
    let (groups, mut names) = (grouped(nodes), HashSet::new());
    let is_only = groups.len() == 1;
    for mut nodes in groups {
        let brokers = size(&nodes, hosts);
        nodes.retain(|node| node.is_reported);
        let Some(first) = nodes.iter().find(|node| node.is_broker()).or(nodes.first()) else { continue };
        let is_template = Scalar::of(&first.name).is_template();
        let name = match first.copies == Copies::Unknown || is_template {
            true if is_only => "the cluster".to_owned(),
            true if is_template || first.name.contains('.') => format!("the cluster of {}", first.config.place.file),
            true => format!("the cluster of {}", first.name),
            false => {
                let stem = Some(common_stem(&nodes)).filter(|stem| !stem.is_empty() && names.insert(stem.clone()));
                format!("cluster {}", stem.as_ref().unwrap_or(&first.name))
            }
        };
        let addresses: BTreeSet<String> =
            nodes.iter().filter(|node| node.is_broker()).flat_map(KafkaNode::addresses).collect();
        let addresses: Vec<String> = addresses.into_iter().take(MAX_ADDRESSES).collect();
        if brokers == Some(1) {
            nodes.retain(KafkaNode::is_broker);
            if let Some(peers) = nodes.iter().find_map(KafkaNode::unknown_peers) {
                let key = printable(peers.written_key());
                let why = format!("{key} cannot be resolved from the files, so the cluster may have more brokers.");
                found.unread(peers.place().unwrap_or(&nodes[0].config.place), why);
            }
        } else {
            found.unread.extend(nodes.iter_mut().flat_map(|node| node.unread.drain(..)));
        }
        let mut nodes = distinct(nodes);
        controllers::apply(&mut nodes, found);
        if nodes.len() > 1 {
            let brokers = nodes.iter_mut().filter(|node| node.is_broker() && !node.name.is_empty());
            brokers.for_each(KafkaNode::name_in_defaults);
        }
        for KafkaNode { config, version, .. } in nodes {
            let addresses = addresses.clone();
            found.clusters.push(Cluster { addresses, brokers, version, ..Cluster::new(name.clone(), config) });
        }
    }
}

/// Nodes are in one cluster if they name the same controller, or the same ZooKeeper server and path.
fn grouped(nodes: Vec<KafkaNode>) -> Vec<Vec<KafkaNode>> {
    let of_others: HashSet<u32> = nodes.iter().filter(|node| !node.is_sole_voter()).filter_map(KafkaNode::id).collect();
    let (mut leaders, mut first_with): (Vec<usize>, _) = ((0..nodes.len()).collect(), HashMap::new());
    for (nth, node) in nodes.iter().enumerate() {
        // A file for a single node is often an alternative to the files of a larger cluster, and reuses one of its ids.
        if node.copies == Copies::Unknown && node.is_sole_voter() && node.id().is_some_and(|id| of_others.contains(&id))
        {
            continue;
        }
        let mut peers: Vec<String> = node.voters().into_iter().chain(node.zookeepers()).collect();
        if peers.is_empty() && node.copies != Copies::Unknown {
            // Containers whose peers cannot be read are not taken for clusters of one broker each.
            peers.push("?".to_owned());
        }
        for peer in peers {
            let address = peer.rsplit('@').next().unwrap_or_default();
            let key = match address.split_once(':') {
                Some((host, port)) if is_local(host) => format!("{}:{port}", node.machine),
                _ => address.to_owned(),
            };
            let other = *first_with.entry(key).or_insert(nth);
            let (one, other) = (leader(&mut leaders, nth), leader(&mut leaders, other));
            leaders[one.max(other)] = one.min(other);
        }
    }
    let mut groups: BTreeMap<usize, Vec<KafkaNode>> = BTreeMap::new();
    for (nth, node) in nodes.into_iter().enumerate() {
        groups.entry(leader(&mut leaders, nth)).or_default().push(node);
    }
    groups.into_values().collect()
}

/// The root in a union-find forest.
fn leader(leaders: &mut [usize], mut nth: usize) -> usize {
    while leaders[nth] != nth {
        leaders[nth] = leaders[leaders[nth]];
        nth = leaders[nth];
    }
    nth
}

/// The number of brokers. `None` if there may be more than the files show.
fn size(nodes: &[KafkaNode], hosts: &HashSet<String>) -> Option<u32> {
    if nodes.iter().any(|node| node.copies == Copies::Unknown) {
        // Files with the same id are variants of one node.
        let is_alone = |node: &KafkaNode| node.is_sole_voter() && !node.expects_other_brokers();
        let id = nodes.first()?.id();
        return nodes.iter().all(|node| is_alone(node) && node.id() == id).then_some(1);
    }
    let count = |has_role: fn(&KafkaNode) -> bool| {
        let mut with_role = nodes.iter().filter(|node| has_role(node));
        with_role.try_fold(0_u32, |sum, node| match node.copies {
            // An unknown number of replicas with a fixed id is one, because two nodes cannot have the same id.
            Copies::Stated(count) => Some(sum.saturating_add(count.or(node.id().map(|_| 1))?)),
            _ => Some(sum.saturating_add(1)),
        })
    };
    let controllers = count(KafkaNode::is_controller).map_or(usize::MAX, |count| count as usize);
    let is_here = |server: &String| {
        let host = host_of(server);
        is_local(host) || host.split('.').any(|label| hosts.contains(label))
    };
    let has_peers_elsewhere = |node: &KafkaNode| {
        if node.unknown_peers().is_some_and(|peers| peers.value.is_template()) {
            return true;
        }
        let zookeepers = node.zookeepers();
        if zookeepers.is_empty() {
            let lacks_voters = node.voters().len() > controllers && node.entry("process.roles").is_some();
            return lacks_voters || nodes.len() == 1 && !node.is_sole_voter() && node.expects_other_brokers();
        }
        // With an ensemble on other machines, each machine usually has a file with one broker.
        let has_ensemble = zookeepers.len() > 1 && node.copies == Copies::One;
        !zookeepers.iter().all(is_here) && (has_ensemble || node.expects_other_brokers())
    };
    let is_stated = |count: u32| count > 1 && nodes.len() == 1;
    count(KafkaNode::is_broker)
        .filter(|count| is_stated(*count) || *count > 0 && !nodes.iter().any(has_peers_elsewhere))
}

/// `kafka` for the brokers `kafka-1` and `kafka-2`.
fn common_stem(nodes: &[KafkaNode]) -> String {
    let names: Vec<&str> = nodes.iter().filter(|node| node.is_broker()).map(|node| &*node.name).collect();
    let [first, rest @ ..] = &names[..] else { return String::new() };
    let stem = rest.iter().fold(*first, |stem, name| {
        let same = stem.chars().zip(name.chars()).take_while(|(one, other)| one == other);
        &stem[..same.map(|(letter, _)| letter.len_utf8()).sum()]
    });
    if rest.is_empty() { stem } else { stem.trim_end_matches(|c: char| !c.is_alphabetic()) }.to_owned()
}

/// Merges nodes whose settings come from the same lines, such as those of an anchor, so that a missing setting is
/// reported once, at these lines. A merged node has no name.
fn distinct(nodes: Vec<KafkaNode>) -> Vec<KafkaNode> {
    let is_shared = |entry: &&Entry| {
        !IDENTITY.contains(&&*entry.key) && !["broker.rack", "jmx."].iter().any(|start| entry.key.starts_with(start))
    };
    let (mut kept, mut positions) = (Vec::<KafkaNode>::new(), HashMap::new());
    for node in nodes {
        let Config { entries, spelling, is_partial, .. } = &node.config;
        let shared: Vec<&Entry> = entries.iter().filter(is_shared).collect();
        let version = node.version.as_ref().map(|(version, _)| version);
        let Some(line) = shared.iter().find_map(|entry| entry.place()) else {
            kept.push(node);
            continue;
        };
        let signature = format!(
            "{:?}",
            (&shared, spelling.spell(MIN_ISR, ""), is_partial, version, node.is_broker(), node.is_controller())
        );
        match positions.entry(signature) {
            Slot::Occupied(first) => {
                let first: &mut KafkaNode = &mut kept[*first.get()];
                first.name.clear();
                // The place of a mounted file is shared already.
                if first.config.place != node.config.place {
                    first.config.place = line.clone();
                }
            }
            Slot::Vacant(slot) => {
                slot.insert(kept.len());
                kept.push(node);
            }
        }
    }
    kept
}
