//! Runs a test once for each schedule that the broker hands out.

use std::any::Any;
use std::fmt::Debug;
use std::io::Write as _;
use std::panic::{AssertUnwindSafe, catch_unwind};

use serde_json::{Value, json};

use crate::{Broker, Builder, Error, responses};

/// The most characters of a failure's message that are sent to the broker.
const OUTPUT: usize = 8000;

/// What a sweep tries. The default is one fault in each run.
#[derive(Clone, Default, Debug)]
#[must_use]
pub struct Sweep {
    depth: Option<u8>,
    all_points: bool,
    expect: Value,
    ignore: Vec<String>,
    spare: Vec<String>,
    inputs: Vec<String>,
}

impl Sweep {
    /// Sets the number of faults in a run: 1 or 2.
    pub fn depth(self, depth: u8) -> Self {
        Self { depth: Some(depth), ..self }
    }

    /// Tries every fault at every request, instead of sampling similar requests.
    pub fn all_points(self) -> Self {
        Self { all_points: true, ..self }
    }

    /// Each record of this topic must occur as often as in the run without faults.
    pub fn exactly_once(mut self, topic: &str) -> Self {
        self.expect[topic] = "exactly-once".into();
        self
    }

    /// Each record of this topic must occur at least as often as in the run without faults.
    pub fn at_least_once(mut self, topic: &str) -> Self {
        self.expect[topic] = "at-least-once".into();
        self
    }

    /// Ignores this field of JSON keys and values, at any depth, when records are compared with those of the run without
    /// faults. `@key` and `@value` ignore all of one.
    pub fn ignore(mut self, field: &str) -> Self {
        self.ignore.push(field.to_owned());
        self
    }

    /// Clients whose ids have such a prefix get no faults.
    pub fn spare(mut self, client_id: &str) -> Self {
        self.spare.push(client_id.to_owned());
        self
    }

    /// The test writes its input to this topic, so writes to it get no faults.
    pub fn input(mut self, topic: &str) -> Self {
        self.inputs.push(topic.to_owned());
        self
    }
}

impl Builder {
    /// Runs a test, and then again with each fault that Kafka could cause at each of its requests. Each run gets an empty
    /// cluster, by default of three nodes, and must close its clients. A run fails with an error or a panic.
    ///
    /// This example needs the `bellwether` binary, so it is only compiled:
    ///
    /// ```no_run
    /// use bellwether_testing::{Broker, Sweep};
    ///
    /// # fn place_an_order(_bootstrap: &str) -> std::io::Result<()> { Ok(()) }
    /// let sweep = Sweep::default().exactly_once("orders");
    /// Broker::builder().topic("orders").sweep(sweep, |kafka| place_an_order(kafka.address()))?;
    /// # Ok::<(), bellwether_testing::Error>(())
    /// ```
    pub fn sweep<E: Debug>(
        mut self,
        sweep: Sweep,
        mut test: impl FnMut(&Broker) -> Result<(), E>,
    ) -> Result<(), Error> {
        self.nodes.get_or_insert(3);
        let Sweep { depth, all_points, expect, ignore, spare, inputs } = sweep;
        let kafka = self.arg("--quick-coordinators").start()?;
        let post = |path, body| kafka.call("POST", path, Some(body), |json| Some(json.clone()));
        let options = json!({
            "depth": depth, "all_points": all_points, "expect": expect, "ignore": ignore, "spare": spare,
            "inputs": inputs,
        });
        let mut step = post("/sweep", options)?;
        while step["done"] == false {
            let failure = match catch_unwind(AssertUnwindSafe(|| test(&kafka))) {
                Ok(result) => result.err().map(|error| format!("{error:?}")),
                Err(panic) => Some(message(&*panic).to_owned()),
            };
            let failure = failure.map(|why| why.chars().take(OUTPUT).collect::<String>());
            step = post("/sweep/next", json!({"failure": failure}))?;
        }
        let report = responses::text(&step["text"]).unwrap_or_else(|| step.to_string());
        if step["ok"] != true {
            return Err(Error::Sweep(report));
        }
        // `cargo test` would hide `eprintln!` in a test that passes.
        let _ = write!(std::io::stderr(), "bellwether: {report}");
        kafka.stop()
    }
}

fn message(panic: &(dyn Any + Send)) -> &str {
    panic.downcast_ref::<String>().map(String::as_str).or(panic.downcast_ref().copied()).unwrap_or("the test panicked")
}
