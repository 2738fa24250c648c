//! Faults on request: the control address, its page, the proxy and the sweep.
//!
//! A [`Target`] is a cluster that can fail: [`Local`] for nodes in this process, or [`Proxy`] in front of any Kafka.
//! [`Requests`] injects faults into the requests of its clients. [`Admin`] moves leaders and waits for states, and a
//! [`ControlService`] offers all of this over HTTP. Tests that only want a broker in a child process use the crate
//! `bellwether-testing` instead.
//!
//! # Example
//!
//! Kill the leader of a partition, and wait until another replica has taken over:
//!
//! ```
//! use std::time::Duration;
//!
//! use bellwether_broker::Config;
//! use bellwether_control::admin::Until;
//! use bellwether_control::{Admin, Local, NodeFault, Recorder, Requests, Target, Verdicts};
//!
//! # #[tokio::main(flavor = "current_thread")]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! let mut config = Config::default();
//! config.test_timeouts();
//! config.listen_on("127.0.0.1:0".parse()?);
//! let recorder = Recorder::new(false, None, None, Vec::new(), config.node_ids(3)?.collect())?;
//! let requests = Requests::new(Verdicts::new(Some(recorder.clone())));
//! let cluster = Local::start(Some(3), &config, recorder, requests).await?;
//! cluster.ready().await?;
//!
//! let admin = Admin::new(cluster.clone());
//! admin.create_topics(&["orders".parse()?]).await?;
//! let leader = admin.leader("orders", 0).await?;
//! cluster.apply(leader, NodeFault::Kill).await?;
//!
//! let has_leader = Until::Leader { topic: "orders".into(), partition: None, node: None };
//! admin.wait(&has_leader, Duration::from_secs(60)).await?;
//! assert_ne!(admin.leader("orders", 0).await?, leader);
//! cluster.shutdown().await;
//! # Ok(())
//! # }
//! ```
//!
//! # Layers
//!
//! From the ground up. A module imports only from the modules before it, and `tests/tidy.rs` rejects the rest.
//!
//! | layer | module | holds |
//! |---|---|---|
//! | basics | `error` | the crate's error type |
//! | | `clock` | the time of day |
//! | | `spelling` | quotes users' words in messages, and suggests the name that they meant |
//! | | `names` | Kafka's names for APIs and errors |
//! | | `target` | the trait for a cluster that can fail, and the faults on nodes |
//! | | `admin` | what Kafka's protocol can do on any target: waits, elections, topics, records |
//! | | `fields` | the table of faults, waits and their fields |
//! | | `summary` | a request and its response in an application's terms |
//! | | `activity` | who has written, joined and read what, and what was refused |
//! | faults | `requests` | faults on requests, permissions and the Schema Registry; the request log and the time line |
//! | | `faults` | the list of faults in effect, and what follows when they overlap |
//! | targets | `upstream` | connections to brokers in other processes |
//! | | `local` | our nodes as a target |
//! | | `proxy` | any Kafka as a target |
//! | verdicts | `application` | what the summaries show to have gone wrong for the clients |
//! | | `verdict` | runs the oracle on the events of our nodes, and holds the evidence for both verdicts |
//! | | `report` | the likely cause of a failed test, from the activity and the state |
//! | service | `seed` | reads a seed file, and writes it to a cluster |
//! | | `service` | carries out calls, and decides which may run together |
//! | sweep | `sweep` | plans schedules, injects them, and reports |
//! | | `runner` | runs the test and the application of `bellwether sweep` |
//! | HTTP | `metrics` | the text for Prometheus |
//! | | `page` | the HTML of the page |
//! | | `http` | the routes, the Schema Registry's address, the server and its guards |
//! | | `client` | sends the calls of `bellwether fault` |
//!
//! Where a layer must reach one above it, it declares the hook. [`Requests`] reports to a
//! [`RequestObserver`](requests::RequestObserver) and [`Local`] to a [`TraceRecorder`], which [`Verdicts`] and
//! [`Recorder`] implement. The runner is given [`serve_job`] to open the HTTP addresses of its clusters.
// Input from sockets must never cause a panic.
#![cfg_attr(
    not(test),
    warn(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic, clippy::unreachable)
)]

mod activity;
pub mod admin;
mod application;
pub mod client;
mod clock;
mod error;
mod faults;
pub mod fields;
mod http;
mod local;
mod metrics;
mod names;
mod page;
mod proxy;
mod report;
pub mod requests;
pub mod runner;
mod seed;
mod service;
mod spelling;
mod summary;
pub mod sweep;
mod target;
mod upstream;
mod verdict;

pub use admin::{Admin, NewTopic};
pub use application::{Finding, FindingKind};
pub use error::Error;
pub use http::{
    Allowed, RegistryAddress, TOKEN_VARIABLE, control_token, explorer::serve_explorer, local_url, serve_job,
    serve_schema_registry,
};
pub use local::{Local, TraceRecorder};
pub use proxy::{Proxy, ProxySecurity};
pub use requests::Requests;
pub use seed::Seed;
pub use service::ControlService;
pub use target::{NodeFault, NodeState, NodeView, Party, Pending, Processes, Target};
pub use verdict::{Recorder, Verdicts};
