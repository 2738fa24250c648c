//! Formats responses as a file of `recorded/`.

use std::fmt::Write as _;

use bellwether_responses::{Response, Value, ranges};

/// Formats a recording. Versions with the same response share an entry.
pub fn write(head: &str, responses: &[Response]) -> String {
    let mut out = format!("# {head}\n");
    let mut rest = responses;
    while let Some(first) = rest.first() {
        let count = rest.iter().take_while(|response| response.sentence == first.sentence).count();
        let (step, behind) = rest.split_at(count);
        rest = behind;
        let _ = writeln!(out, "- step: {}", Value::Text(first.sentence.clone()));
        let mut bodies: Vec<(&Value, Vec<i16>)> = Vec::new();
        for response in step {
            match bodies.iter_mut().find(|(value, _)| **value == response.body) {
                Some((_, versions)) => versions.push(response.version),
                None => bodies.push((&response.body, vec![response.version])),
            }
        }
        for (value, versions) in bodies {
            let name = ranges(&versions);
            let _ = writeln!(out, "  {name}: {}", value.layout(2, name.len() + 2));
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use bellwether_responses::Recording;

    use super::*;

    fn response(sentence: &str, version: i16, body: &str) -> Response {
        Response { sentence: sentence.into(), version, body: Value::parse(body).unwrap() }
    }

    #[test]
    fn a_recording_can_be_parsed_and_equal_responses_share_an_entry() {
        let all = [
            response("A: b", 1, "{}"),
            response("A: b", 2, "{}"),
            response("A: b", 3, "closed"),
            response("A: b", 4, "{}"),
            response("c", 0, "{x: 1}"),
        ];
        let text = write("head", &all);
        assert_eq!(text, "# head\n- step: \"A: b\"\n  1-2,4: {}\n  3: closed\n- step: c\n  0: {x: 1}\n");
        let recording = Recording::parse(&text).unwrap();
        assert!(recording.len() == 5 && all.iter().all(|one| recording.get(one) == Some(&one.body)));
    }
}
