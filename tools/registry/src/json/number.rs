//! JSON numbers with all their digits. A schema for decimals has limits with 38 of them, which 64 bits would round.

use std::cmp::Ordering;
use std::fmt;

/// The text of a number. Two are equal only if their texts are: compare their [`Decimal`]s for their values.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Number(String);

/// The exact value of a number.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Decimal {
    is_negative: bool,
    /// Without zeros at either end, and so empty for zero.
    digits: String,
    /// The power of ten that the digits are multiplied by.
    power: i64,
}

impl Number {
    /// `None` for infinity and NaN.
    pub(crate) fn from_f64(number: f64) -> Option<Number> {
        serde_json::Number::from_f64(number).map(|number| Number(number.to_string()))
    }

    /// A number that was written as `literal`, and that the parser has rounded to a float. It is spelled like the float
    /// if that loses nothing, so that `1.50` and `1.5` are the same schema.
    pub(super) fn of_literal(literal: &str, rounded: f64) -> Number {
        let written = Number(literal.to_owned());
        let is_long_integer = rounded != 0.0 && !literal.contains(['.', 'e', 'E']);
        Number::from_f64(rounded)
            .filter(|short| !is_long_integer && short.value() == written.value())
            .unwrap_or(written)
    }

    /// `None` for a fraction, also for `1.0`.
    pub(crate) fn as_i64(&self) -> Option<i64> {
        self.0.parse().ok()
    }

    pub(crate) fn value(&self) -> Decimal {
        let (mantissa, exponent) = self.0.split_once(['e', 'E']).unwrap_or((&self.0, "0"));
        let farthest = if exponent.starts_with('-') { i32::MIN } else { i32::MAX };
        let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
        let all = format!("{whole}{fraction}");
        let digits = all.trim_start_matches(['-', '0']).trim_end_matches('0');
        if digits.is_empty() {
            return Decimal { is_negative: false, digits: String::new(), power: 0 };
        }
        let zeros = all.len() - all.trim_end_matches('0').len();
        let power = i64::from(exponent.parse().unwrap_or(farthest)) + zeros as i64 - fraction.len() as i64;
        Decimal { is_negative: whole.starts_with('-'), digits: digits.to_owned(), power }
    }

    /// The one spelling of this value, such as `1` for `1.0`.
    pub(crate) fn canonical(&self) -> Number {
        let Decimal { is_negative, digits, power } = self.value();
        let sign = if is_negative { "-" } else { "" };
        let whole = digits.split_at_checked(digits.len().wrapping_add_signed(power as isize));
        Number(match (power, whole) {
            _ if digits.is_empty() => "0".to_owned(),
            (0..=40, _) => format!("{sign}{digits}{}", "0".repeat(power as usize)),
            (..0, Some((whole, fraction))) if !whole.is_empty() => format!("{sign}{whole}.{fraction}"),
            (-40..0, _) => format!("{sign}0.{digits:0>width$}", width = power.unsigned_abs() as usize),
            _ => format!("{sign}{digits}e{power}"),
        })
    }

    /// Its length in bytes.
    pub(crate) fn size(&self) -> usize {
        self.0.len()
    }
}

impl Decimal {
    pub(crate) fn is_integer(&self) -> bool {
        self.power >= 0
    }

    /// Whether it is less than, equal to or greater than zero.
    pub(crate) fn sign(&self) -> Ordering {
        match (self.digits.is_empty(), self.is_negative) {
            (true, _) => Ordering::Equal,
            (false, true) => Ordering::Less,
            (false, false) => Ordering::Greater,
        }
    }

    /// Divides decimal digits, because 0.3 is not a multiple of 0.1 in binary. False if the divisor has too many digits.
    pub(crate) fn is_multiple_of(&self, divisor: &Decimal) -> bool {
        // Each zero adds the factors 2 and 5, and a divisor of 128 bits cannot need more of them than this.
        const MOST_ZEROS: usize = 128;
        if self.digits.is_empty() {
            return true;
        }
        // Both numbers are scaled so that the divisor is an integer. If this one is then a fraction, it is no multiple.
        let Ok(zeros) = usize::try_from(self.power - divisor.power) else { return false };
        let Ok(divisor) = divisor.digits.parse() else { return false };
        let dividend = self.digits.clone() + &"0".repeat(zeros.min(MOST_ZEROS));
        remainder(&dividend, divisor) == Some(0)
    }

    pub(crate) fn compare(&self, other: &Decimal) -> Ordering {
        let places = |number: &Decimal| number.digits.len() as i64 + number.power;
        let size = places(self).cmp(&places(other)).then_with(|| self.digits.cmp(&other.digits));
        self.sign().cmp(&other.sign()).then(if self.is_negative { size.reverse() } else { size })
    }
}

/// Long division of decimal digits. `None` if the divisor is zero, or so large that a step overflows.
fn remainder(digits: &str, divisor: u128) -> Option<u128> {
    let mut rest = 0_u128;
    for digit in digits.bytes() {
        rest = rest.checked_mul(10)?.checked_add(u128::from(digit - b'0'))?.checked_rem(divisor)?;
    }
    Some(rest)
}

impl<T: Into<i128>> From<T> for Number {
    fn from(number: T) -> Number {
        Number(number.into().to_string())
    }
}

impl fmt::Display for Number {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.0)
    }
}
