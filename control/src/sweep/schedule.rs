//! Points and schedules: their names, which are the same in each run, and their descriptions for reports.

use std::fmt;
use std::str::FromStr;
use std::sync::LazyLock;

use bellwether_wire::ApiKey;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

use super::fault::SweepFault;
use crate::error::Error;
use crate::names::{api_name, parse_api};
use crate::spelling::{quote, unknown};

/// The end of kafka-go's default client id, `PROGRAM@HOST (github.com/segmentio/kafka-go)`.
const KAFKA_GO: &str = " (github.com/segmentio/kafka-go)";

/// What stands for the Schema Registry in schedules and reports.
pub(super) const REGISTRY: &str = "schema-registry";

/// What happens at a point.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(super) enum Step {
    /// A request to Kafka, with this API key.
    Kafka(i16),
    /// A request to another service.
    Request,
    /// A point that the application declares.
    Declared,
    /// A request to our Schema Registry. Unlike a service, it holds none of the application's results.
    Registry,
}

/// Similar points, such as the requests of one client and API for one topic, group or transactional id.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(super) struct Series {
    /// The client id, or the name of the service.
    pub client: String,
    pub step: Step,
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
        static HOST: LazyLock<String> = LazyLock::new(bellwether_env::process::host_name);
        let is_topic = matches!(api, ApiKey::Produce | ApiKey::Fetch);
        let subject = stable_name(&if is_topic { subject.to_owned() } else { without_host(subject, &HOST) }, false);
        Series { client: stable_name(&without_host(client, &HOST), true), step: Step::Kafka(api as i16), subject }
    }

    pub fn of_service(name: &str, label: &str) -> Series {
        Series { client: name.to_owned(), step: Step::Request, subject: stable_name(label, false) }
    }

    pub fn of_registry(label: &str) -> Series {
        Series { step: Step::Registry, ..Series::of_service(REGISTRY, label) }
    }

    pub fn declared(name: &str) -> Series {
        Series { client: "app".to_owned(), step: Step::Declared, subject: stable_name(name, false) }
    }

    /// Whether these are requests to a service that could not be read, and so may all differ.
    pub fn is_unnamed(&self) -> bool {
        self.step == Step::Request && self.subject.is_empty()
    }

    /// Whether the application may keep results or work at these points, outside Kafka.
    pub fn is_outside(&self) -> bool {
        matches!(self.step, Step::Request | Step::Declared)
    }

    pub fn api(&self) -> Option<ApiKey> {
        if let Step::Kafka(key) = self.step { ApiKey::try_from(key).ok() } else { None }
    }

    /// What each of its points is, as a noun without an article.
    pub fn words(&self) -> String {
        let (client, subject) = (self.client.escape_debug(), self.subject.escape_debug());
        let Some(api) = self.api() else {
            return match self.step {
                Step::Declared => format!("arrival at the point '{subject}'"),
                _ if self.subject.is_empty() => format!("unnamed request to {client}"),
                _ => format!("request {subject} to {client}"),
            };
        };
        let about = match api {
            _ if self.subject.is_empty() => String::new(),
            ApiKey::Produce => format!(" to {subject}"),
            ApiKey::Fetch => format!(" from {subject}"),
            ApiKey::InitProducerId | ApiKey::AddPartitionsToTxn | ApiKey::EndTxn => format!(" of producer {subject}"),
            _ => format!(" of group {subject}"),
        };
        let client = if self.client.is_empty() { "no client id".to_owned() } else { format!("client {client}") };
        format!("{}{about} ({client})", api_name(api))
    }
}

/// A name with `N` in place of this machine's name, with or without its domain. kafka-go's client id is recognised on
/// any machine.
fn without_host(name: &str, host: &str) -> String {
    if let Some((program, _)) = name.strip_suffix(KAFKA_GO).and_then(|start| start.rsplit_once('@')) {
        return format!("{program}@N");
    }
    let is_edge = |c: Option<char>| c.is_none_or(|c| !c.is_ascii_alphanumeric());
    let found = [host, host.split('.').next().unwrap_or(host)].into_iter().filter(|host| !host.is_empty());
    let mut around = found.flat_map(|host| name.match_indices(host)).filter_map(|(at, host)| {
        let (before, after) = (name.get(..at)?, name.get(at + host.len()..)?);
        (is_edge(before.chars().next_back()) && is_edge(after.chars().next())).then(|| format!("{before}N{after}"))
    });
    around.next().unwrap_or_else(|| name.to_owned())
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

impl Schedule {
    /// Whether it has no faults.
    pub fn is_clean(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn has(&self, fault: SweepFault) -> bool {
        self.0.iter().any(|(_, own)| *own == fault)
    }

    /// What happens in it, as a sentence without its full stop.
    pub fn words(&self) -> String {
        let each = self.0.iter().map(|(Point { series, count }, fault)| {
            // What a request to a service has done depends on its transaction, and on a protocol that may be unknown.
            let what = match (series.step, fault) {
                (Step::Request, SweepFault::LostResponse) => "reached the service, but its response was lost".into(),
                (Step::Request, SweepFault::KillAfter) => {
                    "reached the service, and the application was killed before the response".into()
                }
                _ => fault.words(series.api()),
            };
            format!("the {} {} {what}", ordinal(*count), series.words())
        });
        if self.is_clean() { "there were no faults".into() } else { each.collect::<Vec<_>>().join("; then ") }
    }
}

/// Writes a name so that a shell needs no quotes for it.
fn escaped(name: &str) -> String {
    const UNSAFE: &AsciiSet = &NON_ALPHANUMERIC.remove(b'.').remove(b'_').remove(b'-').remove(b'@');
    let text = utf8_percent_encode(name, UNSAFE).to_string();
    // A leading hyphen would look like an option.
    match text.strip_prefix('-') {
        Some(rest) => format!("%2D{rest}"),
        None => text,
    }
}

fn unescaped(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}

impl fmt::Display for Schedule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (nth, (Point { series, count }, fault)) in self.0.iter().enumerate() {
            let other = match series.step {
                Step::Declared => "Point",
                Step::Registry => "Http",
                _ => "Request",
            };
            let api = series.api().map_or(other, api_name).to_owned();
            let (client, subject) = (escaped(&series.client), escaped(&series.subject));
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
            let (client, subject) = (unescaped(client), unescaped(subject));
            let series = match api.to_ascii_lowercase().as_str() {
                "request" => Series::of_service(&client, &subject),
                "http" => Series::of_registry(&subject),
                "point" => Series::declared(&subject),
                _ => Series::new(&client, parse_api(api)?, &subject),
            };
            Ok((Point { series, count }, fault))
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
    fn a_name_is_the_same_on_each_machine() {
        assert_eq!(without_host("shop-ci.example.com-1", "ci.example.com"), "shop-N-1");
        assert_eq!(without_host("shop-laptop-1", "laptop.local"), "shop-N-1");
        assert_eq!(without_host("circus", "ci"), "circus");
        let line = "shop%40ci-7%20%28github.com%2Fsegmentio%2Fkafka-go%29:Produce:t:1:refused";
        assert_eq!(line.parse::<Schedule>().unwrap().to_string(), "shop@N:Produce:t:1:refused");
    }

    #[test]
    fn points_outside_kafka_are_read_back() {
        for line in ["db:Request:INSERT-charges:2:kill-after", "db:Request::7:pause", "app:Point:row%20stored:1:kill"] {
            assert_eq!(line.parse::<Schedule>().unwrap().to_string(), line);
        }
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
