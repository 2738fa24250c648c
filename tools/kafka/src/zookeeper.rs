//! Asks the image's stand-in for ZooKeeper whether it is ready, and where the brokers are.

use std::io;
use std::time::Duration;

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio::time::timeout;

const TIMEOUT: Duration = Duration::from_secs(5);
const MAX_RESPONSE: u64 = 1 << 20;

/// The PLAINTEXT addresses of the brokers whose `zookeeper.connect` is `HOST[:PORT],…[/CHROOT]`. Asks each server once.
pub async fn brokers_at_zookeeper(connect: &str) -> Result<Vec<String>, String> {
    let (servers, chroot) = connect.split_at(connect.find('/').unwrap_or(connect.len()));
    let prefix = format!("{}/brokers/ids/", chroot.trim().trim_end_matches('/'));
    let mut problems = Vec::new();
    for server in servers.split(',').map(str::trim) {
        let problem = match ask(server, "dump").await {
            Err(error) => error.to_string(),
            Ok(text) if !text.starts_with("bellwether") => "it is not Bellwether's stand-in for ZooKeeper".to_owned(),
            Ok(text) => {
                let entries = text.lines().filter_map(|line| line.trim().strip_prefix(&prefix)?.split_once(' '));
                let brokers: Vec<_> = entries.map(|(_, address)| address.to_owned()).collect();
                if !brokers.is_empty() {
                    return Ok(brokers);
                }
                "no broker with a PLAINTEXT listener is running".to_owned()
            }
        };
        problems.push(format!("{server}: {problem}"));
    }
    Err(format!("cannot find the brokers through ZooKeeper ({})", problems.join("; ")))
}

/// Succeeds if one of the servers serves clients. A real ZooKeeper may allow only one of the two questions.
pub async fn check_ready(connect: &str) -> Result<(), String> {
    for server in connect.split('/').next().unwrap_or_default().split(',').map(str::trim) {
        let Ok(state) = ask(server, "srvr").await else { continue };
        let is_forbidden = state.is_empty() || state.contains("whitelist");
        if state.contains("Mode: ") || is_forbidden && ask(server, "ruok").await.is_ok_and(|text| text == "imok") {
            return Ok(());
        }
    }
    Err(format!("ZooKeeper at {connect} is not ready."))
}

/// Sends one of ZooKeeper's four-letter words.
async fn ask(server: &str, word: &str) -> io::Result<String> {
    let port = if server.contains(':') { "" } else { ":2181" };
    let exchange = async {
        let (mut stream, mut text) = (TcpStream::connect(format!("{server}{port}")).await?, String::new());
        stream.write_all(word.as_bytes()).await?;
        stream.take(MAX_RESPONSE).read_to_string(&mut text).await?;
        Ok(text)
    };
    timeout(TIMEOUT, exchange).await?
}
