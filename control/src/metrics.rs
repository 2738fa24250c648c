//! `/metrics`: the cluster's state and its clients' traffic, under the names that Kafka dashboards query.

mod exporter;
mod jmx;

use metrics::{Label, counter, describe_counter, describe_gauge, gauge};
use metrics_exporter_prometheus::PrometheusBuilder;

use crate::admin::State;
use crate::requests::Counters;

/// The media type of [`render`]'s result.
pub const CONTENT_TYPE: &str = "text/plain; version=0.0.4; charset=utf-8";

type Labels<'a> = [(&'static str, &'a dyn ToString)];

/// Each scrape has a recorder of its own, so a deleted topic or an unknown value leaves no stale series.
pub fn render(state: &State, counters: &Counters) -> String {
    let recorder = PrometheusBuilder::new().build_recorder();
    metrics::with_local_recorder(&recorder, || {
        exporter::record(state);
        jmx::record(state, counters);
    });
    recorder.handle().render()
}

/// Declares a gauge, and returns a function that adds to the series with given labels.
fn gauge(name: &'static str, help: &'static str) -> impl Fn(&Labels, i64) {
    describe_gauge!(name, help);
    move |labels, value| gauge!(name, escaped(labels)).increment(value as f64)
}

/// Declares a counter, and returns a function that adds to the series with given labels.
fn counter(name: &'static str, help: &'static str) -> impl Fn(&Labels, u64) {
    describe_counter!(name, help);
    move |labels, value| counter!(name, escaped(labels)).increment(value)
}

/// The library escapes quotes and line feeds, but takes a backslash for the start of an escape. Unless we double
/// backslashes, it merges the groups `a\b` and `a\\b`.
fn escaped(labels: &Labels) -> Vec<Label> {
    labels.iter().map(|&(name, value)| Label::new(name, value.to_string().replace('\\', r"\\"))).collect()
}
