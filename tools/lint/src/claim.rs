//! The guarantees that a user can require, and the claims about which the models are asked.

use bellwether_model::guarantees::advice::{Advisor, Anomaly, Answer, Change, Log, Producer, Setup, never_departs};
use bellwether_model::kafka::Protocol;
use bellwether_model::replication::Acks;

use crate::clients::Client;
use crate::clients::departures::{self, Departure};

/// A guarantee that a user can require.
#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
pub enum Guarantee {
    /// No acknowledged record is lost; with --bootstrap, in any topic that exists
    NoLoss,
    /// The producer's retries write no record twice
    NoDuplicate,
    /// The producer's retries do not reorder records
    InOrder,
    /// no-loss, and a consumer group misses no record
    AtLeastOnce,
    /// at-least-once and no-duplicate, no output appears twice, and no transaction's state is lost
    ExactlyOnce,
}

impl Guarantee {
    /// The guarantee's name on the command line.
    pub fn name(self) -> String {
        clap::ValueEnum::to_possible_value(&self).map(|value| value.get_name().to_owned()).unwrap_or_default()
    }

    /// Whether this anomaly violates the guarantee.
    pub(crate) fn forbids(self, anomaly: Anomaly) -> bool {
        match self {
            Guarantee::NoLoss => matches!(anomaly, Anomaly::Lost(Log::Topic | Log::Offsets)),
            Guarantee::NoDuplicate => anomaly == Anomaly::Repeated,
            Guarantee::InOrder => anomaly == Anomaly::Reordered,
            Guarantee::AtLeastOnce => anomaly == Anomaly::Missed || Guarantee::NoLoss.forbids(anomaly),
            Guarantee::ExactlyOnce => anomaly != Anomaly::Reordered,
        }
    }
}

/// That an anomaly cannot happen with these settings and this client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Claim {
    /// The library, which may depart from the models.
    pub client: Client,
    /// The settings of the cluster, the topic and the clients.
    pub setup: Setup,
    /// What must not happen.
    pub anomaly: Anomaly,
}

impl Claim {
    /// The models' answer, corrected by what the real client was seen to do.
    ///
    /// A remedy never makes the client lose records in a new way. It also avoids the client's own ways to cause the
    /// anomaly, unless nothing does and the model allows the anomaly too.
    pub fn answer(&self, advisor: &mut Advisor<'_>, protocol: Protocol) -> Answer {
        let Claim { client, setup, anomaly } = *self;
        let loss =
            |producer: &Producer| departures::find(client, producer, Anomaly::Lost(Log::Topic)).map(|one| one.id);
        // A client that lacks idempotence allows no request in flight with it.
        let is_ruled_out = |producer: &Producer| {
            producer.in_flight == 0 || loss(producer).is_some_and(|id| Some(id) != loss(&setup.producer))
        };
        let departs =
            |producer: &Producer| departures::find(client, producer, anomaly).is_some() || is_ruled_out(producer);
        let mut answer = advisor.answer(&setup, anomaly, protocol, &departs);
        let has_idempotence = setup.producer.idempotent_in_flight > 0;
        if has_idempotence && answer.remedy.is_none() && answer.finding.is_none() && self.is_allowed_by_model(&answer) {
            let plain = advisor.answer(&setup, anomaly, Protocol::Design, &never_departs).remedy;
            let both =
                plain.into_iter().flat_map(|changes| [changes.clone(), [changes, vec![Change::InFlight(1)]].concat()]);
            answer.remedy = both.into_iter().find(|changes| !is_ruled_out(&setup.changed(changes).producer));
        }
        answer
    }

    fn is_allowed_by_model(&self, answer: &Answer) -> bool {
        answer.example.is_some() || self.anomaly == Anomaly::Lost(Log::Topic) && self.setup.producer.acks == Acks::None
    }

    /// What the real client does that causes the anomaly, although the model rules it out.
    pub fn departure(&self, answer: &Answer) -> Option<&'static Departure> {
        departures::find(self.client, &self.setup.producer, self.anomaly).filter(|_| !self.is_allowed_by_model(answer))
    }

    /// What the real client does that causes the anomaly even after the answer's remedy.
    pub fn departure_after_remedy(&self, answer: &Answer) -> Option<&'static Departure> {
        departures::find(self.client, &self.setup.changed(answer.remedy.as_ref()?).producer, self.anomaly)
    }
}
