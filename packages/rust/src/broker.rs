//! A running broker, and the calls to its control address.

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;
use std::fmt;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::UNIX_EPOCH;

use serde_json::{Value, json};

use crate::child::{Child, default_binary, warn};
use crate::control::{exchange, in_thread, refusal};
use crate::security::{self, Directory, Security, User};
use crate::{Acl, Error, Fault, Injected, Problem, Topic, Until, Verdict, responses};

/// A Kafka cluster in a child process. Threads may share it. Dropping it stops it.
pub struct Broker {
    pub(crate) child: Child,
    /// Declared after `child`, so that the certificates are removed only after the process has ended.
    security: Security,
    verify: bool,
    has_faults: AtomicBool,
    has_timed_out: AtomicBool,
    last_call_timed_out: AtomicBool,
    /// The ids of the faults whose warning has been shown.
    warned_faults: Mutex<BTreeSet<u64>>,
}

/// The options of a broker.
#[derive(Clone, Default, Debug)]
#[must_use]
pub struct Builder {
    pub(crate) nodes: Option<u16>,
    verify: bool,
    schema_registry: bool,
    seed_file: Option<PathBuf>,
    security: security::Options,
    proxy: Option<String>,
    args: Vec<String>,
    binary: Option<PathBuf>,
}

impl Builder {
    /// Sets the size of the cluster. Several nodes replicate their topics and fail over quickly.
    pub fn nodes(self, nodes: u16) -> Self {
        Self { nodes: Some(nodes), ..self }
    }

    /// Adds a topic that exists at the start and after each reset, as `NAME[:PARTITIONS[:REPLICAS]]`.
    pub fn topic(self, topic: &str) -> Self {
        self.arg(format!("--topic={topic}"))
    }

    /// Sets a file of topics, schemas, records and offsets that exist at the start and after each reset.
    pub fn seed_file(self, path: impl Into<PathBuf>) -> Self {
        Self { seed_file: Some(path.into()), ..self }
    }

    /// Sets a broker configuration, by Kafka's name.
    pub fn config(self, name: &str, value: impl fmt::Display) -> Self {
        self.arg(format!("-c{name}={value}"))
    }

    /// Checks the broker's guarantees. If the verdict is bad, a reset or a stop then fails, and a drop panics.
    pub fn verify(self) -> Self {
        Self { verify: true, ..self }
    }

    /// Also serves a Schema Registry, at [`Broker::schema_registry_url`].
    pub fn schema_registry(self) -> Self {
        Self { schema_registry: true, ..self }
    }

    /// Serves TLS, with certificates in a temporary directory.
    pub fn tls(mut self) -> Self {
        self.security.tls.get_or_insert(Directory::Temporary);
        self
    }

    /// Serves TLS, with the certificates in this directory. They are created if necessary, and stay.
    pub fn certificates(mut self, directory: impl Into<PathBuf>) -> Self {
        self.security.tls = Some(Directory::Given(directory.into()));
        self
    }

    /// Demands a login with this mechanism: PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER.
    pub fn sasl(mut self, mechanism: &str) -> Self {
        self.security.sasl = Some(mechanism.to_owned());
        self
    }

    /// Adds a user. The first is the one in [`Broker::client_config`].
    pub fn user(mut self, name: &str, password: &str) -> Self {
        self.security.users.push(User { name: name.to_owned(), password: password.to_owned() });
        self
    }

    /// Starts a proxy in front of the Kafka at this address, instead of a broker.
    pub fn proxy(self, bootstrap: &str) -> Self {
        Self { proxy: Some(bootstrap.to_owned()), ..self }
    }

    /// Adds a command-line argument.
    pub fn arg(mut self, arg: impl Into<String>) -> Self {
        self.args.push(arg.into());
        self
    }

    /// Sets the program to run, instead of BELLWETHER_BINARY, the packaged one or the one on the PATH.
    pub fn binary(self, path: impl Into<PathBuf>) -> Self {
        Self { binary: Some(path.into()), ..self }
    }

    /// Starts a broker on free ports, and returns when clients can connect.
    pub fn start(&self) -> Result<Broker, Error> {
        let mut command = Command::new(self.binary.clone().unwrap_or_else(default_binary));
        match &self.proxy {
            Some(bootstrap) => command.args(["proxy", "--bootstrap", bootstrap]),
            None => command.arg("broker"),
        };
        command.arg("--embedded");
        if let Some(nodes) = self.nodes.filter(|nodes| *nodes != 1) {
            command.arg(format!("--nodes={nodes}")).arg("--test-cluster");
        }
        command.args(self.schema_registry.then_some("--schema-registry=127.0.0.1:0"));
        if let Some(path) = &self.seed_file {
            command.arg(OsString::from_iter(["--seed-file=".as_ref(), path.as_os_str()]));
        }
        command.args(self.verify.then_some("--verify")).args(&self.args);
        let security = Security::new(&self.security)?;
        command.args(security.arguments(self.proxy.is_some()));
        let child = Child::start(command)?;
        let (has_faults, has_timed_out, last_call_timed_out, warned_faults) = Default::default();
        Ok(Broker {
            child,
            security,
            verify: self.verify,
            has_faults,
            has_timed_out,
            last_call_timed_out,
            warned_faults,
        })
    }
}

impl Broker {
    /// Starts one node on free ports, and returns when clients can connect.
    pub fn start() -> Result<Broker, Error> {
        Self::builder().start()
    }

    /// Begins a broker with options.
    pub fn builder() -> Builder {
        Builder::default()
    }

    /// The value for bootstrap.servers.
    pub fn address(&self) -> &str {
        &self.child.address
    }

    /// The value for bootstrap.servers of each listener, by its name. Empty unless there are several.
    pub fn listeners(&self) -> BTreeMap<&str, &str> {
        self.child.listeners.iter().map(|listener| (listener.name.as_str(), listener.address.as_str())).collect()
    }

    /// The settings of librdkafka for the address, TLS and the login of the first user. Collect them into the
    /// `ClientConfig` of the crate rdkafka.
    pub fn client_config(&self) -> Result<Vec<(String, String)>, Error> {
        self.security.client_config(self.address_for_clients()?, None)
    }

    /// Like [`Broker::client_config`], for the user with this name.
    pub fn client_config_for(&self, user: &str) -> Result<Vec<(String, String)>, Error> {
        self.security.client_config(self.address_for_clients()?, Some(user))
    }

    /// With TLS, the directory of ca.pem, and of client.pem and client-key.pem.
    pub fn certificates(&self) -> Option<&Path> {
        self.security.certificates.as_deref()
    }

    /// The control address, HOST:PORT, for a browser or `bellwether fault`.
    pub fn control(&self) -> &str {
        &self.child.control
    }

    /// With [`Builder::schema_registry`], the URL of the Schema Registry.
    pub fn schema_registry_url(&self) -> Option<&str> {
        self.child.schema_registry_url.as_deref()
    }

    /// The id of the child process.
    pub fn pid(&self) -> u32 {
        self.child.id()
    }

    /// Injects a fault, and returns when it is in effect.
    pub fn fault(&self, fault: Fault) -> Result<Injected, Error> {
        self.has_faults.store(true, Ordering::Relaxed);
        self.call("POST", "/faults", Some(fault.0), responses::injected)
    }

    /// Lists the faults, with how often each has been applied.
    pub fn faults(&self) -> Result<Vec<Injected>, Error> {
        self.call("GET", "/faults", None, |json| responses::list(&json["faults"], responses::injected))
    }

    /// Ends a fault: its node starts, resumes or reconnects.
    pub fn clear(&self, fault: &Injected) -> Result<(), Error> {
        self.call("DELETE", &format!("/faults/{}", fault.id), None, |json| self.warn(json))
    }

    /// Ends all faults.
    pub fn clear_all(&self) -> Result<(), Error> {
        self.call("DELETE", "/faults", None, |json| self.warn(json))
    }

    /// Waits for a condition.
    pub fn wait(&self, until: Until) -> Result<(), Error> {
        self.call("POST", "/wait", Some(until.0), |json| self.warn(json))
    }

    /// Like [`Broker::wait`], but the runtime's other tasks go on meanwhile.
    pub async fn wait_async(&self, until: Until) -> Result<(), Error> {
        let (control, token) = (self.control().to_owned(), self.child.token.clone());
        let response = in_thread(move || exchange(&control, token.as_deref(), "POST", "/wait", Some(until.0))).await;
        self.read("POST", "/wait", response, |json| self.warn(json))
    }

    /// The latest requests of clients, and older ones that a fault was applied to.
    pub fn requests(&self) -> Result<Vec<Value>, Error> {
        self.call("GET", "/requests", None, |json| json["requests"].as_array().cloned())
    }

    /// What has happened: faults, the requests that they were applied to, rebalances and commits.
    pub fn timeline(&self) -> Result<Vec<String>, Error> {
        self.call("GET", "/timeline", None, |json| responses::list(&json["timeline"], responses::text))
    }

    /// What has gone wrong for the clients. Needs [`Builder::verify`] or [`Builder::proxy`].
    pub fn application(&self) -> Result<Vec<Problem>, Error> {
        self.call("GET", "/application", None, |json| responses::list(&json["application"], responses::problem))
    }

    /// The minimal ACLs that each principal has needed since the start or the last reset.
    pub fn acls(&self) -> Result<Vec<Acl>, Error> {
        self.call("GET", "/acls", None, |json| self.warn(json).and(responses::list(&json["acls"], responses::acl)))
    }

    /// Creates a topic, and returns when it is usable.
    pub fn topic(&self, topic: Topic) -> Result<(), Error> {
        self.call("POST", "/topics", Some(topic.0), |_| Some(()))
    }

    /// Describes the nodes, topics and groups.
    pub fn state(&self) -> Result<Value, Error> {
        self.call("GET", "/state", None, |json| Some(json.clone()))
    }

    /// The verdict on the broker since the start or the last reset. Needs [`Builder::verify`].
    pub fn verdict(&self) -> Result<Verdict, Error> {
        self.call("GET", "/verdict", None, |json| self.warn(json).and(responses::verdict(json)))
    }

    /// The last 64 KiB of the broker's log.
    pub fn log(&self) -> String {
        self.child.log.text()
    }

    /// Clears all faults and empties the cluster, then creates the topics of the builder and these.
    pub fn reset(&self, topics: &[&str]) -> Result<(), Error> {
        let checked = self.check();
        let reset = self.call("POST", "/reset", Some(json!({ "topics": topics })), |json| self.warn(json));
        checked.and(reset)
    }

    /// Ends the child process.
    pub fn stop(mut self) -> Result<(), Error> {
        let checked = self.check();
        self.verify = false;
        checked
    }

    fn address_for_clients(&self) -> Result<&str, Error> {
        match &self.child.listeners[..] {
            [] => Ok(self.address()),
            several => self.security.choose_address(several),
        }
    }

    fn check(&self) -> Result<(), Error> {
        match self.verify.then(|| self.verdict()).transpose()? {
            Some(verdict) if !verdict.ok => Err(Error::Verdict(verdict)),
            _ => Ok(()),
        }
    }

    /// Shows a response's warnings. Each fault gets one warning, even if later responses word it differently.
    fn warn(&self, response: &Value) -> Option<()> {
        let mut warned = self.warned_faults.lock().unwrap_or_else(PoisonError::into_inner);
        for warning in response["warnings"].as_array().into_iter().flatten() {
            let warning = warning.as_str()?;
            let fault = warning.strip_prefix("Fault ").and_then(|rest| rest.split(' ').next()?.parse().ok());
            if fault.is_none_or(|id| warned.insert(id)) {
                warn(warning);
            }
        }
        Some(())
    }

    pub(crate) fn call<T>(
        &self,
        method: &str,
        path: &str,
        body: Option<Value>,
        read: impl FnOnce(&Value) -> Option<T>,
    ) -> Result<T, Error> {
        self.read(method, path, exchange(self.control(), self.child.token.as_deref(), method, path, body), read)
    }

    fn read<T>(
        &self,
        method: &str,
        path: &str,
        response: Result<(u16, String), ureq::Error>,
        read: impl FnOnce(&Value) -> Option<T>,
    ) -> Result<T, Error> {
        let failed = |why: String| Error::NoResponse(format!("{method} {path} failed: {why}\n{}", self.log()));
        let (status, text) = response.map_err(|e| failed(e.to_string()))?;
        self.last_call_timed_out.store(status == 504, Ordering::Relaxed);
        if status != 200 {
            self.has_timed_out.fetch_or(status == 504, Ordering::Relaxed);
            return Err(refusal(status, &text));
        }
        let json = serde_json::from_str::<Value>(&text).unwrap_or_default();
        read(&json).ok_or_else(|| failed(format!("unexpected response {text}")))
    }
}

impl Drop for Broker {
    fn drop(&mut self) {
        // A test that returns an error does not panic, so a timeout also counts. Waiting for Ctrl-C needs more evidence,
        // because a test may expect a timeout and go on.
        let has_failed = std::thread::panicking() || *self.last_call_timed_out.get_mut();
        if (has_failed || *self.has_timed_out.get_mut())
            && let Some(report) = self.print_report(UNIX_EPOCH)
            && has_failed
        {
            self.keep_if_wanted(&report);
        }
        if *self.has_faults.get_mut() {
            // If the broker has ended, there are no faults to warn about.
            let _ = self.call("GET", "/warnings", None, |json| self.warn(json));
        }
        if !std::thread::panicking()
            && let Err(error) = self.check()
        {
            let _explainer = self.explain_since(UNIX_EPOCH);
            panic!("{error}");
        }
    }
}

impl fmt::Debug for Broker {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Broker").field("address", &self.address()).field("control", &self.control()).finish()
    }
}
