//! `kafka-acls`: adds, removes and lists ACLs.
//!
//! Kafka prints resources and entries in an order that can change from run to run. Here they are sorted.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::io::{IsTerminal as _, stdin, stdout};

use bellwether_wire::messages::create_acls_request::AclCreation;
use bellwether_wire::messages::delete_acls_request::DeleteAclsFilter;
use bellwether_wire::messages::{CreateAclsRequest, DeleteAclsRequest, DescribeAclsRequest, DescribeAclsResponse};

use crate::admin::{Admin, To, text};
use crate::failure::{Failure, Outcome, check, illegal, throw, usage};
use crate::java::{self, join};
use crate::options::Options;

const HELP: &str = "\
Add, remove or list ACLs. The options for resources, principals, hosts and operations may be repeated.

  --bootstrap-server HOST:PORT,…      The brokers to connect to
  --bootstrap-controller HOST:PORT,…  The controllers to connect to
  --command-config [FILE]             Properties of the client, such as those of TLS and SASL
  --add                               Add ACLs
  --remove                            Remove ACLs: all of a resource, unless principals are given
  --list                              Print ACLs
  --topic NAME                        A topic, or * for all
  --group NAME                        A group, or * for all
  --transactional-id ID               A transactional id, or * for all
  --delegation-token ID               A delegation token, or * for all
  --user-principal TYPE:NAME          A user, as the owner of tokens
  --cluster                           The cluster
  --resource-pattern-type TYPE        literal (the default) or prefixed; to list or remove, also any or match
  --allow-principal TYPE:NAME         Who is allowed
  --deny-principal TYPE:NAME          Who is denied
  --allow-host ADDRESS                From where they are allowed; by default from everywhere
  --deny-host ADDRESS                 From where they are denied; by default from everywhere
  --operation NAME                    Such as Read, Write or DescribeConfigs; by default All
  --producer                          The operations that a producer needs
  --idempotent                        With --producer: also IdempotentWrite on the cluster
  --consumer                          The operations that a consumer needs
  --principal [TYPE:NAME]             List only the ACLs of this principal
  --force                             Remove without asking

Example: kafka-acls --bootstrap-server localhost:9092 --add --allow-principal User:app --producer --topic orders";

// The names of Kafka's enums, by their codes.
const KINDS: &str = "UNKNOWN ANY TOPIC GROUP CLUSTER TRANSACTIONAL_ID DELEGATION_TOKEN USER";
const PATTERNS: &str = "UNKNOWN ANY MATCH LITERAL PREFIXED";
const PERMISSIONS: &str = "UNKNOWN ANY DENY ALLOW";
const OPERATIONS: &str = "UNKNOWN ANY ALL READ WRITE CREATE DELETE ALTER DESCRIBE CLUSTER_ACTION DESCRIBE_CONFIGS \
                          ALTER_CONFIGS IDEMPOTENT_WRITE CREATE_TOKENS DESCRIBE_TOKENS TWO_PHASE_COMMIT";
const ANY: i8 = 1;
const LITERAL: i8 = 3;

/// Each kind of resource: its option, its name, and its operations besides ALL.
const RESOURCES: [(&str, &str, &str); 6] = [
    ("topic", "TOPIC", "READ WRITE CREATE DESCRIBE DELETE ALTER DESCRIBE_CONFIGS ALTER_CONFIGS"),
    ("group", "GROUP", "READ DESCRIBE DELETE DESCRIBE_CONFIGS ALTER_CONFIGS"),
    ("cluster", "CLUSTER", "CREATE CLUSTER_ACTION DESCRIBE_CONFIGS ALTER_CONFIGS IDEMPOTENT_WRITE ALTER DESCRIBE"),
    ("transactional-id", "TRANSACTIONAL_ID", "DESCRIBE WRITE TWO_PHASE_COMMIT"),
    ("delegation-token", "DELEGATION_TOKEN", "DESCRIBE"),
    ("user-principal", "USER", "CREATE_TOKENS DESCRIBE_TOKENS"),
];
/// What the options for roles allow, on which kind of resource.
const ROLES: [(&str, &str, &str); 5] = [
    ("producer", "TOPIC", "WRITE DESCRIBE CREATE"),
    ("producer", "TRANSACTIONAL_ID", "WRITE DESCRIBE"),
    ("idempotent", "CLUSTER", "IDEMPOTENT_WRITE"),
    ("consumer", "TOPIC", "READ DESCRIBE"),
    ("consumer", "GROUP", "READ"),
];

fn name(names: &'static str, code: i8) -> &'static str {
    names.split(' ').nth(code as usize).unwrap_or("UNKNOWN")
}

/// The code of a name, which may also be written like `DescribeConfigs`; 0 if it is unknown.
fn code(names: &str, name: &str) -> i8 {
    let is_it = |known: &str| known == name || known.replace('_', "").eq_ignore_ascii_case(name);
    names.split(' ').position(is_it).unwrap_or(0) as i8
}

/// A pattern of resources, or a filter for patterns.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Resource {
    kind: i8,
    name: String,
    pattern: i8,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Entry {
    principal: String,
    host: String,
    operation: i8,
    permission: i8,
}

type Acls = BTreeMap<Resource, BTreeSet<Entry>>;

impl fmt::Display for Resource {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (kind, pattern) = (name(KINDS, self.kind), name(PATTERNS, self.pattern));
        write!(f, "ResourcePattern(resourceType={kind}, name={}, patternType={pattern})", self.name)
    }
}

impl fmt::Display for Entry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (operation, permission) = (name(OPERATIONS, self.operation), name(PERMISSIONS, self.permission));
        write!(
            f,
            "(principal={}, host={}, operation={operation}, permissionType={permission})",
            self.principal, self.host
        )
    }
}

pub async fn main(args: &[String]) -> Outcome {
    let options = Options::parse(HELP, args)?;
    check_options(&options)?;
    let work = async {
        let admin = Admin::of(&options).await?;
        match (options.has("add"), options.has("remove")) {
            (true, _) => add(&admin, &options).await,
            (_, true) => remove(&admin, &options).await,
            _ => list(&admin, &options).await,
        }
    };
    let Err(failure) = work.await else { return Ok(()) };
    let exception = failure.caught()?;
    say!("Error while executing ACL command: {}\n{}\n", exception.message, exception.trace());
    Err(Failure::Exit(1))
}

fn check_options(options: &Options) -> Outcome {
    let has = |name| options.has(name);
    match options.count(&["bootstrap-server", "bootstrap-controller"]) {
        0 => return usage("One of --bootstrap-server or --bootstrap-controller must be specified"),
        2 => return usage("Only one of --bootstrap-server or --bootstrap-controller must be specified"),
        _ if options.count(&["add", "remove", "list"]) != 1 => {
            return usage("Command must include exactly one action: --list, --add, --remove. ");
        }
        _ => {}
    }
    options
        .exclude("list", &["producer", "consumer", "allow-host", "allow-principal", "deny-host", "deny-principal"])?;
    for role in ["producer", "consumer"] {
        options.exclude(role, &["operation", "deny-principal", "deny-host"])?;
    }
    let only_for_producers = !has("producer") && (has("cluster") || has("transactional-id"));
    let rules = [
        (has("principal") && !has("list"), "The --principal option is only available if --list is set"),
        (has("producer") && !has("topic"), "With --producer you must specify a --topic"),
        (has("idempotent") && !has("producer"), "The --idempotent option is only available if --producer is set"),
        (
            has("consumer") && (!has("topic") || !has("group") || only_for_producers),
            "With --consumer you must specify a --topic and a --group and no --cluster or --transactional-id option \
             should be specified.",
        ),
    ];
    rules.into_iter().find(|(is_broken, _)| *is_broken).map_or(Ok(()), |(_, why)| usage(why))
}

fn pattern(options: &Options) -> Outcome<i8> {
    let given = options.one("resource-pattern-type")?.unwrap_or("literal");
    match code(PATTERNS, given) {
        0 => throw(
            "joptsimple.OptionArgumentConversionException",
            format!("Cannot parse argument '{given}' of option resource-pattern-type"),
        ),
        pattern => Ok(pattern),
    }
}

fn resources(options: &Options) -> Outcome<BTreeSet<Resource>> {
    let (pattern, mut resources) = (pattern(options)?, BTreeSet::new());
    for (option, kind, _) in RESOURCES {
        let names =
            options.all(option).into_iter().map(|name| if option == "transactional-id" { name } else { name.trim() });
        resources.extend(names.map(|name| Resource { kind: code(KINDS, kind), name: name.to_owned(), pattern }));
    }
    if options.has("cluster") && pattern == LITERAL || options.has("idempotent") {
        resources.insert(Resource { kind: code(KINDS, "CLUSTER"), name: "kafka-cluster".into(), pattern: LITERAL });
    }
    Ok(resources)
}

fn principals<'a>(options: &'a Options, option: &str) -> Outcome<Vec<&'a str>> {
    let checked = |principal: &'a str| match principal.contains(':') {
        true => Ok(principal),
        false => illegal(format!("expected a string in format principalType:principalName but got {principal}")),
    };
    options.all(option).into_iter().map(|principal| checked(principal.trim())).collect()
}

fn entries(options: &Options, operations: &[&str]) -> Outcome<BTreeSet<Entry>> {
    let mut entries = BTreeSet::new();
    for word in ["allow", "deny"] {
        let hosts = Some(options.all(&format!("{word}-host"))).filter(|hosts| !hosts.is_empty()).unwrap_or(vec!["*"]);
        for principal in principals(options, &format!("{word}-principal"))? {
            for (host, operation) in
                hosts.iter().flat_map(|host| operations.iter().map(move |operation| (host, operation)))
            {
                let (operation, permission) = (code(OPERATIONS, operation.trim()), code(PERMISSIONS, word));
                entries.insert(Entry {
                    principal: principal.to_owned(),
                    host: host.trim().to_owned(),
                    operation,
                    permission,
                });
            }
        }
    }
    Ok(entries)
}

/// The ACLs to add or remove.
fn wanted(options: &Options) -> Outcome<Acls> {
    let (resources, mut acls) = (resources(options)?, Acls::new());
    if resources.is_empty() {
        return usage(
            "You must provide at least one resource: --topic <topic> or --cluster or --group <group> or \
             --delegation-token <Delegation Token ID>",
        );
    }
    for resource in resources {
        let kind = name(KINDS, resource.kind);
        let operations = match options.count(&["producer", "consumer"]) {
            0 if options.has("operation") => options.all("operation"),
            0 => vec!["ALL"],
            _ => ROLES
                .iter()
                .filter(|role| options.has(role.0) && role.1 == kind)
                .flat_map(|role| role.2.split(' '))
                .collect(),
        };
        let entries = entries(options, &operations)?;
        let valid = RESOURCES.iter().filter(|row| row.1 == kind).flat_map(|row| row.2.split(' ')).chain(["ALL"]);
        if entries.iter().any(|entry| !valid.clone().any(|valid| valid == name(OPERATIONS, entry.operation))) {
            return usage(format!("ResourceType {kind} only supports operations [{}]", join(valid, ", ")));
        }
        acls.extend((!operations.is_empty()).then_some((resource, entries)));
    }
    Ok(acls)
}

fn lookup(filter: Option<&Resource>) -> DescribeAclsRequest {
    DescribeAclsRequest::default()
        .with_resource_type_filter(filter.map_or(ANY, |filter| filter.kind))
        .with_resource_name_filter(filter.map(|filter| text(&filter.name)))
        .with_pattern_type_filter(filter.map_or(ANY, |filter| filter.pattern))
        .with_principal_filter(None)
        .with_host_filter(None)
        .with_operation(ANY)
        .with_permission_type(ANY)
}

fn acls_in(response: DescribeAclsResponse) -> Acls {
    let mut acls = Acls::new();
    for it in response.resources {
        let resource =
            Resource { kind: it.resource_type, name: it.resource_name.to_string(), pattern: it.pattern_type };
        acls.entry(resource).or_default().extend(it.acls.iter().map(|acl| Entry {
            principal: acl.principal.to_string(),
            host: acl.host.to_string(),
            operation: acl.operation,
            permission: acl.permission_type,
        }));
    }
    acls
}

async fn describe(admin: &Admin, filter: Option<&Resource>) -> Outcome<Acls> {
    Ok(admin.call(To::Any, lookup(filter), |it| check(it.error_code, &it.error_message).map(|()| acls_in(it))).await?)
}

fn indented<'a>(entries: impl IntoIterator<Item = &'a Entry>) -> String {
    join(entries.into_iter().map(|entry| format!("\t{entry}")), "\n")
}

async fn add(admin: &Admin, options: &Options) -> Outcome {
    if pattern(options)? < LITERAL {
        let pattern = name(PATTERNS, pattern(options)?);
        return usage(format!("A '--resource-pattern-type' value of '{pattern}' is not valid when adding acls."));
    }
    let acls = wanted(options)?;
    if acls.values().any(BTreeSet::is_empty) {
        return usage("You must specify one of: --allow-principal, --deny-principal when trying to add ACLs.");
    }
    for (resource, entries) in &acls {
        let present = describe(admin, Some(resource)).await?.remove(resource).unwrap_or_default();
        for entry in entries.intersection(&present) {
            say!("Acl (pattern={resource}, entry={entry}) already exists.");
        }
        if entries.is_subset(&present) {
            continue;
        }
        say!("Adding ACLs for resource `{resource}`: \n {}\n", indented(entries.difference(&present)));
        let creations = entries.difference(&present).map(|entry| {
            AclCreation::default()
                .with_resource_type(resource.kind)
                .with_resource_name(text(&resource.name))
                .with_resource_pattern_type(resource.pattern)
                .with_principal(text(&entry.principal))
                .with_host(text(&entry.host))
                .with_operation(entry.operation)
                .with_permission_type(entry.permission)
        });
        let request = CreateAclsRequest::default().with_creations(creations.collect());
        admin
            .call(To::Any, request, |it| it.results.iter().try_for_each(|it| check(it.error_code, &it.error_message)))
            .await?;
        let shows_it =
            |it: DescribeAclsResponse| it.error_code != 0 || acls_in(it).values().any(|shown| entries.is_subset(shown));
        admin.await_brokers(lookup(Some(resource)), shows_it).await;
    }
    Ok(())
}

async fn remove(admin: &Admin, options: &Options) -> Outcome {
    for (filter, entries) in &wanted(options)? {
        let question = match entries.is_empty() {
            true => format!("delete all ACLs for resource filter `{filter}`"),
            false => format!("remove ACLs: \n {}\n from resource filter `{filter}`", indented(entries)),
        };
        if !options.has("force") && !confirmed(&question).await? {
            continue;
        }
        let exactly = |entry: Option<&Entry>| {
            DeleteAclsFilter::default()
                .with_resource_type_filter(filter.kind)
                .with_resource_name_filter(Some(text(&filter.name)))
                .with_pattern_type_filter(filter.pattern)
                .with_principal_filter(entry.map(|entry| text(&entry.principal)))
                .with_host_filter(entry.map(|entry| text(&entry.host)))
                .with_operation(entry.map_or(ANY, |entry| entry.operation))
                .with_permission_type(entry.map_or(ANY, |entry| entry.permission))
        };
        let filters =
            if entries.is_empty() { vec![exactly(None)] } else { entries.iter().map(Some).map(exactly).collect() };
        let removed = admin.call(To::Any, DeleteAclsRequest::default().with_filters(filters), |response| {
            response.filter_results.iter().try_for_each(|result| {
                check(result.error_code, &result.error_message)?;
                result.matching_acls.iter().try_for_each(|acl| check(acl.error_code, &acl.error_message))
            })
        });
        removed.await?;
        let is_gone = |shown: &BTreeSet<Entry>| !entries.is_empty() && entries.is_disjoint(shown);
        admin.await_brokers(lookup(Some(filter)), |response| acls_in(response).values().all(is_gone)).await;
    }
    Ok(())
}

/// Asks at the terminal. Like Kafka's tool, it fails without one.
async fn confirmed(question: &str) -> Outcome<bool> {
    say!("Are you sure you want to {question}? (y/n)");
    if !stdin().is_terminal() || !stdout().is_terminal() {
        return usage("There is no terminal to ask at. Use --force.");
    }
    let answer = tokio::task::spawn_blocking(|| stdin().lines().next()?.ok()).await;
    Ok(answer.ok().flatten().is_some_and(|answer| answer.eq_ignore_ascii_case("y")))
}

async fn list(admin: &Admin, options: &Options) -> Outcome {
    let (filters, principals) = (resources(options)?, principals(options, "principal")?);
    let mut acls = if filters.is_empty() { describe(admin, None).await? } else { Acls::new() };
    for filter in &filters {
        acls.extend(describe(admin, Some(filter)).await?);
    }
    let print = |principal: Option<&str>| {
        for (resource, entries) in &acls {
            let entries = indented(entries.iter().filter(|entry| principal.is_none_or(|it| entry.principal == it)));
            if !entries.is_empty() {
                say!("Current ACLs for resource `{resource}`:\n{entries}\n");
            }
        }
    };
    if principals.is_empty() {
        print(None);
    }
    for principal in java::distinct(principals, PartialEq::eq) {
        say!("ACLs for principal `{principal}`");
        print(Some(principal));
    }
    Ok(())
}
