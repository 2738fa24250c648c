//! Records what the nodes of this process do, and says whether they have kept their guarantees.
//!
//! Every node writes its events to one sink, also after a restart. It does so under the sink's lock, and before any
//! effect of the step leaves the node. So causes precede their effects, and the events up to any moment are a run that
//! the oracle can check. A reset starts a new run.

use std::io;
use std::path::PathBuf;
use std::sync::Arc;

use bellwether_broker::TraceSink;
use bellwether_trace::{Event, Header, Line, NodeId, Rule};
use parking_lot::Mutex;

use super::checker::Checker;
use super::file::TraceFile;
use super::{guarantees, report};
use crate::error::Error;
use crate::local::TraceRecorder;
use crate::target::Target;

/// The destination of the trace events of a cluster whose nodes come and go.
pub struct Recorder {
    verify: bool,
    nodes: Vec<NodeId>,
    file: Option<Arc<Mutex<TraceFile>>>,
    run: Mutex<Run>,
}

/// The recording of one run, which lasts from one reset to the next.
struct Run {
    sink: Arc<TraceSink>,
    checker: Option<Arc<Checker>>,
}

impl Recorder {
    /// A recorder for these nodes. If `verify` is set, the oracle checks their events. If `trace` is set, the events
    /// are written to that file.
    pub fn new(
        verify: bool,
        trace: Option<PathBuf>,
        run_id: Option<String>,
        rules_off: Vec<Rule>,
        nodes: Vec<NodeId>,
    ) -> io::Result<Arc<Recorder>> {
        let run = run_id.unwrap_or_else(bellwether_broker::random_id);
        let header = Header::new(&run, nodes.clone(), &rules_off);
        let file = trace.map(|path| TraceFile::create(&path, header)).transpose()?.map(Mutex::new).map(Arc::new);
        let run = Mutex::new(Run::start(verify, &nodes, file.clone()));
        Ok(Arc::new(Recorder { verify, nodes, file, run }))
    }

    /// Ends the run in the trace file. Without this, the file counts as cut off.
    pub fn finish(&self) {
        if let Some(file) = &self.file {
            file.lock().end_run();
        }
    }

    /// The verdict on every event of this run so far. `target` is asked which topics flush each record.
    pub(super) async fn verdict(&self, target: &dyn Target) -> Result<serde_json::Value, Error> {
        let (checker, sink) = {
            let run = self.run.lock();
            (run.checker.clone(), run.sink.clone())
        };
        let checker = checker.ok_or_else(|| Error::Refused("a verdict needs a broker started with --verify".into()))?;
        let findings = tokio::task::spawn_blocking(move || checker.findings(&sink.unwritten())).await;
        let findings = findings.map_err(|error| Error::Unavailable(format!("the oracle failed: {error}")))?;
        let flushed = guarantees::flushed_topics(target, &findings.interim.partitions).await;
        Ok(report::of(&findings, &flushed))
    }
}

impl TraceRecorder for Recorder {
    fn sink(&self, node: NodeId) -> Arc<TraceSink> {
        debug_assert!(self.nodes.contains(&node), "node {node} is not in the trace's header");
        self.run.lock().sink.clone()
    }

    fn reset(&self) {
        let mut run = self.run.lock();
        self.finish();
        *run = Run::start(self.verify, &self.nodes, self.file.clone());
    }
}

impl Run {
    fn start(verify: bool, nodes: &[NodeId], file: Option<Arc<Mutex<TraceFile>>>) -> Run {
        if !verify && file.is_none() {
            return Run { sink: Arc::new(TraceSink::off()), checker: None };
        }
        let checker = verify.then(|| Checker::start(nodes));
        let to_check = checker.clone();
        let run = file.as_ref().map_or(0, |file| file.lock().run());
        let mut numbers = 0..;
        let sink = TraceSink::forward(move |mut lines: Vec<Line>| {
            // A node that stops does not end the run.
            lines.retain(|line| !matches!(line.event, Event::End { .. }));
            lines.iter_mut().zip(&mut numbers).for_each(|(line, number)| line.s = number);
            if let Some(file) = &file {
                file.lock().write(run, &lines);
            }
            if let Some(checker) = &to_check {
                checker.submit(lines);
            }
        });
        Run { sink: Arc::new(sink), checker }
    }
}

impl Drop for Run {
    fn drop(&mut self) {
        if let Some(checker) = &self.checker {
            checker.retire();
        }
    }
}
