//! The responses of a control address as lines for a terminal.

use serde_json::Value;

/// Turns the JSON of a response into lines.
pub(super) type Show = fn(&Value) -> Vec<String>;

/// A value as plain text. Names and records come from clients, so control characters are escaped.
pub(super) fn text(value: &Value) -> String {
    match value {
        Value::Null => "-".into(),
        Value::String(string) => printable(string),
        Value::Array(items) if items.is_empty() => "-".into(),
        Value::Array(items) => items.iter().map(text).collect::<Vec<_>>().join(","),
        _ => printable(&value.to_string()),
    }
}

fn printable(text: &str) -> String {
    let reorders = |c| matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    text.chars()
        .map(|c| if c.is_control() || reorders(c) { c.escape_default().to_string() } else { c.into() })
        .collect()
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

/// ` name=value` for each field of an object, with some exceptions. A list of objects is shown as their number.
fn pairs(object: &Value, except: &[&str]) -> String {
    let fields = object.as_object().into_iter().flatten().filter(|(name, _)| !except.contains(&name.as_str()));
    let brief = |value: &Value| if value[0].is_object() { items(value).count().to_string() } else { text(value) };
    fields.map(|(name, value)| format!(" {}={}", printable(name), brief(value))).collect()
}

/// Aligned columns under a heading.
fn table<const N: usize>(heading: [&str; N], rows: impl Iterator<Item = [String; N]>) -> Vec<String> {
    /// A longer cell does not widen its column.
    const WIDEST: usize = 48;
    let rows: Vec<_> = std::iter::once(heading.map(|name| name.replace('_', "-").to_uppercase())).chain(rows).collect();
    let width = |at: usize| rows.iter().map(|row| row[at].chars().count()).filter(|width| *width <= WIDEST).max();
    let widths: [usize; N] = std::array::from_fn(|at| width(at).unwrap_or(0));
    let line = |row: &[String; N]| {
        let cells: Vec<_> = row.iter().zip(widths).map(|(cell, width)| format!("{cell:width$}")).collect();
        cells.join("  ").trim_end().to_string()
    };
    rows.iter().map(line).collect()
}

fn cells<const N: usize>(object: &Value, names: [&str; N]) -> [String; N] {
    names.map(|name| text(&object[name]))
}

pub(super) fn warnings(response: &Value) -> impl Iterator<Item = String> {
    items(&response["warnings"]).map(text)
}

pub(super) fn done(_: &Value) -> Vec<String> {
    vec!["ok".into()]
}

pub(super) fn acls(response: &Value) -> Vec<String> {
    items(&response["acls"]).map(|acl| text(&acl["options"])).collect()
}

/// One fault, or a list.
pub(super) fn faults(response: &Value) -> Vec<String> {
    match response["faults"].as_array() {
        None => vec![fault(response)],
        Some(faults) if faults.is_empty() => vec!["no faults".into()],
        Some(faults) => faults.iter().map(fault).collect(),
    }
}

fn fault(fault: &Value) -> String {
    let [id, kind, struck] = cells(fault, ["id", "kind", "struck"]);
    if fault["kind"].is_null() {
        return format!("fault {id}: already cleared");
    }
    let state = if fault["active"] == true { "active" } else { "done" };
    let struck = if fault["struck"] == 0 { String::new() } else { format!(", applied {struck}") };
    format!("fault {id}: {kind}{} ({state}{struck})", pairs(fault, &["id", "kind", "struck", "active", "warnings"]))
}

pub(super) fn waited(response: &Value) -> Vec<String> {
    let heading =
        format!("{}:{}", text(&response["until"]), pairs(response, &["until", "timeout_ms", "times", "warnings"]));
    let partitions = items(&response["partitions"])
        .map(|seen| format!("  partition {}:{}", text(&seen["partition"]), pairs(seen, &["partition"])));
    std::iter::once(heading).chain(partitions).collect()
}

pub(super) fn topic(topic: &Value) -> Vec<String> {
    let partitions = &topic["partitions"];
    let (count, replicas) = (items(partitions).count(), items(&partitions[0]["replicas"]).count());
    vec![format!("topic {}: partitions={count} replicas={replicas}", text(&topic["name"]))]
}

/// What is wrong, and then a table each of brokers, partitions and groups. Internal topics appear only in the JSON.
pub(super) fn state(state: &Value) -> Vec<String> {
    let brokers = items(&state["brokers"]).map(|broker| {
        let [id, address, running] = cells(broker, ["id", "address", "state"]);
        let fenced = if broker["fenced"] == true { ", fenced" } else { "" };
        let controls = if broker["id"] == state["controller"] { ", controller" } else { "" };
        [id, address, format!("{running}{fenced}{controls}")]
    });
    let columns = ["topic", "partition", "leader", "replicas", "isr", "log_start", "high_watermark"];
    let partitions = items(&state["topics"]).filter(|topic| topic["internal"] != true).flat_map(|topic| {
        items(&topic["partitions"]).map(move |partition| {
            let mut row = cells(partition, columns);
            row[0] = text(&topic["name"]);
            row
        })
    });
    let groups = items(&state["groups"]).map(|group| {
        let [id, protocol, state, coordinator, lag] = cells(group, ["id", "protocol", "state", "coordinator", "lag"]);
        [id, protocol, state, coordinator, items(&group["members"]).count().to_string(), lag]
    });
    let mut tables = vec![
        table(["node", "address", "state"], brokers),
        table(columns, partitions),
        table(["group", "protocol", "state", "coordinator", "members", "lag"], groups),
    ];
    tables.retain(|lines| lines.len() > 1);
    tables.splice(..0, Some(problems(state)).filter(|lines| !lines.is_empty()));
    tables.join(&String::new())
}

/// The brokers that do not serve clients, and the number of partitions that lack a leader or a replica.
fn problems(state: &Value) -> Vec<String> {
    let brokers = items(&state["brokers"]).filter_map(|broker| {
        let problem = match text(&broker["state"]) {
            state if state != "running" => state,
            _ if broker["answers"] == false => "not responding".into(),
            _ if broker["fenced"] == true => "fenced".into(),
            _ => return None,
        };
        Some(format!("Node {} is {problem}.", text(&broker["id"])))
    });
    let topics = items(&state["topics"]).filter(|topic| topic["internal"] != true);
    let (offline, led): (Vec<_>, Vec<_>) =
        topics.flat_map(|topic| items(&topic["partitions"])).partition(|p| p["leader"].is_null());
    let behind = led.iter().filter(|p| items(&p["isr"]).count() < items(&p["replicas"]).count()).count();
    let counts =
        [(offline.len(), "without a leader"), (behind, "under-replicated")].into_iter().filter(|(count, _)| *count > 0);
    brokers.chain(counts.map(|(count, problem)| format!("Partitions {problem}: {count}."))).collect()
}

fn data(data: &Value) -> String {
    let data = if data["decoded"]["text"].is_string() { &data["decoded"] } else { data };
    let prefix = if data["binary"] == true { "0x" } else { "" };
    format!("{prefix}{}{}", text(&data["text"]), if data["truncated"] == true { "…" } else { "" })
}

pub(super) fn all_records(response: &Value) -> Vec<String> {
    let rows = items(&response["records"]).map(|record| {
        let [partition, offset] = cells(record, ["partition", "offset"]);
        [partition, offset, data(&record["key"]), data(&record["value"])]
    });
    table(["partition", "offset", "key", "value"], rows)
}

pub(super) fn produced(response: &Value) -> Vec<String> {
    vec![format!("wrote {} record(s) to {}", items(&response["records"]).count(), text(&response["topic"]))]
}

pub(super) fn timeline(response: &Value) -> Vec<String> {
    items(&response["report"]).map(text).collect()
}

pub(super) fn application(response: &Value) -> Vec<String> {
    let lines = findings(response);
    if lines.is_empty() { vec!["The requests of the clients show nothing wrong.".into()] } else { lines }
}

fn findings(response: &Value) -> Vec<String> {
    items(&response["application"]).map(|finding| cells(finding, ["kind", "why"]).join(": ")).collect()
}

pub(super) fn records(response: &Value) -> Vec<String> {
    let rows = items(&response["records"]).map(|record| {
        let [offset, timestamp, marker] = cells(record, ["offset", "timestamp", "marker"]);
        let marker = if record["aborted"] == true { "(aborted)".into() } else { marker };
        [offset, timestamp, marker, data(&record["key"]), data(&record["value"])]
    });
    table(["offset", "timestamp", "marker", "key", "value"], rows)
}

pub(super) fn requests(response: &Value) -> Vec<String> {
    let columns = ["seq", "node", "client_id", "api", "topics", "group", "outcome", "fault", "errors", "partitions"];
    let row = |request: &Value| {
        let place = |of: &Value| format!("{}@{}", text(&of["partition"]), text(&of["offset"]));
        let mut row = cells(request, columns);
        row[9] = text(&items(&request["partitions"]).map(place).collect());
        row
    };
    table(columns, items(&response["requests"]).map(row))
}

/// What is wrong comes first: a violation or an incomplete check, then lost records, then the findings on the clients.
pub(super) fn verdict(verdict: &Value) -> Vec<String> {
    let summary: Vec<_> = verdict["summary"].as_str().unwrap_or_default().lines().map(printable).collect();
    let lost: Vec<_> = items(&verdict["lost"]).map(|lost| format!("lost:{}", pairs(lost, &[]))).collect();
    let is_good_news = verdict["ok"] == true && lost.is_empty() && items(&verdict["unchecked"]).next().is_none();
    let mut lines =
        if is_good_news { [findings(verdict), summary].concat() } else { [summary, lost, findings(verdict)].concat() };
    if !verdict["not_guaranteed"].is_array() {
        lines.push("this broker is of another version, and does not list the guarantees that do not apply".into());
    }
    for guarantee in items(&verdict["not_guaranteed"]) {
        let [topic, id, why] = cells(guarantee, ["topic", "id", "why"]);
        lines.push(format!("not guaranteed for {topic}: {id}: {why}"));
    }
    lines
}
