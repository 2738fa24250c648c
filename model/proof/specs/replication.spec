# The replication of one partition, with and without eligible leader replicas (ELR, KIP-966).
#
# The controller writes a new version of the partition for each change of its leader, ISR, ELR, replicas or
# min.insync.replicas. Brokers learn of these versions at their own pace, so several of them may lead at once, each in
# its own epoch. Every message may be lost or delayed, and every message but a refusal may be repeated. A crash may lose
# any part of the end of a log, and a lost disk all of it. A broker deletes its log when it applies a version in which it
# is not a replica.
#
# The specification allows more than the model. There is no fencing: the controller may remove a follower from the ISR,
# or depose a leader, at any time. Offsets may have gaps, and any follower may receive any response. The controller
# keeps no lists of the replicas that a reassignment adds and removes, so it may add or remove any.

sort Broker
sort Record
# A record's offset here is Kafka's plus one, so that it is also the end of the log up to that record.
ordered Offset
# Leader epochs. 0 stands for none.
ordered Epoch
# Partition epochs. The partition does not exist in version 0.
ordered Version
# Broker epochs: a broker has a new incarnation after each restart.
ordered Incarnation
# Values of min.insync.replicas.
ordered Size

variables b, f, l: Broker
variables r: Record
variables n, h: Offset
variables e: Epoch
variables v: Version
variables c: Incarnation
variables m: Size
variables s, replicas: set Broker
variables batch: set Record
variables proof, only_copy, at_once, has_leader, is_response: bool

# Where a record is written, and in which epoch. A retry at another offset is another record.
fixed offset(Record): Offset
fixed epoch(Record): Epoch
# Whether a set has at least so many members. There is no axiom about it, so any value is covered.
fixed at_least(set Broker, Size)
fixed elr_enabled

# ---- The controller

state now: Version
state leader_epoch(Version): Epoch
state leader(Version, Broker)
state isr(Version, Broker)
state isr_smaller_than(Version, Size)
state replica(Version, Broker)
# The effective min.insync.replicas. It is at most the number of replicas, so a reassignment may change it too.
state min_isr(Version): Size
state elr(Broker)
state last_known_leader(Broker)
state registered(Broker): Incarnation
# The version in which the broker has last registered.
state registered_in(Broker): Version

# ---- A broker

state incarnation(Broker): Incarnation
# Whether it can prove that its last shutdown was clean.
state clean(Broker)
# Whether it has applied metadata since it started, and the latest version that it knows.
state serving(Broker)
state view(Broker): Version
# The incarnations of the other brokers, and min.insync.replicas, according to its metadata.
state known(Broker, Broker): Incarnation
state known_min_isr(Broker): Size
state has(Broker, Record)
state end(Broker): Offset
# The latest epoch of its log: that of its last record, or a later one that it has begun as the leader.
state last_epoch(Broker): Epoch
state high_watermark(Broker): Offset

# ---- A leader

state epoch_start(Broker): Offset
# Each follower's last valid fetch in this epoch: whether there was one, its offset, and the incarnation that sent it.
state fetched(Broker, Broker)
state fetch_offset(Broker, Broker): Offset
state fetched_by(Broker, Broker): Incarnation
# Whether it has asked the controller to add a follower to the ISR and does not know the result, and which follower.
state expanding(Broker)
state joining(Broker, Broker)

# ---- Messages

# A follower and its incarnation, its leader epoch, its log end and the last epoch of its log.
message fetch(Broker, Incarnation, Epoch, Offset, Epoch)
# A valid fetch in the leader's purgatory, with the last three of those fields.
message parked(Epoch, Offset, Epoch)
# The response to such a fetch, with records and the high watermark.
message records(Epoch, Offset, Epoch, set Record, Offset)
# The leader epoch and the follower's last epoch; then the leader's last epoch up to that one, and where it ends.
message diverging(Epoch, Epoch, Epoch, Offset)
# AlterPartition: add this incarnation of a follower to the ISR of this version.
message expand(Version, Broker, Incarnation)
# The response to an AlterPartition: the version that the request named, and the version with the new ISR.
message accepted(Version, Version)
# INELIGIBLE_REPLICA.
message refused(Version)

# ---- History

state acknowledged(Record)
state consumed(Record)
# Whether a broker has lost records in a crash or with its disk, and has not registered since.
state lossy(Broker)
# Whether the last known leader has registered after such a loss.
state last_leader_lossy

# The log of each epoch's leader, which only grows.
ghost began(Epoch)
ghost wrote(Epoch, Record)
ghost length(Epoch): Offset
# Whether a leader's high watermark has passed the record, and the earliest epoch of such a leader.
ghost committed(Record)
ghost committed_in(Record): Epoch
ghost acknowledged_in(Record): Epoch
# The broker has lost no record since this incarnation began.
ghost whole_since(Broker): Incarnation
# The last ISR that was large enough, and min.insync.replicas at that time.
ghost last_full_isr: set Broker
ghost last_full_min_isr: Size
# The brokers that have since stopped being eligible: by an unclean restart, or because a reassignment has removed them.
ghost dropped(Broker)

define enough(s) = at_least(s, min_isr(now))
define below_min_isr(v) = isr_smaller_than(v, min_isr(v))
define epoch_of(b) = leader_epoch(view(b))
define leads(b) = serving(b) and leader(view(b), b)
define follows(b) = serving(b) and not leader(view(b), b)
define is_registered(b) = registered(b) = incarnation(b)
define below_high_watermark(b, r) = has(b, r) and offset(r) <= high_watermark(b)

# ==== The controller's steps

procedure next_version(v) {
    require now < v and forall v2: v2 <= now or v <= v2
    leader_epoch(v) := leader_epoch(now)
    leader(v, b) := leader(now, b)
    isr(v, b) := isr(now, b)
    isr_smaller_than(v, m) := isr_smaller_than(now, m)
    replica(v, b) := replica(now, b)
    min_isr(v) := min_isr(now)
    now := v
}

procedure next_epoch(e) {
    require leader_epoch(now) <= e
    rule election.new-epoch: leader_epoch(now) < e
    leader_epoch(now) := e
}

# The ISR becomes s, and the ELR becomes s2.
procedure set_isr(s, s2) {
    rule elr.from-isr: forall b: b in s2 -> isr(now, b) or elr(b)
    rule elr.assigned: forall b: b in s2 -> replica(now, b)
    rule elr.below-min-isr: forall b: b in s2 -> not enough(s)
    # While the ISR is too small, only a replica that returns from a crash stops being eligible.
    require elr_enabled and not enough(s) -> forall b: replica(now, b)
        and (isr(now, b) or elr(b)) and b not in s and b not in s2 -> not is_registered(b) and not clean(b)
    dropped(b) := not enough(s) and (dropped(b) or not is_registered(b) and not clean(b) and b not in s and b not in s2)
    last_full_isr := if enough(s) then s else last_full_isr
    last_full_min_isr := if enough(s) then min_isr(now) else last_full_min_isr
    isr(now, b) := b in s
    isr_smaller_than(now, m) := not at_least(s, m)
    elr(b) := b in s2
}

procedure shrink_isr(s, s2) {
    require forall b: b in s -> isr(now, b)
    do set_isr(s, s2)
}

procedure set_leader(l, e) {
    require replica(now, l)
    do next_epoch(e)
    leader(now, b) := b = l
    last_known_leader(b) := false
    last_leader_lossy := false
}

procedure assign(replicas, m) {
    replica(now, b) := b in replicas
    min_isr(now) := m
}

# The controller creates the partition, with the leader l and the ISR s.
action create(v, e, l, s, replicas, m) {
    require now = 0 and l in s and at_least(s, m) and forall b: b in s -> b in replicas
    do next_version(v)
    do assign(replicas, m)
    do set_leader(l, e)
    isr(now, b) := b in s
    isr_smaller_than(now, m2) := not at_least(s, m2)
    last_full_isr := s
    last_full_min_isr := m
}

# Followers leave the ISR or the ELR, because they are slow, fenced, shutting down or have restarted.
action shrink(v, s, s2) {
    require now != 0 and forall b: leader(now, b) -> b in s
    send accepted(now, v)
    do next_version(v)
    do shrink_isr(s, s2)
}

# The leader is deposed, and no broker can follow it.
action depose(v, e, s, s2) {
    require now != 0
    do next_version(v)
    do shrink_isr(s, s2)
    do next_epoch(e)
    last_known_leader(b) := last_known_leader(b) or leader(now, b) and b not in s
    leader(now, b) := false
}

# The controller elects l, a member of the ISR, and may remove other members.
action elect(v, e, l, s, s2) {
    require now != 0 and l in s
    rule election.in-sync: isr(now, l)
    require forall b: b in s -> b = l or isr(now, b)
    do next_version(v)
    do set_isr(s, s2)
    do set_leader(l, e)
}

# The controller elects l, a member of the ELR, which becomes the whole ISR s. The last members of the old ISR leave it.
action elect_eligible(v, e, l, s, s2) {
    require elr(l) and forall b: b in s <-> b = l
    do next_version(v)
    # Without the rule, the controller also elects l while the ISR has members, and forgets them.
    if not rule election.elr-when-isr-empty {
        isr(now, b) := false
    }
    do set_isr(s, s2)
    do set_leader(l, e)
}

# ISR and ELR are empty, or become empty, and the controller elects the last known leader l.
action elect_last_known(v, e, l, s, s2) {
    require now != 0 and forall b: b in s <-> b = l
    require forall b: b not in s2 and (isr(now, b) or elr(b) -> not is_registered(b) and not clean(b))
    rule election.last-known-leader: last_known_leader(l)
    # The theorems leave out the last replica standing.
    require not last_leader_lossy
    do next_version(v)
    do set_isr(s, s2)
    do set_leader(l, e)
}

# The controller accepts a leader's request to add the follower f to the ISR of version v.
action accept_expansion(v, f, c, v2, s, s2) {
    require expand(v, f, c) and replica(now, f) and forall b: b in s <-> b = f or isr(v, b)
    rule alter-partition.partition-epoch: v = now
    rule alter-partition.broker-epoch: c = registered(f)
    send accepted(v, v2)
    do next_version(v2)
    do set_isr(s, s2)
}

# The controller refuses such a request. If another copy of it may still arrive, a new version makes that copy invalid.
action refuse_expansion(f, c, only_copy, v) {
    require expand(now, f, c)
    send refused(now)
    if only_copy {
        assume "Refusing an AlterPartition begins a new partition epoch, unless no other copy of it can arrive." {
            remove expand(now, f, c)
        }
    } else {
        if rule alter-partition.refused-epoch {
            do next_version(v)
        }
    }
}

# The ISR stays s. Whether it is large enough may have changed, so the ELR becomes s2.
procedure keep_isr(s, s2) {
    require forall b: b in s <-> isr(now, b)
    do set_isr(s, s2)
}

# A reassignment begins, or gets another target. New replicas are in neither ISR nor ELR.
action add_replicas(v, replicas, m, s, s2) {
    require now != 0 and forall b: replica(now, b) -> b in replicas
    do next_version(v)
    do assign(replicas, m)
    do keep_isr(s, s2)
}

# A reassignment is completed or cancelled. The ISR becomes s, and its member l leads if any broker does. A cancellation
# happens `at_once`, without waiting for the replicas that stay. So does a move, once the new replicas are in sync.
action remove_replicas(v, e, l, has_leader, at_once, replicas, m, s, s2) {
    # Neither happens while the ISR is empty, which is when the model has a last known leader.
    require l in s and forall b: not last_known_leader(b)
    require forall b: b in s -> b in replicas
    # The same version may accept the request that adds the last missing replica to the ISR.
    require forall b: b in s -> isr(now, b) or expand(now, b, registered(b))
    rule reassignment.in-sync: at_once or forall b: b in replicas -> b in s
    # The effective min.insync.replicas is at most the number of replicas.
    require (forall b: b in replicas -> b in s) -> at_least(s, m)
    dropped(b) := dropped(b) or at_once and b not in replicas
    do next_version(v)
    do assign(replicas, m)
    do set_isr(s, s2)
    if rule reassignment.new-epoch or not (has_leader and leader(now, l)) {
        do next_epoch(e)
    }
    leader(now, b) := has_leader and b = l
}

# An operator changes min.insync.replicas to m.
action configure(v, m, s, s2) {
    require now != 0
    if rule config.new-partition-epoch {
        do next_version(v)
    }
    if not rule config.keeps-elr {
        elr(b) := false
        last_known_leader(b) := false
    }
    min_isr(now) := m
    do keep_isr(s, s2)
}

define is_alone(b) = forall b2: isr(now, b2) -> b2 = b

# The controller registers a broker that has restarted. In the same step, it has deposed that broker and removed it.
action register(b, proof) {
    require not is_registered(b) and not leader(now, b)
    rule registration.clean-proof: proof -> clean(b)
    # Without ELR, the last member stays in the ISR.
    rule registration.leaves-isr: isr(now, b) -> is_alone(b)
    rule elr.unclean-leaves: elr(b) -> proof
    # The theorems leave out the last replica standing.
    require isr(now, b) and is_alone(b) -> not lossy(b)
    last_leader_lossy := last_leader_lossy or last_known_leader(b) and lossy(b)
    registered(b) := incarnation(b)
    registered_in(b) := now
    lossy(b) := false
    clean(b) := false
}

# ==== A broker's steps

# The log ends at n, and e is the epoch of its last record.
procedure cut(b, n, e) {
    require n = 0 and e = 0 or exists r: has(b, r) and offset(r) = n and epoch(r) = e
    has(b, r) := has(b, r) and offset(r) <= n
    end(b) := n
    last_epoch(b) := e
}

procedure forget_followers(l) {
    fetched(l, f) := false
    fetch_offset(l, f) := 0
    fetched_by(l, f) := 0
}

procedure end_expansion(l) {
    expanding(l) := false
    joining(l, f) := false
}

procedure go_down(b, c, h) {
    require incarnation(b) < c and h <= high_watermark(b) and h <= end(b)
    incarnation(b) := c
    high_watermark(b) := h
    serving(b) := false
    view(b) := 0
    known(b, b2) := 0
    known_min_isr(b) := 0
    epoch_start(b) := 0
    do forget_followers(b)
    do end_expansion(b)
}

# A broker crashes, keeps its log up to n, and starts again with the high watermark h.
action crash(b, n, e, c, h) {
    if n < end(b) {
        lossy(b) := true
        whole_since(b) := c
    }
    clean(b) := false
    do cut(b, n, e)
    do go_down(b, c, h)
}

# A broker shuts down cleanly, and starts again with its whole log. If it had not registered, it keeps its old proof.
action stop(b, e, c, h) {
    clean(b) := is_registered(b) or clean(b)
    do cut(b, end(b), e)
    do go_down(b, c, h)
}

# A broker that has gone down loses its whole log: with its disk, with a failed directory, or because it is deleted.
action lose_log(b) {
    require not is_registered(b)
    if end(b) != 0 {
        lossy(b) := true
        whole_since(b) := incarnation(b)
    }
    if rule registration.all-logs {
        clean(b) := false
    }
    has(b, r) := false
    end(b) := 0
    last_epoch(b) := 0
    high_watermark(b) := 0
}

# A broker learns of version v, from the metadata log or from a response to AlterPartition.
action apply(b, v, is_response) {
    let e = if leads(b) then epoch_of(b) else 0
    require v <= now and view(b) <= v
    # The metadata log repeats what a response has said. That must not end a later expansion.
    rule isr.keeps-proposal: view(b) != v
    rule registration.catch-up: is_registered(b) and registered_in(b) <= v
    # A response has the ISR, but not min.insync.replicas.
    require is_response -> accepted(view(b), v)
    known_min_isr(b) := if is_response then known_min_isr(b) else min_isr(v)
    serving(b) := true
    view(b) := v
    do end_expansion(b)
    # The broker deletes its log, even if a later version has made it a replica again.
    if not replica(v, b) {
        has(b, r) := false
        end(b) := 0
        last_epoch(b) := 0
        high_watermark(b) := 0
    }
    if not leader(v, b) {
        epoch_start(b) := 0
        do forget_followers(b)
    }
    if leader(v, b) and leader_epoch(v) != e {
        epoch_start(b) := end(b)
        last_epoch(b) := leader_epoch(v)
        began(leader_epoch(v)) := true
        wrote(leader_epoch(v), r) := has(b, r)
        length(leader_epoch(v)) := end(b)
        if rule leader.forgets-followers {
            do forget_followers(b)
        }
    }
}

# A broker learns from the metadata log that b2 has registered.
action learn_registration(b, b2, c) {
    require serving(b) and known(b, b2) < c and c <= registered(b2)
    known(b, b2) := c
}

# ==== Replication

# A leader appends a record.
action produce(l, r) {
    require serving(l) and epoch(r) = epoch_of(l) and end(l) < offset(r)
    rule produce.leader: leads(l)
    has(l, r) := true
    end(l) := offset(r)
    last_epoch(l) := epoch(r)
    wrote(epoch(r), r) := true
    length(epoch(r)) := offset(r)
}

# A follower sends a fetch, with e as the last epoch of its log.
action send_fetch(f, e) {
    require follows(f) and replica(view(f), f)
    rule truncate.same-leader: e = last_epoch(f)
    send fetch(f, incarnation(f), epoch_of(f), end(f), e)
}

procedure receive_fetch(l, f, c, e, n, e2) {
    require fetch(f, c, e, n, e2) and leads(l)
    rule fetch.leader-epoch: e = epoch_of(l)
    rule fetch.broker-epoch: known(l, f) <= c
}

procedure note_fetch(l, f, c, n) {
    fetched(l, f) := true
    fetch_offset(l, f) := n
    fetched_by(l, f) := c
}

# Whether the epoch e reaches the offset n in the leader's log.
define reaches(l, e, n) =
    n = 0 or e = last_epoch(l) and n <= end(l) or exists r: has(l, r) and epoch(r) = e and n <= offset(r)

# A leader finds that a follower's log is a prefix of its own, and notes how far the follower has come.
action accept_fetch(l, f, c, e, n, e2) {
    do receive_fetch(l, f, c, e, n, e2)
    require n <= end(l)
    rule truncate.by-epoch: reaches(l, e2, n)
    do note_fetch(l, f, c, n)
    send parked(e, n, e2)
}

# A leader finds that a follower's log diverges. Its own records up to the epoch e2 end with the epoch e3, at n2.
action reject_fetch(l, f, c, e, n, e2, e3, n2) {
    do receive_fetch(l, f, c, e, n, e2)
    require not (e2 = last_epoch(l) and n <= end(l))
    require forall r: has(l, r) and epoch(r) <= e2 -> epoch(r) <= e3 and offset(r) <= n2
    if not rule fetch.diverging-no-update {
        do note_fetch(l, f, c, n)
    }
    send diverging(e, e2, e3, n2)
}

# A leader responds to a valid fetch with its records up to n2.
action respond(l, e, n, e2, n2, batch) {
    require parked(e, n, e2) and leads(l)
    rule fetch.leader-epoch: e = epoch_of(l)
    require forall r: r in batch <-> has(l, r) and n < offset(r) and offset(r) <= n2
    send records(e, n, e2, batch, high_watermark(l))
}

procedure receive_response(f, e, e2) {
    require follows(f)
    rule fetch.response-epoch: e = epoch_of(f)
    rule fetch.response-last-epoch: e2 = last_epoch(f)
}

# A follower appends the records of a response. They end at n2, with the epoch e3.
action append(f, e, n, e2, batch, h, n2, e3) {
    require records(e, n, e2, batch, h)
    do receive_response(f, e, e2)
    rule fetch.response-offset: n = end(f)
    require forall r: r in batch -> offset(r) <= n2
    require n2 = end(f) and e3 = last_epoch(f) or exists r: r in batch and offset(r) = n2 and epoch(r) = e3
    has(f, r) := has(f, r) or r in batch
    end(f) := n2
    last_epoch(f) := e3
    high_watermark(f) := if h <= n2 then h else n2
}

# A follower truncates its log to n2. It removes only records beyond the epoch e3 or the offset n of the response.
action truncate(f, e, e2, e3, n, n2, e4) {
    require diverging(e, e2, e3, n)
    do receive_response(f, e, e2)
    require forall r: has(f, r) and n2 < offset(r) -> e3 < epoch(r) or n < offset(r)
    do cut(f, n2, e4)
    high_watermark(f) := if high_watermark(f) <= n2 then high_watermark(f) else n2
}

# A leader asks the controller to add a follower to the ISR.
action propose_expansion(l, f) {
    require leads(l) and not expanding(l) and fetched(l, f) and not isr(view(l), f)
    rule isr.expand-high-watermark: high_watermark(l) <= fetch_offset(l, f)
    rule isr.expand-epoch-start: epoch_start(l) <= fetch_offset(l, f)
    rule isr.expand-broker-epoch: fetched_by(l, f) = known(l, f)
    expanding(l) := true
    joining(l, f) := true
    send expand(view(l), f, fetched_by(l, f))
}

# A leader learns that the controller has refused its request, and stops waiting for that follower.
action learn_refusal(l) {
    require leads(l) and refused(view(l))
    assume "The refusal of an AlterPartition reaches the leader at most once. Other responses may be repeated." {
        remove refused(view(l))
    }
    do end_expansion(l)
}

# A leader raises its high watermark to h.
action commit(l, h) {
    require leads(l) and high_watermark(l) < h and h <= end(l)
    rule high-watermark.min-isr: not isr_smaller_than(view(l), known_min_isr(l))
    rule high-watermark.replicated: forall f: isr(view(l), f) and f != l -> h <= fetch_offset(l, f)
    rule high-watermark.maximal-isr: forall f: joining(l, f) -> h <= fetch_offset(l, f)
    high_watermark(l) := h
    committed_in(r) :=
        if below_high_watermark(l, r) and (committed(r) -> epoch_of(l) < committed_in(r)) then epoch_of(l)
        else committed_in(r)
    committed(r) := committed(r) or below_high_watermark(l, r)
}

# ==== Clients

# A leader acknowledges its records up to n to producers with acks=all.
action acknowledge(l, n) {
    require leads(l)
    rule acks.all-high-watermark: n <= high_watermark(l)
    acknowledged_in(r) :=
        if has(l, r) and offset(r) <= n and (acknowledged(r) -> epoch_of(l) < acknowledged_in(r)) then epoch_of(l)
        else acknowledged_in(r)
    acknowledged(r) := acknowledged(r) or has(l, r) and offset(r) <= n
}

# A leader or a follower returns its records up to n to a consumer.
action read(b, n) {
    rule read.high-watermark: n <= high_watermark(b)
    consumed(r) := consumed(r) or has(b, r) and offset(r) <= n
}

# A replica deletes its records up to n. As in the model, they stay in the log and count as consumed.
action delete(b, n) {
    rule log-start.below-high-watermark: n <= high_watermark(b)
    consumed(r) := consumed(r) or has(b, r) and offset(r) <= n
}

# ==== The proof

# Whether the running incarnation of b is in version v, or may still apply it.
define may_reach(b, v) = v <= now and is_registered(b) and registered_in(b) <= v and view(b) <= v
# The earliest epoch in which a registered broker may act.
define earliest_epoch(b) = leader_epoch(if serving(b) then view(b) else registered_in(b))
# Whether b will never act in an epoch before e.
define has_reached(b, e) = e <= leader_epoch(now) and (is_registered(b) -> e <= earliest_epoch(b))

# An epoch belongs to one incarnation of one broker.
lemma metadata {
    # Nothing has happened before the partition is created.
    invariant not_created: leader_epoch(0) = 0 and min_isr(0) = 0 and forall b:
        not leader(0, b) and not isr(0, b) and (now = 0 -> not elr(b) and not last_known_leader(b))
    # Leader epochs never decrease.
    invariant epochs_grow: forall v, v2: v <= v2 and v2 <= now -> leader_epoch(v) <= leader_epoch(v2)
    # All versions of a leader epoch have the same leader, or none.
    invariant one_leader: forall v, l, v2, l2: v <= now and leader(v, l) and v2 <= now
        and leader_epoch(v) = leader_epoch(v2) -> (leader(v2, l2) <-> l2 = l)
    # The leader is in the ISR.
    invariant leader_in_isr: forall v, l: v <= now and leader(v, l) -> isr(v, l)
    # No replica is removed within a leader epoch.
    invariant replicas_stay: forall v, b: v <= now and leader_epoch(v) = leader_epoch(now) and replica(v, b)
        -> forall v2: v <= v2 and v2 <= now -> replica(v2, b)
    # Only replicas can be elected.
    invariant assigned: forall b: (elr(b) or last_known_leader(b) -> replica(now, b))
        and forall v: v <= now and isr(v, b) -> replica(v, b)
    # A broker knows the min.insync.replicas of its version, even if it has that version from a response.
    invariant same_min_isr: (forall b: known_min_isr(b) = min_isr(view(b)))
        and forall accepted(v, v2): v <= now and v2 <= now and min_isr(v) = min_isr(v2)
    # The ELR is empty unless the ISR is too small.
    invariant elr_only_below: forall b: elr(b) -> below_min_isr(now)
    # There is a last known leader only while there is no leader.
    invariant no_leader: forall b, l: last_known_leader(b) -> not leader(now, l)
    # A broker acts only on versions that exist, and only after it has registered.
    invariant views: forall b: registered_in(b) <= now and registered(b) <= incarnation(b)
        and (if serving(b) then may_reach(b, view(b)) and view(b) != 0 else view(b) = 0)
    # A broker that has lost records is not registered, and cannot prove a clean shutdown.
    invariant losses: forall b: whole_since(b) <= incarnation(b)
        and (if lossy(b) then not is_registered(b) and not clean(b) else whole_since(b) <= registered(b))
    # Only epochs that the controller has created have begun.
    invariant begun: forall e: began(e) -> 0 < e and e <= leader_epoch(now)
    # No leader begins an epoch twice.
    invariant begins_once: forall v, l: leader(v, l) and may_reach(l, v) and began(leader_epoch(v))
        -> serving(l) and epoch_of(l) = leader_epoch(v)
    # A leader has begun its epoch.
    invariant leaders_began: forall l: leads(l) -> began(epoch_of(l))
}

# Whether r is among the records up to n in the log of the leader of e.
define in_prefix(e, n, r) = wrote(e, r) and offset(r) <= n
# Whether the logs of two epochs' leaders both reach n, and are equal up to there.
define agree(e, e2, n) = n <= length(e) and n <= length(e2) and forall r: in_prefix(e, n, r) <-> in_prefix(e2, n, r)

# Every log is a prefix of some leader's log, so its last epoch and its end say which records it has.
lemma logs {
    # An epoch that has not begun has no records.
    invariant empty_epochs: forall e: not began(e) -> length(e) = 0
    # A leader's log has no records of later epochs.
    invariant written: forall e, r: wrote(e, r) -> epoch(r) <= e and 0 < offset(r) and offset(r) <= length(e)
    # A log has one record at each offset.
    invariant one_record: forall e, r, r2: wrote(e, r) and wrote(e, r2) and offset(r) = offset(r2) -> r = r2
    # Up to each of its records, a leader's log equals the log of the leader that wrote that record.
    invariant log_matching: forall e, r: wrote(e, r) -> agree(e, epoch(r), offset(r))
    # A broker's log is a prefix of the log of its last epoch's leader.
    invariant prefix: forall b: end(b) <= length(last_epoch(b)) and forall r:
        has(b, r) <-> in_prefix(last_epoch(b), end(b), r)
    # A log has no epoch that its broker has yet to reach, and the high watermark is within the log.
    invariant log_ends: forall b: has_reached(b, last_epoch(b)) and high_watermark(b) <= end(b)
        and (last_epoch(b) = 0 or began(last_epoch(b)))
    # A leader has all records of its epoch, and those of earlier epochs lie before the start of its epoch.
    invariant leader_log: forall l: leads(l) -> last_epoch(l) = epoch_of(l) and end(l) = length(epoch_of(l))
        and forall r: has(l, r) and epoch(r) < epoch_of(l) -> offset(r) <= epoch_start(l)
    # A fetch names a prefix of a leader's log, and comes from a broker that has reached the fetch's epoch.
    invariant fetches: forall fetch(f, c, e, n, e2): n <= length(e2) and e2 <= e
        and has_reached(f, e) and c <= registered(f)
    # The prefix that a valid fetch names is a prefix of the current leader's log.
    invariant valid_fetches: forall parked(e, n, e2): agree(e, e2, n)
    # The records of a response continue that prefix without a gap.
    invariant responses: forall records(e, n, e2, batch, h): began(e) and agree(e, e2, n) and h <= length(e)
        and forall r: r in batch -> wrote(e, r) and n < offset(r)
        and forall r2: in_prefix(e, offset(r), r2) and n < offset(r2) -> r2 in batch
    # A diverging response tells a follower to remove only records that the leader lacks.
    invariant divergences: forall diverging(e, e2, e3, n): began(e) and e2 < e and forall r:
        wrote(e, r) and epoch(r) <= e2 -> epoch(r) <= e3 and offset(r) <= n
}

# A leader waits for a follower for as long as the controller may add that follower to the ISR.
lemma expansions {
    # A leader knows offsets only from fetches in its own epoch.
    invariant fetch_offsets: forall l, f: fetched_by(l, f) <= registered(f) and if fetched(l, f)
        then leads(l) and fetch_offset(l, f) <= end(l) and has_reached(f, epoch_of(l)) else fetch_offset(l, f) = 0
    # Requests and refusals concern versions that exist. The follower has reached that epoch.
    invariant requests: (forall refused(v): v <= now)
        and forall expand(v, f, c): v <= now and v != 0 and has_reached(f, leader_epoch(v)) and c <= registered(f)
    # At most one request can still be accepted, and none after a refusal.
    invariant one_request: forall expand(v, f, c): v = now
        -> not refused(v) and forall expand(v2, f2, c2): v2 = now -> f2 = f and c2 = c
    # Until then its leader waits for the follower, and counts no fetch from an earlier incarnation of it.
    invariant waits: forall expand(v, f, c): v = now -> forall l: leader(now, l) and is_registered(l)
        -> view(l) = now and expanding(l) and joining(l, f) and c <= known(l, f) and c <= fetched_by(l, f)
    # A leader sends no other request before it has received the refusal.
    invariant awaits_refusal: refused(now) -> forall l: leader(now, l) and is_registered(l)
        -> view(l) = now and expanding(l)
    # The controller has no last known leader while such a request is valid.
    invariant requests_have_leader: forall expand(v, f, c): v = now -> forall b: not last_known_leader(b)
}

# Whatever is below a high watermark is committed.
lemma high_watermarks {
    # A committed record is in the log of the leader that committed it, and stays below its high watermark.
    invariant commits: forall r: committed(r) -> wrote(committed_in(r), r)
        and forall l: leads(l) and epoch_of(l) = committed_in(r) -> offset(r) <= high_watermark(l)
    # A record below a broker's high watermark is committed, in an epoch that the broker has reached.
    invariant only_committed: forall b, r: below_high_watermark(b, r)
        -> committed(r) and has_reached(b, committed_in(r))
    # The same holds for the high watermark in a response.
    invariant sent_committed: forall records(e, n, e2, batch, h): forall r:
        in_prefix(e, h, r) -> committed(r) and committed_in(r) <= e
    # Only committed records are acknowledged or consumed.
    invariant told_committed: forall r: (consumed(r) -> committed(r))
        and (acknowledged(r) -> committed(r) and committed_in(r) <= acknowledged_in(r))
}

# Whether b is a replica in every version that it may still apply.
define keeps_log(b) = replica(now, b) and forall v: may_reach(b, v) -> replica(v, b)

# A replica that was removed and added again counts only once it can no longer apply its removal.
lemma removals {
    # A follower that has fetched in the current epoch keeps its log.
    invariant followers_keep: (forall fetch(f, c, e, n, e2): e = leader_epoch(now) -> keeps_log(f))
        and (forall l, f: fetched(l, f) and epoch_of(l) = leader_epoch(now) -> keeps_log(f))
        and forall expand(v, f, c): v = now -> keeps_log(f)
    # A broker that can be elected keeps its log. One that was elected keeps it until it has learned of that.
    invariant candidates_keep: forall b, v: v != 0 and may_reach(b, v) and not replica(v, b)
        -> not elr(b) and not last_known_leader(b) and forall v2: v <= v2 and v2 <= now -> not isr(v2, b)
}

# Whether the controller may elect b, now or after more faults, without another fetch by b.
define is_candidate(b) = isr(now, b) or elr(b) or last_known_leader(b) and not last_leader_lossy
define is_committed_in(e, r) = committed(r) and committed_in(r) = e
# Whether the leader of e has r, or may come to have it.
define may_have(e, r) = epoch(r) <= e and (began(e) and wrote(epoch(r), r) -> wrote(e, r))
# Whether every leader after e has begun with r.
define is_passed_on(e, r) = forall e2: e < e2 and began(e2) -> wrote(e2, r)
# Whether b lacks r, or may still truncate it for a leader before e.
define is_behind(b, e, r) = not has(b, r) or is_registered(b) and earliest_epoch(b) < e

# Whether the leader of e cannot commit r before f has fetched again: it has no fetch of f that shows r, none is on its
# way, and f is in every ISR with which that leader may still commit.
define blocks(f, e, r) = not is_committed_in(e, r)
    and forall v, l: leader_epoch(v) = e and leader(v, l) and may_reach(l, v) ->
        not (epoch_of(l) = e and has(l, r) and offset(r) <= fetch_offset(l, f))
        and (forall fetch(f2, c, e2, n, e3): f2 = f and e2 = e and in_prefix(e3, n, r) -> c < known(l, f))
        and (below_min_isr(v) or isr(v, f) or v = view(l) and v < now and joining(l, f) and not refused(v))

# The heart of the proof, for any record r and any epoch e: a broker that could become a later leader without r keeps
# the leader of e from committing r.
lemma completeness(r, e) {
    # While all later leaders have r, a fetch in the current epoch is right about r unless its sender has lost records.
    invariant true_fetches: may_have(e, r) and is_passed_on(e, r) -> forall fetch(f, c, e2, n, e3):
        e <= e2 and e2 = leader_epoch(now) and in_prefix(e3, n, r) and whole_since(f) <= c -> has(f, r)
    # So does the offset that a leader has noted from such a fetch.
    invariant true_offsets: may_have(e, r) and is_passed_on(e, r) -> forall l, f: e <= epoch_of(l)
        and epoch_of(l) = leader_epoch(now) and has(l, r)
        and offset(r) <= fetch_offset(l, f) and whole_since(f) <= fetched_by(l, f) -> has(f, r)
    # A follower that may join the ISR has r, if r is committed in e or the leader's epoch is a later one.
    invariant joiners: may_have(e, r) and is_passed_on(e, r) -> forall expand(v, f, c):
        v = now and whole_since(f) <= c and (e < leader_epoch(now) or is_committed_in(e, r)) -> has(f, r)
    # A candidate that is behind keeps the leader of e from committing r.
    invariant candidates: may_have(e, r) and is_passed_on(e, r) -> forall b:
        is_candidate(b) and not lossy(b) and is_behind(b, e, r) -> blocks(b, e, r)
    # So does a broker that is behind, and has been elected for a later epoch.
    invariant elected: may_have(e, r) and is_passed_on(e, r) -> forall v, b:
        leader(v, b) and e < leader_epoch(v) and may_reach(b, v) and is_behind(b, e, r) -> blocks(b, e, r)
    # Once a later leader has begun without r, some broker keeps the leader of e from committing r for ever.
    invariant lost_for_good: may_have(e, r) and not is_passed_on(e, r) ->
        exists b: e < leader_epoch(now) and (is_registered(b) -> e < earliest_epoch(b)) and blocks(b, e, r)
    # Every leader after the one that has committed r begins with r.
    corollary passed_on: is_committed_in(e, r) -> is_passed_on(e, r)
    # Every candidate has r, unless it has lost records and has yet to register again.
    corollary candidates_complete: is_committed_in(e, r) -> forall b: is_candidate(b) and not lossy(b) -> has(b, r)
}

# A record that is acknowledged with acks=all is at its offset on every later leader.
theorem durability {
    assumes "Crashes may lose any unflushed records, and a lost disk all records. With eligible leader replicas, the"
            "brokers that crash or lose a disk before the ISR is large enough again must together be fewer than"
            "min.insync.replicas. More are allowed, unless the last replica standing loses records."
    assumes "The last replica standing keeps its records."
            "Without eligible leader replicas, that is the only member of the ISR. With them, it is a last known leader"
            "that is elected because ISR and ELR are empty. They are empty only after every member of the last ISR"
            "with min.insync.replicas members has crashed, lost its log, or was removed by a cancelled reassignment."
            "Each ISR is measured by the value in effect at its time, which is at most the number of replicas."
    assumes "There are no unclean elections."
    assumes "A fetch response has the records that the leader's log had when the leader responded."
    proves acks.all-is-durable
    proves replication.leader-completeness
    proves replication.strong-isr
    proves replication.leader-candidate-completeness

    # A leader has every record that was acknowledged in its epoch or an earlier one.
    corollary acknowledged_stays: forall r, l: acknowledged(r) and leads(l) and acknowledged_in(r) <= epoch_of(l)
        -> has(l, r)
    # The leader of the current epoch and all candidates have every record that was acknowledged or consumed.
    corollary nothing_lost: forall r, b: (acknowledged(r) or consumed(r)) and is_candidate(b) and not lossy(b)
        -> has(b, r)
    # With ELR, each member of the last ISR that was large enough stays eligible until it restarts uncleanly, or a
    # reassignment removes it while other replicas are out of sync.
    invariant eligible_remain: elr_enabled and now != 0 -> at_least(last_full_isr, last_full_min_isr)
        and forall b: b in last_full_isr -> isr(now, b) or elr(b) or dropped(b)
    # That ISR had min.insync.replicas members. If one of them is spared, it is eligible and has every acknowledged record.
    corollary one_survivor_suffices: elr_enabled and now != 0 -> forall b, r:
        b in last_full_isr and not dropped(b) and not lossy(b) and acknowledged(r) -> (isr(now, b) or elr(b)) and has(b, r)
}

# Replicas agree below their high watermarks, so consumers read one history.
theorem consistency {
    proves replication.log-matching
    proves replication.consistent-read

    # Two logs that have a record of the same epoch at the same offset are equal up to there.
    corollary logs_match: forall b, r, b2, r2: has(b, r) and has(b2, r2) and offset(r) = offset(r2)
        and epoch(r) = epoch(r2) -> forall r3: has(b, r3) and offset(r3) <= offset(r) -> has(b2, r3)
    # Below its high watermark, a replica has exactly the committed records.
    corollary replicas_agree: forall b, r, r2: below_high_watermark(b, r) and committed(r2) and offset(r2) <= offset(r)
        -> has(b, r2)
    # No two consumers read different records at one offset.
    corollary one_history: forall r, r2: consumed(r) and consumed(r2) and offset(r) = offset(r2) -> r = r2
}
