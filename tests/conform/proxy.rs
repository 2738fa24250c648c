//! A broker of ours behind a proxy that changes requests and responses, to give it another system's bugs.

use std::net::TcpListener;
use std::sync::Arc;

use bellwether_client::raw::RawConnection;
use bellwether_wire::{RequestKind, ResponseKind, decode_request, encode_response};
use bellwether_workload::launcher::Process;
use bellwether_workload::ports::Ports;

use crate::support::{PROCESS_TIMEOUT, launch_broker};

/// Sends a request to the broker. None if that closes the connection.
pub type Forward<'a> = &'a mut dyn FnMut(RequestKind) -> Option<ResponseKind>;

pub struct Proxied {
    pub address: String,
    _broker: Process,
    _ports: Ports,
}

/// `tamper` returns the response to each request, or None to close the connection. No client of the suite's histories
/// uses acks=0, so every request has a response.
pub fn start(tamper: impl Fn(RequestKind, Forward<'_>) -> Option<ResponseKind> + Send + Sync + 'static) -> Proxied {
    let (listener, ports) = (TcpListener::bind("127.0.0.1:0").unwrap(), Ports::reserve(1).unwrap());
    let (address, behind) =
        (listener.local_addr().unwrap().to_string(), format!("127.0.0.1:{}", ports.numbers().start));
    let (tamper, to) = (Arc::new(tamper), behind.clone());
    std::thread::spawn(move || {
        for client in listener.incoming().flatten() {
            let (tamper, to) = (tamper.clone(), to.clone());
            client.set_nodelay(true).unwrap();
            std::thread::spawn(move || relay(client.into(), &to, &*tamper));
        }
    });
    let advertised = format!("advertised.listeners=PLAINTEXT://{address}");
    let timeouts = "transaction.abort.timed.out.transaction.cleanup.interval.ms=100";
    Proxied {
        _broker: launch_broker(&["--listen", &behind, "-c", &advertised, "-c", timeouts]),
        address,
        _ports: ports,
    }
}

fn relay(
    mut client: RawConnection,
    to: &str,
    tamper: &dyn Fn(RequestKind, Forward<'_>) -> Option<ResponseKind>,
) -> Option<()> {
    use std::io::Write as _;
    let mut broker = RawConnection::connect(to, PROCESS_TIMEOUT).ok()?;
    loop {
        let request = decode_request(client.read_frame().ok()??).ok()?;
        let response = tamper(request.body, &mut |body| broker.call(request.version, body).ok()?)?;
        client
            .write_all(
                &encode_response(request.api_key, request.version, request.correlation_id, None, &response).unwrap(),
            )
            .ok()?;
    }
}
