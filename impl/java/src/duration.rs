//! Parses durations in the notation of ISO 8601 like `java.time.Duration.parse`.

const NANOS_PER_SECOND: i128 = 1_000_000_000;

/// Reads days, hours, minutes and seconds, such as `P1DT2H3M4.5S`, in either letter case. The whole and each number may
/// have a sign. Returns milliseconds, rounded down, so that a negative duration stays negative.
pub fn millis(text: &str) -> Option<i64> {
    let text = text.to_ascii_uppercase();
    let sign = if text.starts_with('-') { -1 } else { 1 };
    let text = text.strip_prefix(['+', '-']).unwrap_or(&text);
    let text = text.strip_prefix('P').filter(|rest| !rest.is_empty() && !rest.ends_with('T'))?;
    let (days, time) = text.split_once('T').unwrap_or((text, ""));
    let mut sum = 0;
    for (mut rest, units) in [(days, &[('D', 86_400)][..]), (time, &[('H', 3_600), ('M', 60), ('S', 1)])] {
        for (unit, seconds) in units {
            let Some((number, after)) = rest.split_once(*unit) else { continue };
            sum += billionths(number, *unit == 'S')? * seconds;
            rest = after;
        }
        rest.is_empty().then_some(())?;
    }
    (sign * sum).div_euclid(1_000_000).try_into().ok()
}

/// A number in billionths. Its fraction has at most nine digits, after a point or a comma.
fn billionths(number: &str, may_have_fraction: bool) -> Option<i128> {
    let (whole, fraction) = number.split_once(['.', ',']).filter(|_| may_have_fraction).unwrap_or((number, ""));
    (fraction.len() <= 9 && fraction.bytes().all(|digit| digit.is_ascii_digit())).then_some(())?;
    let fraction: i128 = format!("{fraction:0<9}").parse().ok()?;
    let whole_part = i128::from(whole.parse::<i64>().ok()?) * NANOS_PER_SECOND;
    Some(if whole.starts_with('-') { whole_part - fraction } else { whole_part + fraction })
}

#[cfg(test)]
mod tests {
    use super::millis;

    #[test]
    fn durations_are_read_as_in_java() {
        for (text, expected) in [
            ("P1DT2H3M4S", 93_784_000),
            ("p1dt0.25s", 86_400_250),
            ("PT+1H", 3_600_000),
            ("+PT1H", 3_600_000),
            ("-PT-1H", 3_600_000),
            ("PT1H-30M", 1_800_000),
            ("-PT1M", -60_000),
            ("PT-0.5S", -500),
            ("PT1.S", 1_000),
            ("PT1,5S", 1_500),
            ("PT0.0009S", 0),
            ("PT-0.0001S", -1),
        ] {
            assert_eq!(millis(text), Some(expected), "{text}");
        }
    }

    #[test]
    fn what_java_refuses_is_refused() {
        let wrong = "P PT P1DT P1H 1D P1W P1Y PTS PT.5S PT1.5M PT1S1M PT1H1H ++PT1H PT+-1S PTINFS PT1.1234567890S";
        for text in wrong.split(' ').chain(["", " PT1H", "P106751991167301D"]) {
            assert_eq!(millis(text), None, "{text}");
        }
    }
}
