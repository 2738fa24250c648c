//! The file of expected failures. A line names a check or a group of checks. For the scripts of responses, it may
//! narrow that to a step, to an API, and to some of its versions:
//!
//! ```text
//! responses.fetch-limits "Nothing in all" Fetch 4-12  # the reason
//! ```

use std::cell::LazyCell;
use std::fmt;
use std::ops::RangeInclusive;

use bellwether_responses::portable::StepId;
use bellwether_responses::{parse_ranges, ranges};

use crate::ids::{covers, name_of, nearest, resolve};
use crate::responses::{self, ScriptStep};

/// A line of the file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ExpectedFailure {
    /// The id of a check, or of a group of checks.
    part: String,
    sentence: Option<String>,
    api: Option<String>,
    /// Empty for all versions.
    versions: Vec<RangeInclusive<i16>>,
}

impl ExpectedFailure {
    /// Any failure of this check.
    pub(crate) fn of_check(id: &str) -> ExpectedFailure {
        ExpectedFailure { part: id.to_owned(), sentence: None, api: None, versions: Vec::new() }
    }

    /// A failure of this step of a script, in this version.
    pub(crate) fn of_step(id: &str, step: &StepId) -> ExpectedFailure {
        let (sentence, api) = (Some(step.sentence.clone()), Some(step.api.clone()));
        ExpectedFailure { part: id.to_owned(), sentence, api, versions: vec![step.version..=step.version] }
    }

    /// Adds the versions of `other`, if it names the same step. Returns whether it does.
    pub(crate) fn merge(&mut self, other: &ExpectedFailure) -> bool {
        let is_same = (&self.part, &self.sentence) == (&other.part, &other.sentence);
        if is_same {
            self.versions.extend_from_slice(&other.versions);
        }
        is_same
    }

    /// Whether the line is about this check, or about some of its steps.
    pub(crate) fn names(&self, id: &str) -> bool {
        covers(&self.part, id)
    }

    /// Whether the line allows a failure of this check. `step` is where it has failed, if the check is a script.
    pub(crate) fn allows(&self, id: &str, step: Option<&StepId>) -> bool {
        let allows_step = |step: &StepId| {
            let has_version = self.versions.iter().any(|versions| versions.contains(&step.version));
            self.is_about(&step.sentence, &step.api) && (has_version || self.versions.is_empty())
        };
        self.names(id) && (!self.is_narrowed() || step.is_some_and(allows_step))
    }

    /// Whether the line names a step or an API, and so allows only some failures of a script.
    pub(crate) fn is_narrowed(&self) -> bool {
        self.sentence.is_some() || self.api.is_some()
    }

    fn is_about(&self, sentence: &str, api: &str) -> bool {
        self.sentence.as_ref().is_none_or(|own| own == sentence) && self.api.as_ref().is_none_or(|own| own == api)
    }

    /// The line with the permanent id of its check, instead of the name.
    pub fn with_id(&self) -> String {
        let mut versions = Vec::from_iter(self.versions.iter().cloned().flatten());
        versions.sort_unstable();
        versions.dedup();
        let sentence = self.sentence.as_ref().map(|sentence| format!("\"{sentence}\""));
        let versions = Some(ranges(&versions)).filter(|text| !text.is_empty());
        let words = [Some(self.part.clone()), sentence, self.api.clone(), versions];
        Vec::from_iter(words.into_iter().flatten()).join(" ")
    }

    fn parse(line: &str, ids: &[String]) -> Result<ExpectedFailure, String> {
        let (name, rest) = line.split_once(char::is_whitespace).unwrap_or((line, ""));
        let part = resolve(name, ids).map_err(|unknown| unknown.to_string())?;
        let (sentence, rest) = match rest.trim_start().strip_prefix('"') {
            Some(quoted) => {
                let (sentence, rest) = quoted.split_once('"').ok_or("the step lacks its closing quote")?;
                (Some(sentence.to_owned()), rest)
            }
            None => (None, rest),
        };
        let (api, versions) = match Vec::from_iter(rest.split_whitespace())[..] {
            [] => (None, Some(Vec::new())),
            [api] => (Some(api.to_owned()), Some(Vec::new())),
            [api, versions] => (Some(api.to_owned()), parse_ranges(versions)),
            _ => (None, None),
        };
        let versions = versions.ok_or(
            "after the check, a line may have a step in straight double quotes, an API, and versions such as 3-8,11",
        )?;
        Ok(ExpectedFailure { part, sentence, api, versions })
    }

    /// Fails unless a step of a script matches the line.
    fn check_step(&self, all: &[ScriptStep]) -> Result<(), String> {
        let (name, own) = (name_of(&self.part), Vec::from_iter(all.iter().filter(|step| self.names(&step.check))));
        if own.iter().any(|step| self.is_about(&step.sentence, &step.api)) {
            return Ok(());
        }
        let sentences = Vec::from_iter(own.iter().map(|step| step.sentence.clone()));
        Err(match &self.sentence {
            _ if own.is_empty() => format!("{name} has no steps: only the checks under responses do"),
            Some(sentence) if !sentences.contains(sentence) => {
                format!("{name} has no step \"{sentence}\"; did you mean \"{}\"?", nearest(sentence, sentences))
            }
            _ => format!("no such step of {name} sends {}", self.api.as_deref().unwrap_or_default()),
        })
    }
}

impl fmt::Display for ExpectedFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let line = self.with_id();
        write!(f, "{}{}", name_of(&self.part), &line[self.part.len()..])
    }
}

/// Parses a file. `ids` are those of all checks. An error has the number of its line.
pub fn parse(text: &str, ids: &[String]) -> Result<Vec<ExpectedFailure>, (usize, String)> {
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let steps = LazyCell::new(responses::steps);
    let mut entries = Vec::new();
    for (number, line) in (1..).zip(text.lines()) {
        let line = line.split('#').next().unwrap_or_default().trim();
        if line.is_empty() {
            continue;
        }
        let entry = ExpectedFailure::parse(line, ids).map_err(|why| (number, why))?;
        if entry.is_narrowed() {
            entry.check_step(&steps).map_err(|why| (number, why))?;
        }
        entries.push(entry);
    }
    Ok(entries)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(text: &str) -> Result<Vec<ExpectedFailure>, (usize, String)> {
        parse(text, &Vec::from_iter(crate::checks().into_iter().map(|check| check.id)))
    }

    #[test]
    fn a_line_allows_only_its_own_step_and_versions() {
        let text = "responses.fetch-limits \"Nothing in all\" Fetch 4,11-12";
        let [line] = &parsed(&format!("{text}  # why")).unwrap()[..] else { panic!() };
        let allows = |sentence: &str, version| {
            let step = StepId { sentence: sentence.into(), api: "Fetch".into(), version };
            line.allows("answers.fetch-limits", Some(&step))
        };
        assert!(allows("Nothing in all", 11));
        assert!(!allows("Nothing in all", 13));
        assert!(!allows("Two batches fit exactly", 11));
        assert!(!line.allows("answers.fetch-limits", None));
        assert_eq!(line.to_string(), text);
    }

    #[test]
    fn a_mistake_is_named_with_its_line() {
        for (line, why) in [
            (
                "responses.fetch-limits \"Nothing at all\"",
                "has no step \"Nothing at all\"; did you mean \"Nothing in all\"?",
            ),
            ("responses.fetch-limits \"Nothing in all", "the step lacks its closing quote"),
            ("responses.fetch-limits Nothing in all", "a step in straight double quotes"),
            ("responses.fetch-limits Fetch 12-4", "versions such as 3-8,11"),
            ("responses Fetsch 4", "no such step of responses sends Fetsch"),
            ("guarantees Fetch 4", "guarantees has no steps"),
        ] {
            let (number, error) = parsed(&format!("# known\n{line}")).unwrap_err();
            assert!(number == 2 && error.contains(why), "{line}: {error}");
        }
    }

    #[test]
    fn each_step_can_be_named_in_a_line() {
        let steps = responses::steps();
        assert!(steps.len() > 1_000);
        assert!(steps.iter().all(|step| !step.sentence.contains(['"', '#'])));
    }
}
