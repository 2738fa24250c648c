//! Points and schedules: their names, which are the same in each run, and their descriptions for reports.

use std::fmt::{self, Write as _};
use std::str::FromStr;

use bellwether_wire::ApiKey;

use super::fault::SweepFault;
use crate::error::Error;
use crate::names::{api_name, parse_api};
use crate::spelling::{quote, unknown};

/// The requests of one client and API for one topic, group or transactional id.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(super) struct Series {
    pub client: String,
    api: i16,
    /// Empty if the request names none.
    pub subject: String,
}

/// A request, counted from 1 within its series.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(super) struct Point {
    pub series: Series,
    pub count: u64,
}

/// The faults of one run, each at its point. It is written as `CLIENT:API:SUBJECT:COUNT:FAULT`, with `+` between two.
///
/// ```
/// use bellwether_control::sweep::Schedule;
///
/// let schedule: Schedule = "shop:Produce:orders:2:leader-moves".parse()?;
/// assert_eq!(schedule.words(), "the 2nd Produce to orders (client shop) came after the leader had moved");
/// # Ok::<(), bellwether_control::Error>(())
/// ```
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug)]
pub struct Schedule(pub(super) Vec<(Point, SweepFault)>);

impl Series {
    pub fn new(client: &str, api: ApiKey, subject: &str) -> Series {
        Series { client: stable_name(client, true), api: api as i16, subject: stable_name(subject, false) }
    }

    pub fn api(&self) -> ApiKey {
        ApiKey::try_from(self.api).unwrap_or(ApiKey::Produce)
    }
}

/// A name without the parts that may differ from run to run: each UUID or long number becomes `N`. Clients also number
/// themselves within a process, as in `producer-7`, so with `is_client` every number becomes `N`.
pub(super) fn stable_name(name: &str, is_client: bool) -> String {
    /// Shorter words of hexadecimal digits are taken to be chosen by hand.
    const RANDOM: usize = 8;
    let (mut words, mut kept) = (name.split_inclusive(|c: char| !c.is_ascii_alphanumeric()).peekable(), String::new());
    while let Some(mut word) = words.next() {
        let bare = |word: &str| word.trim_end_matches(|c: char| !c.is_ascii_alphanumeric()).len();
        let is_hex =
            |word: &str, len: usize| bare(word) == len && word.bytes().take(len).all(|b| b.is_ascii_hexdigit());
        let mut ahead = words.clone();
        let is_uuid = is_hex(word, 8) && [4, 4, 4, 12].iter().all(|len| ahead.next().is_some_and(|w| is_hex(w, *len)));
        if is_uuid {
            word = words.nth(3).unwrap_or_default();
        }
        let (text, separator) = word.split_at(bare(word));
        let is_number = !text.is_empty() && text.bytes().all(|b| b.is_ascii_digit());
        let is_random = text.len() >= RANDOM && is_hex(word, text.len());
        kept += if is_uuid || is_random || (is_client && is_number) { "N" } else { text };
        kept += separator;
    }
    kept
}

fn ordinal(count: u64) -> String {
    let ending = match (count % 100, count % 10) {
        (11..=13, _) => "th",
        (_, 1) => "st",
        (_, 2) => "nd",
        (_, 3) => "rd",
        _ => "th",
    };
    format!("{count}{ending}")
}

impl Point {
    fn words(&self) -> String {
        let (api, subject) = (self.series.api(), self.series.subject.escape_debug());
        let about = match api {
            _ if self.series.subject.is_empty() => String::new(),
            ApiKey::Produce => format!(" to {subject}"),
            ApiKey::Fetch => format!(" from {subject}"),
            ApiKey::InitProducerId | ApiKey::AddPartitionsToTxn | ApiKey::EndTxn => format!(" of producer {subject}"),
            _ => format!(" of group {subject}"),
        };
        format!("the {} {}{about} (client {})", ordinal(self.count), api_name(api), self.series.client.escape_debug())
    }
}

impl Schedule {
    /// Whether it has no faults.
    pub fn is_clean(&self) -> bool {
        self.0.is_empty()
    }

    /// What happens in it, as a sentence without its full stop.
    pub fn words(&self) -> String {
        let each = self.0.iter().map(|(point, fault)| format!("{} {}", point.words(), fault.words(point.series.api())));
        if self.is_clean() { "there were no faults".into() } else { each.collect::<Vec<_>>().join("; then ") }
    }
}

/// Writes a name so that a shell needs no quotes for it.
fn escaped(name: &str) -> String {
    name.bytes().fold(String::new(), |mut text, byte| {
        let is_plain = byte.is_ascii_alphanumeric() || b"._-".contains(&byte);
        // A leading hyphen would look like an option.
        let is_plain = is_plain && !(text.is_empty() && byte == b'-');
        let _ = if is_plain { text.write_char(byte.into()) } else { write!(text, "%{byte:02X}") };
        text
    })
}

fn unescaped(text: &str) -> String {
    form_urlencoded::parse(format!("={text}").as_bytes()).next().map(|(_, name)| name.into_owned()).unwrap_or_default()
}

impl fmt::Display for Schedule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (nth, (Point { series, count }, fault)) in self.0.iter().enumerate() {
            let (client, api, subject) = (escaped(&series.client), api_name(series.api()), escaped(&series.subject));
            write!(f, "{}{client}:{api}:{subject}:{count}:{}", if nth > 0 { "+" } else { "" }, fault.name())?;
        }
        Ok(())
    }
}

impl FromStr for Schedule {
    type Err = Error;

    fn from_str(text: &str) -> Result<Schedule, Error> {
        let one = |text: &str| {
            let wrong = || Error::Invalid(format!("a schedule is CLIENT:API:SUBJECT:COUNT:FAULT, not {}", quote(text)));
            let [client, api, subject, count, name] = text.split(':').collect::<Vec<_>>()[..] else {
                return Err(wrong());
            };
            let count = count.parse().ok().filter(|count| *count > 0).ok_or_else(wrong)?;
            let fault = SweepFault::ALL.into_iter().find(|(_, own)| own.eq_ignore_ascii_case(name));
            let (fault, _) =
                fault.ok_or_else(|| Error::Invalid(unknown("fault", name, SweepFault::ALL.map(|(_, name)| name))))?;
            Ok((Point { series: Series::new(&unescaped(client), parse_api(api)?, &unescaped(subject)), count }, fault))
        };
        text.trim().split('+').map(one).collect::<Result<_, _>>().map(Schedule)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_lose_what_differs_between_runs() {
        assert_eq!(stable_name("producer-17", true), "producer-N");
        assert_eq!(
            stable_name("app-3f2b8c1e-aaaa-4bbb-8ccc-0123456789ab-StreamThread-1", true),
            "app-N-StreamThread-N"
        );
        assert_eq!(stable_name("orders-2.v1", false), "orders-2.v1");
        assert_eq!(stable_name("test_1798374606906é", false), "test_Né");
    }

    #[test]
    fn a_schedule_is_read_back_from_its_line() {
        let point = Point { series: Series::new("-my app:é", ApiKey::OffsetCommit, "a+b=c&d"), count: 22 };
        let schedule = Schedule(vec![(point.clone(), SweepFault::SessionEnds), (point, SweepFault::LostResponse)]);
        assert!(schedule.to_string().starts_with("%2Dmy%20app%3A%C3%A9:OffsetCommit:a%2Bb%3Dc%26d:22:session-ends+"));
        assert_eq!(schedule.to_string().parse(), Ok(schedule.clone()));
        assert!(schedule.words().starts_with("the 22nd OffsetCommit of group a+b=c&d (client -my app:é) came after"));
        for wrong in ["", "a:Produce:t:0:refused", "a:Produce:t:1", "a:Prod:t:1:refused", "a:Produce:t:1:refuse"] {
            assert!(wrong.parse::<Schedule>().is_err(), "{wrong}");
        }
    }
}
