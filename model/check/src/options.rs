//! The options that `check` shares with other commands, and the parsers of their values.

use bellwether_model::bound;
use bellwether_model::check::Changes;
use bellwether_model::kafka::Protocol;
use bellwether_model::keys::{self, Pairs};
use bellwether_trace::Rule;

use crate::report::listed;

/// The values of `--format`.
#[allow(missing_docs, reason = "clap would print the comment of a value in the help")]
#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
pub enum Format {
    Human,
    Json,
}

/// The values of `--scope`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
pub enum Scope {
    /// A few seconds
    Quick,
    /// About a minute
    Standard,
    /// A few minutes
    Deep,
}

impl From<Scope> for bound::Scope {
    fn from(chosen: Scope) -> bound::Scope {
        match chosen {
            Scope::Quick => bound::Scope::Quick,
            Scope::Standard => bound::Scope::Standard,
            Scope::Deep => bound::Scope::Deep,
        }
    }
}

/// The values of `--as`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
pub enum As {
    /// Bellwether's protocol, which its broker follows
    Design,
    /// Apache Kafka 4.4, which lacks some rules of Bellwether's protocol
    #[value(name = "kafka-4.4")]
    Kafka44,
}

impl From<As> for Protocol {
    fn from(chosen: As) -> Protocol {
        match chosen {
            As::Design => Protocol::Design,
            As::Kafka44 => Protocol::Kafka44,
        }
    }
}

#[allow(missing_docs, reason = "clap would take a comment here for the description of the command")]
#[derive(clap::Args, Debug)]
pub struct ChangeArgs {
    /// With --as kafka-4.4: add a rule that Kafka lacks, to see whether it is a repair. May be repeated
    #[arg(long, value_name = "RULE", conflicts_with = "mutant")]
    with: Vec<Rule>,
    /// Remove a rule from the protocol. May be repeated
    #[arg(long, value_name = "RULE", conflicts_with = "mutant")]
    without: Vec<Rule>,
}

impl ChangeArgs {
    /// The rules of all arguments.
    pub fn changes(&self) -> Changes {
        Changes { with: self.with.clone(), without: self.without.clone() }
    }
}

/// Names a protocol and its changes, as in "Apache Kafka 4.4, with the rule elr.assigned".
pub fn protocol_in_words(protocol: Protocol, changes: &Changes) -> String {
    let name = match protocol {
        Protocol::Design => "Bellwether's protocol",
        Protocol::Kafka44 => "Apache Kafka 4.4",
    };
    let phrase = |(word, rules): (&str, &Vec<Rule>)| match &rules[..] {
        [] => String::new(),
        [rule] => format!(", {word} the rule {rule}"),
        _ => format!(", {word} the rules {}", listed(&Vec::from_iter(rules.iter().map(Rule::to_string)))),
    };
    format!("{name}{}", [("with", &changes.with), ("without", &changes.without)].map(phrase).concat())
}

#[allow(missing_docs, reason = "clap would take a comment here for the description of the command")]
#[derive(clap::Args, Debug)]
pub struct BoundArgs {
    /// Explore a custom bound: only the faults set here can happen. Takes the keys that `check --bounds MODEL` lists,
    /// Kafka's names for them, such as min.insync.replicas=2 and acks=all, and any bound as it is printed
    #[arg(long, value_name = "KEY=VALUE", value_parser = pairs, num_args = 1.., value_delimiter = ',')]
    bound: Vec<Pairs>,
}

impl BoundArgs {
    /// The keys and values of all arguments.
    pub fn pairs(&self) -> Pairs {
        self.bound.concat()
    }
}

/// Parses one argument of `--bound`. A pasted bound may be quoted, and then has several keys.
fn pairs(text: &str) -> Result<Pairs, String> {
    if text.trim().is_empty() { Err("expected key=value".into()) } else { keys::pairs(text) }
}

/// Parses a size, such as `4096`, `2G` or `3MiB`.
pub fn bytes(text: &str) -> Result<u64, String> {
    let digits = text.trim_end_matches(|c: char| !c.is_ascii_digit());
    let unit: u64 = match text[digits.len()..].to_ascii_uppercase().trim_end_matches('B').trim_end_matches('I') {
        "" => 1,
        "K" => 1 << 10,
        "M" => 1 << 20,
        "G" => 1 << 30,
        other => return Err(format!("'{other}' is not a unit of bytes")),
    };
    let number: u64 = digits.parse().map_err(|_| format!("'{text}' is not a number of bytes"))?;
    number.checked_mul(unit).ok_or_else(|| format!("'{text}' is too large"))
}

/// Parses `--shard I/N`.
pub fn shard(text: &str) -> Result<(u32, u32), String> {
    let parts = text.split_once('/').and_then(|(part, of)| Some((part.parse().ok()?, of.parse().ok()?)));
    let bad = || format!("'{text}' is not I/N with I from 1 to N");
    parts.filter(|(part, of)| (1..=*of).contains(part)).ok_or_else(bad)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn byte_sizes_parse_with_and_without_a_unit() {
        assert_eq!(bytes("4096"), Ok(4096));
        assert_eq!(bytes("2G"), Ok(2 << 30));
        assert_eq!(bytes("3MiB"), Ok(3 << 20));
        assert!(bytes("many").is_err() && bytes("1T").is_err() && bytes("99999999999999999999").is_err());
    }

    #[test]
    fn an_argument_of_bound_needs_a_key() {
        assert_eq!(pairs(" "), Err("expected key=value".into()));
    }
}
