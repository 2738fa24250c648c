//! The brokers, and the faults that can happen to them.

use bellwether_trace::NodeId;
use maud::{Markup, Render, html};
use serde_json::{Value, json};

use super::faults::kinds_on;
use super::location::Location;
use super::parts::{Table, Tone, badge, fault_button, heading, link, number};
use crate::admin::{BrokerView, State};
use crate::error::Error;
use crate::target::{NodeState, NodeView};

/// A fault that one click applies to a broker.
struct FaultButton {
    label: &'static str,
    effect: &'static str,
    fault: Value,
}

/// The number of buttons in the table of all brokers.
const COMMON_CHOICES: usize = 4;

pub fn table(location: &Location, state: &State, faults: &[Value]) -> Markup {
    let columns = &["Broker", "State", "Address", "#Leads", "Faults"];
    Table { title: "Brokers", columns, empty: "No broker is known yet." }.show(location, &state.brokers, |broker| {
        let (details, choices) = (Location::of("node", broker.id), choices_for(broker));
        html! {
            tr data-key=(broker.id) {
                td { (link(&details, format!("Broker {}", broker.id))) }
                td.text { (status(state, faults, broker)) }
                td { code { (broker.address) } }
                td.number { (leads(state, broker.id)) }
                td { .row {
                    @if broker.in_other_process { span.muted { "in another process" } }
                    @for choice in choices.iter().take(COMMON_CHOICES) { (choice.button(broker.id)) }
                    @if choices.len() > COMMON_CHOICES { (link(&details, "More…")) }
                } }
            }
        }
    })
}

/// The nodes of this process that are not brokers.
pub fn controllers(location: &Location, nodes: &[NodeView]) -> Markup {
    let columns = &["Controller", "Address", "Faults"];
    Table { title: "Controllers", columns, empty: "" }.show(location, nodes, |node| {
        // A controller has no clients to be cut from, and no session.
        let applies = |choice: &&FaultButton| {
            !matches!(choice.fault.get("kind").and_then(Value::as_str), Some("cut" | "end-session"))
        };
        html! {
            tr data-key=(node.id) {
                td { "Controller " (node.id) }
                td { code { (node.address) } }
                td { .row { @for choice in choices(node.state).iter().filter(applies) { (choice.button(node.id)) } } }
            }
        }
    })
}

pub fn view(location: &Location, state: &State, faults: &[Value], id: NodeId) -> Result<Markup, Error> {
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
    let row = |choice: &FaultButton| html! { tr data-key=(choice.label) { td { (choice.button(id)) } td.text { (choice.effect) } } };
    Ok(html! { (heading(format!("Broker {id}"), html! {}, &facts)) (table.show(location, &choices_for(broker), row)) })
}

fn status(state: &State, faults: &[Value], broker: &BrokerView) -> Markup {
    let (tone, text) = match broker.state {
        NodeState::Running if !broker.answers => (Tone::Warn, "not responding"),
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

fn choices_for(broker: &BrokerView) -> Vec<FaultButton> {
    if broker.in_other_process { Vec::new() } else { choices(broker.state) }
}

fn choices(state: NodeState) -> Vec<FaultButton> {
    let choice = |label, fault, effect| FaultButton { label, effect, fault };
    let kill = choice("Kill", json!({"kind": "kill"}), "Ends at once, as after SIGKILL.");
    match state {
        NodeState::Down => vec![choice("Start", json!({"kind": "restart"}), "Starts with the data on its disk.")],
        NodeState::Paused => vec![choice("Resume", json!({"kind": "resume"}), "Continues where it was paused."), kill],
        NodeState::Starting | NodeState::Running => vec![
            choice("Stop", json!({"kind": "stop"}), "Hands over its partitions, then shuts down."),
            kill,
            choice("Pause", json!({"kind": "pause"}), "Keeps its connections open, but does nothing."),
            choice("Cut off", json!({"kind": "cut"}), "Clients cannot reach it. Other nodes can."),
            choice("Isolate", json!({"kind": "cut", "from": "nodes"}), "Other nodes cannot reach it. Clients can."),
            choice("Restart", json!({"kind": "restart"}), "Stops and starts again."),
            choice("Cut power", json!({"kind": "kill", "lose_unflushed": true}), "Dies, and loses unflushed data."),
            choice("Fill disk", json!({"kind": "disk-full"}), "Writes fail for lack of space."),
            choice("Slow disk", json!({"kind": "disk-slow", "ms": 200}), "Each write and each flush takes 200 ms."),
            choice("End session", json!({"kind": "end-session"}), "Its session with the controller expires."),
        ],
    }
}

impl FaultButton {
    fn button(&self, node: NodeId) -> Markup {
        let mut fault = self.fault.as_object().cloned().unwrap_or_default();
        fault.insert("node".into(), node.into());
        fault_button(self.label, &fault.into(), &format!("Applied “{}” to broker {node}.", self.label))
    }
}
