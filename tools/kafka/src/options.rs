//! Parses a command line like jopt-simple, like argparse for `kafka-cluster` and `cub`, or like getopt for the others.
//!
//! A tool's help is also its table of options. A line that starts with `  --` declares one: its names, then `VALUE` if
//! it takes a value or `[VALUE]` if it may, and after two spaces its description.

use std::str::FromStr;

use crate::failure::{Failure, Outcome, throw, unsupported, usage};
use crate::java::join;

/// The release whose tools these imitate.
const KAFKA_VERSION: &str = "4.4.0";

struct Declared {
    /// With their dashes. The first is the option's own.
    names: Vec<&'static str>,
    value: Option<&'static str>,
}

impl Declared {
    fn all(help: &'static str) -> Vec<Declared> {
        let lines = help.lines().filter(|line| line.starts_with("  --"));
        let declared = lines.filter_map(|line| line.trim_start().split("  ").next()).map(|declaration| {
            let (names, value): (Vec<_>, Vec<_>) = declaration.split(' ').partition(|word| word.starts_with('-'));
            Declared {
                names: names.iter().map(|name| name.trim_end_matches(',')).collect(),
                value: value.first().copied(),
            }
        });
        declared.collect()
    }

    fn name(&self) -> &'static str {
        self.names[0].trim_start_matches('-')
    }
}

/// The options of a command line, in order, under their own names without dashes.
#[derive(Default)]
pub struct Options {
    pub given: Vec<(&'static str, Option<String>)>,
    /// The arguments that belong to no option.
    pub words: Vec<String>,
}

impl Options {
    /// Parses like jopt-simple, with which Kafka allows no abbreviations. Also handles `--help` and `--version`.
    pub fn parse(help: &'static str, args: &[String]) -> Outcome<Options> {
        let mut declared = Declared::all(help);
        declared.extend(["--help", "--version"].map(|name| Declared { names: vec![name], value: None }));
        let is_option = |arg: &str| arg.starts_with('-') && arg != "-";
        let (mut options, mut rest) = (Options::default(), args.iter().peekable());
        while let Some(arg) = rest.next().filter(|arg| *arg != "--") {
            if !is_option(arg) {
                continue;
            }
            let long = arg.strip_prefix("--");
            let (name, inline) = name_and_value(long.unwrap_or(&arg[1..]));
            let Some(option) = declared.iter().find(|option| option.names.iter().any(|known| known[2..] == *name))
            else {
                return usage(format!("{name} is not a recognized option"));
            };
            let value = match (option.value, inline) {
                (None, _) => None,
                (_, Some(value)) => Some(value.to_owned()),
                (Some(value), _) if value.starts_with('[') => rest.next_if(|next| !is_option(next)).cloned(),
                _ => {
                    Some(rest.next().map_or_else(|| usage(format!("Option {name} requires an argument")), Ok)?.clone())
                }
            };
            options.given.push((option.name(), value));
        }
        if args.is_empty() || options.has("help") {
            complain!("{help}");
            return Err(Failure::Exit(1));
        }
        if options.has("version") {
            say!("{KAFKA_VERSION}");
            return Err(Failure::Exit(0));
        }
        Ok(options)
    }

    /// Parses like argparse, which takes abbreviations, and the last value of a repeated option.
    pub fn argparse(help: &'static str, args: &[String]) -> Outcome<Options> {
        let mut declared = Declared::all(help);
        declared.push(Declared { names: vec!["--help", "-h"], value: None });
        let is_option = |arg: &str| arg.starts_with('-') && arg != "-" && arg.parse::<i64>().is_err();
        let (mut options, mut rest) = (Options::default(), args.iter().peekable());
        while let Some(arg) = rest.next() {
            if arg == "--" {
                options.words.extend(rest.by_ref().cloned());
                continue;
            } else if !is_option(arg) {
                options.words.push(arg.clone());
                continue;
            }
            let (name, inline) = match arg.split_at_checked(2) {
                Some((short, value)) if short != "--" && !value.is_empty() => {
                    (short, Some(value.strip_prefix('=').unwrap_or(value)))
                }
                _ => name_and_value(arg),
            };
            let names = Vec::from_iter(declared.iter().flat_map(|option| option.names.iter().copied()));
            let name = abbreviated(name, &names, "option")?;
            let Some(option) = declared.iter().find(|option| name.is_some_and(|name| option.names.contains(&name)))
            else {
                return usage(format!("unrecognized arguments: '{arg}'"));
            };
            let wrong = |why: &str| usage(format!("argument {}: {why}", option.names.join("/")));
            let value = match (option.value, inline) {
                (None, None) => None,
                (None, Some(value)) => return wrong(&format!("ignore implicit argument '{value}'")),
                (_, Some(value)) => Some(value.to_owned()),
                _ => match rest.next_if(|next| !is_option(next)) {
                    None => return wrong("expected one argument"),
                    value => value.cloned(),
                },
            };
            if option.name() == "help" {
                say!("{help}");
                return Err(Failure::Exit(0));
            }
            options.given.retain(|(name, _)| *name != option.name());
            options.given.push((option.name(), value));
        }
        Ok(options)
    }

    /// Parses like getopt, where short options may share a word, but without abbreviations.
    pub fn getopt(help: &'static str, args: &[String]) -> Outcome<Options> {
        let (declared, mut options, mut rest) = (Declared::all(help), Options::default(), args.iter());
        let find = |name: &str| match declared.iter().find(|option| option.names.contains(&name)) {
            Some(option) => Ok(option),
            None if name == "--help" || name == "-h" => {
                say!("{help}");
                Err(Failure::Exit(0))
            }
            None => unsupported(name),
        };
        while let Some(arg) = rest.next().filter(|arg| *arg != "--") {
            let mut add = |option: &Declared, inline: Option<&str>| {
                let value = inline.map(str::to_owned).or_else(|| option.value.and_then(|_| rest.next().cloned()));
                match (option.value, &value) {
                    (Some(_), None) => return usage(format!("--{} needs a value", option.name())),
                    (None, Some(_)) => return usage(format!("--{} takes no value", option.name())),
                    _ => options.given.push((option.name(), value)),
                }
                Ok(())
            };
            if arg.starts_with("--") {
                let (name, inline) = name_and_value(arg);
                add(find(name)?, inline)?;
            } else if let Some(mut letters) = arg.strip_prefix('-').filter(|it| !it.is_empty()).map(str::chars) {
                while let Some(letter) = letters.next() {
                    let option = find(&format!("-{letter}"))?;
                    let inline = option.value.map(|_| String::from_iter(&mut letters)).filter(|it| !it.is_empty());
                    add(option, inline.as_deref().map(|value| value.strip_prefix('=').unwrap_or(value)))?;
                }
            } else {
                options.words.push(arg.clone());
            }
        }
        options.words.extend(rest.cloned());
        Ok(options)
    }

    pub fn has(&self, name: &str) -> bool {
        self.given.iter().any(|(given, _)| *given == name)
    }

    /// How many of these options are given.
    pub fn count(&self, names: &[&str]) -> usize {
        names.iter().filter(|name| self.has(name)).count()
    }

    /// The values of an option that may be repeated.
    pub fn all(&self, name: &str) -> Vec<&str> {
        self.given.iter().filter(|(given, _)| *given == name).filter_map(|(_, value)| value.as_deref()).collect()
    }

    /// The value of an option whose last use counts.
    pub fn last(&self, name: &str) -> Option<&str> {
        self.all(name).pop()
    }

    /// The value of an option that may not be repeated.
    pub fn one(&self, name: &str) -> Outcome<Option<&str>> {
        match self.all(name)[..] {
            [] => Ok(None),
            [value] => Ok(Some(value)),
            _ => throw(
                "joptsimple.MultipleArgumentsForOptionException",
                format!("Found multiple arguments for option {name}, but you asked for only one"),
            ),
        }
    }

    pub fn number<T: FromStr>(&self, name: &str) -> Outcome<Option<T>> {
        let wrong = |value| format!("Cannot parse argument '{value}' of option {name}");
        let parse = |value: &str| {
            value.parse().or_else(|_| throw("joptsimple.OptionArgumentConversionException", wrong(value.to_owned())))
        };
        self.one(name)?.map(parse).transpose()
    }

    pub fn require(&self, name: &str) -> Outcome {
        if self.has(name) { Ok(()) } else { usage(format!("Missing required argument \"[{name}]\"")) }
    }

    /// Fails if an option is given together with one of the others.
    pub fn exclude(&self, name: &str, others: &[&str]) -> Outcome {
        match others.iter().find(|other| **other != name && self.has(name) && self.has(other)) {
            Some(other) => usage(format!("Option \"[{name}]\" can't be used with option \"[{other}]\"")),
            None => Ok(()),
        }
    }

    /// The name under which an option with a deprecated name is given. Fails if both names are.
    pub fn either(&self, first: &'static str, second: &'static str) -> Outcome<&'static str> {
        if self.has(first) && self.has(second) {
            return usage(format!("Options --{first} and --{second} cannot be specified together."));
        }
        Ok(if self.has(second) { second } else { first })
    }
}

/// The only name that starts like this, unless one is equal to it.
pub fn abbreviated(start: &str, names: &[&'static str], kind: &str) -> Outcome<Option<&'static str>> {
    let mut found = Vec::from_iter(names.iter().copied().filter(|name| name.starts_with(start)));
    found.sort_unstable();
    match found[..] {
        [first, _, ..] if first != start => {
            usage(format!("ambiguous {kind}: {start} could match {}", join(found, ", ")))
        }
        _ => Ok(found.first().copied()),
    }
}

fn name_and_value(arg: &str) -> (&str, Option<&str>) {
    arg.split_once('=').map_or((arg, None), |(name, value)| (name, Some(value)))
}
