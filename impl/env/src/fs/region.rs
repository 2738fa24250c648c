//! A part of a real file that goes to a socket without passing through this process.

use std::io;
use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use super::{File, Handle};

/// Bytes of a file that [`crate::net::OwnedWriteHalf::send`] has yet to send.
#[derive(Debug)]
pub struct Region {
    file: Arc<File>,
    range: Range<u64>,
    /// How often the file had been resized when the region was chosen. A later resize invalidates the region.
    resizes: u32,
}

impl Region {
    /// Whether this system can send regions of this file.
    pub fn is_possible(file: &File) -> bool {
        cfg!(target_os = "linux") && matches!(file.0, Handle::Real(_))
    }

    /// These bytes of the file, as they are now.
    pub fn new(file: Arc<File>, range: Range<u64>) -> Region {
        Region { resizes: file.2.load(Ordering::SeqCst), file, range }
    }

    /// The number of bytes that are left.
    pub fn left(&self) -> usize {
        (self.range.end - self.range.start) as usize
    }

    /// Sends as much as the socket accepts. Fails if the file was truncated, because the range may hold other bytes by
    /// now.
    pub(crate) fn send_to(&mut self, socket: &tokio::net::TcpStream) -> io::Result<()> {
        let (cut, left) = (|| io::Error::other("the file was truncated"), self.left());
        if self.file.2.load(Ordering::SeqCst) != self.resizes {
            return Err(cut());
        }
        match (&self.file.0, socket, left) {
            #[cfg(target_os = "linux")]
            (Handle::Real(file), socket, left) => {
                match rustix::fs::sendfile(socket, file, Some(&mut self.range.start), left)? {
                    0 => Err(cut()),
                    _ => Ok(()),
                }
            }
            _ => Err(io::ErrorKind::Unsupported.into()),
        }
    }
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use tokio::io::AsyncReadExt;

    use super::*;
    use crate::fs::OpenOptions;
    use crate::net::TcpStream;

    #[tokio::test]
    async fn a_region_is_sent_unless_its_file_was_truncated() {
        let folder = tempfile::tempdir().unwrap();
        let file =
            Arc::new(OpenOptions::new().read(true).write(true).create(true).open(folder.path().join("f")).unwrap());
        file.write_all_at(b"0123456789", 0).unwrap();
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let (_, mut write) =
            TcpStream::connect(("127.0.0.1", listener.local_addr().unwrap().port())).await.unwrap().into_split();
        let [mut first, mut second] = [2..5, 5..9].map(|range| Region::new(file.clone(), range));

        write.send(&mut first).await.unwrap();
        let (mut peer, mut received) = (listener.accept().await.unwrap().0, [0; 3]);
        peer.read_exact(&mut received).await.unwrap();
        assert_eq!((&received, first.left()), (b"234", 0));

        file.set_len(6).unwrap();
        file.write_all_at(b"else", 6).unwrap();
        assert_eq!(write.send(&mut second).await.unwrap_err().to_string(), "the file was truncated");
    }
}
