//! Finds the settings that ask for TLS or logins at ZooKeeper's ports. The stand-in has neither, so it and its brokers
//! stop unless the user accepts that.

use std::collections::BTreeMap;
use std::path::Path;

use bellwether_env::process;
use bellwether_security::jaas;
use bellwether_security::unsupported::system_properties;

use super::settings::read_file;
use crate::config::Config;
use crate::launch::image::{is_on, locate, origin, value};

const ACCEPT: &str = "BELLWETHER_ALLOW_OPEN_ZOOKEEPER";
/// The beginnings of ZooKeeper's settings for TLS and logins, and of those of Bitnami's image. They have only their
/// letters, because files, variables and system properties spell them differently.
const ASKING: [&str; 13] = [
    "authprovider",
    "clientportunification",
    "enableauth",
    "enablequorumauth",
    "enforceauthenabled",
    "portunification",
    "quorumauthenablesasl",
    "requireclientauthscheme",
    "secureclientport",
    "sessionrequireclientsaslauth",
    "sslquorum",
    "tlsclientenable",
    "tlsquorumenable",
];
/// The variables in which ZooKeeper's images take options for the JVM.
const JVM_OPTIONS: [&str; 5] = ["EXTRA_ARGS", "JAVA_TOOL_OPTIONS", "JVMFLAGS", "KAFKA_OPTS", "SERVER_JVMFLAGS"];
/// Where the images of Docker, Bitnami and wurstmeister take a mounted configuration.
const MOUNTED: [&str; 3] =
    ["/conf/zoo.cfg", "/opt/bitnami/zookeeper/conf/zoo.cfg", "/opt/zookeeper-3.4.13/conf/zoo.cfg"];

/// Whether the user accepts ports without TLS and logins, whatever the settings say.
pub(super) fn accepts_open_ports() -> bool {
    is_on(ACCEPT)
}

/// Fails if ZooKeeper's file, its variables or the options of its JVM ask for TLS or logins.
pub(super) fn check_server(file: &BTreeMap<String, String>) -> anyhow::Result<()> {
    if accepts_open_ports() {
        return Ok(());
    }
    check_file("ZooKeeper's file", file)?;
    for path in MOUNTED.into_iter().filter_map(locate) {
        check_file(&path, &read_file(Path::new(&path))?)?;
    }
    for name in process::variable_names() {
        let setting = ["ZOOKEEPER_", "ZOO_CFG_", "ZOO_"].iter().find_map(|prefix| name.strip_prefix(prefix));
        if setting.zip(value(&name)).is_some_and(|(setting, value)| asks(setting, &value)) {
            return Err(refusal(&name));
        }
    }
    let extra = value("ZOO_CFG_EXTRA").unwrap_or_default();
    if extra.split_whitespace().filter_map(|line| line.split_once('=')).any(|(key, value)| asks(key, value)) {
        return Err(refusal("ZOO_CFG_EXTRA"));
    }
    match JVM_OPTIONS.into_iter().find(|name| value(name).is_some_and(|options| jvm_asks(&options))) {
        Some(name) => Err(refusal(name)),
        None => Ok(()),
    }
}

/// Fails if a broker is to reach ZooKeeper with TLS or a login. `zookeeper.protocol` is Bitnami's.
pub(super) fn check_broker(config: &Config) -> anyhow::Result<()> {
    let switches =
        [("zookeeper.ssl.client.enable", "false"), ("zookeeper.set.acl", "false"), ("zookeeper.protocol", "PLAINTEXT")];
    let is_set =
        |(key, off): &(&str, &str)| config.others.get(*key).is_some_and(|it| !it.trim().eq_ignore_ascii_case(off));
    match switches.into_iter().find(is_set).filter(|_| !accepts_open_ports()) {
        Some((key, _)) => Err(refusal(&origin(config, key))),
        None => Ok(()),
    }
}

fn check_file(name: &str, file: &BTreeMap<String, String>) -> anyhow::Result<()> {
    match file.iter().find(|(key, value)| asks(key, value)) {
        Some((key, _)) => Err(refusal(&format!("{key} in {name}"))),
        None => Ok(()),
    }
}

fn asks(setting: &str, value: &str) -> bool {
    let letters: String = setting.chars().filter(char::is_ascii_alphabetic).map(|c| c.to_ascii_lowercase()).collect();
    let is_off = ["", "false", "no", "0"].iter().any(|off| value.eq_ignore_ascii_case(off));
    !is_off && ASKING.iter().any(|start| letters.starts_with(start))
}

fn jvm_asks(options: &str) -> bool {
    // A broker in the same container has its own sections in the file. A file that cannot be read may have ZooKeeper's.
    let has_logins = |path: &str| match jaas::file("", &locate(path).unwrap_or_else(|| path.to_owned())) {
        Ok(sections) => ["Server", "QuorumServer"].iter().any(|name| sections.contains_key(*name)),
        Err(_) => true,
    };
    let mut own =
        system_properties(options).filter_map(|(name, value)| Some((name.strip_prefix("zookeeper.")?, value)));
    own.any(|(name, value)| asks(name, value)) || jaas::path_in(options).is_some_and(has_logins)
}

fn refusal(origin: &str) -> anyhow::Error {
    anyhow::anyhow!(
        "{origin} asks for TLS or logins at ZooKeeper, but this image's stand-in has neither: whoever reaches its ports \
         can change topics, users and ACLs. To accept that, set {ACCEPT}=true in this container"
    )
}
