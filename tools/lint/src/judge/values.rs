//! Interprets settings whose values may be placeholders, templates or mistakes.

use bellwether_model::guarantees::advice::{Anomaly, Idempotence, Producer};

use super::Judge;
use crate::checks::Check;
use crate::clients::{ACKS, AUTO_COMMIT, AUTO_STORE, IDEMPOTENCE, IN_FLIGHT, ISOLATION, PROTOCOL, RESET, RETRIES};
use crate::found::Config;
use crate::place::{Unread, printable};
use crate::server::UNCLEAN;
use crate::settings::{Checked, Entry, Invalid, Kind, Notes, Origin};

/// A harmless number of replicas or retries.
const ENOUGH: &str = "3";

impl Judge<'_> {
    /// Interprets a configuration with `read`, and reports the notes that a linter's user needs.
    ///
    /// A value that cannot be used is listed as unread. A harmless value takes its place, so that the other settings
    /// are still judged.
    pub(super) fn interpret<T>(
        &mut self,
        config: &Config,
        read: impl Fn(Vec<Entry>, &mut Notes) -> Checked<T>,
    ) -> Option<(T, Notes)> {
        let (mut entries, mut replaced) = (config.entries.clone(), Vec::new());
        loop {
            let mut notes = Notes::default();
            let invalid = match read(entries.clone(), &mut notes) {
                Ok(value) => {
                    self.report(&notes);
                    return Some((value, notes));
                }
                Err(invalid) if replaced.contains(&invalid.name) => return None,
                Err(invalid) => invalid,
            };
            replaced.push(invalid.name);
            if let Some(value) = weakest_if_harmless(&invalid) {
                entries.push(invalid.entry.renamed(invalid.name).with_value(&value));
                continue;
            }
            // See `Entry::undecided`.
            if !matches!(invalid.entry.origin, Origin::Other(_)) || !self.options.required.is_empty() {
                self.unread
                    .push(Unread { place: invalid.entry.place().unwrap_or(&config.place).clone(), why: why(&invalid) });
            }
            let (key, value) = (invalid.name.to_owned(), harmless(invalid.name).into());
            entries.push(Entry { origin: Origin::Other("assumed".to_owned()), key, value });
        }
    }

    /// Lists a partial configuration as unread if a required guarantee depends on it.
    pub(super) fn require_all(&mut self, anomaly: Anomaly, name: &str, config: &Config) {
        let assumes_retries =
            config.entries.iter().any(|entry| entry.key == RETRIES && matches!(entry.origin, Origin::Other(_)));
        if (config.is_partial || assumes_retries && !matches!(anomaly, Anomaly::Lost(_))) && self.is_required(anomaly) {
            let why = format!("Only some settings of {} are known, so --require cannot be checked.", printable(name));
            self.unread.push(Unread { place: config.place.clone(), why });
        }
    }

    fn report(&mut self, notes: &Notes) {
        for note in &notes.all {
            let check = match note.kind {
                Kind::NotModelled => Check::NotModelled,
                Kind::Ignored | Kind::Misspelt => Check::IgnoredSetting,
                Kind::Remark | Kind::Unread => continue,
            };
            if let Some(Origin::Line(place, _)) = &note.origin {
                self.findings.remark(check, place, note.text.clone(), None);
            }
        }
    }
}

fn why(Invalid { entry, expected, .. }: &Invalid) -> String {
    if let Some(note) = entry.note_of_invalid_bytes() {
        return format!("{}.", note.text);
    }
    let (key, value) = (printable(entry.written_key()), printable(entry.value.trim()));
    // A name with dots or brackets is code, which some tool evaluates.
    let is_code = value.contains(char::is_alphabetic) && value.contains(['.', '(', '[']);
    match entry.value.alternatives() {
        [] if entry.value.is_known() && !is_code => format!("{key} is '{value}', but must be {expected}."),
        [] => format!("{key} is '{value}', which cannot be resolved from the files."),
        all => format!("{key} is {}, and the files do not show which.", printable(&all.join(" or "))),
    }
}

/// The alternative that is judged for a value that is one of several. `None` if any of them may do harm: its branch may
/// be the one for development, so an error would be a guess.
fn weakest_if_harmless(Invalid { entry, name, .. }: &Invalid) -> Option<String> {
    let words: Vec<String> = entry.value.alternatives().iter().map(|one| entry.with_value(one).word()).collect();
    let numbers = words.iter().map(|word| word.parse::<u64>().ok()).collect::<Option<Vec<_>>>().into_iter().flatten();
    match *name {
        IN_FLIGHT => numbers.max().map(|most| most.to_string()),
        _ if harmless(name) == ENOUGH => numbers.min().filter(|least| *least > 1).map(|least| least.to_string()),
        _ => {
            let is_harmless = |word: &String| word == harmless(name) || *name == ACKS && word == "-1";
            words.first().filter(|_| words.iter().all(is_harmless)).cloned()
        }
    }
}

fn harmless(name: &str) -> &'static str {
    match name {
        ACKS => "all",
        IDEMPOTENCE => "true",
        UNCLEAN | AUTO_COMMIT | AUTO_STORE => "false",
        IN_FLIGHT => "1",
        RESET => "earliest",
        ISOLATION => "read_committed",
        PROTOCOL => "classic",
        _ => ENOUGH,
    }
}

/// What a producer may really be, if some of its values were assumed. The first is `producer` itself.
pub(super) fn variants(producer: Producer, notes: &Notes) -> Vec<Producer> {
    type Other = fn(Producer) -> Producer;
    let others: [(&str, Other); 3] = [
        (IDEMPOTENCE, |one| Producer { idempotence: Idempotence::Off, ..one }),
        (RETRIES, |one| Producer { retries: false, ..one }),
        (IN_FLIGHT, |one| Producer { in_flight: 5, ..one }),
    ];
    let mut all = vec![producer];
    for (name, other) in others {
        if notes.source(name).is_some_and(|entry| matches!(entry.origin, Origin::Other(_))) {
            all.extend(all.clone().into_iter().map(other));
        }
    }
    all
}

/// Whether a finding may blame this source. It may not if the value was assumed, or if unread settings may replace it.
pub(super) fn is_certain(config: &Config, entry: Option<&Entry>) -> bool {
    match entry.map(|entry| &entry.origin) {
        Some(Origin::Line(..)) => true,
        Some(Origin::Other(_)) => false,
        Some(Origin::Default(_)) | None => !config.is_partial,
    }
}
