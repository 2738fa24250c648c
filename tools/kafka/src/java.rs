//! The behaviour of Java's library that shows in the tools' output: the order of maps, numbers, patterns and times.

use std::fmt::{Display, LowerExp};
use std::str::FromStr;

pub use bellwether_java::order::{DEFAULT_CAPACITY, combine, entity_hash, hash, map_order};
use regex_automata::meta::Regex;
use regex_automata::util::syntax;
use time::{Date, Month, PrimitiveDateTime, Time};

use crate::failure::{Outcome, throw};

/// The order of a `HashSet` of strings.
pub fn set_order<T: AsRef<str>>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    map_order(distinct(items, |a, b| a.as_ref() == b.as_ref()), DEFAULT_CAPACITY, |item| hash(item.as_ref()))
}

/// The items without repetitions, in their order.
pub fn distinct<T>(items: impl IntoIterator<Item = T>, same: impl Fn(&T, &T) -> bool) -> Vec<T> {
    let mut kept = Vec::new();
    for item in items {
        if !kept.iter().any(|other| same(other, &item)) {
            kept.push(item);
        }
    }
    kept
}

pub fn join(items: impl IntoIterator<Item: Display>, separator: &str) -> String {
    Vec::from_iter(items.into_iter().map(|item| item.to_string())).join(separator)
}

/// `String.split`, which drops empty parts at the end.
pub fn split(text: &str, separator: char) -> Vec<&str> {
    match text.trim_end_matches(separator) {
        "" if !text.is_empty() => Vec::new(),
        trimmed => trimmed.split(separator).collect(),
    }
}

/// `Integer.parseInt` and its like.
pub fn number<T: FromStr>(text: &str) -> Outcome<T> {
    text.parse().or_else(|_| throw("java.lang.NumberFormatException", format!("For input string: \"{text}\"")))
}

/// `Double.toString` and `Float.toString`.
pub fn decimal<T: Copy + Into<f64> + Display + LowerExp>(number: T) -> String {
    let with_point = |digits: &str| if digits.contains('.') { digits.to_owned() } else { format!("{digits}.0") };
    let size = number.into().abs();
    match format!("{number:e}").split_once('e') {
        None => number.to_string().replace("inf", "Infinity"),
        Some(_) if size == 0.0 || (1e-3..1e7).contains(&size) => with_point(&number.to_string()),
        Some((digits, exponent)) => format!("{}E{exponent}", with_point(digits)),
    }
}

/// Compiles a pattern. As in Java, classes such as `\w` have only ASCII. Look-around and backreferences are errors.
pub fn pattern(text: &str) -> Result<Regex, String> {
    let syntax = syntax::Config::new().unicode(false).utf8(false);
    let built = Regex::builder().syntax(syntax).configure(Regex::config().utf8_empty(false)).build(text);
    built.map_err(|error| error.syntax_error().map_or(error.to_string(), ToString::to_string))
}

/// Like [`pattern`], for one that must match a whole text.
pub fn whole_pattern(text: &str) -> Result<Regex, String> {
    pattern(text).and_then(|_| pattern(&format!("^(?:{text})$")))
}

/// `Utils.getDateTime`, in ms since 1970: `YYYY-MM-DDThh:mm:ss.sss`, in UTC unless an offset follows.
pub fn date_time(text: &str) -> Option<i64> {
    let (date, rest) = text.split_once('T')?;
    let (clock, zone) = rest.split_at(rest.find(['+', '-', 'Z']).unwrap_or(rest.len()));
    // Java reads the digits after the point as a number of milliseconds, and not as a fraction.
    let (clock, millisecond) = clock.split_once('.')?;
    let [year, month, day] = date.split('-').collect::<Vec<_>>().try_into().ok()?;
    let [hour, minute, second] = clock.split(':').collect::<Vec<_>>().try_into().ok()?;
    let month = Month::try_from(month.parse::<u8>().ok()?).ok()?;
    let date = Date::from_calendar_date(year.parse().ok()?, month, day.parse().ok()?).ok()?;
    let clock = Time::from_hms(hour.parse().ok()?, minute.parse().ok()?, second.parse().ok()?).ok()?;
    let clock = clock.replace_millisecond(millisecond.parse().ok()?).ok()?;
    let seconds = PrimitiveDateTime::new(date, clock).assume_utc().unix_timestamp() - minutes_east(zone)? * 60;
    Some(seconds * 1000 + i64::from(clock.millisecond()))
}

/// The offset of a time zone from UTC. Kafka tries the form +hh:mm, and then +hh, which ignores what follows it.
fn minutes_east(zone: &str) -> Option<i64> {
    if matches!(zone, "" | "Z") {
        return Some(0);
    }
    let hours: u8 = zone.get(1..3)?.parse().ok()?;
    let minutes: u8 = zone.get(3..).and_then(|rest| rest.strip_prefix(':')?.parse().ok()).unwrap_or(0);
    let offset = i64::from(hours) * 60 + i64::from(minutes);
    Some(if zone.starts_with('-') { -offset } else { offset })
}

/// `System.currentTimeMillis`.
pub fn now() -> i64 {
    bellwether_env::time::wall().as_millis() as i64
}

/// The name of a variant as that of a constant, such as `TOPIC_ALREADY_EXISTS`.
pub fn constant_name(variant: impl std::fmt::Debug) -> String {
    let name = format!("{variant:?}");
    let parts = name.char_indices().map(|(at, c)| if at > 0 && c.is_uppercase() { format!("_{c}") } else { c.into() });
    String::from_iter(parts).to_uppercase()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decimals_are_written_as_in_java() {
        let written = [0.0, 1024.0, 0.001, 0.0005, 9_999_999.5, 1e7, -10_485_760.0, f64::NAN, f64::NEG_INFINITY];
        let expected = ["0.0", "1024.0", "0.001", "5.0E-4", "9999999.5", "1.0E7", "-1.048576E7", "NaN", "-Infinity"];
        assert_eq!(written.map(decimal), expected);
        assert_eq!(decimal(0.1f32), "0.1");
    }

    #[test]
    fn times_are_read_as_in_kafka() {
        let same = [
            "2024-02-29T12:00:00.005",
            "2024-02-29T12:00:00.5Z",
            "2024-02-29T17:30:00.005+05:30",
            "2024-02-29T09:00:00.005-03",
        ];
        assert_eq!(same.map(date_time), [Some(1_709_208_000_005); 4]);
        assert_eq!(date_time("1969-12-31T23:59:59.999"), Some(-1));
        assert_eq!(date_time("9999-12-31T23:59:59.999-01"), Some(253_402_304_399_999));
        assert_eq!(date_time("10000-01-01T00:00:00.000"), Some(253_402_300_800_000));
        let wrong = ["2023-02-29T12:00:00.000", "2024-01-01T12:00:00", "2024-01-01", "2024-01-01T24:00:00.000", "T.+é"];
        assert_eq!(wrong.map(date_time), [None; 5]);
    }

    #[test]
    fn a_whole_pattern_cannot_escape_its_anchors() {
        assert!(whole_pattern("a)|(b").is_err());
        let pattern = whole_pattern(r"a|b\d").unwrap();
        assert_eq!(["a", "b1", "ab1", "b12"].map(|text| pattern.is_match(text)), [true, true, false, false]);
    }
}
