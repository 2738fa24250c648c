//! `--tls`: every broker of the run serves TLS with the same certificate, and every connection uses it.

use std::io::{self, Read, Write};
use std::path::Path;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::Duration;

use anyhow::Context as _;
use bellwether_security::ClientSecurity;
use bellwether_security::authority::Authority;
use bellwether_security::transport::{Reader, Writer};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::runtime::{Builder, Runtime};

/// How clients connect, and the settings of brokers.
static TLS: OnceLock<(ClientSecurity, Vec<String>)> = OnceLock::new();

/// Turns TLS on, with certificates in this directory.
pub(crate) fn enable(dir: &Path) -> anyhow::Result<()> {
    let (authority, store) = (Authority::open(dir)?, dir.join("node.pem"));
    let (certificate, key) = authority.for_nodes([])?;
    std::fs::write(&store, key + &certificate)?;
    let trusted = authority.certificate().display().to_string();
    let client =
        ClientSecurity::new(&[("security.protocol", "SSL"), ("ssl.ca.location", &trusted)].into_iter().collect())?;
    let settings = format!(
        "listener.security.protocol.map=PLAINTEXT:SSL,CONTROLLER:PLAINTEXT\ninter.broker.listener.name=PLAINTEXT\n\
         ssl.keystore.type=PEM\nssl.keystore.location={}\nssl.truststore.type=PEM\nssl.truststore.location={trusted}",
        store.display()
    );
    TLS.get_or_init(|| (client, settings.lines().map(String::from).collect()));
    Ok(())
}

/// The `key=value` settings for every broker.
pub(crate) fn settings() -> &'static [String] {
    TLS.get().map_or(&[], |(_, settings)| settings)
}

/// A blocking connection. One thread may read while another writes to a clone.
#[derive(Clone)]
pub(crate) struct Stream(Arc<Shared>);

struct Shared {
    read: Mutex<Reader>,
    write: Mutex<Writer>,
    /// It has no thread of its own: the callers run it.
    runtime: Runtime,
    timeout: Duration,
}

impl Stream {
    /// `None` without TLS. `timeout` limits each read and write.
    pub(crate) fn open(address: &str, timeout: Duration) -> anyhow::Result<Option<Stream>> {
        let Some((security, _)) = TLS.get() else { return Ok(None) };
        let (host, port) = address.rsplit_once(':').context("no port")?;
        let runtime = Builder::new_current_thread().enable_all().build()?;
        let (read, write) = runtime.block_on(security.connect((host, port.parse()?), "bench"))?.halves;
        Ok(Some(Stream(Arc::new(Shared { read: read.into(), write: write.into(), runtime, timeout }))))
    }

    fn wait<T>(&self, work: impl Future<Output = io::Result<T>>) -> io::Result<T> {
        self.0.runtime.block_on(async { tokio::time::timeout(self.0.timeout, work).await? })
    }
}

impl Read for Stream {
    fn read(&mut self, bytes: &mut [u8]) -> io::Result<usize> {
        self.wait(self.0.read.lock().unwrap_or_else(PoisonError::into_inner).read(bytes))
    }
}

impl Write for Stream {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let mut write = self.0.write.lock().unwrap_or_else(PoisonError::into_inner);
        self.wait(write.write_all(bytes))?;
        self.wait(write.flush()).map(|()| bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
