//! The nodes of replication, and what is wrong with their logs.

use bellwether_trace::Invariant;

use super::{Fact, Node, Show};
use crate::replication::kafka::{KafkaAction, KafkaReplication, KafkaState, OwnStep};
use crate::replication::producers::{in_order, no_duplicate};
use crate::replication::properties::excused;
use crate::replication::step::step;
use crate::replication::{Action, BrokerId, Log, Packed, PackedLog, Replication};
use crate::rules::Rules;

fn records(log: &PackedLog) -> Fact {
    Fact::Log((0..log.end()).filter_map(|at| log.record(at)).collect())
}

fn broker(state: &Packed, id: BrokerId) -> Node {
    let (broker, view) = (&state.brokers[usize::from(id)], state.view(id));
    let role = match view {
        _ if !broker.alive => "down".to_owned(),
        None => "starting".to_owned(),
        Some(view) if !view.replicas.contains(id) => "not a replica".to_owned(),
        Some(_) if state.leads(id) => format!("leader with ISR {}", broker.isr),
        Some(view) => view.leader.map_or("without a leader".to_owned(), |leader| format!("follower of {leader}")),
    };
    let facts = [
        ("is", Fact::Text(role)),
        ("epoch", Fact::Number(view.map(|view| view.leader_epoch.into()))),
        ("log", records(&broker.log)),
        ("high watermark", Fact::number(broker.high_watermark)),
    ];
    Node::new(format!("broker {id}"), facts)
}

impl Replication {
    /// Describes the first record that clients rely on and that this broker lacks, and says why they rely on it.
    fn lacked(&self, state: &Packed, broker: BrokerId, invariant: Invariant) -> Option<String> {
        let read = if self.bound.reads { "a consumer has read" } else { "a replica has deleted as committed" };
        let all = "was acknowledged with acks=all";
        let one = if self.bound.acks1 { "was acknowledged with acks=1" } else { "was sent with acks=0" };
        let counted_on = match invariant {
            Invariant::AckedOneIsLost => vec![(&state.acked_one, one)],
            Invariant::CommittedIsReplicated => vec![(&state.seen, read)],
            _ => vec![(&state.acked_all, all), (&state.seen, read)],
        };
        counted_on.into_iter().find_map(|(records, why)| {
            let record = records.record(state.broker(broker)?.log.common_prefix(records))?;
            Some(format!("record {}, which {why}", record.id))
        })
    }
}

impl Show for Replication {
    fn nodes(&self, state: &Packed) -> Vec<Node> {
        let (now, bound) = (state.controller(), &self.bound);
        let leader = Fact::Number(now.leader.map(i64::from));
        let facts = [("leader", leader), ("epoch", Fact::number(now.leader_epoch)), ("ISR", Fact::Numbers(now.isr))];
        let mut controller = Node::new("controller", facts);
        controller.facts.extend(bound.elr.then_some(("ELR", Fact::Numbers(now.elr))));
        controller.facts.extend((bound.reassigns > 0).then_some(("replicas", Fact::Numbers(now.replicas))));
        controller.facts.push(("fenced", Fact::Numbers(now.fenced)));

        let mut producer = Node::new("producer", []);
        producer.facts.extend(bound.acks_all.then(|| ("acknowledged with acks=all", records(&state.acked_all))));
        producer.facts.extend(bound.acks1.then(|| ("acknowledged with acks=1", records(&state.acked_one))));
        let read = state.consumer.as_ref().map_or(&state.seen, |consumer| &consumer.log);
        let consumer = bound.reads.then(|| Node::new("consumer", [("has read", records(read))]));

        let mut nodes = vec![controller];
        nodes.extend(state.ids().map(|id| broker(state, id)));
        nodes.extend(Some(producer).filter(|producer| !producer.facts.is_empty()).into_iter().chain(consumer));
        nodes
    }

    fn rules(&self) -> Rules {
        self.config.rules
    }

    fn with_rules(&self, rules: Rules) -> Self {
        let mut model = self.clone();
        model.config.rules = rules;
        model
    }

    fn is_fault(&self, before: &Packed, action: &Action, after: &Packed) -> bool {
        let used = |Packed { used, .. }: &Packed| {
            let of_brokers = used.unclean_stops() + used.stops + used.shutdowns + used.fences + used.shrinks;
            let of_operators = used.elections + used.reassigns + used.configures + used.unregisters;
            of_brokers + of_operators + used.resends + used.resumes + used.beats + used.copies
        };
        used(after) > used(before)
            || matches!(action, Action::Receive { nth: 1.., .. } | Action::Fetched { nth: 1.., .. })
    }

    /// Takes the step without normalising the state. Normalisation discards different fields under different rules, and
    /// such a difference is not an effect of the step.
    fn effect(&self, state: &Packed, action: &Action) -> Option<Packed> {
        step(state, action, &self.config).ok()
    }

    fn wrong(&self, invariant: Invariant, state: &Packed) -> Option<String> {
        let (now, log) = (state.controller(), |id: BrokerId| &state.brokers[usize::from(id)].log);
        let lacked = |id| self.lacked(state, id, invariant);
        match invariant {
            Invariant::AckedAllIsDurable | Invariant::AckedOneIsLost | Invariant::LeaderCompleteness => {
                let leader = state.current_leader()?;
                Some(format!("Broker {leader} leads, and lacks {}.", lacked(leader)?))
            }
            Invariant::StrongIsr | Invariant::LeaderCandidateCompleteness => {
                let may_lead = if invariant == Invariant::StrongIsr { now.isr } else { now.isr.union(now.elr) };
                may_lead.iter().filter(|id| !excused(state, now, *id)).find_map(|id| {
                    let set = if now.isr.contains(id) { "ISR" } else { "ELR" };
                    Some(format!("Broker {id} is in the {set}, so it may be elected, and it lacks {}.", lacked(id)?))
                })
            }
            Invariant::WeakIsr => {
                let id = state.current_leader()?;
                let (leader, view) = (state.broker(id)?, state.view(id)?);
                leader.isr.iter().filter(|member| !excused(state, view, *member)).find_map(|member| {
                    let at = Some(leader.log.common_prefix(log(member))).filter(|at| *at < leader.high_watermark)?;
                    let record = leader.log.record(at)?.id;
                    Some(format!("Broker {id} has committed record {record}, but broker {member} of its ISR lacks it."))
                })
            }
            Invariant::ConsistentRead => state.ids().filter(|id| state.leads(*id)).find_map(|id| {
                let served = state.broker(id)?.high_watermark;
                let at = Some(log(id).common_prefix(&state.seen)).filter(|at| *at < served)?;
                let (other, read) = (log(id).record(at)?.id, state.seen.record(at)?.id);
                Some(format!(
                    "Broker {id} serves record {other} at offset {at}, where a consumer has read record {read}."
                ))
            }),
            Invariant::AckedAllIsReplicated | Invariant::CommittedIsReplicated => {
                let (record, least) = (now.replicas.iter().find_map(lacked)?, state.used.min_isr);
                Some(format!("Fewer replicas than min.insync.replicas={least} have {record}."))
            }
            Invariant::ConsumerSkipsNothing => {
                let start = state.consumer.as_ref()?.log.end();
                Some(format!("The consumer reads from offset {start}, past a record that no consumer has read."))
            }
            Invariant::ProducerNoDuplicate | Invariant::ProducerDuplicates => {
                let id = state.ids().find(|id| !no_duplicate(log(*id)))?;
                Some(format!("The log of broker {id} has a record twice."))
            }
            Invariant::ProducerInOrder | Invariant::ProducerReorders => {
                let id = state.ids().find(|id| !in_order(log(*id), state.sent))?;
                Some(format!("The log of broker {id} has a record after one that its producer sent later."))
            }
            _ => None,
        }
    }
}

impl Show for KafkaReplication {
    fn nodes(&self, state: &KafkaState) -> Vec<Node> {
        self.shared.nodes(&state.shared)
    }

    fn rules(&self) -> Rules {
        self.shared.config.rules
    }

    fn with_rules(&self, rules: Rules) -> Self {
        let mut model = self.clone();
        model.shared.config.rules = rules;
        model
    }

    fn is_fault(&self, before: &KafkaState, action: &KafkaAction, after: &KafkaState) -> bool {
        match action {
            KafkaAction::Shared(action) => self.shared.is_fault(&before.shared, action, &after.shared),
            _ => matches!(action, KafkaAction::Own(OwnStep::BumpEpoch | OwnStep::ReassignOnly { .. })),
        }
    }

    fn effect(&self, state: &KafkaState, action: &KafkaAction) -> Option<KafkaState> {
        self.take(state, *action)
    }

    fn wrong(&self, invariant: Invariant, state: &KafkaState) -> Option<String> {
        self.shared.wrong(invariant, &state.shared)
    }
}
