//! Waits for the end of a reply that the client is not to get. Only then has its request taken effect.

use std::io;
use std::time::Duration;

use parking_lot::Mutex;
use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _};
use tokio::time::{Instant, timeout};

use crate::sweep::label::{Labeller, Reply};

/// No protocol marks the end of a pipeline. So a complete reply counts after this silence, in which no more was asked.
const AFTER_COMPLETE: Duration = Duration::from_millis(50);
/// The same, if the client is likely to send more, or if the protocol is not known.
const AFTER_OPEN: Duration = Duration::from_millis(500);
/// The wait ends after this time, which is below the least limit for a stall. A shared connection may never be silent.
const LONGEST: Duration = Duration::from_secs(8);
/// The wait also ends with this many bytes.
const MOST_BYTES: usize = 256 << 20;

/// Reads the rest of a reply into `reply`, which has its first bytes. The client gets only a prompt to go on with its
/// request. Returns false if it is not known that the reply has ended.
pub(super) async fn withhold_reply(
    service: &mut (impl AsyncRead + Unpin),
    client: &mut (impl AsyncWrite + Unpin),
    reply: &mut Vec<u8>,
    labeller: &Mutex<Labeller>,
) -> io::Result<bool> {
    let (deadline, mut has_been_complete) = (Instant::now() + LONGEST, false);
    while Instant::now() < deadline && reply.len() < MOST_BYTES {
        let before = labeller.lock().progress();
        has_been_complete |= before == Reply::Complete;
        if before == Reply::Prompt {
            client.write_all(&std::mem::take(reply)).await?;
        }
        let (read, silence) = (reply.len(), if before == Reply::Complete { AFTER_COMPLETE } else { AFTER_OPEN });
        match timeout(silence, service.read_buf(reply)).await {
            // The service is done with the connection.
            Ok(Ok(0) | Err(_)) => return Ok(before != Reply::Unknown),
            Ok(Ok(_)) => labeller.lock().reply(reply.split_at(read).1),
            Err(_) if matches!(before, Reply::Pending | Reply::Prompt) || labeller.lock().progress() != before => {}
            Err(_) => return Ok(before != Reply::Unknown),
        }
    }
    Ok(has_been_complete)
}
