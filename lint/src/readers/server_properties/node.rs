//! A broker or a controller, and what its settings say about its roles, its addresses and its peers.

use crate::found::{Config, Found, Unread};
use crate::server::{self, KAFKA, MIN_ISR, OFFSETS_REPLICAS, REPLICAS, TRANSACTIONS_REPLICAS};
use crate::settings::{Entry, Origin, printable};
use crate::source::Place;
use crate::version::Version;

/// How many processes run with the same settings.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::readers) enum Copies {
    /// The settings stand by themselves, and any number of brokers may use them.
    Unknown,
    /// One container, because nothing asks for more.
    One,
    /// A number of replicas. `None` if it cannot be resolved, or depends on the number of machines.
    Stated(Option<u32>),
}

pub(in crate::readers) struct KafkaNode {
    /// The name of its file, service or workload.
    pub(in crate::readers) name: String,
    pub(in crate::readers) config: Config,
    pub(in crate::readers) copies: Copies,
    /// The names by which other containers reach it.
    pub(in crate::readers) hosts: Vec<String>,
    /// Nodes with the same machine mean the same thing by `localhost`.
    pub(in crate::readers) machine: String,
    pub(in crate::readers) version: Option<(Version, Place)>,
    /// Reported only if the cluster may have several brokers.
    pub(in crate::readers) unread: Vec<Unread>,
    /// False if the user did not ask about its file.
    pub(in crate::readers) is_reported: bool,
}

impl KafkaNode {
    pub(in crate::readers) fn new(name: &str, config: Config) -> KafkaNode {
        let (name, hosts, machine, unread) = (name.to_owned(), Vec::new(), String::new(), Vec::new());
        KafkaNode { name, config, copies: Copies::Unknown, hosts, machine, version: None, unread, is_reported: true }
    }

    /// Records that more settings come from a source that cannot be read.
    pub(in crate::readers) fn lacks(&mut self, unread: Unread) {
        self.config.is_partial = true;
        self.unread.push(unread);
    }

    /// Removes keys such as `min.in.sync.replicas`. Kafka knows each setting under one spelling only.
    pub(super) fn drop_misspelt(&mut self, found: &mut Found) {
        self.config.entries.retain(|entry| {
            let name = server::NAMES.iter().find(|name| entry.key != **name && entry.is(name));
            let Some((name, place)) = name.zip(entry.place()) else { return true };
            let (written, _) = self.config.spelling.spell(name, "");
            let why = format!("{} has no effect. Do you mean {written}?", printable(entry.written_key()));
            found.ignored.push((place.clone(), why));
            false
        });
    }

    pub(super) fn entry(&self, key: &str) -> Option<&Entry> {
        self.config.entries.iter().rfind(|entry| entry.key == key)
    }

    fn list(&self, key: &str) -> Vec<String> {
        let value = self.entry(key).map(Entry::word).unwrap_or_default();
        value.split(',').map(str::trim).filter(|item| !item.is_empty()).map(str::to_owned).collect()
    }

    pub(super) fn id(&self) -> Option<u32> {
        self.entry("node.id").or(self.entry("broker.id"))?.word().parse().ok()
    }

    /// Roles that cannot be resolved count as both.
    pub(super) fn is_broker(&self) -> bool {
        self.list("process.roles") != ["controller"]
    }

    pub(super) fn is_controller(&self) -> bool {
        self.list("process.roles").iter().any(|role| role != "broker")
    }

    /// The controllers, as `ID@HOST:PORT` or `HOST:PORT`.
    pub(super) fn voters(&self) -> Vec<String> {
        let voters = self.list("controller.quorum.voters");
        if voters.is_empty() { self.list("controller.quorum.bootstrap.servers") } else { voters }
    }

    /// The servers of its ZooKeeper, each as `HOST:PORT/CHROOT`.
    pub(super) fn zookeepers(&self) -> Vec<String> {
        let value = self.entry(server::ZOOKEEPER).map(Entry::word).unwrap_or_default();
        let (servers, chroot) = value.split_once('/').unwrap_or((&value, ""));
        let chroot: String = chroot.chars().take(255).collect();
        let whole = |server: &str| format!("{server}{}/{chroot}", if server.contains(':') { "" } else { ":2181" });
        servers.split(',').map(str::trim).filter(|server| !server.is_empty()).map(whole).collect()
    }

    /// Whether it has both roles, and is the only member of its quorum.
    pub(super) fn is_sole_voter(&self) -> bool {
        let voters = self.voters();
        let [voter] = &voters[..] else { return false };
        let is_itself = match voter.split_once('@') {
            Some((id, _)) => self.id().is_some_and(|own| id.parse() == Ok(own)),
            None => {
                let (own, host) = (self.listeners(), host_of(voter));
                let has_host = is_local(host) || own.iter().chain(&self.hosts).any(|own| host_of(own) == host);
                has_host && own.iter().any(|own| own.rsplit(':').next() == voter.rsplit(':').next())
            }
        };
        is_itself && self.is_broker() && self.is_controller()
    }

    /// A container's list of controllers or ZooKeeper servers, if it is unresolved: it begins with `start`, such as
    /// `$`, and does not end in a port.
    pub(super) fn peers_from(&self, start: &str) -> Option<&Entry> {
        let keys = ["controller.quorum.voters", "controller.quorum.bootstrap.servers", server::ZOOKEEPER];
        let mut lists = keys.into_iter().filter_map(|key| self.entry(key));
        lists.find(|list| {
            self.copies == Copies::One && list.word().starts_with(start) && !list.value.ends_with(char::is_numeric)
        })
    }

    /// Makes the defaults that apply to it name the node, so that the findings for several brokers differ.
    pub(super) fn name_in_defaults(&mut self) {
        let lacking = [REPLICAS, MIN_ISR].into_iter().filter(|key| self.entry(key).is_none());
        let of_kafka: Vec<Entry> = lacking.map(|key| Entry::default_of(KAFKA, key, "1")).collect();
        self.config.entries.extend(of_kafka);
        for entry in &mut self.config.entries {
            if let Origin::Default(owner) = &mut entry.origin {
                *owner += &format!("; {} does not set it", printable(&self.name));
            }
        }
    }

    /// Whether it asks for more replicas than one broker can hold.
    pub(super) fn expects_other_brokers(&self) -> bool {
        let factors = [REPLICAS, OFFSETS_REPLICAS, TRANSACTIONS_REPLICAS].map(|key| self.entry(key));
        factors.iter().flatten().any(|entry| entry.word().parse().is_ok_and(|factor: u32| factor > 1))
    }

    /// `HOST:PORT` for each listener, whether bound or advertised.
    fn listeners(&self) -> Vec<String> {
        let all = ["advertised.listeners", "listeners"].into_iter().flat_map(|key| self.list(key));
        all.filter_map(|listener| Some(listener.split_once("://")?.1.to_owned())).collect()
    }

    /// The names by which clients refer to it.
    pub(super) fn addresses(&self) -> Vec<String> {
        let mut advertised = self.list("advertised.listeners");
        if advertised.is_empty() {
            advertised = self.list("listeners");
        }
        if advertised.is_empty() {
            let host = self.entry("advertised.host.name").map(Entry::word).unwrap_or_default();
            advertised.push(format!("{host}:9092"));
        }
        let mut all = self.hosts.clone();
        for address in advertised.iter().filter_map(|listener| listener.rsplit("://").next()) {
            match address.rsplit_once(':') {
                Some((host, port)) if is_local(host) => {
                    all.extend(["localhost", "127.0.0.1"].map(|host| format!("{host}:{port}")));
                }
                _ => all.extend([address, host_of(address)].map(str::to_owned)),
            }
        }
        all
    }
}

pub(in crate::readers) fn host_of(address: &str) -> &str {
    address.rsplit_once(':').map_or(address, |(host, _)| host)
}

/// Whether a host name stands for the machine that uses it.
pub(super) fn is_local(host: &str) -> bool {
    ["", "localhost", "127.0.0.1", "0.0.0.0", "[::1]", "[::]"].contains(&host)
}
