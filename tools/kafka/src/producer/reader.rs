//! Turns lines into records, as Kafka's `LineMessageReader` does.

use std::io::{BufRead as _, IsTerminal as _, Write as _, stdin, stdout};

use bellwether_wire::batch::Record;
use bytes::Bytes;
use regex_automata::meta::Regex;

use crate::failure::{KAFKA, Outcome, throw};
use crate::java;
use crate::properties::Properties;

/// The separators, with their defaults.
const SEPARATORS: [(&str, &str); 4] =
    [("key.separator", "\t"), ("headers.delimiter", "\t"), ("headers.separator", ","), ("headers.key.separator", ":")];

pub struct Reader {
    /// What ends the headers and the key, if lines have them.
    after_headers: Option<String>,
    after_key: Option<String>,
    between_headers: Regex,
    within_header: String,
    null_marker: Option<String>,
    ignores_errors: bool,
}

impl Reader {
    pub fn new(properties: &Properties) -> Outcome<Reader> {
        let [key, delimiter, between, within] =
            SEPARATORS.map(|(name, default)| (name, Some(properties.raw(name).unwrap_or(default))));
        let marker = ("null.marker", properties.raw("null.marker"));
        let pairs = [
            (delimiter, between),
            (delimiter, within),
            (between, within),
            (marker, key),
            (marker, between),
            (marker, delimiter),
            (marker, within),
        ];
        if let Some((first, second)) = pairs.iter().find(|(first, second)| first.1 == second.1) {
            return throw(KAFKA, format!("{} and {} may not be equal", first.0, second.0));
        }
        let between_headers = java::pattern(between.1.unwrap_or_default());
        Ok(Reader {
            after_headers: delimiter.1.filter(|_| properties.is_true("parse.headers")).map(str::to_owned),
            after_key: key.1.filter(|_| properties.is_true("parse.key")).map(str::to_owned),
            between_headers: between_headers.or_else(|why| throw("java.util.regex.PatternSyntaxException", why))?,
            within_header: within.1.unwrap_or_default().to_owned(),
            null_marker: marker.1.map(str::to_owned),
            ignores_errors: properties.is_true("ignore.error"),
        })
    }

    /// Passes on each line of standard input, until one is wrong or `take` returns false.
    pub fn read_input(&self, mut take: impl FnMut(Outcome<Record>) -> bool) {
        let is_interactive = stdin().is_terminal() && stdout().is_terminal();
        let prompt = || is_interactive && write!(stdout(), ">").and_then(|()| stdout().flush()).is_ok();
        let mut number = 0;
        prompt();
        for bytes in stdin().lock().split(b'\n') {
            let bytes = match bytes {
                Ok(bytes) => bytes,
                Err(error) => {
                    take(throw(KAFKA, format!("java.io.IOException: {error}")));
                    return;
                }
            };
            // In Java, a carriage return alone ends a line too.
            let text = String::from_utf8_lossy(&bytes);
            for line in text.strip_suffix('\r').unwrap_or(&text).split('\r') {
                number += 1;
                let record = self.record(line, number);
                let is_wrong = record.is_err();
                if !take(record) || is_wrong {
                    return;
                }
            }
            prompt();
        }
    }

    fn record(&self, line: &str, number: usize) -> Outcome<Record> {
        let mut rest = line;
        let mut field = |end: &Option<String>, name: &str| match end.as_ref().map(|end| rest.split_once(end.as_str())) {
            Some(Some((field, after))) => {
                rest = after;
                Ok(Some(field))
            }
            Some(None) if !self.ignores_errors => {
                throw(KAFKA, format!("No {name} found on line number {number}: '{line}'"))
            }
            _ => Ok(None),
        };
        let (headers, key) =
            (field(&self.after_headers, "headers delimiter")?, field(&self.after_key, "key separator")?);
        let headers = headers.filter(|headers| !self.is_null(headers)).map(|headers| self.headers(headers, number));
        Ok(Record {
            offset: 0,
            key: key.and_then(|key| self.bytes(key)),
            value: self.bytes(rest),
            headers: headers.transpose()?.unwrap_or_default(),
            timestamp: java::now(),
        })
    }

    fn headers(&self, text: &str, number: usize) -> Outcome<Vec<(Bytes, Option<Bytes>)>> {
        let mut pairs = Vec::from_iter(
            self.between_headers.split(text).map(|span| String::from_utf8_lossy(&text.as_bytes()[span])),
        );
        while !text.is_empty() && pairs.pop_if(|last| last.is_empty()).is_some() {}
        let header = |pair: &str| match pair.split_once(&self.within_header) {
            Some((key, _)) if self.is_null(key) => throw(
                KAFKA,
                format!("Header keys should not be equal to the null marker '{key}' as they can't be null"),
            ),
            Some((key, value)) => Ok((key.to_owned().into(), self.bytes(value))),
            None if self.ignores_errors => Ok((pair.to_owned().into(), None)),
            None => throw(KAFKA, format!("No header key separator found in pair '{pair}' on line number {number}")),
        };
        pairs.iter().map(|pair| header(pair)).collect()
    }

    fn is_null(&self, text: &str) -> bool {
        self.null_marker.as_deref() == Some(text)
    }

    fn bytes(&self, text: &str) -> Option<Bytes> {
        (!self.is_null(text)).then(|| Bytes::copy_from_slice(text.as_bytes()))
    }
}
