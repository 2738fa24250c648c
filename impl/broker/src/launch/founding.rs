//! Forms one quorum out of controllers that know each other only from `controller.quorum.bootstrap.servers`.
//!
//! In Kafka, `kafka-storage.sh format` determines which controller founds the cluster. We have no such step, so each
//! new controller decides before it opens its listener. It joins as soon as another controller listens, and it founds
//! the cluster if none has done so by its turn. Turns follow the sorted addresses, so all controllers agree on them.
//!
//! A controller that listens has already founded or joined a cluster, so there is always a cluster to join.

use std::net::IpAddr;
use std::path::PathBuf;
use std::time::Duration;

use bellwether_env::fs;
use bellwether_env::net::{self, TcpStream};
use bellwether_env::task::JoinSet;
use bellwether_env::time::{sleep, timeout};
use tokio::io::AsyncReadExt as _;

use super::image::INITIAL_CONTROLLERS;
use crate::config::{Config, HostPort, Listener};

const AUTO_JOIN: &str = "controller.quorum.auto.join.enable";
/// How long a controller waits for each controller whose turn comes earlier.
const TURN: Duration = Duration::from_secs(5);
/// The timeout for a connection, including the name lookup.
const CONNECT: Duration = Duration::from_secs(1);
/// The pause between attempts.
const PAUSE: Duration = Duration::from_millis(100);

/// Drops a quorum that consists only of this node, which is what Testcontainers configures. `--nodes` chooses the
/// voters itself.
pub(super) fn forget_sole_voter(config: &mut Config) {
    if matches!(config.voters.as_slice(), [voter] if voter.id == config.node_id) {
        config.voters.clear();
        config.given.remove("controller.quorum.voters");
    }
    if config.given.remove(INITIAL_CONTROLLERS).is_some() || config.bootstrap_servers.len() > 1 {
        tracing::warn!("--nodes runs a cluster of its own, without the controllers that the configuration names");
    }
    config.bootstrap_servers.clear();
    config.given.remove("controller.quorum.bootstrap.servers");
}

/// Whether this node belongs to a dynamic quorum with other controllers.
pub(super) fn names_other_controllers(config: &Config, from_env: bool) -> bool {
    Peers::of(config, from_env).is_some()
}

/// Decides whether a new controller founds a cluster or joins one.
pub(super) async fn decide(config: &mut Config, from_env: bool) {
    let dirs = [config.log_dir.clone(), config.given.get("metadata.log.dir").map(PathBuf::from)];
    let is_formatted = dirs.into_iter().flatten().any(|dir| fs::metadata(dir.join("meta.properties")).is_ok());
    let only_joins = config.given.get(AUTO_JOIN).is_some_and(|joins| joins == "true");
    // A container image has no step that formats the founder, so in a container all controllers may be configured to
    // join.
    if is_formatted || config.given.contains_key(INITIAL_CONTROLLERS) || (only_joins && !from_env) {
        return;
    }
    let Some(peers) = Peers::of(config, from_env).filter(|peers| !only_joins || peers.wait.is_zero()) else {
        if !only_joins && matches!(config.bootstrap_servers.as_slice(), [one] if is_peer(config, one)) {
            tracing::warn!("this controller is not formatted, so it is a cluster of its own: set {AUTO_JOIN} to join");
        }
        return;
    };
    let joins = peers.wait_for_one().await;
    if !joins && !peers.wait.is_zero() {
        let others = peers.others.iter().map(HostPort::to_string).collect::<Vec<_>>().join(", ");
        tracing::warn!("no controller listens at {others}, so this one founds a cluster; only nodes that name it join");
    }
    config.given.insert(AUTO_JOIN, joins.to_string());
}

/// The other controllers among the bootstrap servers.
struct Peers {
    others: Vec<HostPort>,
    /// The time until this node's turn.
    wait: Duration,
}

impl Peers {
    /// Finds the peers and this node's turn. Outside a container, a node has peers only if it is listed itself: Kafka's
    /// sample file names a port of localhost, and a test that moves its listeners must not join whatever runs there.
    fn of(config: &Config, from_env: bool) -> Option<Peers> {
        let mut all = config.bootstrap_servers.clone();
        // The same order on every node.
        all.sort_by_key(|address| (address.host.to_ascii_lowercase(), address.port));
        all.dedup();
        let are_peers: Vec<_> = all.iter().map(|address| is_peer(config, address)).collect();
        let wait = match are_peers.iter().position(|is_peer| !is_peer) {
            Some(place) => TURN * u32::try_from(place).ok()?,
            // An unlisted node's turn comes after those of all listed nodes. Adding the node id gives different turns
            // to nodes that each list the others but not themselves.
            None if from_env => TURN * u32::try_from(all.len()).ok()? + CONNECT * (config.node_id.unsigned_abs() % 10),
            None => return None,
        };
        let others: Vec<_> = all.into_iter().zip(are_peers).filter_map(|(at, is_peer)| is_peer.then_some(at)).collect();
        (!others.is_empty()).then_some(Peers { others, wait })
    }

    /// Whether a peer listens before this node's turn.
    async fn wait_for_one(&self) -> bool {
        let again = async {
            while !self.any_listens().await {
                sleep(PAUSE).await;
            }
        };
        timeout(self.wait, again).await.is_ok() || self.any_listens().await
    }

    async fn any_listens(&self) -> bool {
        let mut attempts = JoinSet::new();
        self.others.iter().for_each(|address| attempts.spawn(listens(address.clone())));
        while let Some(outcome) = attempts.join_next().await {
            if outcome.unwrap_or(false) {
                return true;
            }
        }
        false
    }
}

async fn listens(HostPort { host, port }: HostPort) -> bool {
    let Ok(Ok(stream)) = timeout(CONNECT, TcpStream::connect((host.as_str(), port))).await else { return false };
    let (mut read, _write) = stream.into_split();
    // A container engine accepts connections to a published port, and closes them if nothing listens behind it.
    timeout(PAUSE, read.read(&mut [0])).await.is_err()
}

/// Whether this node is a controller of a dynamic quorum, and the address is not its own.
fn is_peer(config: &Config, address: &HostPort) -> bool {
    let names = config.given.get("controller.listener.names");
    let of_controller = |listener: &&Listener| match names {
        Some(names) => names.split(',').any(|name| name.trim().eq_ignore_ascii_case(&listener.name)),
        None => !config.broker,
    };
    let own: Vec<_> = config.listeners.iter().filter(of_controller).map(|listener| &listener.address).collect();
    let is_advertised = config.advertised.iter().filter(of_controller).any(|listener| listener.address == *address);
    config.controller
        && config.voters.is_empty()
        && !own.is_empty()
        && !is_advertised
        && !own.iter().any(|own| *own == address || (own.port == address.port && leads_to(address, own)))
}

/// Whether a connection to the address arrives at this listener of this machine.
fn leads_to(address: &HostPort, listener: &HostPort) -> bool {
    let resolve = |at: &HostPort| net::lookup_host_blocking(&at.host).into_iter().flatten();
    let is_wildcard = ["", "0.0.0.0", "::"].contains(&listener.host.as_str());
    let arrives = |found: IpAddr| match is_wildcard {
        true => net::is_local(found),
        false => resolve(listener).any(|own| own == found),
    };
    resolve(address).any(arrives)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The number of other controllers, and the seconds until the turn of node 2.
    fn peers(listener: &str, servers: &str, from_env: bool) -> Option<(usize, u64)> {
        let mut config = Config::default();
        let lines = format!("listeners=C://{listener}\ncontroller.quorum.bootstrap.servers={servers}");
        config.read_text(&format!("node.id=2\nprocess.roles=controller\n{lines}")).unwrap();
        Peers::of(&config, from_env).map(|peers| (peers.others.len(), peers.wait.as_secs()))
    }

    #[test]
    fn turns_follow_the_order_of_the_addresses() {
        let servers = "127.0.0.1:3,127.0.0.1:1,127.0.0.1:2";
        assert_eq!([":1", "localhost:3"].map(|own| peers(own, servers, false)), [Some((2, 0)), Some((2, 10))]);
        assert_eq!(peers("127.0.0.2:1", "127.0.0.1:1,127.0.0.2:1", true), Some((1, 5)));
        assert_eq!(peers(":1", "localhost:1", true), None, "it is alone");
        assert_eq!([true, false].map(|from_env| peers(":2", "localhost:1", from_env)), [Some((1, 7)), None]);
    }
}
