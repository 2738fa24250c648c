//! Records as their schemas decode them, and the page's search.

use serde_json::{Value, json};

use super::alone::beside;
use super::start;
use crate::control::Controlled;
use crate::control::application::each;
use crate::support::bellwether;

/// Avro's bytes for a record with one short string, in hexadecimal.
fn avro(item: &str) -> String {
    [2 * item.len() as u8].into_iter().chain(item.bytes()).map(|byte| format!("{byte:02x}")).collect()
}

pub(super) fn framed(id: u64, item: &str) -> Value {
    json!({"hex": format!("00{id:08x}{}", avro(item))})
}

fn page(kafka: &Controlled, query: &str) -> String {
    kafka.get(&format!("/?{query}")).as_str().unwrap().to_owned()
}

#[test]
fn records_are_decoded_by_the_schemas_of_another_process() {
    let kafka = Controlled::broker(&["--topic", "t"]);
    let (registry, _process) = beside(&kafka);
    let id = registry.register("a");
    let too_short = format!("00{id:08x}08");
    let guid = registry.try_register("a").body["guid"].as_str().unwrap().replace('-', "");
    let header = json!({"key": "__value_schema_id", "value": {"hex": format!("01{guid}")}});
    let records = json!([
        {"key": framed(id, "key"), "value": framed(id, "<b>")},
        {"key": "text", "value": {"hex": avro("tea")}, "headers": [header]},
        {"value": {"hex": too_short}},
        {"value": framed(id + 1, "unknown")},
    ]);
    kafka.post("/records", json!({"topic": "t", "records": records}));
    for query in ["", "&all=true"] {
        let read = kafka.get(&format!("/records?topic=t{query}"))["records"].take();
        assert_eq!(each(&read, "/key/decoded/text"), json!([r#"{"item":"key"}"#, null, null, null]));
        assert_eq!(each(&read, "/value/decoded/text"), json!([r#"{"item":"<b>"}"#, r#"{"item":"tea"}"#, null, null]));
        assert_eq!(each(&read, "/value/decoded/schema_id"), json!([id, id, id, null]));
        assert!(read[2]["value"]["decoded"]["error"].is_string());
        assert_eq!(read[0]["value"]["text"], records[0]["value"]["hex"]);
    }
    let table = String::from_utf8(bellwether(["fault", "records", "--control", &kafka.control, "--topic", "t"]).stdout)
        .unwrap();
    assert!(table.contains(r#"{"item":"tea"}"#) && table.contains(&format!("0x{too_short}")), "{table}");
    for view in ["topic=t&view=records", "topic=t&partition=0"] {
        let html = page(&kafka, view);
        for part in [&format!("AVRO schema {id}"), "&quot;&lt;b&gt;&quot;", "The schema does not fit"] {
            assert!(html.contains(part), "{part}: {html}");
        }
    }
}

#[test]
fn the_page_searches_the_whole_topic() {
    let (kafka, registry) = start("--topic t:3");
    assert!(page(&kafka, "").contains(&format!("http://{}", registry.0)));
    let id = registry.register("a");
    kafka.post("/records", json!({"topic": "t", "value": "x".repeat(5000) + "needle"}));
    for partition in 0..3 {
        let records =
            Vec::from_iter((0..500).map(|n| json!({"value": framed(id, &format!("order-{partition}-{n}."))})));
        kafka.post("/records", json!({"topic": "t", "partition": partition, "records": records}));
    }
    for (query, parts) in [
        ("ORDER-2-7.", ["Searched all 1,501 records, and found 1.", "order-2-7.&quot;"]),
        ("needle", ["and found 1.", "The rest is not shown."]),
        ("-needle", ["and found 1,500. The newest 1,000 are shown.", "order-2-499."]),
        ("order-2-7.&from=400", ["all 301 records from offset 400 on, and found 0.", "Nothing matches"]),
    ] {
        let html = page(&kafka, &format!("topic=t&view=records&records={query}"));
        assert!(parts.iter().all(|part| html.contains(part)), "{query}: {html}");
    }
}

#[test]
fn a_search_says_that_it_missed_a_partition() {
    let kafka = Controlled::broker(&["--nodes", "3", "--topic", "t:3:1"]);
    kafka.fault(json!({"kind": "kill", "topic": "t"}));
    let html = page(&kafka, "topic=t&view=records&records=tea");
    assert!(html.contains("Searched only 0 records") && html.contains("read to their end: 1."), "{html}");
}
