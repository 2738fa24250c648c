//! What a request fault is: the requests that it chooses, and what it does to them.

use std::time::Duration;

use bellwether_trace::NodeId;
use bellwether_wire::ApiKey;
use bellwether_wire::tree::{self, Part, Role};

use crate::error::Error;
use crate::names::{api_name, apis, nearest};

/// The longest delay or throttle.
pub const LONGEST_DELAY: Duration = Duration::from_secs(24 * 60 * 60);

/// A fault that applies to the requests of clients.
#[derive(Clone, PartialEq, Debug)]
pub struct RequestFault {
    /// The requests that match.
    pub selector: Selector,
    /// What happens to them.
    pub action: Action,
    /// The number of requests that it applies to before it ends. `None` is no limit.
    pub times: Option<u64>,
    /// The first matching request that it may apply to, counted from 1.
    pub from_request: u64,
    /// The probability that it applies to a matching request.
    pub probability: f64,
    /// The seed for that probability. The same seed chooses the same matches.
    pub seed: u64,
}

/// Chooses requests. A request matches if it has everything that is set here.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Selector {
    /// Its API.
    pub api: Option<ApiKey>,
    /// The sender's client.id.
    pub client_id: Option<String>,
    /// A topic that it names, by name, by id or through its fetch session.
    pub topic: Option<String>,
    /// A partition that it names.
    pub partition: Option<i32>,
    /// A group that it names.
    pub group: Option<String>,
    /// A transactional id that it names.
    pub transactional_id: Option<String>,
    /// The node that receives it.
    pub node: Option<NodeId>,
}

/// What happens to a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Action {
    /// The response has this error code, where Kafka would report it.
    Error(i16, When),
    /// The request or its response waits.
    Delay(Duration, When),
    /// The response reports this throttle time, and the connection is muted for that long (KIP-219).
    Throttle(Duration),
    /// The connection is closed.
    Drop(When),
    /// The connection stays silent. It is closed when the fault is removed.
    Hang(When),
    /// The request is only counted.
    Count,
}

/// Whether a fault applies before or after the request takes effect.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum When {
    /// The broker has not seen the request.
    #[default]
    Before,
    /// The broker has handled the request.
    After,
}

impl RequestFault {
    /// A fault that applies to every matching request.
    pub fn new(selector: Selector, action: Action) -> RequestFault {
        RequestFault { selector, action, times: None, from_request: 1, probability: 1.0, seed: 0 }
    }

    pub(super) fn check(&self) -> Result<(), Error> {
        let wrong = match self.action {
            Action::Error(0, _) => "error code 0 (NONE) is not an error",
            Action::Delay(time, _) | Action::Throttle(time) if time > LONGEST_DELAY => "ms must not exceed a day",
            _ if self.times == Some(0) => "times must be at least 1",
            _ if self.from_request == 0 => "from_request must be at least 1",
            _ if !(0.0..=1.0).contains(&self.probability) => "probability must be between 0 and 1",
            _ => return self.selector.check(),
        };
        Err(Error::Invalid(wrong.into()))
    }
}

impl Action {
    pub(super) fn when(self) -> When {
        match self {
            Action::Error(_, when) | Action::Delay(_, when) | Action::Drop(when) | Action::Hang(when) => when,
            Action::Throttle(_) => When::After,
            Action::Count => When::Before,
        }
    }
}

impl Selector {
    pub(super) fn matches_sender(&self, node: NodeId, api: ApiKey, client_id: &str) -> bool {
        self.node.is_none_or(|wanted| wanted == node)
            && self.api.is_none_or(|wanted| wanted == api)
            && self.client_id.as_ref().is_none_or(|wanted| wanted == client_id)
    }

    pub(super) fn matches(&self, part: &Part) -> bool {
        let has = |wanted: &Option<String>, role| wanted.is_none() || wanted.as_deref() == part.text(role);
        let has_partition = self.partition.is_none() || self.partition == part.partition();
        has(&self.group, Role::Group)
            && has(&self.transactional_id, Role::TransactionalId)
            && (has(&self.topic, Role::Topic) || part.covers_every(Role::Topic))
            && (has_partition || part.covers_every(Role::Partition))
    }

    /// Rejects a selector that no request can match.
    fn check(&self) -> Result<(), Error> {
        let Some(api) = self.api else { return Ok(()) };
        let fields = [
            ("topic", Role::Topic, self.topic.is_some()),
            ("partition", Role::Partition, self.partition.is_some()),
            ("group", Role::Group, self.group.is_some()),
            ("transactional_id", Role::TransactionalId, self.transactional_id.is_some()),
        ];
        let lacking = |api| fields.iter().find(|(_, role, set)| *set && !tree::can_name(api, *role));
        let Some((field, ..)) = lacking(api) else {
            if api == ApiKey::FindCoordinator && self.group.is_some() && self.transactional_id.is_some() {
                let why = "a FindCoordinator request has a group or a transactional_id, never both";
                return Err(Error::Invalid(why.into()));
            }
            return Ok(());
        };
        let name = api_name(api);
        let possible = fields.iter().filter(|(_, role, _)| tree::can_name(api, *role));
        let possible: String = possible.map(|(field, ..)| format!("{field}, ")).collect();
        let other = nearest(name, apis().filter(|api| lacking(*api).is_none()).map(api_name));
        Err(Error::Invalid(format!(
            "{name} requests have no {field}: choose them by {possible}client_id or node, or use an API such as {other}"
        )))
    }
}
