//! Compares our answers with those of Apache Avro for Java, which `tests/avro/cases.sh` prints.

use std::collections::BTreeMap;
use std::process::Command;

use base64::prelude::{BASE64_STANDARD, Engine};

use super::{Import, Schema};
use crate::json::Json;

/// What a run must reach, and how often.
const COVERAGE: [(&str, usize); 12] = [
    ("pairs", 10_000),
    ("compatible", 2000),
    ("incompatible", 2000),
    ("valid schemas", 2000),
    ("invalid schemas", 1000),
    ("decoded values", 2000),
    ("FIXED_SIZE_MISMATCH", 10),
    ("MISSING_ENUM_SYMBOLS", 10),
    ("MISSING_UNION_BRANCH", 10),
    ("NAME_MISMATCH", 10),
    ("READER_FIELD_MISSING_DEFAULT_VALUE", 10),
    ("TYPE_MISMATCH", 10),
];

/// What a case covered, or how the answers differ.
type Outcome<'a> = Result<Vec<&'a str>, String>;

#[test]
#[ignore = "slow, and needs a JDK and Maven"]
fn java_gives_the_same_answers() {
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/avro/cases.sh");
    let java = Command::new("sh").arg(script).output().unwrap();
    assert!(java.status.success(), "{}", String::from_utf8_lossy(&java.stderr));
    let (mut counts, mut differences) = (BTreeMap::<String, usize>::new(), Vec::new());
    for line in String::from_utf8(java.stdout).unwrap().lines() {
        let case = Json::parse(line).unwrap();
        match case.get("schema").map_or_else(|| check_pair(&case), |source| check_schema(&case, source)) {
            Ok(covered) => covered.into_iter().for_each(|name| *counts.entry(name.to_owned()).or_default() += 1),
            Err(difference) => differences.push(format!("{difference}\n  in {case}")),
        }
    }
    differences.sort_by_key(String::len);
    differences.iter().take(10).for_each(|difference| println!("{difference}"));
    counts.iter().for_each(|(name, count)| println!("{count:>6} {name}"));
    println!("{:>6} differences", differences.len());
    assert!(differences.is_empty());
    for (name, least) in COVERAGE {
        assert!(counts.get(name) >= Some(&least), "fewer than {least}: {name}");
    }
}

fn check_schema(case: &Json, source: &Json) -> Outcome<'static> {
    let schema = match (parse(source), case.get("error")) {
        (Err(_), Some(_)) if case.get("stored").is_some() => {
            return Ok(vec!["more schemas: Java misprints, we refuse"]);
        }
        (Err(_), Some(_)) => return Ok(vec!["invalid schemas"]),
        (Ok(_), Some(_)) => return Err("we accept the schema".to_owned()),
        (result, None) => result?,
    };
    // Java spells some numbers and escapes differently.
    let printed = |key| Json::parse(string(case, key)).unwrap().to_string();
    same("text", &schema.text(), &printed("stored"))?;
    same("resolved text", &schema.resolved(), &printed("resolved"))?;
    let normalized = schema.normalized();
    same("text, normalized twice,", &Schema::parse(&normalized, &imports(source))?.normalized(), &normalized)?;
    let Some(value) = case.get("value") else { return Ok(vec!["valid schemas"]) };
    let data = BASE64_STANDARD.decode(string(case, "data")).unwrap();
    same("value", &schema.decode(&data)?.to_string(), &value.to_string())?;
    Ok(vec!["valid schemas", "decoded values"])
}

fn check_pair(case: &Json) -> Outcome<'_> {
    let [reader, writer] = ["reader", "writer"].map(|key| parse(case.get(key).unwrap()));
    let ours = reader?.incompatibilities(&writer?).join("; ");
    if case.get("error").is_some() {
        // Java also throws in a branch of a union that no data needs, so either answer may be right.
        return Ok(vec![if ours.is_empty() {
            "more pairs: Java throws, we accept"
        } else {
            "more pairs: Java throws, we refuse"
        }]);
    }
    // We may name more kinds, because we also say why a branch of a union fails.
    let mut kinds = strings(case, "kinds");
    if kinds.is_empty() && !ours.is_empty() && case.get("hasInvalidDefault").is_some() {
        return Ok(vec!["more pairs: Java's comparison overlooks an invalid default, we refuse"]);
    }
    if ours.is_empty() != kinds.is_empty() || !kinds.iter().all(|kind| ours.contains(kind)) {
        return Err(format!("our incompatibilities are [{ours}]"));
    }
    kinds.retain(|kind| !kind.is_empty());
    kinds.extend(["pairs", if ours.is_empty() { "compatible" } else { "incompatible" }]);
    Ok(kinds)
}

fn same(what: &str, ours: &str, expected: &str) -> Result<(), String> {
    if ours == expected { Ok(()) } else { Err(format!("our {what} is {ours}")) }
}

fn parse(source: &Json) -> Result<Schema, String> {
    let texts = imports(source);
    for (nth, import) in texts.iter().enumerate() {
        Schema::parse(import.text, &texts[..nth]).ok().and_then(|schema| schema.invalid_name).map_or(Ok(()), Err)?;
    }
    let schema = Schema::parse(string(source, "text"), &texts)?;
    schema.invalid_name.clone().map_or(Ok(schema), Err)
}

fn imports(source: &Json) -> Vec<Import<'_>> {
    strings(source, "imports").into_iter().map(|text| Import { name: "import", text }).collect()
}

fn string<'a>(json: &'a Json, key: &str) -> &'a str {
    json.get(key).and_then(Json::as_str).unwrap()
}

fn strings<'a>(json: &'a Json, key: &str) -> Vec<&'a str> {
    json.get(key).and_then(Json::as_array).unwrap().iter().map(|item| item.as_str().unwrap()).collect()
}
