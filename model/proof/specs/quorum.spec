# The controller quorum (KRaft) with a fixed set of voters.
#
# The voters elect a leader for an epoch. Followers fetch the leader's log, and each fetch tells the leader what the
# follower has flushed. When a majority has flushed a record of the leader's own epoch, that record and all records
# before it are committed. The theorem at the end says that an epoch has one leader, and that a committed record stays.
#
# The proof has three ideas.
#
# 1. Any two majorities share a voter, and a voter votes once in an epoch. So an epoch has one leader and one log.
# 2. A follower appends only where its log matches the leader's. So a record determines all the records before it, and
#    a follower that truncates by epoch keeps every record that the leader has too.
# 3. Take a record that a majority reports in the record's own epoch. Each later leader has the vote of one member of
#    that majority, and a log that is at least as recent as that member's. So each later leader has the record, and
#    never makes a member truncate it.
#
# Offsets count from 1, so the offset of a log's last record is the log's end offset. A log is a set of records. Its
# offsets may have gaps, because the proof needs only their order. A message names the end of a log by its last record,
# which stands for the epoch and the offset that Kafka sends. Any message may be lost, delayed or duplicated.

sort Node
sort Record
ordered Epoch
ordered Offset

variables n, c, v, l, f: Node           # any node, a candidate, a voter, a leader, a follower
variables r: Record
variables e: Epoch
variables o, h: Offset                  # any offset, a high watermark
variables q: set Node
variables s: set Record
variables pre_vote, durable: bool

# Observers are nodes that make no difference to a majority.
fixed majority(set Node)
axiom overlap: forall q, q2: majority(q) and majority(q2) -> exists n: n in q and n in q2

# Different records may have the same epoch and offset. The proof shows that at most one of them is ever written.
fixed epoch(Record): Epoch
fixed offset(Record): Offset

# Stands for the last record of an empty log. No log has it.
fixed origin: Record
axiom origin_is_first: epoch(origin) = 0 and offset(origin) = 0

# The election state. The epoch and the vote are on disk.
state current(Node): Epoch
state voted(Node, Node)                 # the voter has voted for the candidate in its current epoch
state candidate(Node)
state granted(Node, Node)               # the candidate has counted the voter's vote
state leads(Node)

# The log. It includes the records that a snapshot has replaced.
state has(Node, Record)
state flushed(Node): Offset
state high_watermark(Node): Offset
state snapshot_end(Node): Offset
state matched(Node, Node): Offset       # the fetch offset that the leader has recorded for a follower

message vote_request(Node, Epoch, Record)                   # the candidate, its epoch and its last record
message vote(Node, Node, Epoch, bool)                       # the voter, the candidate, the epoch; is it a pre-vote?
message fetch(Node, Epoch, Record)                          # the follower, its epoch and its last record

# A response to a fetch starts with the follower, the leader's epoch, and the record that the fetch named.
message records(Node, Epoch, Record, set Record, Offset)    # the next records, and the high watermark
message diverging(Node, Epoch, Record, Record)              # the point of divergence
message snapshot(Node, Epoch, Record, set Record)           # the records that the snapshot replaces

# History, which no node can read.
ghost ballot(Node, Epoch, Node)         # the voter has voted for the candidate in the epoch
ghost led(Epoch)                        # the epoch has had a leader
ghost first_win(Epoch)                  # when the epoch was last won, it had not had a leader
ghost wrote(Epoch, Record)              # the log of the epoch's leader has had the record
ghost reported(Node, Record)            # the node has vouched for the record while it was in the record's epoch
ghost counted(Record, set Node)         # a leader has raised its high watermark to the record, counting these nodes
ghost committed(Record)                 # the record has been at or below a leader's high watermark
ghost committed_in(Record): Epoch       # the earliest epoch of a leader that has committed the record

define min(o, o2) = if o <= o2 then o else o2
define max(o, o2) = if o <= o2 then o2 else o

define on_disk(n, r) = has(n, r) and offset(r) <= flushed(n)

# The node's log ends with r.
define ends_with(n, r) = (r = origin or has(n, r)) and forall r9: has(n, r9) -> offset(r9) <= offset(r)

# Among the node's records of epoch e or earlier, r is the last. OffsetForLeaderEpoch looks up the same thing.
define epoch_ends_with(n, e, r) =
    (r = origin or has(n, r)) and epoch(r) <= e and forall r9: has(n, r9) and epoch(r9) <= e -> offset(r9) <= offset(r)

# A log that ends with r is at least as recent as a log that ends with r2.
define as_recent(r, r2) = epoch(r) > epoch(r2) or epoch(r) = epoch(r2) and offset(r) >= offset(r2)

# The leader's test of a fetch that names r, where r2 ends that epoch in the leader's log.
define is_prefix(r, r2) = epoch(r) = epoch(r2) and offset(r) <= offset(r2)

# ---- Elections ----

procedure forget_role(n) {
    candidate(n) := false
    leads(n) := false
    granted(n, v9) := false
    matched(n, f9) := 0
}

procedure enter_epoch(n, e) {
    require e > current(n)
    current(n) := e
    voted(n, c9) := false
    do forget_role(n)
}

# A node moves to a later epoch. It may do so at any time, so the messages that tell it of the epoch are left out.
action learn_epoch(n, e) {
    do enter_epoch(n, e)
}

# A leader resigns, or a candidate gives up.
action step_down(n) {
    do forget_role(n)
}

# A node becomes a candidate in a later epoch, and votes for itself. Safety does not depend on its pre-votes.
action stand(c, e) {
    do enter_epoch(c, e)
    candidate(c) := true
    voted(c, c) := true
    granted(c, c) := true
    ballot(c, e, c) := true
}

# A candidate asks for votes, and names its last record.
action request_vote(c, r) {
    require candidate(c) and ends_with(c, r)
    send vote_request(c, current(c), r)
}

# A voter grants a pre-vote, which binds it to nothing.
action grant_pre_vote(v, c) {
    send vote(v, c, current(v), true)
}

# A voter grants its vote, or repeats it. The candidate's log ends with r, and the voter's with r2.
action grant_vote(v, c, r, r2, durable) {
    require vote_request(c, current(v), r) and ends_with(v, r2)
    rule quorum.one-vote: forall c2: voted(v, c2) -> c2 = c
    rule quorum.vote-up-to-date: voted(v, c) or as_recent(r, r2)
    rule quorum.vote-durable: durable
    # A vote that is not on disk is one that the voter forgets in a crash.
    voted(v, c) := durable
    ballot(v, current(v), c) := true
    send vote(v, c, current(v), false)
}

# A candidate counts a vote.
action count_vote(c, v, e, pre_vote) {
    require candidate(c) and vote(v, c, e, pre_vote)
    rule quorum.vote-round: e = current(c) and not pre_vote
    granted(c, v) := true
}

# A candidate with the votes of a majority becomes the leader.
action lead(l, q) {
    require candidate(l) and forall v: v in q -> granted(l, v)
    rule quorum.majority-elects: majority(q)
    do forget_role(l)
    leads(l) := true
    first_win(current(l)) := not led(current(l))
    led(current(l)) := true
    wrote(current(l), r) := has(l, r)
}

# ---- The leader ----

# A leader appends a record of its epoch.
action append(l, r) {
    require leads(l) and epoch(r) = current(l)
    require offset(r) > 0 and forall r2: has(l, r2) -> offset(r2) < offset(r)
    has(l, r) := true
    wrote(current(l), r) := true
}

procedure receive_fetch(l, f, e, r) {
    require leads(l) and fetch(f, e, r)
    rule quorum.fetch-epoch: e = current(l)
}

procedure accept_fetch(l, f, e, r, r2) {
    do receive_fetch(l, f, e, r)
    require epoch_ends_with(l, epoch(r), r2)
    rule quorum.divergence: is_prefix(r, r2)
}

# A leader records the offset of a fetch that matches its log. A late fetch may lower the recorded offset.
action record_offset(l, f, e, r, r2) {
    do accept_fetch(l, f, e, r, r2)
    matched(l, f) := offset(r)
}

# A leader forgets a follower's offset.
action forget_offset(l, f) {
    matched(l, f) := 0
}

# A leader responds to a fetch that matches its log, with the next records up to any offset o.
action send_records(l, f, e, r, r2, o, s) {
    do accept_fetch(l, f, e, r, r2)
    require forall r3: r3 in s <-> has(l, r3) and offset(r) < offset(r3) and offset(r3) <= o
    rule quorum.flush-before-send: o <= flushed(l)
    send records(f, current(l), r, s, high_watermark(l))
}

# A leader responds to a fetch that does not match its log, with the end of that epoch in its own log.
action send_diverging(l, f, e, r, r2) {
    do receive_fetch(l, f, e, r)
    require epoch_ends_with(l, epoch(r), r2) and not is_prefix(r, r2)
    send diverging(f, current(l), r, r2)
}

# A leader responds with its snapshot, which ends with r2, to a follower that is not past that snapshot.
action send_snapshot(l, f, e, r, r2, s) {
    do receive_fetch(l, f, e, r)
    require has(l, r2) and offset(r2) = snapshot_end(l)
    require epoch(r) < epoch(r2) or offset(r) <= offset(r2)
    require forall r3: r3 in s <-> has(l, r3) and offset(r3) <= offset(r2)
    send snapshot(f, current(l), r, s)
}

# A leader raises its high watermark to a record that the nodes q have flushed.
action commit(l, r, q) {
    require leads(l) and has(l, r) and offset(r) > high_watermark(l)
    require forall f: f in q -> f = l or offset(r) <= matched(l, f)
    rule quorum.flush-before-send: offset(r) <= flushed(l)
    rule quorum.majority-commits: majority(q)
    rule quorum.own-epoch-first: epoch(r) = current(l)
    high_watermark(l) := offset(r)
    reported(l, r) := true
    counted(r, q) := true
    committed_in(r2) :=
        if has(l, r2) and offset(r2) <= offset(r) and (not committed(r2) or current(l) < committed_in(r2))
        then current(l) else committed_in(r2)
    committed(r2) := committed(r2) or has(l, r2) and offset(r2) <= offset(r)
}

# ---- Followers ----

# A follower fetches, and names its last record.
action send_fetch(f, r) {
    require not leads(f) and not candidate(f) and ends_with(f, r)
    rule quorum.flush-before-fetch: offset(r) <= flushed(f)
    reported(f, r2) := reported(f, r2) or has(f, r2) and epoch(r2) = current(f)
    send fetch(f, current(f), r)
}

# Kafka's follower accepts only the response to its latest fetch. This follower accepts more: the response to any fetch
# that named the record with which its log ends now.
procedure accept_response(f, e, r) {
    require not leads(f) and not candidate(f) and ends_with(f, r)
    rule quorum.response-epoch: e = current(f)
}

procedure cut_log(n, o) {
    has(n, r9) := has(n, r9) and offset(r9) <= o
}

# A follower appends the records of a response. It raises its high watermark to a record r2 that the leader's covers.
action receive_records(f, e, r, s, h, r2) {
    require records(f, e, r, s, h)
    do accept_response(f, e, r)
    has(f, r3) := has(f, r3) or r3 in s
    require (r2 = origin or has(f, r2)) and offset(r2) <= h
    high_watermark(f) := max(high_watermark(f), offset(r2))
}

# A follower truncates by epoch. The point of divergence is r2, and r3 ends that epoch in the follower's own log.
# Nothing here protects the records below the high watermark: the proof shows that they are never cut.
action truncate(f, e, r, r2, r3, o) {
    require diverging(f, e, r, r2)
    do accept_response(f, e, r)
    require epoch_ends_with(f, epoch(r2), r3)
    require o = (if epoch(r3) = epoch(r2) then min(offset(r3), offset(r2)) else offset(r3))
    do cut_log(f, o)
    flushed(f) := min(flushed(f), o)
}

# A follower replaces its whole log with the leader's snapshot, which ends with r2.
action install_snapshot(f, e, r, s, r2) {
    require snapshot(f, e, r, s)
    do accept_response(f, e, r)
    has(f, r3) := r3 in s
    require ends_with(f, r2)
    flushed(f) := offset(r2)
    snapshot_end(f) := offset(r2)
    high_watermark(f) := max(high_watermark(f), offset(r2))
}

# ---- Disks ----

# A node flushes its log.
action flush(n, r) {
    require ends_with(n, r)
    flushed(n) := offset(r)
}

# A node replaces its records up to r with a snapshot.
action take_snapshot(n, r) {
    require has(n, r) and offset(r) > snapshot_end(n)
    rule quorum.snapshot-committed: offset(r) <= high_watermark(n)
    snapshot_end(n) := offset(r)
    flushed(n) := max(flushed(n), offset(r))
}

# A node crashes, loses the unflushed records after r, and restarts. Its high watermark falls back to its snapshot.
action crash(n, r) {
    require (r = origin or has(n, r)) and offset(r) >= flushed(n)
    do cut_log(n, offset(r))
    flushed(n) := offset(r)
    high_watermark(n) := snapshot_end(n)
    # A leader remembers its vote for itself, and restarts as resigned.
    if leads(n) and not (rule quorum.vote-kept) {
        voted(n, c) := false
    }
    if not leads(n) or (rule quorum.never-lead-again) {
        do forget_role(n)
    }
}

# ---- The proof ----
#
# Each lemma relies on those above it. `uses won_once` adds that the step in question elects no second leader.

lemma votes {
    # A node votes only in an epoch that both it and the candidate have reached.
    invariant ballot_epoch: forall v, e, c: ballot(v, e, c) -> e <= current(v) and e <= current(c)

    # A node remembers exactly the vote that it gave in its current epoch.
    invariant vote_remembered: forall v, c: voted(v, c) <-> ballot(v, current(v), c)

    # A node votes for one candidate in an epoch.
    invariant one_ballot: forall v, e, c, c2: ballot(v, e, c) and ballot(v, e, c2) -> c = c2

    # A request for a vote is of an epoch that the candidate has reached.
    invariant request_epoch: forall vote_request(c, e, r): e <= current(c)

    # A vote in flight was given, unless it is a pre-vote.
    invariant vote_given: forall vote(v, c, e, pre_vote): pre_vote or ballot(v, e, c)

    # A candidate has counted only votes that it was given in its current epoch.
    invariant count_given: forall c, v: granted(c, v) -> ballot(v, current(c), c)

    # No node is both a leader and a candidate, and epoch 0 has neither.
    invariant roles: forall n: not (leads(n) and candidate(n)) and (leads(n) or candidate(n) -> current(n) > 0)

    # The history knows of every leader.
    invariant leader_known: forall l: leads(l) -> led(current(l))
}

lemma elections(e) {
    # If an epoch has had a leader, a majority has voted for a node that is no longer a candidate in that epoch.
    invariant winner: led(e) -> exists l, q:
        majority(q) and (forall v: v in q -> ballot(v, e, l)) and not (candidate(l) and current(l) = e)

    # No epoch is won twice.
    invariant won_once: led(e) -> first_win(e)
}

# The record was appended by the leader of its epoch.
define written(r) = wrote(epoch(r), r)

# r2 is in the log that ended with r when r was appended.
define leads_up_to(r2, r) = wrote(epoch(r), r2) and offset(r2) <= offset(r)

lemma logs {
    uses won_once

    # Two leaders are in different epochs.
    invariant one_leader: forall l, l2: leads(l) and leads(l2) and current(l) = current(l2) -> l = l2

    # A leader's log has only records that this leader or an earlier one appended.
    invariant leader_records: forall e, r:
        wrote(e, r) -> led(e) and written(r) and 0 < epoch(r) and epoch(r) <= e and 0 < offset(r)

    # A leader's log has one record at an offset, and its epochs never decrease.
    invariant leader_order: forall e, r: wrote(e, r) -> forall r2:
        wrote(e, r2) and offset(r2) <= offset(r) -> epoch(r2) <= epoch(r) and (offset(r2) = offset(r) -> r2 = r)

    # Up to each of its records, a leader's log equals the log of the leader that appended the record.
    invariant leader_prefix: forall e, r: wrote(e, r) -> forall r2:
        offset(r2) <= offset(r) -> (wrote(e, r2) <-> wrote(epoch(r), r2))

    # A leader has all records of its log for as long as it leads.
    invariant leader_log: forall l: leads(l) -> forall r: has(l, r) <-> wrote(current(l), r)

    # A node has only records that were appended in its epoch or before it.
    invariant node_records: forall n, r: has(n, r) -> written(r) and epoch(r) <= current(n)

    # Up to each of its records, a node's log equals the log of the leader that appended the record.
    invariant node_prefix: forall n, r: has(n, r) -> forall r2:
        offset(r2) <= offset(r) -> (has(n, r2) <-> wrote(epoch(r), r2))

    # A fetch names a record that was appended in the epoch of the fetch or before it.
    invariant fetch_record: forall fetch(f, e, r): (r = origin or written(r)) and epoch(r) <= e

    # A response with records continues the leader's log after the record of the fetch, and skips nothing.
    invariant records_continue: forall records(f, e, r, s, h):
        led(e) and (r = origin or wrote(e, r)) and forall r2: r2 in s ->
            wrote(e, r2) and offset(r) < offset(r2)
            and forall r3: wrote(e, r3) and offset(r) < offset(r3) and offset(r3) <= offset(r2) -> r3 in s

    # A snapshot in flight is a prefix of the leader's log.
    invariant snapshot_prefix: forall snapshot(f, e, r, s):
        led(e) and forall r2: r2 in s ->
            wrote(e, r2) and forall r3: wrote(e, r3) and offset(r3) <= offset(r2) -> r3 in s
}

lemma truncation {
    uses won_once

    # The point of divergence is at or after each record that the follower can share with the leader.
    invariant diverging_keeps_shared: forall diverging(f, e, r, r2):
        led(e) and epoch(r) < e and forall r3:
            wrote(e, r3) and epoch(r3) <= epoch(r) -> epoch(r3) <= epoch(r2) and offset(r3) <= offset(r2)

    # A snapshot has each record that the follower shares with the leader.
    invariant snapshot_keeps_shared: forall snapshot(f, e, r, s):
        (r = origin or written(r)) and forall r2: wrote(e, r2) and leads_up_to(r2, r) -> r2 in s
}

lemma reports {
    uses won_once

    # A node has reported only records of epochs that it has reached.
    invariant report_epoch: forall n, r: reported(n, r) -> written(r) and epoch(r) <= current(n)

    # A fetch reports the records of its own epoch up to the record that it names.
    invariant fetch_reports: forall fetch(f, e, r): forall r2: leads_up_to(r2, r) and epoch(r2) = e -> reported(f, r2)

    # A recorded fetch offset is within the leader's log.
    invariant matched_in_log: forall l, f:
        matched(l, f) = 0 or leads(l) and exists r: has(l, r) and matched(l, f) <= offset(r)

    # A follower has reported the records of the leader's epoch up to its recorded fetch offset.
    invariant matched_reported: forall l, r: leads(l) and has(l, r) and epoch(r) = current(l) ->
        forall f: offset(r) <= matched(l, f) -> reported(f, r)

    # A leader has counted only majorities whose members had all reported the record.
    invariant counted_reported: forall r, q: counted(r, q) -> majority(q) and forall n: n in q -> reported(n, r)

    # A candidate's log still ends with the record that its request names.
    invariant request_current: forall vote_request(c, e, r): candidate(c) and current(c) = e -> ends_with(c, r)
}

# The majority q has committed r, or still can: no member has left the epoch of r without reporting r. Once this is
# false, it stays false. It is true long before the commit, when a later leader may already have been elected.
define can_commit(q, r) = majority(q) and forall n9: n9 in q -> reported(n9, r) or current(n9) <= epoch(r)

lemma completeness(r, q) {
    uses won_once

    # While a record can be committed, the nodes that have reported it keep it on disk.
    invariant reporters_keep: can_commit(q, r) -> forall n: reported(n, r) -> on_disk(n, r)

    # While a record can be committed, a node that has reported it votes only for later candidates that have it.
    invariant candidates_have: can_commit(q, r) -> forall c: candidate(c) and current(c) > epoch(r) ->
        forall v: ballot(v, current(c), c) and reported(v, r) -> has(c, r)

    # While a record can be committed, all later leaders have it.
    invariant leaders_have: can_commit(q, r) -> forall e: led(e) and e > epoch(r) -> wrote(e, r)

    # So a record to which a leader has raised its high watermark is with that majority, and with all later leaders.
    invariant counted_stays: counted(r, q) ->
        (forall n: n in q -> on_disk(n, r)) and forall e: led(e) and e > epoch(r) -> wrote(e, r)
}

lemma commits(r) {
    uses won_once
    uses counted_stays

    # A committed record leads up to a record of the committing leader's epoch for which a majority was counted.
    invariant commit_point: committed(r) ->
        exists r2, q: counted(r2, q) and epoch(r2) = committed_in(r) and leads_up_to(r, r2)

    # A committed record is in the log of the leader that committed it, and in the log of each later leader.
    invariant committed_inherited: committed(r) ->
        led(committed_in(r)) and forall e: led(e) and e >= committed_in(r) -> wrote(e, r)
}

# The record was committed in epoch e or before it.
define committed_by(e, r) = committed(r) and committed_in(r) <= e

# The offset is 0, or the node has a record there.
define in_log(n, o) = o = 0 or exists r9: has(n, r9) and offset(r9) = o

lemma watermarks {
    uses won_once

    # The records up to a node's high watermark were committed in its epoch or before it.
    invariant watermark_committed: forall n, r:
        has(n, r) and offset(r) <= high_watermark(n) -> committed_by(current(n), r)

    # A node has the records at its high watermark and at the end of its snapshot.
    invariant watermark_in_log: forall n: in_log(n, high_watermark(n)) and in_log(n, snapshot_end(n))

    # A snapshot is on disk, and ends at or below the high watermark.
    invariant snapshot_below: forall n: snapshot_end(n) <= high_watermark(n) and snapshot_end(n) <= flushed(n)

    # The high watermark in a response covers only committed records.
    invariant response_committed: forall records(f, e, r, s, h): forall r2:
        (r2 in s or leads_up_to(r2, r)) and offset(r2) <= h -> committed_by(e, r2)

    # A snapshot in flight has only committed records.
    invariant snapshot_committed: forall snapshot(f, e, r, s): forall r2: r2 in s -> committed_by(e, r2)
}

# An epoch has one leader, and a committed record stays.
theorem quorum(r) {
    assumes "The set of voters is fixed."
    assumes "No node loses its disk. A crash loses only records that are not flushed."
    proves quorum.election-safety
    proves quorum.no-double-vote
    proves quorum.log-matching
    proves quorum.leader-completeness
    proves quorum.committed-stays
    proves quorum.committed-durable
    proves quorum.high-watermark-kept
    uses counted_stays

    # No epoch is won twice.
    corollary election_safety: forall e: led(e) -> first_win(e)

    # No two nodes lead in the same epoch.
    corollary one_leader_at_a_time: forall l, l2: leads(l) and leads(l2) and current(l) = current(l2) -> l = l2

    # No node votes for two candidates in one epoch.
    corollary no_double_vote: forall v, e, c: ballot(v, e, c) -> forall c2: ballot(v, e, c2) -> c = c2

    # Only one record is ever written with a given epoch and offset.
    corollary never_rewritten: written(r) ->
        forall r2: written(r2) and epoch(r2) = epoch(r) and offset(r2) = offset(r) -> r2 = r

    # Two logs that share a record are equal up to that record.
    corollary log_matching: forall n, n2: has(n, r) and has(n2, r) ->
        forall r2: has(n, r2) and offset(r2) <= offset(r) -> has(n2, r2)

    # A leader has every record that was committed in its epoch or before it.
    corollary leader_completeness: forall l: leads(l) and committed_by(current(l), r) -> has(l, r)

    # Only one record is ever committed at an offset.
    corollary one_history: committed(r) -> forall r2: committed(r2) and offset(r2) = offset(r) -> r2 = r

    # Up to its high watermark, a node has exactly the committed records.
    corollary committed_stays: forall n: offset(r) <= high_watermark(n) -> (has(n, r) <-> committed(r))

    # A node's log reaches its high watermark.
    corollary high_watermark_kept: forall n: in_log(n, high_watermark(n))

    # A committed record is on the disks of a majority, whose members have all reached the epoch of the commit.
    invariant committed_durable: committed(r) ->
        exists q: majority(q) and forall n: n in q -> on_disk(n, r) and committed_in(r) <= current(n)
}
