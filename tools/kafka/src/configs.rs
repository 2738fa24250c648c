//! `kafka-configs`: describes and alters the settings of topics, brokers and groups, and quotas and SCRAM users.

mod clients;
mod resources;

use crate::admin::Admin;
use crate::failure::{Failure, ILLEGAL_ARGUMENT, Outcome, illegal, usage};
use crate::java::{self, join};
use crate::options::Options;
use crate::properties::Properties;

const HELP: &str = "\
Describe or alter the settings of topics, brokers and groups, and the quotas and SCRAM credentials of clients.

  --bootstrap-server HOST:PORT,…      The brokers to connect to
  --bootstrap-controller HOST:PORT,…  The controllers to connect to
  --command-config FILE               Properties of the client, such as those of TLS and SASL
  --describe                          Print the settings that were made at run time
  --all                               With --describe: print all settings
  --alter                             Change settings
  --add-config KEY=VALUE,…            The settings to make. Put a value that has commas in [brackets]
  --add-config-file FILE              The settings to make, as a properties file
  --delete-config KEY,…               The settings to remove
  --entity-type TYPE                  topics, brokers, broker-loggers, users, clients, ips, groups or client-metrics
  --entity-name NAME                  The entity of that type
  --entity-default                    The default for that type
  --topic NAME                        Short for --entity-type topics --entity-name NAME
  --broker ID                         The same for brokers
  --broker-logger ID                  The same for broker-loggers
  --user NAME                         The same for users
  --client ID                         The same for clients
  --ip ADDRESS                        The same for ips
  --group ID                          The same for groups
  --client-metrics NAME               The same for client-metrics
  --broker-defaults                   Short for --entity-type brokers --entity-default
  --user-defaults                     The same for users
  --client-defaults                   The same for clients
  --ip-defaults                       The same for ips
  --force                             Has no effect

Example: kafka-configs --bootstrap-server localhost:9092 --alter --topic orders --add-config retention.ms=60000";

const TYPES: [&str; 8] = ["broker-loggers", "topics", "clients", "users", "brokers", "ips", "client-metrics", "groups"];
/// The types that have a default entity.
const WITH_DEFAULT: [&str; 4] = ["users", "clients", "brokers", "ips"];
/// The short options, with their types.
const SHORT: [(&str, &str); 12] = [
    ("topic", "topics"),
    ("client", "clients"),
    ("user", "users"),
    ("broker", "brokers"),
    ("broker-logger", "broker-loggers"),
    ("ip", "ips"),
    ("client-metrics", "client-metrics"),
    ("group", "groups"),
    ("client-defaults", "clients"),
    ("user-defaults", "users"),
    ("broker-defaults", "brokers"),
    ("ip-defaults", "ips"),
];

/// What the command is about: one type, or users and clients together. An empty name is the default entity.
struct Entity<'a> {
    types: Vec<&'a str>,
    names: Vec<&'a str>,
}

/// What `--alter` does.
struct Changes {
    /// In the order of Java's map.
    added: Vec<(String, String)>,
    deleted: Vec<String>,
}

pub async fn main(args: &[String]) -> Outcome {
    let Err(failure) = run(&Options::parse(HELP, args)?).await else { return Ok(()) };
    let exception = failure.caught()?;
    let expected =
        [ILLEGAL_ARGUMENT, "NumberFormat", "UnsupportedVersion", "InvalidConfiguration", "InvalidTopic", "joptsimple"];
    if expected.iter().any(|class| exception.class.contains(class)) {
        complain!("{}", exception.message);
    } else {
        complain!("Error while executing config command with args '{}'\n{}", args.join(" "), exception.trace());
    }
    Err(Failure::Exit(1))
}

async fn run(options: &Options) -> Outcome {
    if options.count(&["alter", "describe"]) != 1 {
        return usage("Command must include exactly one action: --describe, --alter");
    }
    options.exclude("describe", &["add-config", "delete-config"])?;
    let entity = Entity::of(options)?;
    entity.check(options).await?;
    let (admin, kind) = (Admin::of(options).await?, entity.types[0]);
    let is_quota = ["users", "clients", "ips"].contains(&kind);
    if options.has("describe") {
        return match is_quota {
            true => clients::describe(&admin, &entity).await,
            false => resources::describe(&admin, kind, entity.names.first().copied(), options.has("all")).await,
        };
    }
    let (changes, name) = (Changes::of(options)?, entity.names[0]);
    match is_quota {
        true => clients::alter(&admin, &entity, &changes).await?,
        false => resources::alter(&admin, kind, name, &changes).await?,
    }
    match name {
        "" => say!("Completed updating default config for {kind} in the cluster."),
        _ => say!("Completed updating config for {} {name}.", singular(kind)),
    }
    Ok(())
}

fn singular(kind: &str) -> &str {
    kind.strip_suffix('s').unwrap_or(kind)
}

impl<'a> Entity<'a> {
    fn of(options: &'a Options) -> Outcome<Entity<'a>> {
        let names = options.given.iter().filter(|(option, _)| ["entity-name", "entity-default"].contains(option));
        let names = names.map(|(_, name)| name.as_deref().unwrap_or_default()).collect();
        let mut entity = Entity { types: options.all("entity-type"), names };
        for (option, kind) in SHORT.into_iter().filter(|(option, _)| options.has(option)) {
            entity.types.push(kind);
            entity.names.push(options.one(option)?.unwrap_or_default());
        }
        Ok(entity)
    }

    /// Kafka's checks of the command line, in its order.
    async fn check(&self, options: &Options) -> Outcome {
        let Entity { types, names } = self;
        let twice = types.iter().enumerate().filter(|(at, kind)| types[..*at].contains(kind)).map(|(_, kind)| kind);
        let twice = join(java::distinct(twice, PartialEq::eq), ",");
        let unknown = types.iter().find(|kind| !TYPES.contains(kind));
        let (all, servers) = (types.join(","), options.count(&["bootstrap-server", "bootstrap-controller"]));
        let is_short = SHORT.iter().any(|(option, _)| options.has(option));
        let (is_named, has_default) =
            (names.iter().any(|name| !name.is_empty()), types.iter().any(|it| WITH_DEFAULT.contains(it)));
        let (describes, alters) = (options.has("describe"), options.has("alter"));
        let name = names.first().copied().unwrap_or_default();
        let is_no_host = is_named && all == "ips" && tokio::net::lookup_host((name, 0)).await.is_err();
        let rules: [(bool, &str); 17] = [
            (!twice.is_empty(), &format!("Duplicate entity type(s) specified: {twice}")),
            (servers == 0, "Either --bootstrap-server or --bootstrap-controller must be specified."),
            (
                unknown.is_some(),
                &format!(
                    "Invalid entity type {}, the entity type must be one of {} with a --bootstrap-server or \
                     --bootstrap-controller argument",
                    unknown.unwrap_or(&""),
                    TYPES.join(", ")
                ),
            ),
            (types.is_empty(), "At least one entity type must be specified"),
            (
                types.len() > 1 && all != "users,clients" && all != "clients,users",
                "Only 'users' and 'clients' entity types may be specified together",
            ),
            (
                is_short && options.count(&["entity-type", "entity-name", "entity-default"]) > 0,
                "--entity-{type,name,default} should not be used in conjunction with specific entity flags",
            ),
            (servers == 2, "Only one of --bootstrap-server or --bootstrap-controller can be specified"),
            (
                is_named && all.starts_with("broker") && name.parse::<i32>().is_err(),
                &format!("The entity name for {all} must be a valid integer broker id, but it is: {name}"),
            ),
            (is_no_host, &format!("The entity name for ips must be a valid IP or resolvable host, but it is: {name}")),
            (
                describes && !has_default && options.has("entity-default"),
                &format!("--entity-default must not be specified with --describe of {all}"),
            ),
            (
                describes && all == "broker-loggers" && !is_named,
                &format!("An entity name must be specified with --describe of {all}"),
            ),
            (
                alters && has_default && names.is_empty(),
                "An entity-name or default entity must be specified with --alter of users, clients, brokers or ips",
            ),
            (alters && !has_default && !is_named, &format!("An entity name must be specified with --alter of {all}")),
            (
                alters && options.count(&["add-config", "add-config-file"]) == 2,
                "Only one of --add-config or --add-config-file must be specified",
            ),
            (
                alters && options.count(&["add-config", "add-config-file", "delete-config"]) == 0,
                "At least one of --add-config, --add-config-file, or --delete-config must be specified with --alter",
            ),
            (alters && types.len() != names.len(), "An entity name must be specified for every entity type"),
            (has_default && names.len() > types.len(), "More entity names specified than entity types"),
        ];
        rules.into_iter().find(|(is_broken, _)| *is_broken).map_or(Ok(()), |(_, why)| illegal(why))
    }
}

impl Changes {
    fn of(options: &Options) -> Outcome<Changes> {
        let mut added = Properties::load(options.one("add-config-file")?, |_| true)?;
        if let Some(list) = options.one("add-config")? {
            let mut pairs = split_outside_brackets(list, ',');
            while pairs.len() > 1 && pairs.pop_if(|last| last.is_empty()).is_some() {}
            for pair in pairs {
                let [key, value] = split_outside_brackets(pair, '=')[..] else {
                    return illegal(
                        "Invalid entity config: all configs to be added must be in the format \"key=val\" or  \
                         \"key=[val1,val2]\" to group values which contain commas.",
                    );
                };
                added.set(key.trim(), value.replace(['[', ']'], "").trim());
            }
        }
        if let Some(key) =
            added.0.keys().find(|key| !key.chars().all(|c| c.is_ascii_alphanumeric() || "$._-".contains(c)))
        {
            return illegal(format!("Invalid character found for config key: {key}"));
        }
        let deleted =
            options.all("delete-config").into_iter().flat_map(|list| list.split(',')).filter(|key| !key.is_empty());
        Ok(Changes {
            added: java::map_order(added.0, java::DEFAULT_CAPACITY, |(key, _)| java::hash(key)),
            deleted: deleted.map(|key| key.trim().to_owned()).collect(),
        })
    }

    fn added_keys(&self) -> impl Iterator<Item = &str> + Clone {
        self.added.iter().map(|(key, _)| key.as_str())
    }

    fn deleted_keys(&self) -> impl Iterator<Item = &str> + Clone {
        self.deleted.iter().map(String::as_str)
    }
}

/// Splits at each separator, unless the next bracket after it is a closing one.
fn split_outside_brackets(text: &str, separator: char) -> Vec<&str> {
    let is_outside = |at: &usize| text[*at..].chars().find(|c| "[]".contains(*c)) != Some(']');
    let ends = text.match_indices(separator).map(|(at, _)| at).filter(is_outside).chain([text.len()]);
    ends.scan(0, |start, end| Some(&text[std::mem::replace(start, end + 1)..end])).collect()
}
