//! `kafka-cluster`: prints a cluster's id, its nodes and their APIs, and unregisters brokers.

use bellwether_wire::ResponseError;
use bellwether_wire::messages::UnregisterBrokerRequest;

use crate::admin::{Admin, Node, To};
use crate::failure::{Failure, Outcome, check, illegal, unsupported, usage};
use crate::java::join;
use crate::options::{Options, abbreviated};
use crate::versions;

const HELP: &str = "\
Print a cluster's id, its nodes or their APIs, or unregister a broker.

Usage: kafka-cluster cluster-id|list-endpoints|api-versions|unregister OPTION…

  --bootstrap-server, -b HOST:PORT,…      The brokers to connect to
  --bootstrap-controller, -C HOST:PORT,…  The controllers to connect to
  --command-config, -c FILE               Properties of the client, such as those of TLS and SASL
  --config FILE                           The older name of --command-config
  --include-fenced-brokers                With list-endpoints: also the brokers that are fenced
  --id, -i N                              With unregister: the broker

Example: kafka-cluster cluster-id --bootstrap-server localhost:9092";

const COMMANDS: [&str; 5] = ["cluster-id", "unregister", "unregister-controller", "list-endpoints", "api-versions"];

pub async fn main(args: &[String]) -> Outcome {
    let (command, mut options) = parse(args).map_err(|failure| match failure {
        Failure::Usage(why) => Failure::Usage(format!("kafka-cluster: error: {why}")),
        other => other,
    })?;
    if options.has("config") && options.has("command-config") {
        return usage("--config and --command-config cannot be specified together.");
    }
    if let Some((name, _)) = options.given.iter_mut().find(|(name, _)| *name == "config") {
        say!(
            "Option --config has been deprecated and will be removed in a future version. Use --command-config instead."
        );
        *name = "command-config";
    }
    let (admin, with_fenced) = (Admin::of(&options).await?, options.has("include-fenced-brokers"));
    match command {
        "cluster-id" => match admin.describe_cluster(false).await?.0 {
            Some(id) => say!("Cluster ID: {id}"),
            None => say!("No cluster ID found. The Kafka version is probably too old."),
        },
        "list-endpoints" if with_fenced && admin.to_controllers => {
            return illegal("The option --include-fenced-brokers is only supported with --bootstrap-server option");
        }
        "list-endpoints" => print_endpoints(&admin.describe_cluster(with_fenced).await?.1, admin.to_controllers),
        "api-versions" => {
            let mut nodes = admin.describe_cluster(false).await?.1;
            nodes.sort_by_key(|node| node.id);
            for node in nodes {
                versions::print(&admin, &node).await;
            }
        }
        "unregister" => {
            let id: i32 = options.number("id")?.unwrap_or_default();
            let request = UnregisterBrokerRequest::default().with_broker_id(id.into());
            match admin.call(To::Any, request, |response| check(response.error_code, &response.error_message)).await {
                Ok(()) => say!("Broker {id} is no longer registered."),
                Err(error) if error.is(ResponseError::UnsupportedVersion) => {
                    say!("The target cluster does not support the broker unregistration API.");
                }
                Err(error) => return Err(error.into()),
            }
        }
        _ => return unsupported(command),
    }
    Ok(())
}

fn parse(args: &[String]) -> Outcome<(&'static str, Options)> {
    let options = Options::argparse(HELP, args)?;
    let Some(word) = options.words.first() else { return usage("too few arguments") };
    let Some(command) = abbreviated(word, &COMMANDS, "command")? else {
        return usage(format!("invalid choice: '{word}' (choose from '{}')", join(COMMANDS, "', '")));
    };
    let takes_id = command.starts_with("unregister");
    let own = [("id", takes_id), ("include-fenced-brokers", command == "list-endpoints")];
    let foreign = own.iter().find(|(name, is_own)| !is_own && options.has(name)).map(|(name, _)| format!("--{name}"));
    if let Some(extra) = foreign.or(options.words.get(1).cloned()) {
        return usage(format!("unrecognized arguments: '{extra}'"));
    }
    match (options.count(&["bootstrap-server", "bootstrap-controller"]), options.one("id")?) {
        (0, _) => usage("one of the arguments --bootstrap-server/-b --bootstrap-controller/-C is required"),
        (2, _) => usage("argument --bootstrap-controller/-C: not allowed with argument --bootstrap-server/-b"),
        (_, None) if takes_id => usage("argument --id/-i is required"),
        (_, Some(id)) if id.parse::<i32>().is_err() => {
            usage(format!("argument --id/-i: could not convert '{id}' to Integer"))
        }
        _ => Ok((command, options)),
    }
}

fn print_endpoints(nodes: &[Node], are_controllers: bool) {
    let hosts = nodes.iter().map(|node| node.host.len()).max().unwrap_or(100);
    let racks = nodes.iter().filter_map(|node| Some(node.rack.as_ref()?.chars().count())).max().unwrap_or(10);
    let print = |[id, host, port, rack, state, kind]: [&str; 6]| {
        let state = if are_controllers { String::new() } else { format!("{state:10} ") };
        say!("{id:10} {host:hosts$} {port:10} {rack:racks$} {state}{kind:15}");
    };
    print(["ID", "HOST", "PORT", "RACK", "STATE", "ENDPOINT_TYPE"]);
    for Node { id, host, port, rack, is_fenced } in nodes {
        let state = if *is_fenced { "fenced" } else { "unfenced" };
        let kind = if are_controllers { "controller" } else { "broker" };
        print([&id.to_string(), host, &port.to_string(), rack.as_deref().unwrap_or("null"), state, kind]);
    }
}
