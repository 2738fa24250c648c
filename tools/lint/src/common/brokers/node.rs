//! A broker or a controller, and what its settings say about its roles, its addresses and its peers.

use crate::found::{Config, Found};
use crate::place::{Place, Unread, printable};
use crate::server::{self, KAFKA, MIN_ISR, OFFSETS_REPLICAS, REPLICAS, TRANSACTIONS_REPLICAS};
use crate::settings::{Entry, Origin};
use crate::values::starts_unknown;
use crate::version::Version;

/// How many processes run with the same settings.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Copies {
    /// The settings stand by themselves, and any number of brokers may use them.
    Unknown,
    /// One container, because nothing asks for more.
    One,
    /// A number of replicas. `None` if it cannot be resolved, or depends on the number of machines.
    Stated(Option<u32>),
}

pub(crate) struct KafkaNode {
    /// The name of its file, service or workload.
    pub(crate) name: String,
    pub(crate) config: Config,
    pub(crate) copies: Copies,
    /// The names by which other containers reach it.
    pub(crate) hosts: Vec<String>,
    /// Nodes with the same machine mean the same thing by `localhost`.
    pub(crate) machine: String,
    pub(crate) version: Option<(Version, Place)>,
    /// Reported only if the cluster may have several brokers.
    pub(crate) unread: Vec<Unread>,
    /// False if the user did not ask about its file.
    pub(crate) is_reported: bool,
}

impl KafkaNode {
    pub(crate) fn new(name: &str, config: Config) -> KafkaNode {
        let (name, hosts, machine, unread) = (name.to_owned(), Vec::new(), String::new(), Vec::new());
        KafkaNode { name, config, copies: Copies::Unknown, hosts, machine, version: None, unread, is_reported: true }
    }

    /// Records that more settings come from a source that cannot be read.
    pub(crate) fn lacks(&mut self, unread: Unread) {
        self.config.is_partial = true;
        self.unread.push(unread);
    }

    /// Removes keys such as `min.in.sync.replicas`. Kafka knows each setting under one spelling only.
    pub(crate) fn drop_misspelt(&mut self, found: &mut Found) {
        self.config.entries.retain(|entry| {
            let name = server::NAMES.iter().find(|name| entry.key != **name && entry.is(name));
            let Some((name, place)) = name.zip(entry.place()) else { return true };
            let (written, _) = self.config.spelling.spell(name, "");
            let why = format!("{} has no effect. Do you mean {written}?", printable(entry.written_key()));
            found.ignored.push((place.clone(), why));
            false
        });
    }

    pub(crate) fn entry(&self, key: &str) -> Option<&Entry> {
        self.config.entries.iter().rfind(|entry| entry.key == key)
    }

    fn list(&self, key: &str) -> Vec<String> {
        let value = self.entry(key).map(Entry::word).unwrap_or_default();
        value.split(',').map(str::trim).filter(|item| !item.is_empty()).map(str::to_owned).collect()
    }

    pub(crate) fn id(&self) -> Option<u32> {
        self.entry("node.id").or(self.entry("broker.id"))?.word().parse().ok()
    }

    /// Roles that cannot be resolved count as both.
    pub(crate) fn is_broker(&self) -> bool {
        self.list("process.roles") != ["controller"]
    }

    pub(crate) fn is_controller(&self) -> bool {
        self.list("process.roles").iter().any(|role| role != "broker")
    }

    /// The controllers, as `ID@HOST:PORT` or `HOST:PORT`.
    pub(crate) fn voters(&self) -> Vec<String> {
        let voters = self.list("controller.quorum.voters");
        if voters.is_empty() { self.list("controller.quorum.bootstrap.servers") } else { voters }
    }

    /// The servers of its ZooKeeper, each as `HOST:PORT/CHROOT`.
    pub(crate) fn zookeepers(&self) -> Vec<String> {
        let value = self.entry(server::ZOOKEEPER).map(Entry::word).unwrap_or_default();
        let (servers, chroot) = value.split_once('/').unwrap_or((&value, ""));
        let chroot: String = chroot.chars().take(255).collect();
        let whole = |server: &str| format!("{server}{}/{chroot}", if server.contains(':') { "" } else { ":2181" });
        servers.split(',').map(str::trim).filter(|server| !server.is_empty()).map(whole).collect()
    }

    /// Whether it has both roles, and is the only member of its quorum.
    pub(crate) fn is_sole_voter(&self) -> bool {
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

    /// A container's list of controllers or ZooKeeper servers, if its start is unknown and it does not end in a port.
    pub(crate) fn unknown_peers(&self) -> Option<&Entry> {
        let keys = ["controller.quorum.voters", "controller.quorum.bootstrap.servers", server::ZOOKEEPER];
        let mut lists = keys.into_iter().filter_map(|key| self.entry(key));
        lists.find(|list| {
            self.copies == Copies::One && starts_unknown(&list.word()) && !list.value.ends_with(char::is_numeric)
        })
    }

    /// Makes the defaults that apply to it name the node, so that the findings for several brokers differ.
    pub(crate) fn name_in_defaults(&mut self) {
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
    pub(crate) fn expects_other_brokers(&self) -> bool {
        let factors = [REPLICAS, OFFSETS_REPLICAS, TRANSACTIONS_REPLICAS].map(|key| self.entry(key));
        factors.iter().flatten().any(|entry| entry.word().parse().is_ok_and(|factor: u32| factor > 1))
    }

    /// `HOST:PORT` for each listener, whether bound or advertised.
    fn listeners(&self) -> Vec<String> {
        let all = ["advertised.listeners", "listeners"].into_iter().flat_map(|key| self.list(key));
        all.filter_map(|listener| Some(listener.split_once("://")?.1.to_owned())).collect()
    }

    /// The names by which clients refer to it.
    pub(crate) fn addresses(&self) -> Vec<String> {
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

pub(crate) fn host_of(address: &str) -> &str {
    address.rsplit_once(':').map_or(address, |(host, _)| host)
}

/// Whether a host name stands for the machine that uses it.
pub(crate) fn is_local(host: &str) -> bool {
    ["", "localhost", "127.0.0.1", "0.0.0.0", "[::1]", "[::]"].contains(&host)
}
