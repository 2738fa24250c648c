//! The brokers, and the faults that can happen to them.

use bellwether_trace::NodeId;
use maud::{Markup, Render, html};
use serde_json::{Value, json};

use super::faults::kinds_on;
use super::parts::{Table, Tone, badge, fault_button, heading, link, number};
use super::place::Place;
use crate::admin::{BrokerView, State};
use crate::{Error, NodeState, NodeView};

/// A fault that one click applies to a broker.
struct Offer {
    label: &'static str,
    effect: &'static str,
    fault: Value,
}

/// Number of offers in the table of all brokers.
const COMMON_OFFERS: usize = 4;

pub fn table(place: &Place, state: &State, faults: &[Value]) -> Markup {
    let columns = &["Broker", "State", "Address", "#Leads", "Faults"];
    Table { title: "Brokers", columns, empty: "No broker is known yet." }.show(place, &state.brokers, |broker| {
        let (details, offers) = (Place::of("node", broker.id), offers_for(broker));
        html! {
            tr data-key=(broker.id) {
                td { (link(&details, format!("Broker {}", broker.id))) }
                td.text { (status(state, faults, broker)) }
                td { code { (broker.address) } }
                td.number { (leads(state, broker.id)) }
                td { .row {
                    @if broker.in_other_process { span.muted { "in another process" } }
                    @for offer in offers.iter().take(COMMON_OFFERS) { (offer.button(broker.id)) }
                    @if offers.len() > COMMON_OFFERS { (link(&details, "More…")) }
                } }
            }
        }
    })
}

/// The nodes of this process that are not brokers.
pub fn controllers(place: &Place, nodes: &[NodeView]) -> Markup {
    let columns = &["Controller", "Address", "Faults"];
    Table { title: "Controllers", columns, empty: "" }.show(place, nodes, |node| {
        // A controller has no clients to be cut from, and no session.
        let applies =
            |offer: &&Offer| !matches!(offer.fault.get("kind").and_then(Value::as_str), Some("cut" | "end-session"));
        html! {
            tr data-key=(node.id) {
                td { "Controller " (node.id) }
                td { code { (node.address) } }
                td { .row { @for offer in offers(node.state).iter().filter(applies) { (offer.button(node.id)) } } }
            }
        }
    })
}

pub fn view(place: &Place, state: &State, faults: &[Value], id: NodeId) -> Result<Markup, Error> {
    let broker = state.brokers.iter().find(|broker| broker.id == id);
    let broker = broker.ok_or_else(|| Error::NotFound(format!("there is no broker {id}")))?;
    let facts = [
        ("State", status(state, faults, broker)),
        ("Address", broker.address.render()),
        ("Partitions led", leads(state, id)),
        ("Groups coordinated", number(state.groups.iter().filter(|group| group.coordinator == id).count())),
    ];
    let empty = "It runs in another process. Use the control address of that process.";
    let table = Table { title: "Actions", columns: &["Action", "Effect"], empty };
    let row =
        |offer: &Offer| html! { tr data-key=(offer.label) { td { (offer.button(id)) } td.text { (offer.effect) } } };
    Ok(html! { (heading(format!("Broker {id}"), html! {}, &facts)) (table.show(place, &offers_for(broker), row)) })
}

fn status(state: &State, faults: &[Value], broker: &BrokerView) -> Markup {
    let (tone, text) = match broker.state {
        NodeState::Running if !broker.answers => (Tone::Warn, "not answering"),
        NodeState::Running if broker.fenced => (Tone::Warn, "fenced"),
        NodeState::Running => (Tone::Good, "running"),
        NodeState::Starting => (Tone::Warn, "starting"),
        NodeState::Paused => (Tone::Warn, "paused"),
        NodeState::Down => (Tone::Bad, "down"),
    };
    html! {
        (badge(tone, text))
        @if state.controller == Some(broker.id) { (badge(Tone::Plain, "controller")) }
        @if broker.state == NodeState::Running { @for kind in kinds_on(broker.id, faults) { (badge(Tone::Warn, kind)) } }
    }
}

fn leads(state: &State, id: NodeId) -> Markup {
    number(state.topics.iter().flat_map(|topic| &topic.partitions).filter(|p| p.leader == Some(id)).count())
}

fn offers_for(broker: &BrokerView) -> Vec<Offer> {
    if broker.in_other_process { Vec::new() } else { offers(broker.state) }
}

fn offers(state: NodeState) -> Vec<Offer> {
    let offer = |label, fault, effect| Offer { label, effect, fault };
    let kill = offer("Kill", json!({"kind": "kill"}), "Ends at once, as after SIGKILL.");
    match state {
        NodeState::Down => vec![offer("Start", json!({"kind": "restart"}), "Starts with the data on its disk.")],
        NodeState::Paused => vec![offer("Resume", json!({"kind": "resume"}), "Continues where it was paused."), kill],
        NodeState::Starting | NodeState::Running => vec![
            offer("Stop", json!({"kind": "stop"}), "Hands over its partitions, then shuts down."),
            kill,
            offer("Pause", json!({"kind": "pause"}), "Keeps its connections open, but does nothing."),
            offer("Cut off", json!({"kind": "cut"}), "Clients cannot reach it. Other nodes can."),
            offer("Isolate", json!({"kind": "cut", "from": "nodes"}), "Other nodes cannot reach it. Clients can."),
            offer("Restart", json!({"kind": "restart"}), "Stops and starts again."),
            offer("Cut power", json!({"kind": "kill", "lose_unflushed": true}), "Dies, and loses unflushed data."),
            offer("Fill disk", json!({"kind": "disk-full"}), "Writes fail for lack of space."),
            offer("Slow disk", json!({"kind": "disk-slow", "ms": 200}), "Each write and each flush takes 200 ms."),
            offer("End session", json!({"kind": "end-session"}), "Its session with the controller expires."),
        ],
    }
}

impl Offer {
    fn button(&self, node: NodeId) -> Markup {
        let mut fault = self.fault.as_object().cloned().unwrap_or_default();
        fault.insert("node".into(), node.into());
        fault_button(self.label, &fault.into(), &format!("Applied “{}” to broker {node}.", self.label))
    }
}
