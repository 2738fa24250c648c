//! Reads clusters and configurations of Amazon MSK.
//!
//! The defaults come from three pages of the MSK Developer Guide: "Default Amazon MSK configuration", "Express brokers
//! read-only configurations" and "KRaft mode". A custom configuration gets the same defaults for what it leaves out.

use super::evaluator::Evaluator;
use super::settings::config;
use super::value::Value;
use crate::found::{Cluster, Config, Found, Spelling};
use crate::place::{Place, printable};
use crate::server::{MIN_ISR, REPLICAS, TRANSACTIONS_MIN_ISR, TRANSACTIONS_REPLICAS, UNCLEAN};
use crate::settings::Entry;
use crate::version::Version;

/// The settings that Express brokers fix.
const EXPRESS: [(&str, &str); 5] =
    [(REPLICAS, "3"), (MIN_ISR, "2"), (UNCLEAN, "false"), (TRANSACTIONS_REPLICAS, "3"), (TRANSACTIONS_MIN_ISR, "2")];

/// The names of a cluster's arguments. An empty name stands for an argument that does not exist.
pub(super) struct Arguments {
    name: &'static str,
    /// False switches the cluster off.
    enabled: &'static str,
    subnets: &'static str,
    instance_type: &'static str,
    /// A map of settings, from which a module creates the configuration.
    properties: &'static str,
    /// False makes a module use `arn` instead of `properties`.
    creates_configuration: &'static str,
    arn: &'static str,
}

/// The resource `aws_msk_cluster`.
pub(super) const RESOURCE: Arguments = Arguments {
    name: "cluster_name",
    enabled: "",
    subnets: "broker_node_group_info.client_subnets",
    instance_type: "broker_node_group_info.instance_type",
    properties: "",
    creates_configuration: "",
    arn: "configuration_info.arn",
};

/// The module `terraform-aws-modules/msk-kafka-cluster/aws`. Its `variables.tf` gives no setting a default.
pub(super) const AWS_MODULES: Arguments = Arguments {
    name: "name",
    enabled: "create",
    subnets: "broker_node_client_subnets",
    instance_type: "broker_node_instance_type",
    properties: "configuration_server_properties",
    creates_configuration: "create_configuration",
    arn: "configuration_arn",
};

/// The module `cloudposse/msk-apache-kafka-cluster/aws`. Its `variables.tf` gives no setting a default.
pub(super) const CLOUD_POSSE: Arguments = Arguments {
    name: "name",
    enabled: "enabled",
    subnets: "subnet_ids",
    instance_type: "broker_instance_type",
    properties: "properties",
    creates_configuration: "",
    arn: "",
};

impl Evaluator<'_> {
    /// Reports a cluster. Returns the instance of the `aws_msk_configuration` that it uses.
    pub(super) fn cluster(&mut self, instance: usize, arguments: &Arguments, found: &mut Found) -> Option<usize> {
        let is_on = self.get(instance, arguments.enabled).truth() != Some(false);
        self.is_enabled(is_on).then_some(())?;
        let (mut config, configuration) = self.settings_of(instance, arguments, found);
        let subnets = self.get(instance, arguments.subnets);
        let subnet_count = subnets.items().map(<[Value]>::len).filter(|count| matches!(count, 2 | 3));
        let per_zone = self.get(instance, "broker_per_zone").count();
        let brokers = self.get(instance, "number_of_broker_nodes").count();
        // MSK has no clusters of one broker, so that number is a default that every caller replaces.
        let brokers = brokers.or_else(|| per_zone?.checked_mul(subnet_count?)).filter(|brokers| *brokers > 1);
        // A cluster has two or three zones, and the same number of brokers in each.
        let zones = subnet_count.or_else(|| match brokers? % 6 {
            2 | 4 => Some(2),
            3 => Some(3),
            _ => None,
        });
        if self.get(instance, arguments.instance_type).written().starts_with("express.") {
            fix_for_express(&mut config, found);
        } else {
            let is_tiered = self.get(instance, "storage_mode").written() == "TIERED";
            add_defaults(&mut config, zones, is_tiered, &subnets.place, found);
        }
        let name = format!("cluster {}", self.name(instance, arguments.name));
        let mut cluster = with_version(Cluster::new(name, config), &[self.get(instance, "kafka_version")]);
        cluster.brokers = brokers.and_then(|brokers| u32::try_from(brokers).ok());
        cluster.addresses.push(self.arn(instance));
        found.clusters.push(cluster);
        configuration
    }

    /// Reports a configuration that no cluster in the files uses.
    pub(super) fn configuration(&mut self, instance: usize, found: &mut Found) {
        let mut config = self.server_properties(instance, found);
        let place = config.place.clone();
        add_defaults(&mut config, None, false, &place, found);
        let name = format!("configuration {}", self.name(instance, "name"));
        let versions = self.get(instance, "kafka_versions");
        found.clusters.push(with_version(Cluster::new(name, config), versions.items().unwrap_or_default()));
    }

    fn settings_of(&mut self, instance: usize, arguments: &Arguments, found: &mut Found) -> (Config, Option<usize>) {
        let creates = self.get(instance, arguments.creates_configuration);
        let key = arguments.properties;
        if !key.is_empty() && creates.truth() != Some(false) {
            let properties = if creates.is_unknown() { creates } else { self.get(instance, key) };
            let spelling = match properties.is_null() {
                true => Spelling::new(move |name, value| (key.to_owned(), format!("{{ \"{name}\" = {value} }}"))),
                false => quoted(),
            };
            return (config(&properties, spelling, found), None);
        }
        if key.is_empty() && self.get(instance, "configuration_info").is_null() {
            let how = "in an aws_msk_configuration that configuration_info refers to";
            let spelling = Spelling::new(move |name, value| (name.to_owned(), format!("{value} {how}")));
            return (Config::new(&self.instances[instance].place, Vec::new(), spelling), None);
        }
        let arn = self.get(instance, arguments.arn);
        match self.instance_with(&arn).filter(|nth| self.instances[*nth].block.has_labels(&["aws_msk_configuration"])) {
            Some(configuration) => (self.server_properties(configuration, found), Some(configuration)),
            None => {
                found.unread(&arn.place, "The cluster's configuration cannot be found in the files.");
                let config = Config::new(&self.instances[instance].place, Vec::new(), Spelling::prefixed(""));
                (Config { is_partial: true, ..config }, None)
            }
        }
    }

    fn server_properties(&mut self, configuration: usize, found: &mut Found) -> Config {
        let properties = self.get(configuration, "server_properties");
        let is_from_map = self.objects.contains(&properties.place);
        config(&properties, if is_from_map { quoted() } else { Spelling::prefixed("") }, found)
    }
}

/// In a map, a key with dots needs quotes.
pub(super) fn quoted() -> Spelling {
    Spelling::new(|name, value| (format!("\"{name}\""), value.to_owned()))
}

/// Adds the defaults of Standard brokers. `subnets` is the line that decides the number of zones.
fn add_defaults(config: &mut Config, zones: Option<usize>, is_tiered: bool, subnets: &Place, found: &mut Found) {
    if zones.is_none() && !config.is_partial && !config.entries.iter().any(|entry| entry.is(MIN_ISR)) {
        let why = "is not set. MSK's default is 2 in three zones and 1 in two, and the number of zones is unknown.";
        found.unread(subnets, format!("{MIN_ISR} {why}"));
    }
    let zones = zones.unwrap_or(3);
    let by_zones = format!("Amazon MSK in {zones} zones");
    let by_storage = format!("Amazon MSK {} tiered storage", if is_tiered { "with" } else { "without" });
    let defaults = [
        Entry::default_of(&by_zones, REPLICAS, &zones.to_string()),
        Entry::default_of(&by_zones, MIN_ISR, &(zones - 1).to_string()),
        Entry::default_of(&by_storage, UNCLEAN, &(!is_tiered).to_string()),
    ];
    config.entries.splice(..0, defaults);
}

fn fix_for_express(config: &mut Config, found: &mut Found) {
    for (name, value) in EXPRESS {
        for entry in config.entries.extract_if(.., |entry| entry.is(name)).filter(|entry| entry.word() != value) {
            let why =
                format!("{} cannot take effect: Express brokers fix {name}={value}.", printable(entry.written_key()));
            found.ignored.extend(entry.place().map(|place| (place.clone(), why)));
        }
        config.entries.push(Entry::default_of("Amazon MSK with Express brokers", name, value));
    }
}

/// Uses the oldest of these versions. Before 4.0, a version means ZooKeeper unless it ends in `.kraft`.
fn with_version(mut cluster: Cluster, versions: &[Value]) -> Cluster {
    let versions = versions.iter().filter_map(|value| Some((Version::at_start_of(&value.text()?)?, value)));
    if let Some((version, value)) = versions.min_by_key(|(version, _)| *version) {
        let has_zookeeper = version <= Version::LAST_WITH_ZOOKEEPER && !value.written().contains("kraft");
        cluster.zookeeper = has_zookeeper.then(|| value.place.clone());
        cluster.version = Some((version, value.place.clone()));
    }
    cluster
}
