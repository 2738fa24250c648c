# A consumer group with the classic protocol: only a partition's owner commits, and confirmed commits stay.
#
# Each change of membership starts a rebalance, which ends in a new *generation*. The group's leader computes the
# generation's assignment, and the coordinator stores it in its log. A client may go on reading after its generation has
# ended, and its commits may arrive at any later time. The coordinator does not compare a commit with the assignment. It
# only checks the member id and the generation.
#
# A generation begins in the coordinator's memory, so a failover can lose it, and the next coordinator then uses the
# same number again. That does no harm, because clients get their partitions only when the assignment is committed. A
# generation in which any client reads is never lost, and it has one assignment.
#
# There is one exception. While the assignment is being replicated, a second SyncGroup of the leader can append another
# one. The members get the first assignment, but the next coordinator loads the second. The theorem says that this is
# the only way for a commit to come from a member that does not own the partition.
#
# The specification keeps one *version* of the stored group for the committed log, and one after each uncommitted batch.
# It allows more than a real coordinator does. A rebalance may begin or end at any time, a member may be removed or
# replaced at any time, and a SyncGroup may come from any generation, with any assignment.

# A process, with its member id.
sort Client
# A place in the group. The processes with one instance id (KIP-345) share a place, and any other client has its own.
sort Member
sort Partition
sort Assignment
ordered Generation
ordered Offset
ordered Version
# The accepted commits, and the expiries of offsets, are numbered in the order in which they happen.
ordered Serial

variables c: Client
variables m: Member
variables p: Partition
variables a: Assignment
variables g: Generation
variables o: Offset
variables v: Version
variables n: Serial

fixed place(Client): Member
fixed gives(Assignment, Member, Partition)
axiom one_member_each: forall a, m, m2, p: gives(a, m, p) and gives(a, m2, p) -> m = m2

# The group in the coordinator's memory. If it is neither completing nor stable, it is empty or prepares a rebalance.
state current_generation: Generation
state completing
state stable
state present(Client)
state assigned(Member, Partition)

# Version 0 is the committed log, and `end` is the whole log. `loaded` is what the coordinator found when it took over.
state pending(Version)
state end: Version
state loaded: Version
define live(v) = v = 0 or pending(v)

state stored_generation(Version): Generation
state stored_present(Version, Client)
state stored_assigned(Version, Member, Partition)
state stored_offset(Version, Partition): Offset
state last_serial: Serial

# A client reads these partitions in this generation.
state reads(Client, Generation, Partition)

# The response to a client's current request. The coordinator sends it when the version `awaited` is committed.
state awaited(Client): Version
state sync_response(Client, Generation, Partition)
state commit_response(Client, Partition, Offset)

# The commits in flight. Each may arrive at any time, and more than once.
state offset_commit(Client, Generation, Partition, Offset)

# The number of the commit or the expiry that set the offset.
ghost written(Version, Partition): Serial
# The number of the commit that the client's response confirms.
ghost response_serial(Client): Serial
# A client was told of this commit, by the response to it or by OffsetFetch.
ghost confirmed(Serial, Partition, Offset)
# In this generation, a commit was accepted from a client that was not a member, or did not own the partition.
ghost stolen(Generation)
# The exception: a coordinator appended two different assignments for this generation.
ghost reassigned(Generation)

# ---- The coordinator's log ----

procedure copy(v, v2) {
    stored_generation(v2) := stored_generation(v)
    stored_present(v2, c) := stored_present(v, c)
    stored_assigned(v2, m, p) := stored_assigned(v, m, p)
    stored_offset(v2, p) := stored_offset(v, p)
    written(v2, p) := written(v, p)
}

# The coordinator begins a batch. Its records go into the last batch, which must be uncommitted: `end != 0`.
action begin_batch(v) {
    require v > end
    do copy(end, v)
    pending(v) := true
    end := v
}

# The high watermark passes a batch, which releases the responses that waited for it.
action replicate(v) {
    require pending(v)
    do copy(v, 0)
    pending(v2) := pending(v2) and v2 > v
    awaited(c) := if awaited(c) <= v then 0 else awaited(c)
    loaded := if loaded <= v then 0 else loaded
    end := if end = v then 0 else end
}

# Another broker becomes the coordinator, and loads a log that ends with this version. Waiting responses are lost.
action fail_over(v) {
    require live(v)
    pending(v2) := pending(v2) and v2 <= v
    end := v
    loaded := v
    sync_response(c, g, p) := sync_response(c, g, p) and awaited(c) = 0
    commit_response(c, p, o) := commit_response(c, p, o) and awaited(c) = 0
    awaited(c) := 0
    if not rule coordinator.load-first {
        stored_generation(v) := 0
        stored_offset(v, p) := 0
    }
    current_generation := stored_generation(v)
    present(c) := stored_present(v, c)
    assigned(m, p) := stored_assigned(v, m, p)
    completing := false
    stable := true
}

procedure drop_response(c) {
    sync_response(c, g2, p2) := false
    commit_response(c, p2, o2) := false
    awaited(c) := 0
}

# ---- Membership ----

procedure prepare_rebalance {
    assigned(m, p) := assigned(m, p) and not completing
    completing := false
    stable := false
}

# The client gets a new member id. It reads nothing under that id, and no request or response in flight has it.
procedure new_member_id(c) {
    reads(c, g, p) := false
    offset_commit(c, g, p, o) := false
    do drop_response(c)
    present(c) := true
}

# A new member joins, which starts a rebalance.
action join(c) {
    require forall c2: present(c2) -> place(c2) != place(c)
    do new_member_id(c)
    do prepare_rebalance
}

# A client takes the place of the static member with its instance id, and inherits its partitions.
action replace(c, c2) {
    require present(c2) and place(c2) = place(c)
    present(c2) := false
    do new_member_id(c)
}

# The coordinator stores the member ids of a stable group, after a static member was replaced.
action store_members {
    require end != 0 and stable
    stored_present(end, c) := present(c)
}

# A member leaves, its session expires, or it misses a rebalance.
action remove(c) {
    require present(c)
    present(c) := false
    assigned(place(c), p) := false
    do prepare_rebalance
}

# ---- Rebalances ----

# A rebalance begins.
action rebalance {
    do prepare_rebalance
}

# The members have joined, or time is up. A new generation begins, so far only in the coordinator's memory.
action complete_join(g) {
    require not completing and not stable and g >= current_generation
    rule group.new-generation: g != current_generation
    current_generation := g
    completing := true
}

# The coordinator appends the assignment from the leader's SyncGroup, which may be late or repeated.
action store_assignment(a) {
    require end != 0 and completing
    if stored_generation(end) = current_generation and exists m, p: gives(a, m, p) != stored_assigned(end, m, p) {
        reassigned(current_generation) := true
    }
    stored_generation(end) := current_generation
    stored_present(end, c) := present(c)
    stored_assigned(end, m, p) := gives(a, m, p)
}

# The assignment is committed, and takes effect unless another rebalance has begun.
action stabilise(v) {
    require live(v)
    rule coordinator.reply-committed: v = 0
    rule group.stable-same-generation: completing and stored_generation(v) = current_generation
    assigned(m, p) := stored_assigned(v, m, p)
    completing := false
    stable := true
}

# A stable group responds to a SyncGroup. An assignment from an uncommitted part of the loaded log has to wait.
action respond_to_sync(c, g) {
    require stable and present(c)
    rule group.sync-generation: g = current_generation
    do drop_response(c)
    sync_response(c, g, p) := assigned(place(c), p)
    awaited(c) := if loaded != 0 and (rule group.sync-committed) then end else 0
}

# ---- Clients ----

# A client receives its assignment, and starts to read.
action receive(c) {
    require awaited(c) = 0
    reads(c, g, p) := sync_response(c, g, p)
    do drop_response(c)
}

# A response is lost, or the client stops waiting for it.
action lose_response(c) {
    do drop_response(c)
}

# A client gives up its partitions, because it must join again, leaves or crashes.
action revoke(c) {
    reads(c, g, p) := false
}

# ---- Offsets ----

# A client commits an offset of a partition that it reads.
action send_commit(c, g, p, o) {
    require reads(c, g, p)
    offset_commit(c, g, p, o) := true
}

# A commit is lost, or has arrived for the last time.
action lose_commit(c, g, p, o) {
    offset_commit(c, g, p, o) := false
}

# The coordinator accepts a commit from a member, with the current generation.
action accept_commit(c, g, p, o, n) {
    require offset_commit(c, g, p, o) and end != 0 and n > last_serial
    rule offsets.commit-member: exists c2: present(c2) and place(c2) = place(c)
    rule member.instance-fenced: forall c2: present(c2) and place(c2) = place(c) -> c2 = c
    rule offsets.commit-generation: g = current_generation
    stolen(current_generation) := stolen(current_generation) or not (present(c) and assigned(place(c), p))
    stored_offset(end, p) := o
    last_serial := n
    written(end, p) := n
}

# The coordinator prepares the response to the latest commit of a partition.
action respond_to_commit(c, p) {
    do drop_response(c)
    commit_response(c, p, stored_offset(end, p)) := true
    response_serial(c) := written(end, p)
    awaited(c) := if rule coordinator.reply-committed then end else 0
}

# The coordinator sends the response to a commit.
action confirm(c, p, o) {
    require commit_response(c, p, o) and awaited(c) = 0
    confirmed(response_serial(c), p, o) := true
}

# OffsetFetch returns an offset.
action fetch_offset(v, p) {
    require live(v)
    rule offsets.fetch-committed: v = 0
    confirmed(written(v, p), p, stored_offset(v, p)) := true
}

# The offsets expire. That counts as replacing them only if the group is empty.
action expire_offsets(n) {
    require end != 0 and n > last_serial
    rule offsets.expire-empty: forall c: not present(c)
    stored_offset(end, p) := 0
    last_serial := n
    if forall c: not present(c) {
        written(end, p) := n
    }
}

# ---- The proof ----

lemma log {
    # `end` is the last version, and responses wait for versions that exist.
    invariant versions: live(end) and live(loaded) and not pending(0) and (forall v: pending(v) -> v <= end)
        and forall c: live(awaited(c))
}

lemma members {
    # No two clients are in the group with the same instance id.
    invariant one_client: forall c, c2: place(c) = place(c2) and c != c2 -> not (present(c) and present(c2))
        and forall v: live(v) -> not (stored_present(v, c) and stored_present(v, c2))
    # No stored assignment gives a partition to two members.
    invariant stored_once: forall v, m, m2, p:
        live(v) and stored_assigned(v, m, p) and stored_assigned(v, m2, p) -> m = m2
}

lemma generations {
    # The group is in one phase.
    invariant one_phase: not (completing and stable)
    # Generations do not decrease along the log.
    invariant log_ordered: forall v, v2:
        live(v) and live(v2) and v < v2 -> stored_generation(v) <= stored_generation(v2)
    # The coordinator's memory is not behind its log.
    invariant memory_ahead: stored_generation(end) <= current_generation
    # The log has one assignment for each generation, apart from the exception.
    invariant one_assignment: forall v, v2, m, p:
        live(v) and live(v2) and stored_generation(v) = stored_generation(v2) and stored_assigned(v, m, p)
        -> stored_assigned(v2, m, p) or reassigned(stored_generation(v))
    # A stable group has its generation and its assignment from the committed log, or from the log that was loaded.
    invariant stable_stored: stable -> stored_generation(loaded) = current_generation
        and (reassigned(current_generation) or forall m, p: assigned(m, p) <-> stored_assigned(loaded, m, p))
}

# The generation is in the log up to this version, and both the log and the memory agree that it gives `p` to `c`.
# Nothing is claimed of a generation with two assignments.
define granted(v, c, g, p) = reassigned(g)
    or g <= stored_generation(v)
    and (forall v2: live(v2) and stored_generation(v2) = g -> stored_assigned(v2, place(c), p))
    and (g = current_generation -> not completing and (present(c) -> assigned(place(c), p)))

lemma clients {
    # A SyncGroup response waits for a version that grants its partitions.
    invariant response_granted: forall c, g, p: sync_response(c, g, p) -> granted(awaited(c), c, g, p)
    # So a client reads only what the committed log grants.
    invariant client_granted: forall c, g, p: reads(c, g, p) -> granted(0, c, g, p)
    # The same is true for each commit in flight.
    invariant commit_granted: forall c, g, p, o: offset_commit(c, g, p, o) -> granted(0, c, g, p)
}

# The version has this commit's offset, or that of a later accepted commit, or the offsets of the empty group expired.
define includes(v, n, p, o) = written(v, p) > n or written(v, p) = n and stored_offset(v, p) = o

lemma offsets {
    # Each commit gets a higher number than those in the log.
    invariant numbered: forall v, p: live(v) -> written(v, p) <= last_serial
    # A later version includes the commits of an earlier one.
    invariant commits_stay: forall v, v2, p:
        live(v) and live(v2) and v < v2 -> includes(v2, written(v, p), p, stored_offset(v, p))
    # The response to a commit waits for a version that includes the commit.
    invariant response_waits: forall c, p, o: commit_response(c, p, o) -> includes(awaited(c), response_serial(c), p, o)
}

# Only the member that holds a partition can commit for it, with one exception in each protocol. A confirmed commit
# survives a change of coordinator.
theorem groups {
    assumes "Classic: a non-owner can commit in a generation for which the leader sent two different assignments."
    assumes "Classic: a member id is never given out twice, and clients revoke all partitions before they join."
    assumes "The committed part of the offsets partition survives, and a replaced coordinator no longer responds."
    proves assignment.assigned-once

    # Every accepted commit came from a member that owned the partition at that moment, apart from the exception.
    invariant by_owner: forall g: stolen(g) -> reassigned(g)
    # No partition is assigned to two members.
    invariant one_holder: forall m, m2, p: assigned(m, p) and assigned(m2, p) -> m = m2
    # A member with the current generation reads only partitions that are assigned to it, with the same exception.
    invariant one_reader: forall c, p:
        present(c) and reads(c, current_generation, p) -> assigned(place(c), p) or reassigned(current_generation)
    # Every version that a later coordinator can load includes each confirmed commit.
    invariant durable: forall v, n, p, o: live(v) and confirmed(n, p, o) -> includes(v, n, p, o)
}
