//! The options with which users ask about their own settings.

use std::path::PathBuf;

use bellwether_broker::HostPort;
use bellwether_check::As;
use bellwether_lint::claim::Guarantee;
use bellwether_lint::clients::Client;
use bellwether_lint::question::Request;
use bellwether_lint::settings::{Entry, Origin};
use bellwether_lint::version::Version;
use bellwether_model::guarantees::advice::MAX_CRASHES_WITH_DATA_LOSS;
use bellwether_model::kafka::Protocol;

#[derive(clap::Args, PartialEq, Debug, Default)]
#[group(id = "own", multiple = true, conflicts_with_all = ["models", "write", "check"])]
#[command(next_help_heading = "Your own settings")]
pub(super) struct OwnArgs {
    /// The brokers' settings, in any file that `lint` reads [default: Kafka's defaults]
    #[arg(long, value_name = "FILE", conflicts_with = "bootstrap")]
    config: Option<PathBuf>,
    /// Read the settings of every topic from this running cluster. Nothing is changed
    #[arg(long, value_name = "HOST:PORT,…", value_delimiter = ',')]
    bootstrap: Vec<HostPort>,
    /// A properties file with the TLS and SASL settings for --bootstrap, as Kafka's own tools take it
    #[arg(long, value_name = "FILE", requires = "bootstrap")]
    command_config: Option<PathBuf>,
    /// A setting of the topic; with --bootstrap, pretend that your topics have it
    #[arg(long, value_name = "KEY=VALUE", value_parser = topic_entry)]
    topic_config: Vec<Entry>,
    /// The topic's replication factor [default: default.replication.factor]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=i64::from(i16::MAX)))]
    replicas: Option<u32>,
    /// The number of racks over which the replicas are spread [default: those of the brokers' broker.rack]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    racks: Option<u32>,
    /// The producer's settings, in any file that `lint` reads. A framework's file also configures the consumer
    #[arg(long, value_name = "FILE")]
    producer: Option<PathBuf>,
    /// The consumer's settings
    #[arg(long, value_name = "FILE")]
    consumer: Option<PathBuf>,
    /// The client whose defaults and spellings apply [default: java, unless the keys show another]
    #[arg(long, value_enum, ignore_case = true)]
    client: Option<Client>,
    /// The cluster, profile or channel to answer for, if a file has several [default: the weakest]
    #[arg(long, value_name = "NAME,…", value_delimiter = ',')]
    select: Vec<String>,
    /// The version of Kafka, if the file names none; it decides the feature levels [default: 4.4]
    #[arg(long, value_name = "VERSION", conflicts_with = "bootstrap")]
    kafka_version: Option<Version>,
    /// How many crashes may lose unflushed data or a whole disk, at most 2 [default: 1]
    #[arg(long, value_name = "N")]
    #[arg(value_parser = clap::value_parser!(u32).range(0..=i64::from(MAX_CRASHES_WITH_DATA_LOSS)))]
    crashes_with_data_loss: Option<u32>,
    /// Which protocol to answer for [default: design]
    #[arg(long = "as", value_enum)]
    protocol: Option<As>,
    /// Exit with 1 unless these guarantees hold
    #[arg(long, value_enum, value_name = "GUARANTEE,…", value_delimiter = ',')]
    pub(super) require: Vec<Guarantee>,
    /// Also print an example for each "may", and the explored bounds for each "never"
    #[arg(long, short)]
    pub(super) verbose: bool,
    /// Also write the answers as a page, with a sequence diagram of each example
    #[arg(long, value_name = "FILE")]
    pub(super) html: Option<PathBuf>,
    /// Also write the first example in the Informal Trace Format of Quint and Apalache
    #[arg(long, value_name = "FILE")]
    pub(super) itf: Option<PathBuf>,
}

fn topic_entry(text: &str) -> Result<Entry, String> {
    let (key, value) = text.split_once('=').ok_or("expected KEY=VALUE")?;
    Ok(Entry { origin: Origin::Other("--topic-config".to_owned()), key: key.trim().to_owned(), value: value.into() })
}

impl OwnArgs {
    pub(super) fn request(&self) -> Request<'_> {
        Request {
            config: self.config.as_deref(),
            bootstrap: self.bootstrap.iter().map(HostPort::to_string).collect(),
            command_config: self.command_config.as_deref(),
            topic_config: &self.topic_config,
            replicas: self.replicas,
            racks: self.racks,
            producer: self.producer.as_deref(),
            consumer: self.consumer.as_deref(),
            client: self.client,
            select: &self.select,
            version: self.kafka_version,
            crashes_with_data_loss: self.crashes_with_data_loss.unwrap_or(1),
            protocol: self.protocol.map_or(Protocol::Design, Protocol::from),
            required: &self.require,
        }
    }
}
