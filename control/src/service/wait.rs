//! `POST /wait`. A wait holds no lock, and ends when its client hangs up.

use std::time::Duration;

use serde_json::Value;
use tokio::sync::SemaphorePermit;

use super::inject::described;
use super::{ControlService, MAX_WAITS};
use crate::admin::Until;
use crate::error::Error;
use crate::fields::{Condition, Values};
use crate::report::of_coordinator;

const DEFAULT_TIMEOUT: Duration = Duration::from_secs(10);

impl ControlService {
    /// Returns the call's fields, and what was seen.
    pub(crate) async fn wait(&self, condition: Condition, mut values: Values) -> Result<Value, Error> {
        let _place = self.place_to_wait()?;
        let limit = values.duration("timeout_ms").unwrap_or(DEFAULT_TIMEOUT);
        values.set("warnings", Value::Array(Vec::new()));
        let (topic, group) = (values.need("topic"), values.need("group"));
        let (partition, node) = (values.get("partition"), values.get("node"));
        let until = match condition {
            Condition::Struck => return self.until_struck(values, limit).await,
            Condition::Stable => Until::Stable { group: group?, members: values.get("members") },
            Condition::Topic => Until::Topic { topic: topic? },
            Condition::InSync => Until::InSync { topic: topic?, partition, replicas: values.get("replicas") },
            Condition::Leader => Until::Leader { topic: topic?, partition, node },
            Condition::Consumed => Until::Consumed { group: group?, topic: topic? },
            Condition::Ready => Until::Ready { node },
        };
        if let Value::Object(seen) =
            self.admin.wait(&until, limit).await.map_err(|error| self.explained(error, &values))?
        {
            values.0.extend(seen);
        }
        Ok(values.0.into())
    }

    pub(super) fn place_to_wait(&self) -> Result<SemaphorePermit<'_>, Error> {
        self.waits.try_acquire().map_err(|_| Error::Unavailable(format!("{MAX_WAITS} calls are waiting already")))
    }

    /// Adds to a timeout what may have caused it: vanished members, open transactions, refusals and active faults.
    pub(super) fn explained(&self, error: Error, values: &Values) -> Error {
        let Error::TimedOut(seen) = error else { return error };
        let mut causes = self.verdicts.application.lock().members.obstacles(values.text("group"), values.text("topic"));
        if let Some(group) = values.text("group") {
            causes.extend(self.requests.with_activity(|activity| of_coordinator(activity, group)));
        }
        causes.extend(self.active_faults().into_iter().map(|fault| format!("This is still active: {fault}.")));
        if values.text("until").is_none_or(|until| ["consumed", "stable", "topic"].contains(&until)) {
            self.requests.with_activity(|activity| activity.waited_in_vain(values.text("topic"), values.text("group")));
        }
        Error::TimedOut(if causes.is_empty() { seen } else { format!("{seen}. {}", causes.join(" ")) })
    }

    /// Describes the first few faults that disturb the cluster now.
    pub(super) fn active_faults(&self) -> Vec<String> {
        let active = self.faults.all().into_iter().filter(|fault| fault.get("active") == Some(&Value::Bool(true)));
        let disturbs = active.filter(|fault| fault.get("kind") != Some(&"count".into()));
        disturbs.take(3).map(|fault| described(&fault)).collect()
    }

    async fn until_struck(&self, mut values: Values, limit: Duration) -> Result<Value, Error> {
        let (id, armed) = self.faults.armed(values.get("fault"))?;
        let times = values.get("times").unwrap_or(1);
        let outcome = tokio::time::timeout(limit, armed.until_struck(times)).await;
        let seen = format!("fault {id} was applied {} of {times} times", armed.struck());
        match outcome {
            Ok(true) => {
                values.set("fault", id);
                values.set("struck", armed.struck());
                Ok(values.0.into())
            }
            Ok(false) => Err(Error::TimedOut(format!("{seen}, and has ended"))),
            Err(_) => Err(Error::TimedOut(format!("after {} ms, {seen}", limit.as_millis()))),
        }
    }
}
