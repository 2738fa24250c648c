//! The types and valid values of configurations (`ConfigDef` and its validators), and their names in DescribeConfigs.

use std::collections::BTreeSet;
use std::fmt::Display;
use std::str::FromStr;

/// The type of a configuration in DescribeConfigs (KIP-569).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ConfigType {
    /// true or false.
    Boolean,
    /// Text.
    String,
    /// 32 bits.
    Int,
    /// 16 bits.
    Short,
    /// 64 bits.
    Long,
    /// A fraction.
    Double,
    /// Comma-separated.
    List,
    /// The name of a class.
    Class,
    /// A secret, which is never returned.
    Password,
}

impl ConfigType {
    /// Its number in DescribeConfigsResponse (`DescribeConfigsResponse.ConfigType`).
    pub fn id(self) -> i8 {
        match self {
            ConfigType::Boolean => 1,
            ConfigType::String => 2,
            ConfigType::Int => 3,
            ConfigType::Short => 4,
            ConfigType::Long => 5,
            ConfigType::Double => 6,
            ConfigType::List => 7,
            ConfigType::Class => 8,
            ConfigType::Password => 9,
        }
    }
}

/// The type and valid values of a configuration.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum ConfigKind {
    /// true or false.
    Bool,
    /// A 16-bit integer in this range.
    Short(i16, i16),
    /// A 32-bit integer in this range.
    Int(i32, i32),
    /// A 64-bit integer in this range.
    Long(i64, i64),
    /// A number in this range.
    Double(f64, f64),
    /// A gzip level: 1 to 9, or -1.
    GzipLevel,
    /// Anything.
    Text,
    /// Any non-empty text.
    NonEmpty,
    /// One of these.
    OneOf(&'static [&'static str]),
    /// One of these, ignoring case.
    OneOfAnyCase(&'static [&'static str]),
    /// A comma-separated list.
    List,
    /// A comma-separated list of these.
    ListOf(&'static [&'static str]),
    /// `[partition]:[broker],…`, `*` or empty (`ThrottledReplicaListValidator`).
    Throttled,
    /// The name of a class.
    Class,
    /// A secret, which is never returned.
    Password,
}

impl ConfigKind {
    /// Its type.
    pub fn config_type(&self) -> ConfigType {
        match self {
            ConfigKind::Bool => ConfigType::Boolean,
            ConfigKind::Short(..) => ConfigType::Short,
            ConfigKind::Int(..) | ConfigKind::GzipLevel => ConfigType::Int,
            ConfigKind::Long(..) => ConfigType::Long,
            ConfigKind::Double(..) => ConfigType::Double,
            ConfigKind::Text | ConfigKind::NonEmpty | ConfigKind::OneOf(_) | ConfigKind::OneOfAnyCase(_) => {
                ConfigType::String
            }
            ConfigKind::List | ConfigKind::ListOf(_) | ConfigKind::Throttled => ConfigType::List,
            ConfigKind::Class => ConfigType::Class,
            ConfigKind::Password => ConfigType::Password,
        }
    }

    /// Whether Kafka accepts this value, ignoring surrounding whitespace. The error says what the value must be.
    pub fn check(&self, value: &str) -> Result<(), String> {
        self.parse(value).map(|_| ())
    }

    /// The value as Kafka writes it, or why it is invalid (`ConfigException`).
    pub fn take(&self, name: &str, value: &str) -> Result<String, String> {
        self.parse(value).map_err(|why| format!("Invalid value {value} for configuration {name}: {why}"))
    }

    /// A valid value as Kafka writes it: `007` becomes 7, `a , b` becomes `a,b`. An invalid one is only trimmed.
    pub fn normal(&self, value: &str) -> String {
        self.parse(value).unwrap_or_else(|_| trimmed(value).to_owned())
    }

    /// `ConfigDef.parseType`, the validator, and `ConfigDef.convertToString`.
    fn parse(&self, value: &str) -> Result<String, String> {
        let value = trimmed(value);
        let one_of = |found: bool, names: &[&str]| match found {
            true => Ok(value.to_owned()),
            false => Err(format!("it must be one of: {}", names.join(", "))),
        };
        match self {
            ConfigKind::Bool if value.eq_ignore_ascii_case("true") || value.eq_ignore_ascii_case("false") => {
                Ok(value.to_ascii_lowercase())
            }
            ConfigKind::Bool => Err("it must be either true or false".to_owned()),
            ConfigKind::Short(from, to) => within(value, *from, *to).map(|n| n.to_string()),
            ConfigKind::Int(from, to) => within(value, *from, *to).map(|n| n.to_string()),
            ConfigKind::Long(from, to) => within(value, *from, *to).map(|n| n.to_string()),
            ConfigKind::Double(from, to) => {
                let number = crate::java_double::parse(value).ok_or(NO_NUMBER)?;
                within(&number.to_string(), *from, *to).map(java_double)
            }
            ConfigKind::GzipLevel => match within(value, -1, 9) {
                Ok(0) | Err(_) => Err("it must be from 1 to 9, or -1".to_owned()),
                Ok(level) => Ok(level.to_string()),
            },
            ConfigKind::OneOf(names) => one_of(names.contains(&value), names),
            ConfigKind::OneOfAnyCase(names) => one_of(names.iter().any(|n| n.eq_ignore_ascii_case(value)), names),
            ConfigKind::List => Ok(items(value).join(",")),
            ConfigKind::ListOf(names) => {
                // Kafka drops repeated items (KIP-1161).
                let (mut items, mut seen) = (items(value), BTreeSet::new());
                items.retain(|item| seen.insert(*item));
                one_of(items.iter().all(|item| names.contains(item)), names).map(|_| items.join(","))
            }
            ConfigKind::Throttled => {
                let number = |n: &str| !n.is_empty() && n.bytes().all(|b| b.is_ascii_digit());
                let pair =
                    |item: &&str| item.is_empty() || item.split_once(':').is_some_and(|(p, b)| number(p) && number(b));
                let items = items(value);
                match items.join("") == "*" || items.iter().all(pair) {
                    true => Ok(items.join(",")),
                    false => Err("it must be *, or a list of [partitionId]:[brokerId]".to_owned()),
                }
            }
            ConfigKind::NonEmpty | ConfigKind::Class if value.is_empty() => Err("it must not be empty".to_owned()),
            ConfigKind::Text | ConfigKind::NonEmpty | ConfigKind::Class | ConfigKind::Password => Ok(value.to_owned()),
        }
    }
}

const NO_NUMBER: &str = "it is not a number of this type";

/// Java's `String.trim`.
fn trimmed(value: &str) -> &str {
    value.trim_matches(|c| c <= ' ')
}

/// The items of a comma-separated list; none if it is empty.
fn items(value: &str) -> Vec<&str> {
    if value.is_empty() { Vec::new() } else { value.split(',').map(trimmed).collect() }
}

fn within<T: FromStr + PartialOrd + Display>(value: &str, from: T, to: T) -> Result<T, String> {
    match value.parse::<T>() {
        Err(_) => Err(NO_NUMBER.to_owned()),
        Ok(n) if n < from => Err(format!("the value must be at least {from}")),
        Ok(n) if n > to => Err(format!("the value must be no more than {to}")),
        // NaN is neither below nor above the range: Java accepts it.
        Ok(n) => Ok(n),
    }
}

/// A number as `Double.toString` writes it: 1.0, 0.5, 1.0E10.
fn java_double(n: f64) -> String {
    if n.is_nan() || n == 0.0 || (1e-3..1e7).contains(&n.abs()) {
        return format!("{n:?}");
    }
    let text = format!("{n:e}");
    let (digits, exponent) = text.split_once('e').unwrap_or((&text, "0"));
    let point = if digits.contains('.') { "" } else { ".0" };
    format!("{digits}{point}E{exponent}")
}

#[cfg(test)]
mod tests {
    use super::ConfigKind::{self, *};

    #[test]
    fn values_are_validated_like_kafkas() {
        let good: &[(ConfigKind, &[&str])] = &[
            (Bool, &["true", "FALSE"]),
            (Short(1, i16::MAX), &["1", "32767"]),
            (Int(-2, 5), &["-2", "5", "+3"]),
            (Long(0, i64::MAX), &["0", "9223372036854775807"]),
            (Double(0.0, 1.0), &["0", "0.5", "1", "NaN", "0.5f", "1.d", "0x1p-1", "0x.8p0"]),
            (GzipLevel, &["-1", "1", "9"]),
            (OneOf(&["a", "b"]), &["a"]),
            (OneOfAnyCase(&["A"]), &["a", "A"]),
            (ListOf(&["a", "b"]), &["a", "b, a", ""]),
            (Throttled, &["", "*", "0:1,1:2", "0:1,"]),
            (Text, &["", "x"]),
        ];
        for (kind, values) in good {
            values.iter().for_each(|v| assert_eq!(kind.check(v), Ok(()), "{kind:?} {v}"));
        }
        let bad: &[(ConfigKind, &[&str])] = &[
            (Bool, &["yes", "", "1"]),
            (Short(1, i16::MAX), &["0", "32768", "x"]),
            (Int(-2, 5), &["-3", "6", "", "1.5", "4294967298"]),
            (Long(0, i64::MAX), &["-1", "9223372036854775808"]),
            (Double(0.0, 1.0), &["-0.1", "1.1", "Infinity", "half", "nan", "f", "0x1", "-0x1p0"]),
            (GzipLevel, &["0", "10", "-2"]),
            (OneOf(&["a", "b"]), &["A", "", "a,b"]),
            (ListOf(&["a", "b"]), &["c", "a,c", "a,"]),
            (Throttled, &["0", "-1:1", "a:b", "*,0:1"]),
            (NonEmpty, &["", " "]),
            (Class, &[""]),
        ];
        for (kind, values) in bad {
            values.iter().for_each(|v| assert!(kind.check(v).is_err(), "{kind:?} {v}"));
        }
    }

    #[test]
    fn values_are_formatted_like_kafkas() {
        for (kind, value, written) in [
            (Bool, " True ", "true"),
            (Int(0, 9), "+07", "7"),
            (Double(0.0, 1.0), "1", "1.0"),
            (Double(0.0, f64::MAX), "5e9", "5.0E9"),
            (Double(0.0, f64::MAX), "1.7976931348623157E308", "1.7976931348623157E308"),
            (Double(0.0, 1.0), ".00025", "2.5E-4"),
            (Double(0.0, 1.0), "0x1.8p-1", "0.75"),
            (ListOf(&["a", "b"]), "a , b", "a,b"),
            (List, "x, ,y", "x,,y"),
            (Text, " a , b\t", "a , b"),
            (Text, "\u{a0}", "\u{a0}"),
        ] {
            assert_eq!(kind.take("x", value).as_deref(), Ok(written), "{kind:?} {value}");
        }
    }
}
