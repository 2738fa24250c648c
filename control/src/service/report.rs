//! `GET /timeline`: the time line, and the report for a failed test.

use serde_json::{Value, json};

use super::ControlService;
use crate::report::{Evidence, Report, TIMELINE_LINES};

impl ControlService {
    /// Covers what has happened from `since_ms` on, or with 0 since the last reset.
    pub(crate) async fn timeline(&self, since_ms: u64) -> Value {
        let is_one_process = self.admin.has_all_brokers();
        let mut evidence =
            Evidence::gather((&self.admin, &self.registry), &self.requests, since_ms, is_one_process).await;
        evidence.active_faults = self.active_faults();
        let mut response = json!(Report::of(&evidence, self.requests.end_of_timeline(since_ms, TIMELINE_LINES)));
        if let Some(fields) = response.as_object_mut() {
            fields.insert("timeline".into(), self.requests.end_of_timeline(since_ms, usize::MAX).into());
        }
        response
    }
}
