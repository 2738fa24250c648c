//! The node's listeners and their advertised addresses: Kafka's `listeners` and related configurations.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::str::FromStr;

use bellwether_security::Protocol;
use bellwether_trace::NodeId;

use super::{Config, ConfigError, HostPort};

/// Configurations that are read by name here, without a field.
pub(super) const CONFIGS: &[&str] =
    &["controller.listener.names", "inter.broker.listener.name", PROTOCOLS, INTER_BROKER];
pub(super) const PROTOCOLS: &str = "listener.security.protocol.map";

const INTER_BROKER: &str = "security.inter.broker.protocol";

/// The default name of a listener.
const PLAINTEXT: &str = "PLAINTEXT";
/// The name of a controller's listener that is not configured.
const CONTROLLER: &str = "CONTROLLER";

/// A listener's name with the address that it binds or advertises. An empty host stands for all interfaces.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Listener {
    /// Its name, in upper case.
    pub name: String,
    /// The address.
    pub address: HostPort,
}

impl Listener {
    /// A client listener with the default name.
    pub fn plaintext(address: HostPort) -> Listener {
        Listener { name: PLAINTEXT.to_owned(), address }
    }
}

impl HostPort {
    /// Whether the host stands for all interfaces.
    pub(crate) fn is_wildcard(&self) -> bool {
        ["", "0.0.0.0", "::"].contains(&self.host.as_str())
    }
}

impl fmt::Display for Listener {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}://{}", self.name, self.address)
    }
}

impl FromStr for Listener {
    type Err = String;

    fn from_str(s: &str) -> Result<Listener, String> {
        let (name, address) = s.split_once("://").ok_or_else(|| format!("'{s}' is not NAME://HOST:PORT"))?;
        Ok(Listener { name: name.to_ascii_uppercase(), address: address.parse()? })
    }
}

/// Parses `NAME://HOST:PORT,…` with unique names.
pub(super) fn parse(v: &str) -> Result<Vec<Listener>, String> {
    let items = v.split(',').map(str::trim).filter(|item| !item.is_empty());
    let listeners = items.map(str::parse).collect::<Result<Vec<Listener>, _>>()?;
    if listeners.is_empty() {
        return Err("no listener is given".into());
    }
    let mut names = BTreeSet::new();
    match listeners.iter().find(|l| !names.insert(&l.name)) {
        Some(twice) => Err(format!("listener {} is listed twice", twice.name)),
        None => Ok(listeners),
    }
}

pub(super) fn text(listeners: &[Listener]) -> String {
    listeners.iter().map(Listener::to_string).collect::<Vec<_>>().join(",")
}

/// The node's listeners, derived from all related configurations.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Listeners {
    /// For clients and other brokers, each with its advertised address, if any.
    pub(crate) broker: Vec<(Listener, Option<HostPort>)>,
    /// For nodes that connect to the controller.
    pub(crate) controller: Vec<Listener>,
    /// Name of the listener for traffic between brokers.
    pub(crate) inter_broker: String,
}

impl Config {
    /// Makes this the only address for clients. The controller's listener stays.
    pub fn listen_on(&mut self, address: HostPort) {
        let of_controllers = names(self.text("controller.listener.names"));
        self.listeners.retain(|l| of_controllers.contains(&l.name));
        self.listeners.push(Listener::plaintext(address));
    }

    /// The ids of `nodes` nodes in one process, starting with this one.
    pub fn node_ids(&self, nodes: usize) -> Result<impl Iterator<Item = NodeId> + use<>, ConfigError> {
        let first = self.node_id;
        let end = NodeId::try_from(nodes).ok().and_then(|nodes| first.checked_add(nodes));
        end.map(|end| first..end).ok_or_else(|| ConfigError(format!("node.id: no {nodes} ids follow {first}")))
    }

    /// The name of the listener at which other nodes reach controllers, if one is configured.
    pub(crate) fn controller_listener(&self) -> Option<String> {
        let first = self.text("controller.listener.names").split(',').map(str::trim).find(|name| !name.is_empty());
        first.map(str::to_ascii_uppercase)
    }

    /// The name of the listener for traffic between brokers.
    pub(crate) fn inter_broker(&self) -> String {
        match self.text("inter.broker.listener.name") {
            "" => self.text(INTER_BROKER).to_owned(),
            name => name.to_ascii_uppercase(),
        }
    }

    /// The security protocol of a listener. [`Config::check`] has made sure that it has one.
    pub fn protocol_of(&self, listener: &str) -> Protocol {
        let mut entries = self.list(PROTOCOLS).filter_map(|entry| entry.split_once(':'));
        let found = entries.find(|(name, _)| name.trim().eq_ignore_ascii_case(listener));
        found.and_then(|(_, protocol)| protocol.trim().parse().ok()).unwrap_or_default()
    }

    /// Derives the listeners by Kafka's rules (`AbstractKafkaConfig`, `KafkaConfig.validateValues`).
    pub(crate) fn listeners(&self) -> Result<Listeners, ConfigError> {
        let fail = |why: String| Err(ConfigError(why));
        let of_controllers = names(self.text("controller.listener.names"));
        self.check_protocols(&of_controllers)?;
        let (broker, controller) = self.by_role(&of_controllers)?;
        if let Some(unknown) = self.advertised.iter().find(|a| self.listeners.iter().all(|l| l.name != a.name)) {
            return fail(format!("advertised.listeners: there is no listener {}", unknown.name));
        }
        if let Some(nowhere) = self.advertised.iter().find(|a| ["0.0.0.0", "::"].contains(&a.address.host.as_str())) {
            return fail(format!("advertised.listeners: clients cannot connect to {}", nowhere.address));
        }
        // If advertised.listeners is set, listeners that it omits are private.
        let advertised = if self.advertised.is_empty() { &self.listeners } else { &self.advertised };
        let told = |l: &Listener| advertised.iter().find(|a| a.name == l.name).map(|a| a.address.clone());
        let broker: Vec<_> = broker.into_iter().map(|l| (l.clone(), told(&l))).collect();
        let inter_broker = self.inter_broker();
        if self.broker && !broker.iter().any(|(l, told)| l.name == inter_broker && told.is_some()) {
            let why = format!("there is no advertised listener {inter_broker}");
            return fail(format!("inter.broker.listener.name: {why}"));
        }
        Ok(Listeners { broker, controller, inter_broker })
    }

    /// An extra listener for a controller-only node that listens at the address for clients, but not at its own port in
    /// controller.quorum.voters. `None` if the configuration names its listeners explicitly.
    pub(crate) fn missing_voter_listener(&self) -> Option<Listener> {
        let own = self.voters.iter().find(|voter| voter.id == self.node_id && voter.address.port != 0)?;
        let is_named = ["listeners", "controller.listener.names"].iter().any(|name| self.given.contains_key(name));
        let listens = self.listeners.iter().any(|listener| listener.address.port == own.address.port);
        (!self.broker && !is_named && !listens)
            .then(|| Listener { name: CONTROLLER.to_owned(), address: own.address.clone() })
    }

    /// The broker's and the controller's listeners. Unlike in Kafka, a controller without a configured listener gets
    /// one: at its address in controller.quorum.voters, or on a free port of the loopback interface.
    fn by_role(&self, of_controllers: &BTreeSet<String>) -> Result<(Vec<Listener>, Vec<Listener>), ConfigError> {
        let fail = |why: String| Err(ConfigError(why));
        let (mut controller, broker): (Vec<_>, Vec<_>) =
            self.listeners.iter().cloned().partition(|l| match of_controllers.is_empty() {
                true => !self.broker,
                false => of_controllers.contains(&l.name),
            });
        if !self.controller && !controller.is_empty() {
            let theirs = text(&controller);
            return fail(format!("controller.listener.names: {theirs} is for controllers, but this node is not one"));
        }
        if !self.broker && !broker.is_empty() {
            let theirs = text(&broker);
            return fail(format!("controller.listener.names: {theirs} is for brokers, but this node is not one"));
        }
        if self.broker && broker.is_empty() {
            return fail("listeners: a broker needs a listener besides the controller's".into());
        }
        if self.controller && controller.is_empty() {
            if !of_controllers.is_empty() {
                return fail("controller.listener.names: none of these names is in listeners".into());
            }
            let own = self.voters.iter().find(|voter| voter.id == self.node_id).map(|voter| voter.address.clone());
            let address = own.unwrap_or_else(|| HostPort { host: "127.0.0.1".into(), port: 0 });
            if let Some(taken) = broker.iter().find(|l| l.address.port == address.port && address.port != 0) {
                let why = format!("clients connect to {}, so the controller needs another port", taken.address);
                return fail(format!("controller.quorum.voters: {why}"));
            }
            controller.push(Listener { name: CONTROLLER.to_owned(), address });
        }
        Ok((broker, controller))
    }

    /// Checks that every listener has a security protocol. Without a map, a controller's listener has PLAINTEXT.
    fn check_protocols(&self, of_controllers: &BTreeSet<String>) -> Result<(), ConfigError> {
        let map = self.text(PROTOCOLS);
        let mut protocols = BTreeMap::new();
        for entry in map.split(',').map(str::trim).filter(|entry| !entry.is_empty()) {
            let Some((name, protocol)) = entry.split_once(':') else {
                return Err(ConfigError(format!("{PROTOCOLS}: '{entry}' is not NAME:PROTOCOL")));
            };
            if protocols
                .insert(name.trim().to_ascii_uppercase(), protocol.trim())
                .is_some_and(|other| !other.eq_ignore_ascii_case(protocol.trim()))
            {
                return Err(ConfigError(format!("{PROTOCOLS}: listener {} has two protocols", name.trim())));
            }
        }
        for Listener { name, .. } in &self.listeners {
            let by_default = !self.given.contains_key(PROTOCOLS) && of_controllers.contains(name);
            match protocols.get(name).map(|protocol| protocol.parse::<Protocol>()) {
                Some(Ok(_)) => {}
                None if by_default => {}
                Some(Err(why)) => return Err(ConfigError(format!("{PROTOCOLS}: listener {name}: {why}"))),
                None => return Err(ConfigError(format!("{PROTOCOLS}: listener {name} is missing"))),
            }
        }
        Ok(())
    }
}

/// Listener names, in upper case.
pub(super) fn names(list: &str) -> BTreeSet<String> {
    list.split(',').map(|name| name.trim().to_ascii_uppercase()).filter(|name| !name.is_empty()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(lines: &str) -> Result<Listeners, String> {
        let mut config = Config::default();
        config.read_text(lines).and_then(|()| config.listeners()).map_err(|e| e.to_string())
    }

    fn plain(listeners: &[(Listener, Option<HostPort>)]) -> Vec<(String, Option<String>)> {
        listeners.iter().map(|(l, a)| (l.to_string(), a.as_ref().map(HostPort::to_string))).collect()
    }

    fn both(listener: &str, advertised: &str) -> (String, Option<String>) {
        (listener.to_owned(), Some(advertised.to_owned()))
    }

    #[test]
    fn the_default_is_one_listener_for_clients_and_one_for_the_controller() {
        let found = of("").unwrap();
        assert_eq!(plain(&found.broker), [both("PLAINTEXT://127.0.0.1:9092", "127.0.0.1:9092")]);
        assert_eq!(text(&found.controller), "CONTROLLER://127.0.0.1:0");
        let voter = of("controller.quorum.voters=1@h:9093").unwrap();
        assert_eq!(text(&voter.controller), "CONTROLLER://h:9093");
        let third = Config::default().of_node(3, 3, false).listeners().unwrap();
        assert_eq!(plain(&third.broker), [both("PLAINTEXT://127.0.0.1:9094", "127.0.0.1:9094")]);
        assert_eq!(third.controller, []);
    }

    #[test]
    fn typical_kafka_configurations_are_supported() {
        // The server.properties included with Kafka 4.
        let sample = of("process.roles=broker,controller\nnode.id=1\nlisteners=PLAINTEXT://:9092,CONTROLLER://:9093\n\
             inter.broker.listener.name=PLAINTEXT\ncontroller.listener.names=CONTROLLER\n\
             advertised.listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093\n\
             listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL")
        .unwrap();
        assert_eq!(plain(&sample.broker), [both("PLAINTEXT://:9092", "localhost:9092")]);
        assert_eq!(text(&sample.controller), "CONTROLLER://:9093");
        let mut elsewhere = Config::default();
        elsewhere
            .read_text("listeners=PLAINTEXT://:9092,CONTROLLER://:9093\ncontroller.listener.names=CONTROLLER")
            .unwrap();
        elsewhere.listen_on("h:7".parse().unwrap());
        let elsewhere = elsewhere.listeners().unwrap();
        assert_eq!(plain(&elsewhere.broker), [both("PLAINTEXT://h:7", "h:7")]);
        assert_eq!(text(&elsewhere.controller), "CONTROLLER://:9093");
        // The usual setup for Docker: one listener for inside, one for outside.
        let docker = of("listeners=PLAINTEXT://:29092,PLAINTEXT_HOST://:9092,CONTROLLER://:9093\ncontroller.listener.names=CONTROLLER\n\
             advertised.listeners=PLAINTEXT://broker:29092,PLAINTEXT_HOST://localhost:9092\n\
             listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT")
        .unwrap();
        let expected = [both("PLAINTEXT://:29092", "broker:29092"), both("PLAINTEXT_HOST://:9092", "localhost:9092")];
        assert_eq!(plain(&docker.broker), expected);
        assert_eq!(docker.inter_broker, "PLAINTEXT");
        let controller =
            of("process.roles=controller\nlisteners=CONTROLLER://:9093\ncontroller.listener.names=CONTROLLER").unwrap();
        assert_eq!((controller.broker.len(), controller.controller.len()), (0, 1));
    }

    #[test]
    fn each_inconsistency_has_a_clear_message() {
        for (lines, why) in [
            (
                "listeners=A://:1\nlistener.security.protocol.map=A:TLS",
                "listener.security.protocol.map: listener A: \"TLS\" is not PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL",
            ),
            ("listeners=A://:1", "listener.security.protocol.map: listener A is missing"),
            ("listeners=A://:1,a://:2", "line 1: listeners: listener A is listed twice"),
            ("listeners=h:1", "line 1: listeners: 'h:1' is not NAME://HOST:PORT"),
            ("advertised.listeners=B://h:1", "advertised.listeners: there is no listener B"),
            ("advertised.listeners=PLAINTEXT://0.0.0.0:1", "advertised.listeners: clients cannot connect to 0.0.0.0:1"),
            (
                "listeners=A://:1\nlistener.security.protocol.map=A:PLAINTEXT",
                "inter.broker.listener.name: there is no advertised listener PLAINTEXT",
            ),
            ("controller.listener.names=C", "controller.listener.names: none of these names is in listeners"),
            ("controller.listener.names=PLAINTEXT", "listeners: a broker needs a listener besides the controller's"),
            (
                "controller.quorum.voters=1@127.0.0.1:9092",
                "controller.quorum.voters: clients connect to 127.0.0.1:9092, so the controller needs another port",
            ),
            (
                "process.roles=broker\nlisteners=PLAINTEXT://:1,C://:2\ncontroller.listener.names=C",
                "controller.listener.names: C://:2 is for controllers, but this node is not one",
            ),
        ] {
            assert_eq!(of(lines).unwrap_err(), why, "{lines}");
        }
    }
}
