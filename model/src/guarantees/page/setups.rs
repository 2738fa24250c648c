//! The table of common set-ups. Its answers are those that `guarantees` gives to a user with these settings.

use crate::guarantees::advice::{
    Advisor, Anomaly, Consumer, Idempotence, Log, MAX_CRASHES_WITH_DATA_LOSS, Possibility, Producer, Setup, Topic,
    never_departs,
};
use crate::guarantees::markdown;
use crate::kafka::Protocol;
use crate::replication::Acks;

const TOPIC: Topic = Topic { replicas: 3, min_isr: 2, unclean: false };

const ADVICE: Setup = Setup {
    topic: TOPIC,
    offsets: TOPIC,
    transactions: TOPIC,
    elr: true,
    kip_890: true,
    crashes_with_data_loss: 0,
    producer: Producer {
        acks: Acks::All,
        idempotence: Idempotence::IfPossible,
        retries: true,
        in_flight: 5,
        idempotent_in_flight: 5,
        transactional: false,
    },
    consumer: Consumer { commits_first: false, resets_to_latest: false, new_protocol: false, read_committed: false },
};

const SETUPS: [(&str, Setup); 6] = [
    (
        "**Kafka's defaults:** one replica, acks=all",
        Setup { topic: Topic { replicas: 1, min_isr: 1, ..TOPIC }, ..ADVICE },
    ),
    (
        "**Three replicas**, acks=all, the default min.insync.replicas=1",
        Setup { topic: Topic { min_isr: 1, ..TOPIC }, ..ADVICE },
    ),
    ("**The usual advice:** three replicas, acks=all, min.insync.replicas=2", ADVICE),
    ("The usual advice **without ELR**, which is off by default before Kafka 4.1", Setup { elr: false, ..ADVICE }),
    ("The usual advice, but **acks=1**", Setup { producer: Producer { acks: Acks::One, ..ADVICE.producer }, ..ADVICE }),
    ("The usual advice, but **unclean elections**", Setup { topic: Topic { unclean: true, ..TOPIC }, ..ADVICE }),
];

pub(super) fn table() -> String {
    let mut advisor = Advisor::with_all_records();
    let rows = SETUPS.map(|(name, setup)| {
        let [ours, kafka] = [Protocol::Design, Protocol::Kafka44].map(|of| when_lost(&mut advisor, setup, of));
        let kafka = if kafka == ours { "As in Bellwether's protocol.".to_owned() } else { kafka };
        vec![name.to_owned(), ours, kafka]
    });
    markdown::table(&["set-up", "Bellwether's protocol", "the model of Apache Kafka 4.4"], rows)
}

/// Says how few crashes with data loss are enough to lose an acknowledged record.
fn when_lost(advisor: &mut Advisor<'_>, setup: Setup, protocol: Protocol) -> String {
    for crashes_with_data_loss in 0..=MAX_CRASHES_WITH_DATA_LOSS {
        let answer = advisor.answer(
            &Setup { crashes_with_data_loss, ..setup },
            Anomaly::Lost(Log::Topic),
            protocol,
            &never_departs,
        );
        if answer.possibility != Possibility::Never {
            let when = match crashes_with_data_loss {
                0 => "even if no disk loses data",
                1 => "if one crash loses unflushed data",
                _ => "after two crashes, but **survives any one crash**",
            };
            return match answer.finding {
                Some(finding) => format!("Can also be lost through [a defect]({}), {when}.", finding.page),
                None => format!("Can be lost {when}."),
            };
        }
    }
    format!("Survives {MAX_CRASHES_WITH_DATA_LOSS} crashes.")
}
