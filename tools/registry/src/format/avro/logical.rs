//! Shows the values of Avro's logical types as text, and reads that text. A value that is out of range keeps its underlying type.

use num_bigint::{BigInt, Sign};
use time::format_description::well_known::{Iso8601, Rfc3339};
use time::{Date, OffsetDateTime, PrimitiveDateTime, Time};

use super::Kind;
use crate::json::Json;

/// The largest scale, and the most bytes, of a decimal. Finding its digits takes quadratic time.
const MAX_DECIMAL: usize = 100;
const SECONDS_PER_DAY: i64 = 86_400;

/// `digits` is the number of digits in a fraction of a second.
#[derive(Clone, Copy, Debug)]
pub(super) enum Logical {
    Decimal { precision: usize, scale: usize },
    Uuid,
    Duration,
    Date,
    Time { digits: u32 },
    Timestamp { digits: u32, zone: &'static str },
}

impl Logical {
    /// The specification says to ignore a logical type that is unknown or invalid.
    pub(super) fn of(kind: &Kind, json: &Json) -> Option<Logical> {
        Some(match (json.get("logicalType")?.as_str()?, kind) {
            ("decimal", Kind::Primitive("bytes") | Kind::Fixed(_)) => {
                let bits = if let Kind::Fixed(size) = kind { 8.0 * *size as f64 - 1.0 } else { f64::MAX };
                let fits = |&digits: &i64| digits > 0 && digits as f64 <= bits * std::f64::consts::LOG10_2;
                let precision = json.get("precision")?.as_i64().filter(fits)?;
                let scale = json.get("scale").map_or(Some(0), Json::as_i64).filter(|&scale| scale <= precision)?;
                Logical::Decimal { precision: precision.try_into().ok()?, scale: scale.try_into().ok()? }
            }
            ("uuid", Kind::Fixed(16)) => Logical::Uuid,
            ("duration", Kind::Fixed(12)) => Logical::Duration,
            ("date", Kind::Primitive("int")) => Logical::Date,
            ("time-millis", Kind::Primitive("int")) => Logical::Time { digits: 3 },
            ("time-micros", Kind::Primitive("long")) => Logical::Time { digits: 6 },
            (name, Kind::Primitive("long")) => {
                let (name, zone) = name.strip_prefix("local-").map_or((name, "Z"), |name| (name, ""));
                let units = [("timestamp-millis", 3), ("timestamp-micros", 6), ("timestamp-nanos", 9)];
                Logical::Timestamp { digits: units.iter().find(|unit| unit.0 == name)?.1, zone }
            }
            _ => return None,
        })
    }

    pub(super) fn show_number(self, number: i64) -> Option<String> {
        match self {
            Logical::Date => date(number),
            Logical::Time { digits } => time(number, digits),
            Logical::Timestamp { digits, zone } => {
                let day = SECONDS_PER_DAY * 10_i64.pow(digits);
                Some(format!("{}T{}{zone}", date(number.div_euclid(day))?, time(number.rem_euclid(day), digits)?))
            }
            _ => None,
        }
    }

    pub(super) fn show_bytes(self, bytes: &[u8]) -> Option<String> {
        match self {
            Logical::Decimal { scale, .. } if scale.max(bytes.len()) <= MAX_DECIMAL => decimal(bytes, scale),
            Logical::Uuid => {
                let mut text = format!("{:032x}", u128::from_be_bytes(bytes.try_into().ok()?));
                for position in [8, 13, 18, 23] {
                    text.insert(position, '-');
                }
                Some(text)
            }
            Logical::Duration => {
                let [months, days, millis] = bytes.as_chunks().0.first_chunk()?.map(u32::from_le_bytes);
                Some(format!("P{months}M{days}DT{}.{:03}S", millis / 1000, millis % 1000))
            }
            _ => None,
        }
    }

    /// Reads ISO 8601. `None` also if the text is more exact than the type.
    pub(super) fn read_number(self, text: &str) -> Option<i64> {
        let (nanos, digits) = match self {
            Logical::Date => {
                return Some(
                    Date::parse(text, &Iso8601::DATE).ok()?.midnight().assume_utc().unix_timestamp() / SECONDS_PER_DAY,
                );
            }
            Logical::Time { digits } => {
                ((Time::parse(text, &Iso8601::TIME).ok()? - Time::MIDNIGHT).whole_nanoseconds(), digits)
            }
            Logical::Timestamp { digits, zone: "" } => {
                (PrimitiveDateTime::parse(text, &Iso8601::DATE_TIME).ok()?.assume_utc().unix_timestamp_nanos(), digits)
            }
            Logical::Timestamp { digits, .. } => {
                (OffsetDateTime::parse(text, &Rfc3339).ok()?.unix_timestamp_nanos(), digits)
            }
            _ => return None,
        };
        let unit = 10_i128.pow(9 - digits);
        (nanos % unit == 0).then(|| i64::try_from(nanos / unit).ok())?
    }

    /// Whether a string is meant as a value of this type, and not as its raw bytes.
    pub(super) fn looks_like(self, text: &str) -> bool {
        match self {
            Logical::Decimal { .. } => text.parse::<f64>().is_ok(),
            Logical::Uuid => text.len() == 36,
            _ => false,
        }
    }

    /// Reads a decimal or a UUID. `size` is that of a fixed.
    pub(super) fn read_bytes(self, text: &str, size: Option<usize>) -> Option<Vec<u8>> {
        let Logical::Decimal { precision, scale } = self else {
            return Some(u128::from_str_radix(&text.replace('-', ""), 16).ok()?.to_be_bytes().into());
        };
        let (whole, fraction) =
            text.split_once('.').map_or((text, ""), |(whole, rest)| (whole, rest.trim_end_matches('0')));
        let fits = fraction.len() <= scale
            && scale <= MAX_DECIMAL
            && whole.trim_start_matches(['-', '0']).len() + scale <= precision.min(3 * MAX_DECIMAL);
        let number: BigInt = fits.then(|| format!("{whole}{fraction:0<scale$}"))?.parse().ok()?;
        let (bytes, filler) = (number.to_signed_bytes_be(), if number.sign() == Sign::Minus { 0xff } else { 0 });
        let padding = size.filter(|size| *size <= MAX_DECIMAL).map_or(Some(0), |size| size.checked_sub(bytes.len()))?;
        Some([vec![filler; padding], bytes].concat())
    }
}

/// The date that is `days` after the start of 1970, if its year is from 1 to 9999.
fn date(days: i64) -> Option<String> {
    let date = OffsetDateTime::from_unix_timestamp(days.checked_mul(SECONDS_PER_DAY)?).ok()?.date();
    (1..=9999).contains(&date.year()).then(|| date.to_string())
}

fn time(number: i64, digits: u32) -> Option<String> {
    let (seconds, fraction, width) = (number / 10_i64.pow(digits), number % 10_i64.pow(digits), digits as usize);
    (number >= 0 && seconds < SECONDS_PER_DAY)
        .then(|| format!("{:02}:{:02}:{:02}.{fraction:0width$}", seconds / 3600, seconds / 60 % 60, seconds % 60))
}

/// The bytes are a big-endian integer in two's complement.
fn decimal(bytes: &[u8], scale: usize) -> Option<String> {
    if bytes.is_empty() {
        return None;
    }
    let number = BigInt::from_signed_bytes_be(bytes);
    let sign = if number.sign() == Sign::Minus { "-" } else { "" };
    let mut text = format!("{sign}{:0width$}", number.magnitude(), width = scale + 1);
    if scale > 0 {
        text.insert(text.len() - scale, '.');
    }
    Some(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_date_has_a_year_from_1_to_9999() {
        assert_eq!(date(-719_162).as_deref(), Some("0001-01-01"));
        assert_eq!(date(19_782).as_deref(), Some("2024-02-29"));
        assert_eq!(date(2_932_896).as_deref(), Some("9999-12-31"));
        assert_eq!([i64::MIN, -719_163, 2_932_897, i64::MAX].map(date), [None, None, None, None]);
    }

    #[test]
    fn a_decimal_has_a_digit_before_its_point_and_a_limited_size() {
        let show = |bytes: &[u8], scale| Logical::Decimal { precision: MAX_DECIMAL, scale }.show_bytes(bytes);
        assert_eq!(show(&[0], 0).as_deref(), Some("0"));
        assert_eq!(show(&[0xff], 2).as_deref(), Some("-0.01"));
        assert_eq!(show(&[0x80, 0], 2).as_deref(), Some("-327.68"));
        assert_eq!(show(&[], 0), None);
        assert_eq!(show(&[1; MAX_DECIMAL + 1], 0), None);
        assert_eq!(show(&[1], MAX_DECIMAL + 1), None);
    }
}
