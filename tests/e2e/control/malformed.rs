//! Malformed requests to the control address get clear errors and change nothing.

use std::collections::{BTreeMap, BTreeSet};

use bellwether_control::fields::{self, Field, Form, Type};
use bellwether_env::sim::Rng;
use serde_json::{Value, json};

use super::Controlled;
use super::raw::{exchange, request};

/// A bad request, the status that it deserves, and words that its error must contain.
struct Case(Vec<u8>, u16, String);

/// Makes up requests and their mistakes.
struct Dice(Rng);

impl Dice {
    fn below(&mut self, bound: usize) -> usize {
        self.0.index(bound)
    }

    fn pick<T>(&mut self, items: impl IntoIterator<Item = T>) -> T {
        let mut items: Vec<T> = items.into_iter().collect();
        items.swap_remove(self.below(items.len()))
    }

    /// Inserts a letter after the first.
    fn misspell(&mut self, word: &str) -> String {
        let (start, end) = word.split_at(1 + self.below(word.len()));
        format!("{start}{}{end}", self.pick("jqxzJQXZ".chars()))
    }

    fn good(&mut self, field: &Field) -> Value {
        match field.takes {
            Type::Flag => json!(true),
            Type::Number(min, _) => json!(min.max(1)),
            Type::Millis(..) => json!(1 + self.below(1000)),
            Type::Probability => json!(0.5),
            Type::Choice(words) => json!(self.pick(words)),
            Type::Api => json!("Produce"),
            Type::ErrorCode => json!(19),
            Type::Parties => json!("all"),
            Type::Configs => json!({"retention.ms": 1}),
            Type::Topics => json!(["new"]),
            _ => json!("kept"),
        }
    }

    fn bad(&mut self, field: &Field) -> Value {
        let n = 1 + self.below(1000);
        let mut values =
            vec![json!([[n]]), json!({"a": {}}), json!(-1 - n as i64), json!(n as f64 + 0.5), json!(1e300)];
        values.extend(match field.takes {
            Type::Number(min, max) | Type::Millis(min, max) => {
                vec![json!(min as i64 - 1), json!(max as f64 + 1.0), json!(n.to_string()), json!(true)]
            }
            Type::Text => vec![json!(""), json!("é".repeat(512 + n)), json!(n)],
            _ => vec![json!("\u{1b}[2J\0<script>"), json!(40_000 + n)],
        });
        self.pick(values)
    }

    /// A well-formed call: its first line, its form and its body.
    fn call(&mut self) -> (&'static str, &'static Form, Value) {
        let kinds = fields::kinds().map(|form| ("POST /faults", form, json!({"kind": form.name})));
        let waits = fields::waits().map(|form| ("POST /wait", form, json!({"until": form.name})));
        let others = [("POST /topics", &fields::TOPIC, json!({})), ("POST /reset", &fields::RESET, json!({}))];
        let (line, form, mut body) = self.pick(kinds.chain(waits).chain(others));
        for field in form.fields() {
            if field.required || self.below(3) == 0 {
                body[field.name] = self.good(field);
            }
        }
        (line, form, body)
    }

    /// A call that is well-formed except for this mistake. `None` if the mistake does not apply to the chosen call.
    fn case(&mut self, mistake: &str) -> Option<Case> {
        let (line, form, mut body) = self.call();
        let field = self.pick(form.fields());
        body[field.name] = self.good(field);
        let text = body.to_string();
        let invalid = |body: &[u8], words: &str| Case(request(line, &[], body), 400, words.into());
        let edited = |body: Value, words: &str| invalid(body.to_string().as_bytes(), words);
        let meant = |name: &str| format!("did you mean '{name}'?");
        let path = line.strip_prefix("POST ")?;
        Some(match mistake {
            "misspelt kind" => {
                let tag = ["kind", "until"].into_iter().find(|tag| body.get(tag).is_some())?;
                body[tag] = self.misspell(form.name).into();
                edited(body, &meant(form.name))
            }
            "misspelt field" => {
                let value = body.as_object_mut()?.remove(field.name)?;
                body[self.misspell(field.name)] = value;
                edited(body, &meant(field.name))
            }
            "misspelt path" => Case(request(&format!("POST {}", self.misspell(path)), &[], text), 404, meant(path)),
            "missing field" => {
                let name = form.fields().find(|field| field.required)?.name;
                body.as_object_mut()?.remove(name);
                edited(body, &format!("needs '{name}'"))
            }
            "wrong value" => {
                body[field.name] = self.bad(field);
                edited(body, field.name)
            }
            "duplicate" => {
                let twice = format!("{{\"{}\":null,{}", field.name, &text[1..]);
                invalid(twice.as_bytes(), &format!("'{}' appears twice", field.name))
            }
            "cut short" => invalid(&text.as_bytes()[..1 + self.below(text.len() - 1)], "not valid JSON"),
            "not JSON" => {
                let deep = "[".repeat(200 + self.below(5000));
                let wrong =
                    [text.replace('"', "'"), text.repeat(2), text.replace('}', ",}"), deep, format!("[{text}]")];
                invalid(self.pick(wrong).as_bytes(), "JSON")
            }
            "not UTF-8" => {
                let mut bytes = text.into_bytes();
                bytes.insert(self.below(bytes.len()), 128 + self.below(128) as u8);
                invalid(&bytes, "not UTF-8")
            }
            "wrong method" => {
                let method = self.pick(["PUT", "PATCH", "OPTIONS", "post"]);
                Case(request(&format!("{method} {path}"), &[], text), 405, "POST".into())
            }
            "wrong URL" => {
                let (start, words) = self.pick([
                    ("DELETE /faults?id=", "takes no query"),
                    ("DELETE /faults/%ff", "whole number"),
                    ("GET /requests?after=-1", "'after' must be"),
                    ("GET /records?topic=kept&limt=", "'limit'"),
                    ("GET /records?topic=kept&topic=", "appears twice"),
                ]);
                Case(request(&format!("{start}{}", self.below(1000)), &[], ""), 400, words.into())
            }
            "wrong framing" => {
                let (header, status, words) = self.pick([
                    ("Content-Length: 262145", 413, "256 KiB"),
                    ("Content-Length: 99999999999999", 413, "256 KiB"),
                    ("Transfer-Encoding: chunked", 400, "badly chunked"),
                ]);
                Case(format!("{line} HTTP/1.1\r\n{header}\r\n\r\n{text}").into(), status, words.into())
            }
            "not HTTP" => {
                let mut bytes = request(line, &[], &text);
                bytes.insert(self.below(bytes.len() - text.len() - 4), self.below(9) as u8);
                Case(bytes, 400, String::new())
            }
            _ => unreachable!("{mistake}"),
        })
    }
}

const MISTAKES: [&str; 13] = [
    "misspelt kind",
    "misspelt field",
    "misspelt path",
    "missing field",
    "wrong value",
    "duplicate",
    "cut short",
    "not JSON",
    "not UTF-8",
    "wrong method",
    "wrong URL",
    "wrong framing",
    "not HTTP",
];

/// A broker with state that a malformed request could change.
fn furnished() -> Controlled {
    let broker = Controlled::broker(&[]);
    broker.post("/topics", json!({"name": "kept"}));
    broker.fault(json!({"kind": "count"}));
    broker
}

fn snapshot(broker: &Controlled) -> [Value; 4] {
    ["/faults", "/state", "/requests", "/health"].map(|path| broker.get(path))
}

#[test]
fn ten_thousand_malformed_requests_change_nothing() {
    let broker = furnished();
    let before = snapshot(&broker);
    let (mut dice, mut sent, mut counts) = (Dice(Rng::new(1)), BTreeSet::new(), BTreeMap::new());
    while sent.len() < 10_000 {
        let mistake = dice.pick(MISTAKES);
        let Some(Case(bytes, status, words)) = dice.case(mistake).filter(|case| sent.insert(case.0.clone())) else {
            continue;
        };
        let response = exchange(&broker.control, &bytes);
        let error = response.error();
        let readable = mistake == "not HTTP" || (10..400).contains(&error.len()) && !error.contains(char::is_control);
        assert!(
            response.status == status && error.to_lowercase().contains(&words.to_lowercase()) && readable,
            "{}\n{response:?}",
            bytes.escape_ascii()
        );
        *counts.entry((mistake, status)).or_insert(0) += 1;
    }
    assert_eq!(snapshot(&broker), before);
    assert_eq!(broker.fault(json!({"kind": "count"}))["id"], 2, "no one-off fault has happened");
    broker.post("/topics", json!({"name": "alive"}));
    for ((mistake, status), count) in counts {
        println!("{count:5} {mistake}: {status}");
    }
    println!("{} different malformed requests were refused, and nothing changed", sent.len());
}

#[test]
fn calls_that_make_no_sense_say_why() {
    let broker = furnished();
    let before = snapshot(&broker);
    for (path, body, status, words) in [
        ("/faults", json!({"type": "kill"}), 400, "needs 'kind'"),
        ("/faults", json!({"kind": "delay", "delay_ms": 5}), 400, "'ms'"),
        ("/faults", json!({"kind": "count", "clientId": "c"}), 400, "'client_id'"),
        ("/faults", json!({"kind": "drop", "when": "aftr"}), 400, "'after'"),
        ("/faults", json!({"kind": "drop", "api": "Prodcue"}), 400, "Produce"),
        ("/faults", json!({"kind": "error", "error": "NOT_ENUF_REPLICAS"}), 400, "NOT_ENOUGH_REPLICAS"),
        ("/faults", json!({"kind": "kill", "node": 1, "topic": "kept"}), 400, "not both"),
        ("/faults", json!({"kind": "kill", "partition": 0}), 400, "needs 'topic'"),
        ("/faults", json!({"kind": "kill", "topic": "absent"}), 404, "absent"),
        ("/faults", json!({"kind": "hang", "node": 7}), 404, "no node 7"),
        ("/faults", json!({"kind": "cut", "from": [1]}), 400, "itself"),
        ("/faults", json!({"kind": "cut", "from": "nodes"}), 409, "no other nodes"),
        ("/faults", json!({"kind": "end-session"}), 400, "'group' or 'node'"),
        ("/wait", json!({"until": "struck", "fault": 9}), 404, "no fault 9"),
        ("/reset", json!({"topics": ["a", "a:2"]}), 400, "twice"),
        ("/reset", json!({"topics": ["a b"]}), 400, "name is invalid"),
        ("/reset", json!({"topics": ["a.b", "a_b"]}), 400, "collides"),
        ("/reset", json!({"topics": ["a:1:2"]}), 409, "2 replicas"),
        ("/reset", json!({"topics": ["a:6000", "b:6000"]}), 400, "10000 partitions"),
        ("/reset", json!({"topics": [{"name": "a", "configs": {"retention.sm": 1}}]}), 400, "'retention.ms'"),
        ("/reset", json!({"topics": [{"name": "a", "configs": {"retention.ms": "x"}}]}), 400, "retention.ms"),
        ("/reset", json!({"topics": ["a".repeat(300_000)]}), 413, "256 KiB"),
    ] {
        let response = exchange(&broker.control, &request(&format!("POST {path}"), &[], body.to_string()));
        assert!(response.status == status && response.error().contains(words), "{words}: {response:?}");
    }
    let cookie = format!("Cookie: {}", "c".repeat(200_000));
    assert_eq!(exchange(&broker.control, &request("POST /reset", &[&cookie], "")).status, 431);
    assert_eq!(exchange(&broker.control, &request("DELETE /faults", &[], r#"{"id":7}"#)).status, 400);
    assert_eq!(snapshot(&broker), before);
}

#[test]
fn harmless_quirks_of_clients_are_accepted() {
    let broker = Controlled::broker(&[]);
    let body = concat!('\u{feff}', r#"{"kind":"error","api":"offset_commit","error":16,"times":2.0,"group":null}"#);
    let as_curl = request("POST /faults", &["Content-Type: application/x-www-form-urlencoded"], body);
    let expected = json!({
        "id": 1, "kind": "error", "api": "OffsetCommit", "error": "NOT_COORDINATOR", "times": 2,
        "struck": 0, "active": true,
    });
    assert_eq!(exchange(&broker.control, &as_curl).body, expected);
}
