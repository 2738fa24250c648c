//! Reads ZooKeeper's ports, ensemble and data directory from its file, or from the variables of its images.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, anyhow};
use bellwether_env::{fs, process};
use bellwether_java::{properties, text};
use bellwether_trace::IntoMap as _;

use super::{CLIENT_PORT, security};
use crate::config::HostPort;
use crate::launch::image::{IN_MEMORY_HINT, check_writable, configures_node, is_in_memory, value};
use crate::replica::with_repair;

/// Where the images of Confluent, Bitnami, Docker and wurstmeister keep ZooKeeper's data.
const VOLUMES: [&str; 7] = [
    "/var/lib/zookeeper/data",
    "/var/lib/zookeeper",
    "/bitnami/zookeeper/data",
    "/bitnami/zookeeper",
    "/bitnami",
    "/data",
    "/opt/zookeeper-3.4.13/data",
];

/// A stand-in for one ZooKeeper server.
pub struct ZooKeeper {
    /// Where it listens. The client port is first.
    pub(super) addresses: Vec<HostPort>,
    pub(super) role: Role,
    pub(super) dir: Option<PathBuf>,
    /// Whether it runs in the container of a broker, as under Testcontainers.
    pub(super) is_beside_broker: bool,
}

pub(super) enum Role {
    Standalone,
    Leader,
    /// With the leader's address for other servers.
    Follower(HostPort),
}

/// A server of an ensemble.
#[derive(PartialEq, Debug)]
struct Member {
    address: HostPort,
    client_port: Option<u16>,
}

impl ZooKeeper {
    /// Whether the variables are those of a ZooKeeper container.
    pub fn is_configured() -> bool {
        let is_zookeepers = |name: &String| {
            // Docker's links and Kubernetes set variables for a service named zookeeper in other containers.
            let is_of_link = |rest: &str| ["SERVICE_", "PORT_", "ENV_", "NAME"].iter().any(|part| rest.contains(part));
            let rest = name.strip_prefix("ZOOKEEPER_").or(name.strip_prefix("ZOO_"));
            let is_own = ["ALLOW_ANONYMOUS_LOGIN", "ZOO_PORT_NUMBER"].contains(&name.as_str());
            (is_own || rest.is_some_and(|rest| !is_of_link(rest))) && value(name).is_some_and(|v| !v.contains("://"))
        };
        // ZooKeeper and its brokers may share one file of variables.
        let is_named = || {
            let (host, connect) = (process::host_name(), value("KAFKA_ZOOKEEPER_CONNECT").unwrap_or_default());
            (host.starts_with("zoo") || host.starts_with("zk")) && connect.split([',', ':']).any(|part| part == host)
        };
        process::variable_names().iter().any(is_zookeepers) && (!is_for_broker() || is_named())
    }

    /// Reads the variables, and a file like zookeeper.properties, which overrides them.
    pub fn read(file: Option<&Path>) -> anyhow::Result<ZooKeeper> {
        let file = file.map(read_file).transpose()?.unwrap_or_default();
        security::check_server(&file)?;
        let get = |key: &str, variables: &[&str]| {
            let set = variables.iter().find_map(|name| Some(((*name).to_owned(), value(name)?)));
            let set = set.filter(|(_, text)| !text.contains("://"));
            file.get(key).map(|text| (key.to_owned(), text.clone())).or(set)
        };
        let number = |key, variables| {
            let parse = |(name, text): (String, String)| text.parse().with_context(|| format!("{name}: '{text}'"));
            get(key, variables).map(parse).transpose()
        };
        let configured_dir = get("dataDir", &["ZOOKEEPER_DATA_DIR", "ZOO_DATA_DIR"]).map(|(_, dir)| dir);
        let stored_id = || {
            let bytes = fs::read(format!("{}/myid", configured_dir.as_ref()?)).ok()?;
            text::decode(&bytes).trim().parse().ok()
        };
        let id: Option<u16> = number("myid", &["ZOOKEEPER_SERVER_ID", "ZOO_SERVER_ID", "ZOO_MY_ID"])?;
        let id = id.or_else(stored_id).unwrap_or(1);
        let lines = file.iter().filter(|(key, _)| key.starts_with("server.")).map(|(key, at)| format!("{key}={at} "));
        let (name, list) = get("servers", &["ZOOKEEPER_SERVERS", "ZOO_SERVERS"])
            .unwrap_or_else(|| ("server.N".to_owned(), lines.collect()));
        let members = members(&list).with_context(|| format!("{name}: expected a list of HOST:PORT:PORT"))?;

        let client = number("clientPort", &["ZOOKEEPER_CLIENT_PORT", "ZOO_PORT_NUMBER", "ZOO_PORT"])?;
        let mut ports = vec![members.get(&id).and_then(|own| own.client_port).or(client).unwrap_or(CLIENT_PORT)];
        let secure = number("secureClientPort", &["ZOOKEEPER_SECURE_CLIENT_PORT", "ZOO_TLS_PORT_NUMBER"])?;
        if let Some(port) = secure.filter(|_| security::accepts_open_ports()) {
            tracing::warn!("port {port} has no TLS: this image's brokers connect to it without");
            ports.push(port);
        }
        let role = match members.first_key_value().filter(|_| members.len() > 1) {
            None => Role::Standalone,
            Some((lowest, leader)) if *lowest == id => {
                ports.push(leader.address.port);
                Role::Leader
            }
            Some((lowest, leader)) => {
                anyhow::ensure!(!leader.address.is_wildcard(), "{name}: server {lowest} needs a host name here");
                Role::Follower(leader.address.clone())
            }
        };
        ports.dedup();
        let (_, host) = get("clientPortAddress", &["ZOOKEEPER_CLIENT_PORT_ADDRESS"]).unwrap_or_default();
        let addresses = ports.into_iter().map(|port| HostPort { host: host.clone(), port }).collect();
        let is_beside_broker = is_for_broker() && !ZooKeeper::is_configured();
        Ok(ZooKeeper { addresses, role, dir: directory(configured_dir)?, is_beside_broker })
    }
}

/// Whether a variable or a mounted file configures a broker. Some people also give ZooKeeper a setting of Kafka's.
fn is_for_broker() -> bool {
    let any = |names: &[&str]| names.iter().any(|name| value(name).is_some());
    let is_of_node = |name: &String| {
        let ends = ["LISTENERS", "_ZOOKEEPER_CONNECT", "_PROCESS_ROLES"];
        name.starts_with("KAFKA_") && ends.iter().any(|end| name.ends_with(end)) && value(name).is_some()
    };
    any(&["BELLWETHER_BASE_CONFIG", "KAFKA_MOUNTED_CONF_DIR"])
        || process::variable_names().iter().any(is_of_node)
        || configures_node() && !any(&["ZOOKEEPER_CLIENT_PORT", "ALLOW_ANONYMOUS_LOGIN", "ZOO_MY_ID"])
}

/// Whether [`ZooKeeper::read`] takes the value of this key from a file.
fn is_used(key: &str) -> bool {
    let keys = ["dataDir", "myid", "servers", "clientPort", "secureClientPort", "clientPortAddress"];
    keys.contains(&key) || key.starts_with("server.")
}

pub(super) fn read_file(path: &Path) -> anyhow::Result<BTreeMap<String, String>> {
    let bytes = fs::read_configuration(path, 1 << 20).with_context(|| path.display().to_string())?;
    let entries = properties::read(&bytes).map_err(|(line, why)| anyhow!("{}: line {line}: {why}", path.display()))?;
    for entry in entries.iter().filter(|entry| is_used(&entry.key)) {
        entry.check_text().map_err(|why| anyhow!("{}: {why}", path.display()))?;
    }
    Ok(entries.into_iter().map(|entry| (entry.key, entry.value.trim().to_owned())).into_map())
}

/// Parses `server.1=a:2888:3888;2181 …`, Confluent's `a:2888:3888;…` or Bitnami's `a:2888:3888[::ID],…`.
fn members(list: &str) -> Option<BTreeMap<u16, Member>> {
    let mut members: Vec<(u16, Member)> = Vec::new();
    for entry in list.split(|c: char| ",;\"'".contains(c) || c.is_whitespace()).filter(|entry| !entry.is_empty()) {
        let named = entry.strip_prefix("server.").and_then(|rest| rest.split_once('='));
        let (id, entry) = match named.or(entry.split_once("::").map(|(entry, id)| (id, entry))) {
            Some((id, entry)) => (id.parse().ok()?, entry),
            None => (u16::try_from(members.len() + 1).ok()?, entry),
        };
        match entry.split(':').collect::<Vec<_>>().as_slice() {
            [host, port, _, ..] => {
                let address = HostPort { host: (*host).to_owned(), port: port.parse().ok()? };
                members.push((id, Member { address, client_port: None }));
            }
            client => members.last_mut()?.1.client_port = Some(client.last()?.parse().ok()?),
        }
    }
    Some(members.into_iter().into_map())
}

/// Our folder in the first directory that can be written: the configured one, a volume, or one of the container.
/// Fails if none can, or if a volume cannot, because the metadata would then be lost with the container.
fn directory(configured: Option<String>) -> anyhow::Result<Option<PathBuf>> {
    if is_in_memory() {
        return Ok(None);
    }
    // The image's scripts set the root. Outside the image, these paths belong to other programs.
    let root = process::variable("BELLWETHER_DATA_ROOT");
    let mounts = fs::read_to_string("/proc/mounts").unwrap_or_default();
    let volume = VOLUMES.into_iter().find(|path| mounts.contains(&format!(" {path} ")));
    // A new volume at /bitnami belongs to root, but it gets the image's writable folder for ZooKeeper.
    let volume = volume.map(|path| if path == "/bitnami" { "/bitnami/zookeeper" } else { path });
    let of_image = volume.into_iter().chain([VOLUMES[0], "/var/lib/kafka"]);
    let of_image = of_image.filter_map(|path| Some(format!("{}{path}", root.as_ref()?)));
    let mount_points = mounts.lines().filter_map(|line| line.split(' ').nth(1)).filter(|point| *point != "/");
    let is_in_volume = |dir: &Path| root.is_some() && mount_points.clone().any(|point| dir.starts_with(point));
    let mut failure = None;
    for dir in configured.into_iter().chain(of_image).map(|dir| Path::new(&dir).join("bellwether")) {
        let Err(error) = check_writable(&dir) else { return Ok(Some(dir)) };
        let cannot = format!("the cluster's metadata cannot be kept in {}", dir.display());
        tracing::warn!("{cannot}: {error}");
        failure = Some(anyhow!("{cannot}: {}. {IN_MEMORY_HINT}", with_repair(error, dir.parent().unwrap_or(&dir))));
        if is_in_volume(&dir) {
            break;
        }
    }
    failure.map_or(Ok(None), Err)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_image_has_its_own_list_of_servers() {
        for (list, first, client_port) in [
            ("a:1:2;b:3:4", 1, None),
            ("b:3:4::7, a:1:2::5", 5, None),
            ("server.1=b:3:4;8\nserver.0=a:1:2:participant;0.0.0.0:9", 0, Some(9)),
        ] {
            let (all, address) = (members(list).unwrap(), "a:1".parse().unwrap());
            assert_eq!((all.len(), all.first_key_value()), (2, Some((&first, &Member { address, client_port }))));
        }
        assert_eq!(["a", "a:b:c", "server.x=a:1:2"].map(members), [None, None, None]);
    }
}
