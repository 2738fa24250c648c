//! Recorded responses: readable files that correspond to the scripts, and the comparison with them.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use crate::play::Response;
use crate::script::Script;
use crate::value::{Value, differences};

/// Responses by step and version.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Recording(BTreeMap<(String, i16), Value>);

impl Recording {
    /// Parses a file of `recorded/`.
    pub fn parse(text: &str) -> Result<Recording, String> {
        let Value::List(steps) = Value::parse(text)? else { return Err("a recording must be a list of steps".into()) };
        let mut responses = BTreeMap::new();
        for step in &steps {
            let Value::Map(fields) = step else { return Err(format!("{step} is not a step")) };
            let sentence = step.get("step").and_then(Value::text).ok_or_else(|| format!("{step} has no sentence"))?;
            for (versions, response) in fields.iter().filter(|(name, _)| name != "step") {
                let ranges = parse_ranges(versions).ok_or_else(|| format!("'{versions}' is not a version range"))?;
                for version in ranges.into_iter().flatten() {
                    responses.insert((sentence.to_owned(), version), response.clone());
                }
            }
        }
        Ok(Recording(responses))
    }

    /// The recorded response for the same step and version.
    pub fn get(&self, response: &Response) -> Option<&Value> {
        self.of_step(&response.sentence, response.version)
    }

    pub(crate) fn of_step(&self, sentence: &str, version: i16) -> Option<&Value> {
        self.0.get(&(sentence.to_owned(), version))
    }

    /// Number of responses.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether there are no responses.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

/// Parses versions such as `7`, `4-12` or `1,3-5`.
pub fn parse_ranges(text: &str) -> Option<Vec<RangeInclusive<i16>>> {
    let range = |part: &str| {
        let (first, last) = part.split_once('-').unwrap_or((part, part));
        Some(first.parse::<i16>().ok()?..=last.parse().ok()?).filter(|range| !range.is_empty())
    };
    text.split(',').map(range).collect()
}

/// Formats ascending versions as ranges, such as `1-2,4`.
pub fn ranges(versions: &[i16]) -> String {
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
pub struct Comparison {
    /// Number of responses, one per step and version.
    pub steps: usize,
    /// Number of responses equal to those of Apache Kafka.
    pub equal: usize,
    /// Number of responses that differ as declared.
    pub declared: usize,
    /// Descriptions of all failures. Identical ones in several versions are listed once.
    pub wrong: Vec<String>,
}

impl Comparison {
    /// Adds the result of another script.
    pub fn add(&mut self, other: Comparison) {
        self.steps += other.steps;
        self.equal += other.equal;
        self.declared += other.declared;
        self.wrong.extend(other.wrong);
    }
}

/// Compares responses with the recorded ones of Apache Kafka, or with our recorded ones for steps with a declared
/// deviation.
pub fn judge(script: &Script, responses: &[Response], kafka: &Recording, ours: &Recording) -> Comparison {
    let mut comparison = Comparison { steps: responses.len(), ..Comparison::default() };
    let mut shown: BTreeMap<&str, bool> = BTreeMap::new();
    let mut wrong: Vec<(&str, String, Vec<i16>)> = Vec::new();
    for response in responses {
        let deviation =
            script.asks().find(|ask| ask.sentence == response.sentence).and_then(|ask| ask.deviation.as_deref());
        let recorded = kafka.get(response);
        if let (Some(deviation), Some(recorded)) = (deviation, recorded) {
            *shown.entry(deviation).or_default() |= *recorded != response.body;
        }
        let what = match (recorded, deviation) {
            (None, _) => "was not recorded".into(),
            (Some(recorded), _) if *recorded == response.body => {
                comparison.equal += 1;
                continue;
            }
            (Some(_), Some(_)) if ours.get(response) == Some(&response.body) => {
                comparison.declared += 1;
                continue;
            }
            (Some(recorded), _) => {
                let expected = deviation.and_then(|_| ours.get(response)).unwrap_or(recorded);
                format!("has a different response\n  {}", differences(expected, &response.body).join("\n  "))
            }
        };
        match wrong.iter_mut().find(|(sentence, known, _)| *sentence == response.sentence && *known == what) {
            Some((_, _, versions)) => versions.push(response.version),
            None => wrong.push((&response.sentence, what, vec![response.version])),
        }
    }
    let describe = |(sentence, what, versions): (&str, String, Vec<i16>)| {
        format!("{}: '{sentence}' in version {} {what}", script.name, ranges(&versions))
    };
    comparison.wrong = wrong.into_iter().map(describe).collect();
    let equal = shown.iter().filter(|(_, differs)| !**differs);
    comparison.wrong.extend(equal.map(|(id, _)| {
        format!("{}: the deviation {id} is declared, but no response differs from Kafka's", script.name)
    }));
    if responses.len() < kafka.len() {
        comparison.wrong.push(format!(
            "{}: {} responses were recorded, but {} received",
            script.name,
            kafka.len(),
            responses.len()
        ));
    }
    comparison
}

#[cfg(test)]
mod tests {
    use super::*;

    fn response(sentence: &str, version: i16, body: &str) -> Response {
        Response { sentence: sentence.into(), version, body: Value::parse(body).unwrap() }
    }

    #[test]
    fn a_difference_fails_unless_it_is_declared_and_unchanged() {
        let script =
            Script::parse("x", "- {step: a, Heartbeat 0-1: {}}\n- {step: b, Heartbeat 0: {}, deviation: d}").unwrap();
        let recorded =
            |b: &str| Recording::parse(&format!("[{{step: a, 0-1: {{}}}}, {{step: b, \"0\": {b}}}]")).unwrap();
        let (kafka, ours) = (recorded("{}"), recorded("{n: 1}"));
        let responses = |a: &str, b: &str| [response("a", 0, "{}"), response("a", 1, a), response("b", 0, b)];
        let good = judge(&script, &responses("{}", "{n: 1}"), &kafka, &ours);
        assert_eq!((good.steps, good.equal, good.declared, good.wrong.len()), (3, 2, 1, 0));
        assert_eq!(judge(&script, &responses("{n: 2}", "{n: 1}"), &kafka, &ours).wrong.len(), 1, "not declared");
        assert_eq!(
            judge(&script, &responses("{}", "{n: 2}"), &kafka, &ours).wrong.len(),
            1,
            "declared with another response"
        );
        assert_eq!(
            judge(&script, &responses("{}", "{}"), &kafka, &ours).wrong.len(),
            1,
            "declared without a difference"
        );
        assert_eq!(judge(&script, &responses("{}", "{n: 1}")[..2], &kafka, &ours).wrong.len(), 1, "a step is missing");
    }
}
