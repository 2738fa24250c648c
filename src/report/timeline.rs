//! A run as a time line in SVG: a row for each node that fails, for each partition's leaders, and for each client.

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_workload::journal::{Kind, Operation};
use maud::{Markup, html};

/// Sizes, in pixels.
const LABELS: usize = 200;
const WIDTH: usize = 960;
const ROW: usize = 19;
const AXIS: usize = 22;
const MARGIN: usize = 24;
/// Operations this close together share a mark.
const MARK: usize = 3;
/// A label has at most this many characters.
const LONGEST_LABEL: usize = 26;

const FAULT: &str = "#e08a00";
const SUCCESS: &str = "#3a8f5a";
const ERROR: &str = "#d9383a";
const NODES: [&str; 6] = ["#4c78a8", "#9a6bb0", "#2f9a96", "#8c6d4f", "#b8608a", "#6b7a2e"];

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Section {
    Faults,
    Leaders,
    Clients,
}

/// Draws the operations. `shown` makes each text safe to display.
pub(crate) fn timeline(operations: &[Operation], shown: &dyn Fn(&str) -> String) -> Markup {
    let end = operations.iter().map(|operation| operation.ended.unwrap_or(operation.began)).max().unwrap_or_default();
    let end = end.max(Duration::from_millis(100));
    let x = |time: Duration| LABELS + (time.as_secs_f64() / end.as_secs_f64() * WIDTH as f64) as usize;
    let mut rows: BTreeMap<(Section, String), Vec<&Operation>> = BTreeMap::new();
    for operation in operations {
        let row = match (operation.kind, &operation.place) {
            (Kind::Fault, _) => (Section::Faults, format!("faults: {}", operation.client)),
            (Kind::Leader, Some(place)) => (Section::Leaders, shown(&place.to_string())),
            _ => (Section::Clients, operation.client.clone()),
        };
        rows.entry(row).or_default().push(operation);
    }
    let mut nodes: Vec<&str> =
        operations.iter().filter(|o| o.kind == Kind::Leader).map(|o| o.client.as_str()).collect();
    nodes.sort_unstable();
    nodes.dedup();
    let (width, height) = (LABELS + WIDTH + MARGIN, AXIS + rows.len() * ROW);
    let step = [100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 60_000]
        .into_iter()
        .find(|ms| end.as_millis() / *ms as u128 <= 16);
    let ticks = (0..).map(|nth| Duration::from_millis(nth * step.unwrap_or(300_000))).take_while(|tick| *tick <= end);
    html! {
        div.wide tabindex="0" {
            svg.timeline xmlns="http://www.w3.org/2000/svg" width=(width) height=(height) viewBox={ "0 0 " (width) " " (height) }
                role="img" aria-label="A time line of faults, leaders and operations"
                font-family="sans-serif" font-size="12" fill="currentColor" {
                @for tick in ticks {
                    text x=(x(tick)) y="12" text-anchor="middle" opacity="0.7" { (tick.as_secs_f64()) " s" }
                    line x1=(x(tick)) x2=(x(tick)) y1="16" y2=(height) stroke="currentColor" opacity="0.15" {}
                }
                @for (nth, ((section, label), operations)) in rows.iter().enumerate() {
                    @let y = AXIS + nth * ROW;
                    text x=(LABELS - 8) y=(y + 12) text-anchor="end" { (shortened(label)) }
                    @match section {
                        Section::Faults => @for fault in operations {
                            @let (from, to) = (x(fault.began), x(fault.ended.unwrap_or(end)));
                            rect.fault x=(from) y=(y + 1) width=((to - from).max(2)) height=(ROW - 4) fill=(FAULT) opacity="0.8" {
                                title { (shown(&fault.to_string())) }
                            }
                        },
                        Section::Leaders => (leaders(operations, &nodes, y, &|next| x(next.unwrap_or(end)))),
                        Section::Clients => (marks(operations, y, &x, shown)),
                    }
                }
            }
        }
        p.legend {
            span style={ "color:" (FAULT) } { "■" } " a fault. A partition's row shows its leaders. "
            span style={ "color:" (SUCCESS) } { "■" } " operations that succeeded. "
            span style={ "color:" (ERROR) } { "■" } " an operation that got an error or no response, which is normal during faults."
        }
    }
}

fn shortened(label: &str) -> String {
    match label.chars().count().checked_sub(LONGEST_LABEL).filter(|more| *more > 0) {
        Some(more) => format!("…{}", label.chars().skip(more + 1).collect::<String>()),
        None => label.to_owned(),
    }
}

fn leaders(changes: &[&Operation], nodes: &[&str], y: usize, x: &dyn Fn(Option<Duration>) -> usize) -> Markup {
    html! {
        @for (nth, change) in changes.iter().enumerate().filter(|(_, change)| change.client.starts_with("node")) {
            @let (from, to) = (x(Some(change.began)), x(changes.get(nth + 1).map(|next| next.began)));
            @let colour = NODES[nodes.iter().position(|node| *node == change.client).unwrap_or(0) % NODES.len()];
            rect.leader x=(from) y=(y + 1) width=(to.saturating_sub(from).max(1)) height=(ROW - 4) fill=(colour) { title { (change.client) } }
            @if to.saturating_sub(from) > 8 * change.client.len() {
                text x=(from + 4) y=(y + 12) fill="white" font-size="11" { (change.client) }
            }
        }
    }
}

/// Draws a mark where operations ended, or where an operation began that never ended. If a success and an error share a
/// mark, it shows the error.
fn marks(operations: &[&Operation], y: usize, x: &dyn Fn(Duration) -> usize, shown: &dyn Fn(&str) -> String) -> Markup {
    let mut marks: BTreeMap<usize, Option<&Operation>> = BTreeMap::new();
    for operation in operations {
        let mark = marks.entry(x(operation.ended.unwrap_or(operation.began)) / MARK * MARK).or_default();
        *mark = mark.or((operation.error.is_some() || operation.ended.is_none()).then_some(operation));
    }
    let successes = marks.iter().filter(|(_, failed)| failed.is_none());
    let path: String = successes.map(|(x, _)| format!("M{x} {}h{}v9h-{1}z", y + 4, MARK - 1)).collect();
    html! {
        path.operations d=(path) fill=(SUCCESS) {}
        @for (x, failed) in marks.iter().filter_map(|(x, failed)| Some((x, (*failed)?))) {
            rect x=(x) y=(y + 1) width=(MARK) height=(ROW - 4) fill=(ERROR) { title { (shown(&failed.to_string())) } }
        }
    }
}
