//! The addresses of the other nodes of a cluster in one process.

use bellwether_env::net;
use bellwether_trace::NodeId;

use super::listeners::names;
use super::{Config, HostPort, Listener};

impl Config {
    /// The configuration of another of the `nodes` nodes in this process. Its client ports are one step higher for each
    /// id after this node's. As a controller, it listens on free ports.
    pub(crate) fn of_node(&self, id: NodeId, nodes: usize, controller: bool) -> Config {
        let of_controllers = names(self.text("controller.listener.names"));
        let for_clients = |listener: &&Listener| !of_controllers.contains(&listener.name);
        let step = self.port_step(self.listeners.iter().filter(for_clients), nodes);
        let higher = u16::try_from(id - self.node_id).unwrap_or(u16::MAX).saturating_mul(step);
        let moved = |listener: &Listener| {
            let port = if listener.address.port == 0 { 0 } else { listener.address.port.saturating_add(higher) };
            Listener { address: HostPort { port, ..listener.address.clone() }, ..listener.clone() }
        };
        let published = |published: &Listener| match self.listeners.iter().find(|l| l.name == published.name) {
            // If the nodes' ports are not consecutive, assume that they are not published as a range, and advertise the
            // node's direct address. Testcontainers publishes a single port, and the next ports may belong to other
            // containers.
            Some(own) if step > 1 && ![0, own.address.port].contains(&published.address.port) => {
                let direct = direct(moved(own));
                tracing::warn!(
                    "{} leads only to node {}: clients must be able to reach node {id} directly, at {}",
                    published.address,
                    self.node_id,
                    direct.address
                );
                direct
            }
            _ => moved(published),
        };
        let advertised = self.advertised.iter().filter(for_clients).map(published).collect();
        let mut listeners: Vec<_> = self.listeners.iter().filter(for_clients).map(moved).collect();
        for listener in self.listeners.iter().filter(|l| controller && !for_clients(l)) {
            listeners.push(Listener { address: HostPort { port: 0, ..listener.address.clone() }, ..listener.clone() });
        }
        Config { node_id: id, controller, voters: Vec::new(), listeners, advertised, ..self.clone() }
    }

    /// The smallest step between nodes at which no two listeners get the same port.
    fn port_step<'a>(&self, moving: impl Iterator<Item = &'a Listener>, nodes: usize) -> u16 {
        let mut gaps = Vec::new();
        for from in moving.map(|listener| &listener.address).filter(|address| address.port != 0) {
            let others = self.listeners.iter().map(|listener| &listener.address);
            let on_same_host = others.filter(|to| to.host == from.host || to.is_wildcard() || from.is_wildcard());
            gaps.extend(on_same_host.filter(|to| to.port > from.port).map(|to| to.port - from.port));
        }
        let meets = |step: u16| gaps.iter().any(|gap| gap % step == 0 && usize::from(gap / step) < nodes);
        (1..u16::MAX).find(|step| !meets(*step)).unwrap_or(1)
    }
}

/// Replaces a wildcard host with this machine's address. A host name would not do, because a container's name cannot be
/// resolved outside the container.
fn direct(mut listener: Listener) -> Listener {
    if listener.address.is_wildcard() {
        listener.address.host = net::host_address().unwrap_or_else(|_| "localhost".to_owned());
    }
    listener
}

#[cfg(test)]
mod tests {
    use super::super::listeners::text;
    use super::*;

    fn third(listeners: &str, advertised: &str) -> (String, String) {
        let mut config = Config::default();
        let lines = format!("listeners={listeners}\nadvertised.listeners={advertised}\ncontroller.listener.names=C");
        config.read_text(&lines).unwrap();
        let third = config.of_node(3, 3, true);
        (text(&third.listeners), text(&third.advertised))
    }

    #[test]
    fn ports_count_up_in_steps_that_keep_them_apart() {
        for (listeners, advertised, expected) in [
            ("A://:9092,C://:9095", "A://h:19092", ("A://:9094,C://:0", "A://h:19094")),
            ("A://a:9092,B://b:9093", "A://h:19092", ("A://a:9094,B://b:9095", "A://h:19094")),
            ("A://:9092,C://:9093", "A://h:9092,C://h:9093", ("A://:9096,C://:0", "A://h:9096")),
            (
                "A://a:9092,B://:9093,C://:9094",
                "A://h:32768,B://b:9093",
                ("A://a:9098,B://:9099,C://:0", "A://a:9098,B://b:9099"),
            ),
        ] {
            let (listeners, advertised) = third(listeners, advertised);
            assert_eq!((listeners.as_str(), advertised.as_str()), expected);
        }
    }
}
