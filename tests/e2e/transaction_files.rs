//! Kafka's own tool reads what transactions leave on disk, also if the broker had no file descriptors left.

use std::path::Path;
use std::process::Command;

use crate::common::{Dump, python};
use crate::support::{BELLWETHER, launch, run, stop};

/// Each round fills a segment, which takes a file descriptor. This number is also the broker's limit of open files.
const ROUNDS: usize = 40;

#[test]
fn kafkas_tool_reads_markers_indexes_snapshots_and_the_transaction_log() {
    let dir = tempfile::tempdir().unwrap();
    let mut limited = Command::new("sh");
    limited.args(["-c", "ulimit -n \"$0\" && exec \"$@\"", &ROUNDS.to_string(), BELLWETHER, "broker"]);
    limited.args(["--listen", "127.0.0.1:0", "--data-dir"]).arg(dir.path());
    limited.args(["-c", "log.segment.bytes=320", "-c", "transaction.state.log.num.partitions=1"]);
    let broker = launch(&mut limited);
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/clients/commit_and_abort.py");
    let args = ["--bootstrap", broker.bootstrap(), "--topic", "t", "--rounds", &ROUNDS.to_string()];
    run(Command::new(python()).arg(script).args(args));
    stop(broker);

    let (dump, topic) = (Dump::find(), [dir.path().join("t-0")]);
    let Some(printed) = dump.print(&topic, &["log", "txnindex", "snapshot"], &["--deep-iteration"]) else { return };
    assert!((2..ROUNDS).contains(&printed.matches(".txnindex").count()), "the descriptors did not run out midway");
    for each_round in
        ["endTxnMarker: COMMIT coordinatorEpoch: 0", "endTxnMarker: ABORT coordinatorEpoch: 0", "lastStableOffset"]
    {
        assert_eq!(printed.matches(each_round).count(), ROUNDS, "{each_round}");
    }
    for first in (0..ROUNDS).map(|round| 4 * round + 2) {
        let entry = format!("firstOffset: {first} lastOffset: {} lastStableOffset: {}\n", first + 1, first + 2);
        assert!(printed.contains(&entry), "no entry with {entry}");
    }
    let open = format!("coordinatorEpoch: 0 currentTxnFirstOffset: OptionalLong[{}]", 4 * ROUNDS);
    assert!(printed.contains(&open), "no snapshot with {open}");

    let state = [dir.path().join("__transaction_state-0")];
    let printed = dump.print(&state, &["log"], &["--transaction-log-decoder"]).expect("the tool has run before");
    assert!(
        printed.contains(r#""transactionalId":"tx""#) && printed.contains(r#"{"topic":"t","partitionIds":[0]}"#),
        "{printed}"
    );
    // Empty, Ongoing, PrepareCommit, PrepareAbort, CompleteCommit, CompleteAbort.
    let records = [0, 1, 2, 3, 4, 5].map(|status| printed.matches(&format!("\"transactionStatus\":{status},")).count());
    assert_eq!(records, [1, 2 * ROUNDS + 1, ROUNDS, ROUNDS, ROUNDS, ROUNDS]);
}
