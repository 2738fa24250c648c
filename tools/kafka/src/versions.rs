//! `kafka-broker-api-versions`: prints the versions of each API that each broker offers.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::admin::{Admin, Node, metadata_of};
use crate::failure::{Exception, Failure, Outcome, RUNTIME, throw, warn};
use crate::java::{self, join};
use crate::options::Options;
use crate::properties::{Properties, is_of_client};

const HELP: &str = "\
Print the versions of each API that each broker offers. Fails at once if no bootstrap server responds.

  --bootstrap-server HOST:PORT,…  The brokers to connect to
  --command-config FILE           Properties of the client, such as those of TLS and SASL

Example: kafka-broker-api-versions --bootstrap-server localhost:9092";

pub async fn main(args: &[String]) -> Outcome {
    let options = Options::parse(HELP, args)?;
    options.require("bootstrap-server")?;
    let mut properties = Properties::load(options.one("command-config")?, is_of_client)?.resolved()?;
    properties.set_default("request.timeout.ms", "5000");
    let admin = Admin::new(options.one("bootstrap-server")?.unwrap_or_default(), &properties, ("admin-1", "")).await?;
    let mut nodes = brokers(&admin).await?;
    while nodes.is_empty() {
        tokio::time::sleep(Duration::from_millis(50)).await;
        nodes = brokers(&admin).await?;
    }
    // `Node.hashCode`, in which 1237 is the hash of false.
    let hash = |node: &Node| {
        let fields = [java::hash(&node.host), node.id, node.port, node.rack.as_deref().map_or(0, java::hash), 1237];
        fields.into_iter().fold(1, java::combine)
    };
    for node in java::map_order(nodes, java::DEFAULT_CAPACITY, hash) {
        print(&admin, &node).await;
    }
    Ok(())
}

/// Asks each bootstrap server once.
async fn brokers(admin: &Admin) -> Outcome<Vec<Node>> {
    for server in &admin.bootstrap {
        match admin.client.send(&server.address(), metadata_of(&[]), Duration::ZERO).await.map_err(Exception::from) {
            Ok(response) => return Ok(Node::all_in(&response)),
            Err(error) if error.is_authentication() => return Err(Failure::Thrown(error)),
            Err(error) => warn(&error.message),
        }
    }
    throw(RUNTIME, format!("Request METADATA failed on brokers [{}]", join(&admin.bootstrap, ", ")))
}

/// Prints what a node offers, or why it does not tell.
pub async fn print(admin: &Admin, node: &Node) {
    match admin.client.versions_at(&node.address()).await {
        Ok(offered) => say!("{node} -> (\n\t{}\n)", join(lines(&offered), ",\n\t")),
        Err(error) => say!("{node} -> ERROR: {}", Exception::from(error)),
    }
}

/// Compares the offered versions with those of Kafka 4.4's client. Each row of `apis.txt` has a key, a name, the first
/// and the last version, and `client` if brokers offer the API to clients.
fn lines(offered: &BTreeMap<i16, (i16, i16)>) -> impl Iterator<Item = String> {
    let range = |&(min, max): &(i16, i16)| if min == max { min.to_string() } else { format!("{min} to {max}") };
    let mut lines = BTreeMap::new();
    lines.extend(offered.iter().map(|(key, versions)| (*key, format!("UNKNOWN({key}): {}", range(versions)))));
    for row in include_str!("apis.txt").lines() {
        let row = Vec::from_iter(row.split(' '));
        let [key, name, first, last, ref rest @ ..] = row[..] else { continue };
        let [key, first, last] = [key, first, last].map(|number| number.parse::<i16>().unwrap_or(-1));
        let versions = match offered.get(&key) {
            None if rest.is_empty() => continue,
            None => "UNSUPPORTED".to_owned(),
            Some(versions) if last < versions.0 => format!("{} [unusable: node too new]", range(versions)),
            Some(versions) if versions.1 < first => format!("{} [unusable: node too old]", range(versions)),
            Some(versions) => format!("{} [usable: {}]", range(versions), last.min(versions.1)),
        };
        lines.insert(key, format!("{name}({key}): {versions}"));
    }
    lines.into_values()
}

#[cfg(test)]
mod tests {
    #[test]
    fn versions_that_kafkas_client_lacks_are_marked() {
        let lines = Vec::from_iter(super::lines(&[(0, (0, 2)), (1, (19, 20)), (2, (0, 30)), (999, (1, 1))].into()));
        let first = ["Produce(0): 0 to 2 [unusable: node too old]", "Fetch(1): 19 to 20 [unusable: node too new]"];
        assert_eq!(lines[..2], first);
        assert_eq!(lines[2..4], ["ListOffsets(2): 0 to 30 [usable: 11]", "Metadata(3): UNSUPPORTED"]);
        assert_eq!(lines.last().unwrap(), "UNKNOWN(999): 1");
    }
}
