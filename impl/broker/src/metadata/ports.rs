//! Refuses connections to a starting broker for as long as the core's [`ClientAdmission`] says so.

use std::time::Duration;

use bellwether_core::ClientAdmission;
use bellwether_env::time;

use super::Registration;
use crate::net::BoundListener;

const RETRY: Duration = Duration::from_secs(1);

/// Waits until the broker may accept connections, which is once it has applied its first registration. Until then,
/// connections wait in the backlog of these listeners, or are refused.
///
/// To refuse connections, a port stops listening, and stays bound if the system allows. Accepting and closing them would not do, because
/// franz-go takes that for a wrong configuration.
pub(crate) async fn wait_until_accepting(registration: &Registration, listeners: &mut [BoundListener]) {
    let mut clients = registration.clients.subscribe();
    tokio::select! {
        biased;
        _ = clients.wait_for(|now| *now == ClientAdmission::Refused) => {}
        () = registration.serving() => return,
    }
    for BoundListener { name, socket, .. } in listeners.iter_mut() {
        if let Err(error) = socket.pause() {
            tracing::warn!(listener = &**name, %error, "cannot close the port");
        }
    }
    // Cannot fail: the sender lives as long as `registration`.
    let _ = clients.wait_for(|now| *now != ClientAdmission::Refused).await;
    for BoundListener { name, socket, .. } in listeners {
        while let Err(error) = socket.resume().await {
            tracing::error!(listener = &**name, %error, "cannot open the port again");
            time::sleep(RETRY).await;
        }
    }
    registration.serving().await;
}
