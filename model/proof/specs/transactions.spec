# The transactions of one transactional id, with transaction version 2 (KIP-890): they are atomic, consumers read only
# what is committed, a retry is not stored again, and a fenced producer changes nothing.
#
# The application knows which records form a transaction. Brokers do not: they see only producer epochs. The proof
# therefore has three steps. No two transactions get the same epoch. The coordinator decides once for each epoch. And a
# partition accepts records of an epoch only while it has yet to get that epoch's marker, so no other marker ends them.
#
# A record here stands for a whole batch. While its transaction is open in the partition, sequence numbers keep a retry
# out of the log. The marker resets them, and from then on the epoch keeps the retry out. An offset that is committed in
# a transaction is a record in a partition of `__consumer_offsets`, and has no sequence number.
#
# The coordinator's state is that of its committed log. A change is a step at the moment at which it is committed, by the
# coordinator that appended it or by a successor. A successor may also load a decision that is never committed, or one
# that an earlier failover has lost. Deposed coordinators go on sending markers and responses from memory.
#
# The specification allows more than a real cluster does. The coordinator may abort at any time, and epochs may have
# gaps. A process may ask for a new epoch at any time, and may send records in parallel. Leaders keep no verification
# guards, and ignore the coordinator's epoch. Logs have no order, so a fetch may return any record whose transaction has
# ended in its partition, and not only those below the last stable offset.

sort Process
sort Partition
# A transaction as the application means it.
sort Transaction
sort Record
ordered Epoch
ordered Sequence

variables c: Process
variables p: Partition
variables t: Transaction
variables r: Record
variables e: Epoch
variables commit, listed, counts, deposed: bool

fixed transaction(Record): Transaction
fixed partition(Record): Partition
fixed holds_offsets(Partition)
define is_numbered(r) = not holds_offsets(partition(r))
# The first sequence number of a batch, and the one after its last.
client fixed first(Record): Sequence
client fixed next(Record): Sequence

# What the coordinator has in its committed log. `outcome` is the decision for the previous epoch, until the next
# transaction begins. `prepared` stands for PrepareCommit and PrepareAbort.
state epoch: Epoch
state previous: Epoch
state outcome(bool)
state prepared
state included(Partition)
# In its memory: the partitions that have not confirmed their marker.
state unmarked(Partition)
define is_ongoing(e) = e = epoch and not prepared and exists p: included(p)
define is_last_decision(e, commit, e2) = e = previous and outcome(commit) and e2 = epoch

# A replica has this decision above the high watermark: the epoch, the outcome and the next epoch.
message uncommitted(Epoch, bool, Epoch)
# The coordinator has found such a decision when it took over.
state loaded(bool, Epoch)

# What any of the deposed coordinators remembers: its last decision, the partitions of its ongoing transaction, and the
# epochs in which it has no ongoing transaction.
state deposed_decision(Epoch, bool, Epoch)
state deposed_included(Partition, Epoch)
state deposed_idle(Epoch)

# The epoch of a partition's last record or marker, and whether a transaction is open there.
state known(Partition): Epoch
state ongoing(Partition)
# The sequence number that it expects next in that epoch, and the last batches that it remembers.
state expected(Partition): Sequence
state remembered(Record)
# A record is in its partition's log; no marker follows it; the first marker after it is an ABORT.
state stored(Record)
state open(Record)
state aborted(Record)
define committed(r) = stored(r) and not open(r) and not aborted(r)

# A process has received this epoch, and has not begun a transaction in it.
client state ready(Process, Epoch)
client state running(Process, Transaction)
# 0 until the transaction begins.
client state epoch_of(Transaction): Epoch

message init_response(Process, Epoch)
# Produce or TxnOffsetCommit. No broker's decision depends on the sender of a request.
client message produce(Process, Record, Epoch)
message produce_response(Record)
# The coordinator's response to a leader's AddPartitionsToTxn.
message added(Partition, Epoch)
client message end_txn(Process, Epoch, bool)
# The epoch and the outcome of the request, and the next epoch.
message end_response(Epoch, bool, Epoch)
message marker(Partition, Epoch, bool)
message marker_response(Partition, Epoch)
# A fetch that is in progress has found this record below the last stable offset.
message fetching(Record)

# The coordinator's decisions, and the epoch that each has led to.
ghost decided(Epoch, bool)
ghost led_to(Epoch, Epoch)
# The epoch is meant for this process; a process has received it.
ghost owns(Process, Epoch)
ghost received(Epoch)

# ---- What clients send and are told ----

client state sent(Record)
state acknowledged(Record)
# The producer has asked to commit.
client state committing(Transaction)
# The producer was told this outcome.
ghost told(Transaction, bool)
# An EndTxn for the transaction of this acknowledged record was finally refused.
ghost refused(Record)
# The record has a second offset, so consumers would get it twice.
ghost stored_twice(Record)
# A consumer with read_committed has returned the record, or OffsetFetch has counted it.
ghost returned(Record)
# One of them has passed over the record as aborted.
ghost skipped(Record)
# The sender of the latest InitProducerId that has succeeded, and the epoch in the response.
ghost latest(Process)
ghost latest_epoch: Epoch
define is_fenced(c, e) = not latest(c) or e < latest_epoch
# A request of this process has added a partition, appended a record or ended a transaction; whether it was fenced then.
ghost took_effect(Process, bool)

# ---- Producers ----

# A process receives the response to its InitProducerId.
action receive_epoch(c, e) {
    assume "A producer takes its epochs only from the responses to its own InitProducerId and EndTxn, each once." {
        require init_response(c, e)
        remove init_response(c, e)
        ready(c, e) := true
    }
    received(e) := true
}

# A process begins a transaction.
action begin(c, t, e) {
    assume "A producer begins at most one transaction after each such response, and sends all requests of the"
        "transaction with the epoch from that response." {
        require ready(c, e) and epoch_of(t) = 0
        ready(c, e) := false
        running(c, t) := true
        epoch_of(t) := e
    }
}

define has_same_header(r, r2) =
    is_numbered(r) and partition(r) = partition(r2) and transaction(r) = transaction(r2) and first(r) = first(r2)

# A process sends a record or an offset, for the first time or again.
action send_record(c, r) {
    assume "A retry has the same records, epoch and sequence numbers. Other batches of the transaction for that partition"
        "begin with other sequence numbers, which do not wrap around. What is sent again in another transaction is a"
        "new batch." {
        require first(r) < next(r)
        require forall r2: sent(r2) and has_same_header(r, r2) -> r2 = r
    }
    assume "A producer sends no more records or offsets in a transaction once it has asked to commit it." {
        require running(c, transaction(r)) and not committing(transaction(r))
        sent(r) := true
        send produce(c, r, epoch_of(transaction(r)))
    }
}

# A process asks to commit or to abort.
action send_end(c, t, commit) {
    assume "A producer asks to commit only when all records and offsets of the transaction are acknowledged." {
        require running(c, t)
        require commit -> forall r: sent(r) and transaction(r) = t -> acknowledged(r)
        committing(t) := committing(t) or commit
        send end_txn(c, epoch_of(t), commit)
    }
}

# A process is told the outcome of its transaction, and its next epoch.
action receive_outcome(c, t, commit, e) {
    assume "A producer takes its epochs only from the responses to its own InitProducerId and EndTxn, each once." {
        require running(c, t) and end_response(epoch_of(t), commit, e)
        running(c, t) := false
        ready(c, e) := true
    }
    received(e) := true
    told(t, commit) := true
}

# A process crashes, or gives up after an error.
action stop(c) {
    assume "A producer that restarts does not resume its transaction." {
        ready(c, e) := false
        running(c, t) := false
    }
}

# ---- The coordinator ----

procedure raise(e) {
    require e >= epoch
    previous := epoch
    epoch := e
}

procedure decide(commit, e) {
    require not prepared
    decided(epoch, commit) := true
    led_to(epoch, e) := true
    owns(c, e) := owns(c, epoch)
    do raise(e)
    outcome(commit2) := commit2 = commit
    prepared := true
    unmarked(p) := included(p)
}

# InitProducerId succeeds. The request may come from any process, at any time.
action init(c, e) {
    rule txn.init-waits: not prepared
    rule txn.init-aborts: prepared or forall p: not included(p)
    rule txn.init-epoch: e != epoch
    do raise(e)
    outcome(commit) := false
    send init_response(c, e)
    owns(c, e) := true
    latest(c2) := c2 = c
    latest_epoch := e
}

# InitProducerId aborts the open transaction.
action fence(e) {
    rule txn.fence-epoch: e != epoch
    do decide(false, e)
}

# The transaction times out.
action time_out(e) {
    rule txn.timeout-epoch: e != epoch
    do decide(false, e)
}

# The coordinator adds a record's partition to the transaction, at the request of the partition's leader.
action add(c, r, e) {
    require produce(c, r, e)
    rule txn.add-epoch: e = epoch
    rule txn.add-waits: not prepared
    included(partition(r)) := true
    outcome(commit) := false
    send added(partition(r), e)
    took_effect(c, is_fenced(c, e)) := true
}

# A coordinator finds the partition in its ongoing transaction, and tells the leader so without storing anything.
action verify(c, r, e, deposed) {
    require produce(c, r, e)
    require if deposed then deposed_included(partition(r), e) else is_ongoing(e) and included(partition(r))
    rule txn.verify-current: not deposed
    send added(partition(r), e)
}

# The coordinator accepts an EndTxn, and stores its decision with the next epoch.
action end(c, e, commit, e2) {
    require end_txn(c, e, commit)
    rule txn.end-epoch: e = epoch
    rule txn.new-epoch: e2 != epoch
    do decide(commit, e2)
    took_effect(c, is_fenced(c, e)) := true
}

# The coordinator reports success for an EndTxn, or for a retry of it.
action respond_to_end(e, commit) {
    rule txn.end-epoch: e = previous
    rule txn.one-outcome: outcome(commit)
    send end_response(e, commit, epoch)
}

# A coordinator without an ongoing transaction in this epoch refuses an EndTxn, as fenced or as invalid.
action refuse_end(e, deposed) {
    require if deposed then deposed_idle(e) else not is_ongoing(e)
    rule txn.reply-current: not deposed
    refused(r) := refused(r) or acknowledged(r) and epoch_of(transaction(r)) = e
}

# The coordinator sends a marker, for the first time or again.
action send_marker(p, e, commit) {
    require is_last_decision(previous, commit, e) or loaded(commit, e)
    rule txn.load-committed: is_last_decision(previous, commit, e)
    send marker(p, e, commit)
}

# The coordinator learns that a partition has its marker.
action count_marker(p) {
    require marker_response(p, epoch)
    unmarked(p) := false
}

# The coordinator stores that the transaction is complete.
action complete {
    rule txn.complete-once: prepared
    rule txn.complete-marked: forall p: not unmarked(p)
    prepared := false
    included(p) := false
}

# The coordinator appends a decision. It may be lost, even after a successor has loaded it.
action append_decision(c, commit, e) {
    require not prepared and e > epoch and (commit -> end_txn(c, epoch, true))
    send uncommitted(epoch, commit, e)
}

# Another broker becomes the coordinator, and loads the log. The old coordinator keeps its memory.
action fail_over {
    deposed_decision(e, commit, e2) := deposed_decision(e, commit, e2) or is_last_decision(e, commit, e2)
    deposed_included(p, e) := deposed_included(p, e) or is_ongoing(e) and included(p)
    deposed_idle(e) := deposed_idle(e) or not is_ongoing(e)
    loaded(commit, e) := uncommitted(epoch, commit, e)
    if prepared and not rule txn.decision-committed {
        epoch := previous
        outcome(commit) := false
        prepared := false
    }
    if not rule txn.load-first {
        epoch := 0
        outcome(commit) := false
        prepared := false
        included(p) := false
    }
    unmarked(p) := prepared and included(p) and rule txn.resume-markers
}

# A deposed coordinator repeats its last decision, to a partition and to the producer. Neither needs a confirmation.
action repeat_decision(p, e, commit, e2) {
    require deposed_decision(e, commit, e2)
    send marker(p, e2, commit)
    send end_response(e, commit, e2)
}

# ---- Partitions ----

# Sequence numbers start again in each epoch.
procedure adopt_epoch(p, e) {
    if e != known(p) {
        expected(p) := 0
        remembered(r) := remembered(r) and partition(r) != p
    }
    known(p) := e
}

# A leader compares only the headers of batches.
define is_duplicate(r, e) = is_numbered(r) and e = known(partition(r))
    and exists r2: remembered(r2) and partition(r2) = partition(r) and first(r2) = first(r) and next(r2) = next(r)

# A leader appends a record. The request may be a retry, or a late copy.
action append(c, r, e) {
    let p = partition(r)
    require produce(c, r, e)
    rule txn.record-epoch: e >= known(p)
    rule txn.verify-first: added(p, e) or ongoing(p)
    rule txn.open-same-epoch: ongoing(p) -> added(p, e) or e <= known(p)
    rule idempotence.window: not is_duplicate(r, e)
    rule idempotence.sequence: is_numbered(r) and e = known(p) and not is_duplicate(r, e) -> first(r) = expected(p)
    stored_twice(r) := stored(r)
    stored(r) := true
    open(r) := true
    do adopt_epoch(p, e)
    expected(p) := next(r)
    remembered(r) := true
    send produce_response(r)
    ongoing(p) := true
    took_effect(c, is_fenced(c, e)) := true
}

# A leader takes a batch for one that it has, and reports success without appending it.
action find_duplicate(c, r, e) {
    require produce(c, r, e) and is_duplicate(r, e)
    send produce_response(r)
}

# A batch leaves the window that its leader remembers. This may happen at any time, so a window of any size is covered.
action evict(r) {
    remembered(r) := false
}

# The producer is told that a record is in the log.
action acknowledge(r) {
    require produce_response(r)
    acknowledged(r) := true
}

# A leader appends a marker, which ends whatever is open in its partition.
action write_marker(p, e, commit) {
    require marker(p, e, commit)
    rule txn.marker-epoch: e >= known(p)
    rule txn.marker-newer: ongoing(p) -> e != known(p)
    aborted(r) := aborted(r) or open(r) and partition(r) = p and not commit
    open(r) := open(r) and partition(r) != p
    ongoing(p) := false
    do adopt_epoch(p, if rule txn.marker-raises then e else known(p))
    send marker_response(p, e)
}

# A partition forgets the producer.
action forget(p) {
    require not ongoing(p)
    assume "A partition forgets a producer only when no response to an AddPartitionsToTxn for it can still take effect." {
        rule txn.expire-silent: forall e: not added(p, e)
    }
    do adopt_epoch(p, 0)
}

# ---- Consumers ----

# A fetch with read_committed determines the last stable offset, and this record is below it.
action look(r) {
    require stored(r)
    rule txn.read-stable: not open(r)
    send fetching(r)
}

# The response has this record, and may list its transaction as aborted.
action read(r, listed) {
    require stored(r)
    rule txn.read-one-bound: fetching(r)
    rule txn.read-aborted-list: listed = aborted(r)
    assume "A consumer with read_committed skips exactly the records whose transactions the response lists as aborted." {
        returned(r) := returned(r) or not listed
        skipped(r) := skipped(r) or listed
    }
}

# OffsetFetch considers a stored offset. Its response has the latest offset that counts. A deposed group coordinator
# may have missed the offset or its marker.
action fetch_offset(r, counts, deposed) {
    require stored(r)
    rule txn.offsets-committed: counts = committed(r) or deposed and not counts
    rule offsets.fetch-current: not deposed
    returned(r) := returned(r) or counts
    skipped(r) := skipped(r) or not counts and not open(r)
}

# ---- The proof ----

lemma decisions {
    # A decision ends its epoch, so an epoch has one outcome.
    invariant decided_once: forall e, commit: decided(e, commit) -> e < epoch and not decided(e, not commit)
    # Each decision leads to an epoch of its own.
    invariant next_epoch: forall e, e2: led_to(e, e2) -> e < e2 and e2 <= epoch and forall e3: led_to(e3, e2) -> e3 = e
    # The coordinator stores the last decision at least until the transaction is complete.
    invariant decision_stored: (prepared -> outcome(true) or outcome(false))
        and forall commit: outcome(commit) -> decided(previous, commit) and led_to(previous, epoch)
    # The response to an EndTxn reports a decision.
    invariant response_decided: forall end_response(e, commit, e2): decided(e, commit) and led_to(e, e2)
    # A deposed coordinator remembers a decision that was committed.
    invariant deposed_decided: forall e, commit, e2: deposed_decision(e, commit, e2)
        -> decided(e, commit) and led_to(e, e2) and (prepared and e2 > previous -> outcome(commit))
    # While markers are due, a marker with an epoch above the transaction's has the transaction's outcome.
    invariant marker_decided: forall marker(p, e, commit): e <= epoch and (prepared and e > previous -> outcome(commit))
}

lemma owners {
    # An epoch is meant for one process, and so is the epoch that its decision leads to.
    invariant one_owner: forall c, e: owns(c, e) -> 0 < e and e <= epoch
        and (forall c2: owns(c2, e) -> c2 = c) and forall e2: led_to(e, e2) -> owns(c, e2)
    # The coordinator's transaction is not older than the latest InitProducerId, whose sender owns all epochs since.
    invariant latest_owns: latest_epoch <= epoch and (prepared -> latest_epoch <= previous)
        and forall c, e: owns(c, e) and e >= latest_epoch -> latest(c)
    # A process gets and uses only its own epochs.
    invariant own_epochs: (forall init_response(c, e): owns(c, e)) and (forall c, e: ready(c, e) -> owns(c, e))
        and (forall c, t: running(c, t) -> owns(c, epoch_of(t))) and forall end_txn(c, e, commit): owns(c, e)
    # A record is sent with the epoch of its transaction.
    invariant record_epoch: forall produce(c, r, e): owns(c, e) and sent(r) and e = epoch_of(transaction(r))
}

# No more transactions can begin in this epoch.
define is_used(e) = received(e) and forall c: not ready(c, e)

lemma epochs {
    # A process receives only epochs that the coordinator has reached.
    invariant reached: (forall e: received(e) -> e <= epoch) and forall c, e: ready(c, e) -> received(e)
    # The epoch from InitProducerId is in no other response.
    invariant init_unused: forall init_response(c, e): not received(e) and forall e2: not led_to(e2, e)
    # A process that has received the epoch from a decision has left the decided epoch, so it cannot receive it again.
    invariant moved_on: forall e, e2: led_to(e, e2) and received(e2)
        -> is_used(e) and forall c, t: running(c, t) -> epoch_of(t) != e
    # So each transaction has an epoch of its own.
    invariant one_transaction: forall t: epoch_of(t) != 0
        -> is_used(epoch_of(t)) and forall t2: epoch_of(t2) = epoch_of(t) -> t2 = t
}

lemma batches {
    # A batch is not empty, and its header identifies it.
    invariant headers: forall r: sent(r) -> first(r) < next(r) and forall r2: sent(r2) and has_same_header(r, r2) -> r2 = r
    # Only what was sent in a transaction is stored.
    invariant stored_sent: forall r: stored(r) -> sent(r) and epoch_of(transaction(r)) != 0
    # A leader remembers only batches that it has, of the epoch that it knows.
    invariant window: forall r: remembered(r) -> stored(r) and epoch_of(transaction(r)) = known(partition(r))
    # So it never mistakes a new batch for a duplicate.
    invariant response_stored: forall produce_response(r): stored(r)
}

define wants_commit(e) = is_used(e) and forall t: epoch_of(t) = e -> committing(t)

lemma commits {
    # Only the producer's request commits a transaction.
    invariant commit_asked: (forall end_txn(c, e, commit): commit -> wants_commit(e))
        and forall e: decided(e, true) -> wants_commit(e)
    # By then, all records of the transaction are stored.
    invariant all_stored: forall r: (sent(r) and committing(transaction(r)) -> acknowledged(r))
        and (acknowledged(r) -> stored(r))
}

# The partition would append a record of this epoch.
define accepts(p, e) = added(p, e) and e >= known(p) or ongoing(p) and e = known(p)
# The coordinator cannot complete this epoch's transaction before the partition confirms a marker.
define needs_marker(p, e) = included(p) and if prepared then e = previous and unmarked(p) else e = epoch

lemma partitions {
    # A partition accepts records only for the coordinator's transaction, and only until it has the marker.
    invariant accepts_current: forall p, e: accepts(p, e) -> needs_marker(p, e)
    # A partition that has confirmed a marker accepts no earlier epoch.
    invariant marker_closes: forall marker_response(p, e): e <= epoch and forall e2: accepts(p, e2) -> e2 >= e
    # The open records of a partition all have the partition's epoch.
    invariant open_epoch: forall r: open(r)
        -> stored(r) and ongoing(partition(r)) and epoch_of(transaction(r)) = known(partition(r))
    # Their sequence numbers are below the one that the partition expects.
    invariant open_sequence: forall r: open(r) and is_numbered(r) -> next(r) <= expected(partition(r))
    # The other records have the outcome of their epoch, and no copy of them is appended.
    invariant as_decided: forall r: (aborted(r) -> stored(r) and not open(r)) and (stored(r) and not open(r)
        -> decided(epoch_of(transaction(r)), not aborted(r)) and not accepts(partition(r), epoch_of(transaction(r))))
}

lemma clients {
    # A producer is told the decision for its transaction.
    invariant told_decided: forall t, commit: told(t, commit) -> epoch_of(t) != 0 and decided(epoch_of(t), commit)
    # What a fetch has found stays true.
    invariant reads_final: (forall fetching(r): stored(r) and not open(r))
        and forall r: (returned(r) -> committed(r)) and (skipped(r) -> aborted(r))
}

# No consumer has skipped the record. It is committed, or is in the log and waits only for a COMMIT marker that is due.
define becomes_visible(r) = not skipped(r)
    and (committed(r) or open(r) and prepared and outcome(true) and unmarked(partition(r)))

# With transaction version 2, all records and offsets of a transaction become visible or none does, and the outcome that
# its producer is told agrees. Consumers with read_committed and OffsetFetch return nothing that is aborted or open. Once
# InitProducerId has succeeded, no request with an earlier epoch writes a record or an offset, or ends a transaction.
# A batch is stored at most once, even if a retry arrives after its marker or in a later epoch. All this holds although
# deposed coordinators go on responding.
theorem transactions {
    assumes theorem durability
    assumes theorem consistency
    assumes "All producers and brokers use transaction version 2 (KIP-890)."
    assumes "The coordinator makes one change at a time. Each change, record and marker takes effect in one step, when"
        "it is committed in its log, and a new leader restores the producer's state from that log."
    assumes "A coordinator that has a successor can commit no new record, and cannot confirm that it has none. How a"
        "coordinator confirms that is not part of the proof."
    assumes "A leader derives the last stable offset and the list of aborted transactions correctly from its log."
    assumes "The transactional id keeps its producer id: it does not expire, and its epochs do not run out."
    assumes "Each InitProducerId that succeeds raises the epoch. That leaves out a bump that names the previous epoch"
        "and gets the current one (KIP-360): a retry, or a bump after the coordinator has aborted."
    assumes "No administrator aborts a transaction in a partition, and no record or marker is deleted or compacted."
    assumes "An offset has no sequence number, so a retry may store it again within its transaction, even after a later"
        "offset."
    assumes "The model has no sequence numbers, and sends one batch to each partition in a transaction. So the steps for"
        "further batches, and the window of remembered batches, are proved but not tied to a model."
    proves txn.all-or-nothing
    proves txn.outcome-kept
    proves txn.open-is-known
    proves txn.zombie-fenced
    proves txn.no-dirty-read

    # If one record of a transaction is returned, or could be, every record that was sent in it becomes visible.
    corollary all_or_nothing: forall r, r2: (returned(r) or committed(r)) and sent(r2) and transaction(r2) = transaction(r)
        -> becomes_visible(r2)
    # The same is true if the producer is told that the transaction is committed.
    corollary commit_kept: forall r: sent(r) and told(transaction(r), true) -> becomes_visible(r)
    # If it is told that the transaction is aborted, none of the records is returned, before or afterwards.
    corollary abort_kept: forall r: told(transaction(r), false) -> not returned(r) and not committed(r)
    # A record is returned only if a producer has sent it and has asked to commit it, and its COMMIT marker is written.
    corollary no_dirty_read: forall r: returned(r) -> sent(r) and committing(transaction(r)) and committed(r)
    # No transaction hangs: the coordinator knows of each open record.
    corollary none_hangs: forall r: open(r) -> needs_marker(partition(r), epoch_of(transaction(r)))
    # When InitProducerId succeeds, all earlier transactions have ended in all their partitions.
    corollary earlier_ended: forall r: open(r) -> epoch_of(transaction(r)) >= latest_epoch
    # Requests take effect only if they come from the process that was initialised last, with an epoch since then.
    invariant zombie_fenced: forall c: not took_effect(c, true)
    # No retry stores a batch again.
    invariant stored_once: forall r: is_numbered(r) -> not stored_twice(r)
    # What is acknowledged is stored, even if the leader took it for a duplicate.
    corollary acknowledged_stored: forall r: acknowledged(r) -> stored(r)
    # Once a record is acknowledged, an EndTxn for its transaction is refused only if the outcome is already decided.
    invariant true_refusals: forall r: refused(r)
        -> stored(r) and (decided(epoch_of(transaction(r)), true) or decided(epoch_of(transaction(r)), false))
}
