//! The network side: listeners, connections, frames, their limits, and connections to other nodes. Calls handlers
//! through [`Service`].

mod admission;
mod fetch_response;
mod first_batches;
mod frames;
mod limits;
mod listeners;
mod login;
mod peer;
mod server;
mod session;
pub mod tap;
mod versions;

pub(crate) use fetch_response::{FetchResponse, fail, topic_of};
pub(crate) use first_batches::Sequenced;
pub(crate) use frames::kept;
pub use limits::raise_descriptors;
pub(crate) use limits::{Limits, descriptor_advice, follow as follow_limits};
pub(crate) use listeners::{OpenListener, OpenListeners, listen};
pub(crate) use login::no_login;
pub use peer::{Peer, PeerError};
pub(crate) use server::{BoundListener, Response, Service, serve};
pub(crate) use session::{RequestContext, Session};
pub(crate) use versions::api_versions;
