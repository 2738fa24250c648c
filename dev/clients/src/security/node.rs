//! One node with TLS, SASL and ACLs. Our broker and Apache Kafka start from the same configuration.

use std::fs;
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use anyhow::{bail, ensure};
use bellwether_client::raw::RawConnection;
use bellwether_client::{Client, ClientConfig};
use bellwether_kafka::{Kafka, Launcher, Software};
use bellwether_security::authority::Authority;
use bellwether_wire::messages::CreateAclsRequest;
use bellwether_wire::messages::create_acls_request::AclCreation;
use bellwether_wire::{ResponseKind, StrBytes};
use bellwether_workload::ports::Ports;

pub(crate) const USER: &str = "app";
pub(crate) const PASSWORD: &str = "secret";
/// The scope that a token needs on the listeners with TLS.
pub(super) const SCOPE: &str = "kafka";
/// The prefix of the topics with which the user may do everything.
pub(super) const OPEN: &str = "open-";
pub(super) const READ_ONLY: &str = "read-only";
/// A topic without ACLs.
pub(super) const HIDDEN: &str = "hidden";

const JVM: &[&str] = &["-Xmx512M", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"];
const START_TIMEOUT: Duration = Duration::from_secs(180);

/// Kafka's numbers for the parts of an ACL.
const TOPIC: i8 = 2;
const GROUP: i8 = 3;
const LITERAL: i8 = 3;
const PREFIXED: i8 = 4;
const ALL: i8 = 2;
const READ: i8 = 3;
const ALLOW: i8 = 3;

/// The node's listeners, in the order of [`LISTENERS`].
#[derive(Clone, Copy, Debug)]
pub(crate) enum Listener {
    Controller,
    /// For the harness, which may do everything.
    Plaintext,
    /// SASL without TLS.
    Clear,
    Sasl,
    /// Like `Sasl`, but the listener's certificate has expired.
    Expired,
    /// Demands a certificate.
    Mutual,
}

/// Names and protocols.
const LISTENERS: [(&str, &str); 6] = [
    ("CONTROLLER", "PLAINTEXT"),
    ("PLAINTEXT", "PLAINTEXT"),
    ("CLEAR", "SASL_PLAINTEXT"),
    ("SASL", "SASL_SSL"),
    ("EXPIRED", "SASL_SSL"),
    ("MUTUAL", "SSL"),
];

/// The PEM files of a run. Each has a key and its certificate, except that the authority's file has no key.
pub(crate) struct Certificates {
    pub(super) authority: PathBuf,
    pub(super) client: PathBuf,
    pub(super) expired_client: PathBuf,
    broker: PathBuf,
    expired_broker: PathBuf,
}

impl Certificates {
    pub(crate) fn issue(dir: &Path) -> anyhow::Result<Certificates> {
        let authority = Authority::open(dir)?;
        let issue = |name: &str, is_expired: bool| -> anyhow::Result<PathBuf> {
            let (certificate, key) = authority.issue(name, vec!["127.0.0.1".into()], is_expired)?;
            let file = dir.join(format!("{name}{}.pem", if is_expired { "-expired" } else { "" }));
            fs::write(&file, key + &certificate)?;
            Ok(file)
        };
        Ok(Certificates {
            authority: authority.certificate(),
            client: issue(USER, false)?,
            expired_client: issue(USER, true)?,
            broker: issue("broker", false)?,
            expired_broker: issue("broker", true)?,
        })
    }
}

/// A running node. Dropping it kills the process.
pub(crate) struct Node {
    _launcher: Launcher,
    ports: Ports,
    pub(crate) dir: PathBuf,
}

impl Node {
    /// Starts our broker.
    pub(crate) fn ours(
        program: &Path,
        arguments: &[String],
        certificates: &Certificates,
        dir: &Path,
    ) -> anyhow::Result<Node> {
        Node::start(&Software::Program(program.to_owned()), arguments, certificates, dir)
    }

    /// Starts Apache Kafka.
    pub(crate) fn kafka(kafka: &Kafka, certificates: &Certificates, dir: &Path) -> anyhow::Result<Node> {
        Node::start(&Software::Kafka(kafka.clone()), &[], certificates, dir)
    }

    fn start(
        software: &Software,
        arguments: &[String],
        certificates: &Certificates,
        dir: &Path,
    ) -> anyhow::Result<Node> {
        ensure!(!dir.exists(), "{} is left from an earlier run", dir.display());
        let ports = Ports::reserve(LISTENERS.len())?;
        let mut launcher = Launcher::new(software, JVM, dir);
        launcher.scram_users = scram_users().into();
        launcher.arguments = arguments.into();
        launcher.configure([(1, properties(&ports, certificates, &launcher.log_dir(1)))])?;
        launcher.start(1)?;
        let listens = || ports.numbers().all(|port| TcpStream::connect(("127.0.0.1", port)).is_ok());
        launcher.wait_until(1, Instant::now() + START_TIMEOUT, listens)?;
        Ok(Node { _launcher: launcher, ports, dir: dir.to_owned() })
    }

    pub(crate) fn address(&self, listener: Listener) -> String {
        address(&self.ports, listener as usize)
    }

    /// Creates the ACLs, these topics, and those that the user may not write to.
    pub(super) async fn prepare(&self, topics: &[String], partitions: i32) -> anyhow::Result<()> {
        let client = Client::connect(&[self.address(Listener::Plaintext)], ClientConfig::default()).await?;
        client.wait_for_brokers(1).await?;
        let rights = [(TOPIC, PREFIXED, OPEN, ALL), (TOPIC, LITERAL, READ_ONLY, READ), (GROUP, LITERAL, "*", READ)];
        let acls = [format!("User:{USER}"), format!("User:CN={USER}")].into_iter().flat_map(|principal| {
            rights.map(|(resource, pattern, name, operation)| {
                AclCreation::default()
                    .with_resource_type(resource)
                    .with_resource_pattern_type(pattern)
                    .with_resource_name(StrBytes::from_static_str(name))
                    .with_principal(StrBytes::from_string(principal.clone()))
                    .with_host(StrBytes::from_static_str("*"))
                    .with_operation(operation)
                    .with_permission_type(ALLOW)
            })
        });
        let mut connection = RawConnection::connect(self.address(Listener::Plaintext), START_TIMEOUT)?;
        match connection.call(3, CreateAclsRequest::default().with_creations(acls.collect()))? {
            Some(ResponseKind::CreateAcls(created)) if created.results.iter().all(|one| one.error_code == 0) => {}
            other => bail!("cannot create the ACLs: {other:?}"),
        }
        // A broker that knows these topics also knows the ACLs, which are earlier in the metadata log.
        for topic in topics.iter().map(String::as_str).chain([READ_ONLY, HIDDEN]) {
            client.create_topic(topic, partitions, 1, &[]).await?;
        }
        Ok(())
    }
}

fn address(ports: &Ports, index: usize) -> String {
    format!("127.0.0.1:{}", usize::from(ports.numbers().start) + index)
}

fn scram_users() -> [String; 2] {
    [256, 512].map(|bits| format!("SCRAM-SHA-{bits}=[name={USER},password={PASSWORD}]"))
}

fn properties(ports: &Ports, certificates: &Certificates, data: &Path) -> String {
    let listeners = LISTENERS.iter().enumerate().map(|(i, (name, _))| format!("{name}://{}", address(ports, i)));
    let mut text = format!(
        "node.id=1\n\
         process.roles=broker,controller\n\
         controller.listener.names=CONTROLLER\n\
         controller.quorum.voters=1@{controller}\n\
         listeners={listeners}\n\
         listener.security.protocol.map={protocols}\n\
         log.dirs={data}\n\
         group.initial.rebalance.delay.ms=0\n\
         offsets.topic.num.partitions=1\n\
         offsets.topic.replication.factor=1\n\
         authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer\n\
         super.users=User:ANONYMOUS\n\
         ssl.keystore.type=PEM\n\
         ssl.keystore.location={broker}\n\
         ssl.truststore.type=PEM\n\
         ssl.truststore.location={authority}\n\
         listener.name.expired.ssl.keystore.location={expired}\n\
         listener.name.mutual.ssl.client.auth=required\n\
         sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER\n\
         bellwether.initial.scram={users}\n",
        controller = address(ports, Listener::Controller as usize),
        listeners = listeners.collect::<Vec<_>>().join(","),
        protocols = LISTENERS.map(|(name, protocol)| format!("{name}:{protocol}")).join(","),
        data = data.display(),
        broker = certificates.broker.display(),
        authority = certificates.authority.display(),
        expired = certificates.expired_broker.display(),
        users = scram_users().join(" "),
    );
    for (name, protocol) in LISTENERS.into_iter().filter(|(_, protocol)| protocol.starts_with("SASL")) {
        // The tokens of franz-go's own test have no scope.
        let scope = match protocol {
            "SASL_SSL" => format!(r#" unsecuredValidatorRequiredScope="{SCOPE}""#),
            _ => String::new(),
        };
        let bearer = format!(r#"unsecuredLoginStringClaim_sub="node"{scope}"#);
        for (mechanism, module) in [
            ("plain", format!(r#"plain.PlainLoginModule required user_{USER}="{PASSWORD}""#)),
            ("scram-sha-256", "scram.ScramLoginModule required".into()),
            ("scram-sha-512", "scram.ScramLoginModule required".into()),
            ("oauthbearer", format!("oauthbearer.OAuthBearerLoginModule required {bearer}")),
        ] {
            let name = name.to_lowercase();
            text += &format!(
                "listener.name.{name}.{mechanism}.sasl.jaas.config=org.apache.kafka.common.security.{module};\n"
            );
        }
    }
    text
}
