//! Recorded answers: readable files that correspond to the scripts, and the comparison with them.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use crate::play::Answer;
use crate::script::Script;
use crate::value::{Value, differences};

/// Answers by step and version.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Recording(BTreeMap<(String, i16), Value>);

impl Recording {
    /// Parses a file written by [`write()`].
    pub fn parse(text: &str) -> Result<Recording, String> {
        let Value::List(steps) = Value::parse(text)? else { return Err("a recording must be a list of steps".into()) };
        let mut answers = BTreeMap::new();
        for step in &steps {
            let Value::Map(fields) = step else { return Err(format!("{step} is not a step")) };
            let sentence = step.get("step").and_then(Value::text).ok_or_else(|| format!("{step} has no sentence"))?;
            for (versions, answer) in fields.iter().filter(|(name, _)| name != "step") {
                for range in versions.split(',') {
                    let (first, last) = range.split_once('-').unwrap_or((range, range));
                    let bad = |_| format!("'{versions}' is not a version range");
                    for version in first.parse::<i16>().map_err(bad)?..=last.parse().map_err(bad)? {
                        answers.insert((sentence.to_owned(), version), answer.clone());
                    }
                }
            }
        }
        Ok(Recording(answers))
    }

    /// The recorded answer for the same step and version.
    pub fn get(&self, answer: &Answer) -> Option<&Value> {
        self.0.get(&(answer.sentence.clone(), answer.version))
    }

    /// Number of answers.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether there are no answers.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

/// Formats a recording. Versions with the same answer share an entry.
pub fn write(head: &str, answers: &[Answer]) -> String {
    let mut out = format!("# {head}\n");
    let mut rest = answers;
    while let Some(first) = rest.first() {
        let count = rest.iter().take_while(|answer| answer.sentence == first.sentence).count();
        let (step, behind) = rest.split_at(count);
        rest = behind;
        let _ = writeln!(out, "- step: {}", Value::Text(first.sentence.clone()));
        let mut said: Vec<(&Value, Vec<i16>)> = Vec::new();
        for answer in step {
            match said.iter_mut().find(|(value, _)| **value == answer.said) {
                Some((_, versions)) => versions.push(answer.version),
                None => said.push((&answer.said, vec![answer.version])),
            }
        }
        for (value, versions) in said {
            let name = ranges(&versions);
            let _ = writeln!(out, "  {name}: {}", value.layout(2, name.len() + 2));
        }
    }
    out
}

fn ranges(versions: &[i16]) -> String {
    let mut ranges: Vec<(i16, i16)> = Vec::new();
    for version in versions {
        match ranges.last_mut() {
            Some((_, last)) if *last + 1 == *version => *last = *version,
            _ => ranges.push((*version, *version)),
        }
    }
    let text = |(first, last): &(i16, i16)| if first == last { first.to_string() } else { format!("{first}-{last}") };
    ranges.iter().map(text).collect::<Vec<_>>().join(",")
}

/// The result of comparing one or more scripts.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Verdict {
    /// Number of answers, one per step and version.
    pub steps: usize,
    /// Number of answers equal to those of Apache Kafka.
    pub equal: usize,
    /// Number of answers that differ as declared.
    pub declared: usize,
    /// Descriptions of all failures. Identical ones in several versions are listed once.
    pub wrong: Vec<String>,
}

impl Verdict {
    /// Adds the result of another script.
    pub fn add(&mut self, other: Verdict) {
        self.steps += other.steps;
        self.equal += other.equal;
        self.declared += other.declared;
        self.wrong.extend(other.wrong);
    }
}

/// Compares answers with the recorded ones of Apache Kafka, or with our recorded ones for steps with a declared
/// deviation.
pub fn judge(script: &Script, answers: &[Answer], kafka: &Recording, ours: &Recording) -> Verdict {
    let mut verdict = Verdict { steps: answers.len(), ..Verdict::default() };
    let mut shown: BTreeMap<&str, bool> = BTreeMap::new();
    let mut wrong: Vec<(&str, String, Vec<i16>)> = Vec::new();
    for answer in answers {
        let deviation =
            script.asks().find(|ask| ask.sentence == answer.sentence).and_then(|ask| ask.deviation.as_deref());
        let recorded = kafka.get(answer);
        if let (Some(deviation), Some(recorded)) = (deviation, recorded) {
            *shown.entry(deviation).or_default() |= *recorded != answer.said;
        }
        let what = match (recorded, deviation) {
            (None, _) => "was not recorded".into(),
            (Some(recorded), _) if *recorded == answer.said => {
                verdict.equal += 1;
                continue;
            }
            (Some(_), Some(_)) if ours.get(answer) == Some(&answer.said) => {
                verdict.declared += 1;
                continue;
            }
            (Some(recorded), _) => {
                let expected = deviation.and_then(|_| ours.get(answer)).unwrap_or(recorded);
                format!("has a different answer\n  {}", differences(expected, &answer.said).join("\n  "))
            }
        };
        match wrong.iter_mut().find(|(sentence, known, _)| *sentence == answer.sentence && *known == what) {
            Some((_, _, versions)) => versions.push(answer.version),
            None => wrong.push((&answer.sentence, what, vec![answer.version])),
        }
    }
    let told = |(sentence, what, versions): (&str, String, Vec<i16>)| {
        format!("{}: '{sentence}' in version {} {what}", script.name, ranges(&versions))
    };
    verdict.wrong = wrong.into_iter().map(told).collect();
    let equal = shown.iter().filter(|(_, differs)| !**differs);
    verdict
        .wrong
        .extend(equal.map(|(id, _)| format!("{}: the deviation {id} no longer makes a difference", script.name)));
    if answers.len() < kafka.len() {
        verdict.wrong.push(format!(
            "{}: {} answers were recorded, but {} received",
            script.name,
            kafka.len(),
            answers.len()
        ));
    }
    verdict
}

#[cfg(test)]
mod tests {
    use super::*;

    fn answer(sentence: &str, version: i16, said: &str) -> Answer {
        Answer { sentence: sentence.into(), version, said: Value::parse(said).unwrap() }
    }

    #[test]
    fn a_recording_can_be_parsed_and_equal_answers_share_an_entry() {
        let all = [
            answer("A: b", 1, "{}"),
            answer("A: b", 2, "{}"),
            answer("A: b", 3, "closed"),
            answer("A: b", 4, "{}"),
            answer("c", 0, "{x: 1}"),
        ];
        let text = write("head", &all);
        assert_eq!(text, "# head\n- step: \"A: b\"\n  1-2,4: {}\n  3: closed\n- step: c\n  0: {x: 1}\n");
        let recording = Recording::parse(&text).unwrap();
        assert!(recording.len() == 5 && all.iter().all(|one| recording.get(one) == Some(&one.said)));
    }

    #[test]
    fn a_difference_fails_unless_it_is_declared_and_unchanged() {
        let script =
            Script::parse("x", "- {step: a, Heartbeat 0-1: {}}\n- {step: b, Heartbeat 0: {}, deviation: d}").unwrap();
        let recorded = |said: &str| {
            Recording::parse(&write("", &[answer("a", 0, "{}"), answer("a", 1, "{}"), answer("b", 0, said)])).unwrap()
        };
        let (kafka, ours) = (recorded("{}"), recorded("{n: 1}"));
        let answers = |a: &str, b: &str| [answer("a", 0, "{}"), answer("a", 1, a), answer("b", 0, b)];
        let good = judge(&script, &answers("{}", "{n: 1}"), &kafka, &ours);
        assert_eq!((good.steps, good.equal, good.declared, good.wrong.len()), (3, 2, 1, 0));
        assert_eq!(judge(&script, &answers("{n: 2}", "{n: 1}"), &kafka, &ours).wrong.len(), 1, "not declared");
        assert_eq!(
            judge(&script, &answers("{}", "{n: 2}"), &kafka, &ours).wrong.len(),
            1,
            "declared with another answer"
        );
        assert_eq!(judge(&script, &answers("{}", "{}"), &kafka, &ours).wrong.len(), 1, "declared without a difference");
        assert_eq!(judge(&script, &answers("{}", "{n: 1}")[..2], &kafka, &ours).wrong.len(), 1, "a step is missing");
    }
}
