//! The child process.

use std::collections::VecDeque;
use std::env::consts::EXE_SUFFIX;
use std::io::{self, BufRead as _, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{self, Command, Stdio};
use std::sync::{Arc, Mutex, PoisonError, mpsc};
use std::time::Duration;
use std::{env, thread};

use crate::Error;

const VERSION: &str = env!("CARGO_PKG_VERSION");
const START_WITHIN: Duration = Duration::from_secs(60);
const STOP_WITHIN: Duration = Duration::from_secs(10);
const LOG_BYTES: usize = 64 * 1024;
const TOKEN_VARIABLE: &str = "BELLWETHER_CONTROL_TOKEN";

/// A broker that ends when its standard input closes, and therefore with this process.
pub(crate) struct Child {
    pub(crate) address: String,
    pub(crate) control: String,
    pub(crate) schema_registry_url: Option<String>,
    /// Empty unless there are several.
    pub(crate) listeners: Vec<Listener>,
    /// The control token. The child keeps the one that it inherits, even if the variable changes.
    pub(crate) token: Option<String>,
    pub(crate) log: Log,
    process: process::Child,
    /// Receives a message once the log has ended. The mutex exists only so that threads can share the broker.
    ended: Mutex<mpsc::Receiver<io::Result<u64>>>,
}

/// One of several listeners for clients.
pub(crate) struct Listener {
    pub(crate) name: String,
    pub(crate) protocol: String,
    pub(crate) address: String,
}

/// The end of what the broker wrote to its standard error.
#[derive(Clone, Default)]
pub(crate) struct Log(Arc<Mutex<VecDeque<u8>>>);

/// BELLWETHER_BINARY, else the binary that the packed crate has beside its sources, else the one on the PATH.
pub(crate) fn default_binary() -> PathBuf {
    let packaged = Path::new(env!("CARGO_MANIFEST_DIR")).join("bin").join(format!("bellwether{EXE_SUFFIX}"));
    match env::var_os("BELLWETHER_BINARY") {
        Some(named) if !named.is_empty() => named.into(),
        _ if packaged.exists() => packaged,
        _ => "bellwether".into(),
    }
}

impl Child {
    /// Returns when the broker is ready.
    pub(crate) fn start(mut command: Command) -> Result<Child, Error> {
        let token = control_token()?;
        let program = command.get_program().display().to_string();
        let mut process = spawn(&mut command)
            .map_err(|e| Error::Start(format!("cannot run {program}: {e}; BELLWETHER_BINARY names another")))?;
        let (stdout, mut stderr) = process.stdout.take().zip(process.stderr.take()).expect("both are piped");

        let log = Log::default();
        let mut writer = log.clone();
        let ended = Mutex::new(in_background(move || io::copy(&mut stderr, &mut writer)));
        let (warnings, line) = in_background(|| until_ready(stdout)).recv_timeout(START_WITHIN).unwrap_or_default();
        warnings.iter().for_each(|warning| warn(warning));
        let field = |name| line.split(' ').find_map(|word| word.strip_prefix(name)).unwrap_or_default().to_owned();

        let (address, control) = (field("bootstrap="), field("control="));
        let schema_registry_url = Some(field("schema-registry=")).filter(|url| !url.is_empty());
        // A proxy with credentials makes up a token, unless it has inherited one.
        let token = Some(field("token=")).filter(|own| !own.is_empty()).or(token);
        let listeners = line.split(' ').filter_map(listener).collect();
        let child = Child { address, control, schema_registry_url, listeners, token, log: log.clone(), process, ended };
        if child.control.is_empty() {
            // Dropping the child waits for the end of its log.
            drop(child);
            return Err(Error::Start(format!("{program} did not become ready:\n{}", log.text())));
        }
        check_version(&program, &field("version="))?;
        Ok(child)
    }

    pub(crate) fn id(&self) -> u32 {
        self.process.id()
    }

    pub(crate) fn wait_for_end(&self) {
        let _ = self.ended.lock().unwrap_or_else(PoisonError::into_inner).recv();
    }
}

impl Drop for Child {
    fn drop(&mut self) {
        drop(self.process.stdin.take());
        let _ = self.ended.get_mut().unwrap_or_else(PoisonError::into_inner).recv_timeout(STOP_WITHIN);
        // Errors mean that it has already ended.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

impl Log {
    pub(crate) fn text(&self) -> String {
        String::from_utf8_lossy(self.0.lock().unwrap_or_else(PoisonError::into_inner).make_contiguous()).into_owned()
    }
}

impl Write for Log {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let mut tail = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        tail.extend(bytes);
        let excess = tail.len().saturating_sub(LOG_BYTES);
        tail.drain(..excess);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Reads a field of the ready line, if it is `listener=NAME:PROTOCOL:ADDRESSES`.
fn listener(field: &str) -> Option<Listener> {
    let mut parts = field.strip_prefix("listener=")?.splitn(3, ':').map(str::to_owned);
    Some(Listener { name: parts.next()?, protocol: parts.next()?, address: parts.next()? })
}

/// The responses of another version may lack fields that this crate reads.
fn check_version(program: &str, version: &str) -> Result<(), Error> {
    let actual = match version {
        VERSION => return Ok(()),
        "" => "an older build".to_owned(),
        other => format!("version {other}"),
    };
    Err(Error::Start(format!(
        "this package needs bellwether {VERSION}, but {program} is {actual}; BELLWETHER_BINARY names another"
    )))
}

/// On macOS, a new pipe can be inherited for a moment. A broker that started just then would keep another's input open.
fn spawn(command: &mut Command) -> io::Result<process::Child> {
    static SPAWNING: Mutex<()> = Mutex::new(());
    let _alone = SPAWNING.lock().unwrap_or_else(PoisonError::into_inner);
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()
}

pub(crate) fn control_token() -> Result<Option<String>, Error> {
    let token = env::var_os(TOKEN_VARIABLE).unwrap_or_default().to_string_lossy().trim_ascii().to_owned();
    if !token.bytes().all(|byte| matches!(byte, b' '..=b'~')) {
        return Err(Error::Start(format!("{TOKEN_VARIABLE} must be printable ASCII")));
    }
    Ok(Some(token).filter(|token| !token.is_empty()))
}

/// The warnings about the configuration, and the line after them.
fn until_ready(stdout: process::ChildStdout) -> (Vec<String>, String) {
    let mut warnings = Vec::new();
    for line in BufReader::new(stdout).lines().map_while(Result::ok) {
        match line.strip_prefix(" WARN ") {
            Some(warning) => warnings.push(warning.to_owned()),
            None => return (warnings, line),
        }
    }
    (warnings, String::new())
}

/// Warns that a test may check less than it seems to. `cargo test` would hide `eprintln!` in a test that passes.
pub(crate) fn warn(warning: &str) {
    let thread = thread::current();
    let line = format!("bellwether: warning in '{}': {warning}\n", thread.name().unwrap_or("a thread"));
    let _ = io::stderr().write_all(line.as_bytes());
}

fn in_background<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> mpsc::Receiver<T> {
    let (sender, result) = mpsc::channel();
    thread::spawn(move || sender.send(work()));
    result
}
