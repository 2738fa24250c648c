//! The last events before a rejection, each with the model's state after it, for a sequence diagram.

use std::path::PathBuf;

use bellwether_model::replication::Rules;
use bellwether_trace::{Line, TopicPartition};

use crate::hindsight::Hindsight;
use crate::reader::RunEvents;
use crate::{Oracle, RejectedAt, Rejection, Shown, explain};

/// An event, and the state after it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Moment {
    /// The event's line, and its file if the run has several.
    pub place: String,
    /// The node that wrote it, or the sender and the receiver of its message.
    pub parties: Vec<String>,
    /// The event in one line.
    pub event: String,
    /// The state, as in a rejection. A rejected event leaves it unchanged.
    pub state: String,
}

/// The events that lead to a rejection or a violation that [`judge`](crate::judge()) has reported.
///
/// Validates the run twice, because describing every state in a single pass would take far longer.
pub fn moments_until(run: &dyn RunEvents, rules: Rules, last: &RejectedAt) -> Vec<Moment> {
    let hindsight = Hindsight::of(run, rules);
    let Some((shown, partition)) = exchange(run, rules, &hindsight, last) else { return Vec::new() };
    let (mut oracle, mut moments) = (Oracle::for_run(run, rules), Vec::new());
    let mut wanted = shown.iter().peekable();
    for (file, line, lost) in hindsight.steps(run) {
        let accepted = oracle.step_unless_lost(file, &line, lost).is_ok();
        if let Some(shown) = wanted.next_if(|shown| (shown.file, shown.line) == (file, line.s + 2)) {
            moments.push(moment(run, shown, oracle.state_of(partition, &line)));
        }
        if !accepted || wanted.peek().is_none() {
            break;
        }
    }
    moments
}

/// The events that the report `last` shows, and their partition.
fn exchange(
    run: &dyn RunEvents,
    rules: Rules,
    hindsight: &Hindsight,
    last: &RejectedAt,
) -> Option<(Vec<Shown>, Option<TopicPartition>)> {
    let mut oracle = Oracle::for_run(run, rules);
    hindsight.steps(run).find_map(|(file, line, lost)| {
        let partition = match oracle.step_unless_lost(file, &line, lost) {
            Ok(()) if last.line == line.s + 2 && last.file == run.files()[file].path => last.partition,
            Ok(()) => return None,
            Err(rejection) => rejection.partition,
        };
        let recent = match partition {
            Some(TopicPartition::METADATA) => Some(&oracle.recent),
            _ => partition.and_then(|tp| Some(&oracle.partitions.get(&tp)?.recent)),
        };
        let last = Shown { file, line: line.s + 2, node: line.n, event: line.event.clone() };
        Some((last.after(recent).cloned().collect(), partition))
    })
}

fn moment(run: &dyn RunEvents, shown: &Shown, state: String) -> Moment {
    let name = |end: String| if end == explain::CONTROLLER { "controller".to_owned() } else { format!("node {end}") };
    let parties = match explain::message(shown.node, &shown.event) {
        Some((left, arrow, right)) if arrow.starts_with('<') => vec![name(right), name(left)],
        Some((left, _, right)) => vec![name(left), name(right)],
        None => vec![name(shown.node.to_string())],
    };
    let files = run.files();
    let file = files.get(shown.file).filter(|_| files.len() > 1).and_then(|file| file.path.file_name());
    let place =
        format!("line {}{}", shown.line, file.map(|name| format!(" of {}", name.display())).unwrap_or_default());
    Moment { place, parties, event: explain::line(&shown.event), state }
}

impl Oracle {
    /// The state that a rejection of this line would show.
    fn state_of(&self, partition: Option<TopicPartition>, line: &Line) -> String {
        self.report(PathBuf::new(), 1, 0, line, Rejection { partition, id: Some(""), why: String::new() }).last_state
    }
}
