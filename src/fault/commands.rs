//! The subcommands of `bellwether fault`, and the call that each one makes.

use anyhow::{Context as _, bail};
use bellwether_check::Format;
use bellwether_control::client::{ADDRESS_VARIABLE, Call, DEFAULT_ADDRESS, Method};
use bellwether_control::fields::{self, Field, Form, OFFSETS, POINT, RECORDS, REQUESTS, RESET, TIMELINE, TOPIC, Type};
use clap::builder::{PossibleValuesParser, TypedValueParser as _};
use clap::{Arg, ArgAction, ArgMatches, Command, value_parser};
use serde_json::{Value, json};

use super::show::{self, Show};
use crate::help::with_whole_examples;

const EPILOGUE: &str = "\
Examples:
  bellwether broker --nodes 3 --control 9090 --topic orders &
  bellwether fault wait ready
  bellwether fault kill --topic orders --for 5s
  bellwether fault error --api Produce --error NOT_ENOUGH_REPLICAS --times 3
  bellwether fault list
  bellwether fault clear

Exit codes: 0 done; 1 the verdict found a violation; 2 wrong usage, refused or
unreachable; 3 timed out, or the result is incomplete.";

pub(super) fn define(command: Command) -> Command {
    let common = |name: &'static str| Arg::new(name).long(name).global(true).help_heading("Common options");
    let control = format!("The control address [default: ${ADDRESS_VARIABLE}, or {DEFAULT_ADDRESS}]");
    let format = common("format").value_name("FORMAT").value_parser(value_parser!(Format)).default_value("human");
    let id = Arg::new("id").value_name("ID").value_parser(value_parser!(u64)).help("The fault's id [default: all]");
    let wait = plain("wait", "Wait until a condition holds", "wait stable --group billing --members 2")
        .subcommands(fields::waits().map(|form| with_fields("wait ", form)))
        .subcommand_value_name("CONDITION")
        .subcommand_help_heading("Conditions")
        .subcommand_required(true)
        .arg_required_else_help(true);
    with_whole_examples(command.after_help(EPILOGUE))
        .subcommand_required(true)
        .arg_required_else_help(true)
        .arg(common("control").value_name("HOST:PORT").help(control))
        .arg(format.help("Output format"))
        .subcommands(fields::kinds().map(|form| with_fields("", form)))
        .subcommand(plain("list", "List the faults", "list --format json"))
        .subcommand(plain("clear", "End one fault, or all", "clear 2").arg(id))
        .subcommand(wait)
        .subcommands([&TOPIC, &RESET, &RECORDS, &OFFSETS, &REQUESTS, &POINT].map(|form| with_fields("", form)))
        .subcommand(produce())
        .subcommand(plain("state", "Show brokers, partitions and groups", "state"))
        .subcommand(plain("verdict", "Report whether a broker with --verify has kept its guarantees", "verdict"))
        .subcommand(plain(
            "application",
            "Show what has gone wrong for the clients; needs --verify or the proxy",
            "application",
        ))
        .subcommand(with_fields("", &TIMELINE))
        .subcommand(plain(
            "acls",
            "Show the minimal ACLs for what each principal has done, as options of kafka-acls.sh",
            "acls",
        ))
        .subcommand(plain("health", "Check that the broker or proxy is up", "health"))
}

fn plain(name: &'static str, about: &'static str, example: &str) -> Command {
    with_whole_examples(Command::new(name).about(about).after_help(format!("Example: bellwether fault {example}")))
}

fn produce() -> Command {
    let option = |name: &'static str, value, help| Arg::new(name).long(name).value_name(value).help(help);
    plain("produce", "Write records, and wait until they are acknowledged", "produce --topic orders --key 17 tea cake")
        .arg(option("topic", "NAME", "The topic").required(true))
        .arg(
            option("partition", "N", "The partition [default: that of the key, or 0]").value_parser(value_parser!(u16)),
        )
        .arg(option("key", "TEXT", "The key of each record [default: null]"))
        .arg(
            option("header", "KEY=VALUE", "A header of each record (repeat the option for each)")
                .action(ArgAction::Append)
                .value_parser(header),
        )
        .arg(
            Arg::new("values")
                .value_name("VALUE")
                .num_args(1..)
                .help("One for each record [default: the lines of standard input]"),
        )
}

fn header(text: &str) -> Result<Value, &'static str> {
    text.split_once('=').map(|(key, value)| json!({"key": key, "value": value})).ok_or("it must be KEY=VALUE")
}

/// The lines of standard input. A byte-order mark selects UTF-16, which PowerShell writes.
fn lines_of(mut input: impl std::io::Read) -> anyhow::Result<Vec<String>> {
    let mut bytes = Vec::new();
    input.read_to_end(&mut bytes).context("cannot read standard input")?;
    let (text, encoding, is_malformed) = encoding_rs::UTF_8.decode(&bytes);
    anyhow::ensure!(!is_malformed, "cannot read standard input as {}", encoding.name());
    Ok(text.lines().map(str::to_owned).collect())
}

fn records_to_produce(given: &ArgMatches) -> anyhow::Result<Value> {
    let values: Vec<String> = match given.get_many::<String>("values") {
        Some(values) => values.cloned().collect(),
        None => lines_of(std::io::stdin())?,
    };
    let (key, headers) = (given.get_one::<String>("key"), given.get_many::<Value>("header").map(Vec::from_iter));
    let records = values.iter().map(|value| match &headers {
        Some(headers) => json!({"key": key, "value": value, "headers": headers}),
        None => json!({"key": key, "value": value}),
    });
    let (topic, partition) = (given.get_one::<String>("topic"), given.get_one::<u16>("partition"));
    Ok(json!({"topic": topic, "partition": partition, "records": records.collect::<Value>()}))
}

fn with_fields(parent: &str, form: &Form) -> Command {
    plain(form.name, form.about, &format!("{parent}{} {}", form.name, form.example)).args(form.fields().map(argument))
}

fn argument(field: &'static Field) -> Arg {
    let argument = Arg::new(field.name).help(field.about).required(field.required);
    let argument = argument.value_parser(move |text: &str| field.parse(text));
    if field.name == "name" {
        return argument.value_name("NAME");
    }
    // clap needs static names. Leaking is harmless, because this runs once in a short process.
    let option = argument.long(&*field.name.replace('_', "-").leak());
    let number = |option: Arg, name: &'static str| option.value_name(name).allow_negative_numbers(true);
    let repeated = |option: Arg| {
        let singular = option.long(field.name.trim_end_matches('s'));
        singular.action(ArgAction::Append).help(format!("{} (repeat the option for each)", field.about))
    };
    match field.takes {
        Type::Flag => option.action(ArgAction::Set).num_args(0).default_missing_value("true"),
        Type::Number(..) => number(option, "N"),
        Type::Millis(..) => number(option, "DURATION")
            .visible_aliases(field.name.strip_suffix("_ms"))
            .help(format!("{} [units: ms if none, s, m, h, d]", field.about)),
        Type::Probability => number(option, "P"),
        Type::ErrorCode => number(option, "ERROR"),
        Type::Choice(words) => {
            option.value_name("WORD").value_parser(PossibleValuesParser::new(words.iter().copied()).map(Value::from))
        }
        Type::Parties => option.value_name("WHOM"),
        Type::Configs => repeated(option).short('c').value_name("KEY=VALUE"),
        Type::Topics => repeated(option).value_name("NAME[:PARTITIONS[:REPLICAS]]"),
        _ => option.value_name("NAME"),
    }
}

/// The call that the arguments ask for, and how to show its response.
pub(super) fn call(matches: &ArgMatches) -> anyhow::Result<(Call, Show)> {
    let (name, given) = matches.subcommand().context("no command was given")?;
    let get = |path: &str, show: Show| (Call { method: Method::GET, path: path.into(), body: Value::Null }, show);
    let post = |path: &str, body, show: Show| (Call { method: Method::POST, path: path.into(), body }, show);
    Ok(match name {
        "list" => get("/faults", show::faults),
        "clear" => {
            let path = given.get_one::<u64>("id").map_or("/faults".into(), |id| format!("/faults/{id}"));
            (Call { method: Method::DELETE, path, body: Value::Null }, show::faults)
        }
        "wait" => post("/wait", tagged("until", fields::waits(), given)?, show::waited),
        "topic" => post("/topics", body(&TOPIC, given)?, show::topic),
        "reset" => post("/reset", body(&RESET, given)?, show::done),
        "records" if given.contains_id("all") => get(&with_query(&RECORDS, given), show::all_records),
        "records" => get(&with_query(&RECORDS, given), show::records),
        "produce" => post("/records", records_to_produce(given)?, show::produced),
        "offsets" => post("/offsets", body(&OFFSETS, given)?, show::done),
        "point" => post("/points", body(&POINT, given)?, show::done),
        "application" => get("/application", show::application),
        "timeline" => get(&with_query(&TIMELINE, given), show::timeline),
        "requests" => get(&with_query(&REQUESTS, given), show::requests),
        "state" => get("/state", show::state),
        "verdict" => get("/verdict", show::verdict),
        "acls" => get("/acls", show::acls),
        "health" => get("/health", show::done),
        _ => post("/faults", tagged("kind", fields::kinds(), matches)?, show::faults),
    })
}

/// The body for the form that the subcommand names.
fn tagged(tag: &str, mut forms: impl Iterator<Item = &'static Form>, matches: &ArgMatches) -> anyhow::Result<Value> {
    let chosen = forms.find_map(|form| Some((form, matches.subcommand_matches(form.name)?)));
    let (form, given) = chosen.context("no command was given")?;
    let mut body = body(form, given)?;
    body[tag] = form.name.into();
    Ok(body)
}

fn body(form: &Form, given: &ArgMatches) -> anyhow::Result<Value> {
    let mut body = json!({});
    for field in form.fields() {
        for value in given.get_many::<Value>(field.name).into_iter().flatten().cloned() {
            match (&mut body[field.name], value) {
                (Value::Array(all), Value::Array(more)) => all.extend(more),
                (Value::Object(all), Value::Object(more)) => {
                    if let Some(key) = more.keys().find(|key| all.contains_key(*key)) {
                        bail!("'{}' appears twice", key.escape_debug());
                    }
                    all.extend(more);
                }
                (place, value) => *place = value,
            }
        }
    }
    Ok(body)
}

fn with_query(form: &Form, given: &ArgMatches) -> String {
    let pairs = form.fields().filter_map(|field| Some((field.name, show::text(given.get_one(field.name)?))));
    format!("/{}?{}", form.name, form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_byte_order_mark_selects_the_encoding_and_is_not_part_of_a_record() {
        assert_eq!(lines_of("\u{feff}é\r\nb\n".as_bytes()).unwrap(), ["é", "b"]);
        assert_eq!(lines_of(&b"\xff\xfe\xe9\0\n\0b\0"[..]).unwrap(), ["é", "b"]);
    }

    #[test]
    fn input_that_is_not_text_is_refused() {
        let latin_1 = &b"caf\xe9\n"[..];
        assert_eq!(lines_of(latin_1).unwrap_err().to_string(), "cannot read standard input as UTF-8");
    }
}
