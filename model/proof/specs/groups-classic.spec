# A consumer group with the classic protocol: only a partition's owner commits, and confirmed commits stay.
#
# Each change of membership starts a rebalance, which ends in a new *generation*. The group's leader computes the
# generation's assignment, and the coordinator stores it in its log. A client may go on reading after its generation has
# ended, and its commits may arrive at any later time. The coordinator does not compare a commit with the assignment. It
# only checks the member id and the generation.
#
# Here a generation begins in the coordinator's memory, so a failover can lose it, and the next coordinator may use the
# same number again, as Kafka's does. That does no harm to the theorem, because clients get their partitions only when
# the assignment is committed. A generation in which any client reads is never lost, and it has one assignment.
#
# A deposed coordinator goes on responding from memory. It commits nothing more, so it can only repeat what was committed
# in its time. That does no harm in a SyncGroup, but OffsetFetch needs the rule `offsets.fetch-current`.
#
# The theorem at the end is about the requests and responses. The ghosts under "What clients send and are told" record
# them, so a coordinator that stores nothing, or something else than it was sent, does not satisfy it.
#
# The specification keeps one *version* of the stored group for the committed log, and one after each uncommitted batch.
# It allows more than a real coordinator does. A rebalance may begin or end at any time, a member may be removed or
# replaced at any time, and a SyncGroup may come from any generation, with any assignment.

# A process, with its member id.
assume "No two clients use the same member id, and a client does not change its instance id."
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
variables responds, deposed: bool

fixed place(Client): Member
client fixed gives(Assignment, Member, Partition)
assume "Classic: the leader's assignment gives each partition to at most one member."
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

# What any of the deposed coordinators remembers as committed.
state deposed_offset(Partition, Offset)
state deposed_assigns(Client, Generation, Partition)

# A client reads these partitions in this generation.
client state reads(Client, Generation, Partition)

# The response to a client's latest SyncGroup. The coordinator sends it when the version `awaited` is committed.
state awaited(Client): Version
state sync_response(Client, Generation, Partition)

# The response to the commit with this number. The coordinator sends it when the version `commit_awaits` is committed.
state commit_response(Serial, Partition, Offset)
state commit_awaits(Serial): Version

client message offset_commit(Client, Generation, Partition, Offset)

# The number of the commit or the expiry that set the offset.
ghost written(Version, Partition): Serial

# ---- What clients send and are told ----

# A response to a SyncGroup of this generation gave the partition to the client.
ghost owned(Client, Generation, Partition)
# The commit with this number was accepted. The partition and the offset are those of the request.
ghost accepted(Serial, Partition, Offset)
# The offsets expired with this number, while the group had no members.
ghost expired(Serial)
# A client was told of this commit: by the response to it, or by OffsetFetch.
ghost confirmed(Serial, Partition, Offset)
# OffsetFetch returned this offset after the commit with this number had been confirmed.
ghost returned_after(Serial, Partition, Offset)
# When this commit was accepted, its sender was the latest client to have been given the partition.
ghost from_latest(Serial)
# It also held the partition in the coordinator, as `offsets.by-owner` demands.
ghost from_holder(Serial)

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
    commit_awaits(n) := if commit_awaits(n) <= v then 0 else commit_awaits(n)
    loaded := if loaded <= v then 0 else loaded
    end := if end = v then 0 else end
}

# Another broker becomes the coordinator, and loads a log that ends with this version. Waiting responses are lost.
# The old coordinator keeps its memory.
action fail_over(v) {
    require live(v)
    deposed_offset(p, o) := deposed_offset(p, o) or o = stored_offset(0, p)
    deposed_assigns(c, g, p) := deposed_assigns(c, g, p)
        or stable and loaded = 0 and g = current_generation and assigned(place(c), p)
    pending(v2) := pending(v2) and v2 <= v
    end := v
    loaded := v
    sync_response(c, g, p) := sync_response(c, g, p) and awaited(c) = 0
    awaited(c) := 0
    commit_response(n, p, o) := commit_response(n, p, o) and commit_awaits(n) = 0
    commit_awaits(n) := 0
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
    awaited(c) := 0
}

# ---- Membership ----

procedure prepare_rebalance {
    assigned(m, p) := assigned(m, p) and not completing
    completing := false
    stable := false
}

# The client gets a new member id. A commit with its old one would be refused, so that commit counts as lost.
procedure new_member_id(c) {
    assume "Classic: a client gives up all its partitions before it joins without a member id." {
        reads(c, g, p) := false
    }
    assume "Classic: the coordinator never gives out a member id twice." {
        remove offset_commit(c, g, p, o)
        deposed_assigns(c, g, p) := false
    }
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

# The coordinator appends the assignment from the leader's SyncGroup, which may be late.
action store_assignment(a) {
    require end != 0 and completing
    rule group.one-assignment: stored_generation(end) != current_generation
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

# A deposed coordinator responds to a SyncGroup of the generation in which its group was stable.
action deposed_sync(c, g) {
    sync_response(c, g2, p) := g2 = g and deposed_assigns(c, g, p)
    awaited(c) := 0
}

# ---- Clients ----

# A client receives its assignment, and starts to read.
action receive(c) {
    require awaited(c) = 0
    assume "Classic: a client reads only what the response to its latest SyncGroup gives it." {
        reads(c, g, p) := sync_response(c, g, p)
    }
    owned(c, g, p) := owned(c, g, p) or sync_response(c, g, p)
    do drop_response(c)
}

# A response is lost, or the client stops waiting for it.
action lose_response(c) {
    do drop_response(c)
}

# A client gives up its partitions, because it must join again, leaves or crashes.
action revoke(c) {
    assume "Classic: a client gives up all its partitions in each rebalance. Cooperative clients (KIP-429) do not." {
        reads(c, g, p) := false
    }
}

# ---- Offsets ----

# A client commits an offset of a partition that it reads.
action send_commit(c, g, p, o) {
    assume "Classic: a client commits only partitions that it reads, with the generation in which it got them." {
        require reads(c, g, p)
        send offset_commit(c, g, p, o)
    }
}

# The coordinator accepts a commit from a member, with the current generation.
action accept_commit(c, g, p, o, n, responds) {
    require offset_commit(c, g, p, o) and end != 0 and n > last_serial
    rule offsets.commit-member: exists c2: present(c2) and place(c2) = place(c)
    rule member.instance-fenced: forall c2: present(c2) and place(c2) = place(c) -> c2 = c
    rule offsets.commit-generation: g = current_generation
    from_latest(n) := owned(c, g, p) and forall c2, g2: owned(c2, g2, p) -> g2 <= g
    from_holder(n) := present(c) and assigned(place(c), p)
    stored_offset(end, p) := o
    last_serial := n
    written(end, p) := n
    accepted(n, p, o) := true
    if responds {
        commit_response(n, p, o) := true
        commit_awaits(n) := if rule coordinator.reply-committed then end else 0
    }
}

# A client is told that its commit has succeeded.
action confirm(n, p, o) {
    require commit_response(n, p, o) and commit_awaits(n) = 0
    confirmed(n, p, o) := true
}

# The response to a commit is lost, or has arrived.
action drop_commit_response(n) {
    commit_response(n, p, o) := false
    commit_awaits(n) := 0
}

# A coordinator reads the offset o for any client's OffsetFetch. 0 stands for none. The request was sent before this
# step, and the response may arrive at any time after it.
action fetch_offset(v, p, o, deposed) {
    require live(v) and if deposed then deposed_offset(p, o) else o = stored_offset(v, p)
    rule offsets.fetch-committed: v = 0
    rule offsets.fetch-current: not deposed
    returned_after(n, p, o) := returned_after(n, p, o) or exists o2: confirmed(n, p, o2)
    if not deposed {
        confirmed(written(v, p), p, o) := true
    }
}

# The offsets expire.
action expire_offsets(n) {
    require end != 0 and n > last_serial
    rule offsets.expire-empty: forall c: not present(c)
    stored_offset(end, p) := 0
    last_serial := n
    written(end, p) := n
    expired(n) := forall c: not present(c)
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
    # Nor does the coordinator's memory.
    invariant one_holder: forall m, m2, p: assigned(m, p) and assigned(m2, p) -> m = m2
}

lemma generations {
    # The group is in one phase.
    invariant one_phase: not (completing and stable)
    # Generations do not decrease along the log.
    invariant log_ordered: forall v, v2:
        live(v) and live(v2) and v < v2 -> stored_generation(v) <= stored_generation(v2)
    # The coordinator's memory is not behind its log.
    invariant memory_ahead: stored_generation(end) <= current_generation
    # The log has one assignment for each generation.
    invariant one_assignment: forall v, v2, m, p:
        live(v) and live(v2) and stored_generation(v) = stored_generation(v2) and stored_assigned(v, m, p)
        -> stored_assigned(v2, m, p)
    # A stable group has its generation and its assignment from the committed log, or from the log that was loaded.
    invariant stable_stored: stable -> stored_generation(loaded) = current_generation
        and forall m, p: assigned(m, p) <-> stored_assigned(loaded, m, p)
}

# The generation is in the log up to this version, and the log gives `p` to `c` in it.
define granted(v, c, g, p) = g <= stored_generation(v)
    and forall v2: live(v2) and stored_generation(v2) = g -> stored_assigned(v2, place(c), p)
# If the generation is the current one, the coordinator's memory agrees.
define remembered(c, g, p) = g = current_generation -> not completing and (present(c) -> assigned(place(c), p))
define offered(c, g, p) = owned(c, g, p) or sync_response(c, g, p) or deposed_assigns(c, g, p)

lemma clients {
    # A SyncGroup response waits for a version that grants its partitions.
    invariant response_granted: forall c, g, p:
        sync_response(c, g, p) -> granted(awaited(c), c, g, p) and remembered(c, g, p)
    # A deposed coordinator hands out only what the committed log grants.
    invariant deposed_granted: forall c, g, p: deposed_assigns(c, g, p) -> granted(0, c, g, p) and remembered(c, g, p)
    # So a client is given only what the committed log grants.
    invariant client_granted: forall c, g, p: owned(c, g, p) -> granted(0, c, g, p)
    # A client reads only what it was given.
    invariant reads_owned: forall c, g, p: reads(c, g, p) -> owned(c, g, p) and remembered(c, g, p)
    # The same is true for each commit in flight.
    invariant commit_owned: forall offset_commit(c, g, p, o): owned(c, g, p) and remembered(c, g, p)
    # The responses of a generation give a partition to one member.
    invariant offered_once: forall c, c2, g, p: offered(c, g, p) and offered(c2, g, p) -> place(c) = place(c2)
}

define is_reading(c, p) = present(c) and reads(c, current_generation, p)

# The commit with the number n asked for the offset o. Or there is no offset, at the start or after an expiry.
define sets(n, p, o) = accepted(n, p, o) or o = 0 and (n = 0 or expired(n))

lemma offsets {
    # No number is used before its turn.
    invariant numbered: forall n: expired(n) or (exists p, o: accepted(n, p, o)) -> 0 < n and n <= last_serial
    # Each stored offset is the one that its commit asked for.
    invariant stored_as_asked: forall v, p: live(v) -> sets(written(v, p), p, stored_offset(v, p))
    # A later version has the same commit as an earlier one, or a later commit.
    invariant commits_stay: forall v, v2, p: live(v) and live(v2) and v < v2 -> written(v, p) <= written(v2, p)
    # The response to a commit waits for a version that has this commit or a later one.
    invariant response_waits: forall n, p, o: commit_response(n, p, o)
        -> accepted(n, p, o) and live(commit_awaits(n)) and n <= written(commit_awaits(n), p)
    # So the committed log has each confirmed commit, or a later one.
    invariant confirmed_stored: forall n, p, o: confirmed(n, p, o) -> n <= written(0, p)
}

# Only the member that holds a partition can commit for it. Once a client is told that its commit has succeeded, every
# later OffsetFetch returns that offset or the offset of a later commit, until the offsets of the empty group expire.
# This holds although deposed coordinators go on responding.
theorem groups(n, p, o) {
    assumes "The committed part of the offsets partition survives, and a new coordinator reads offsets from all of it."
        "An uncommitted batch that one failover has lost does not come back in a later one."
    assumes "A coordinator that has a successor can commit no new record, and cannot confirm that it has none. How a"
        "coordinator confirms that is not part of the proof."
    assumes "There are no transactions, subscriptions do not change, and no group mixes the two protocols."
    assumes "Only members commit: no administrator sets or deletes offsets, or deletes the group."
    proves assignment.assigned-once
    proves assignment.one-owner
    proves offsets.by-owner
    proves offsets.no-stale-read

    # Two clients are given a partition in the same generation only if they share an instance id.
    corollary one_owner: forall c, c2, g: owned(c, g, p) and owned(c2, g, p) -> place(c) = place(c2)
    # No two members that know the current generation read the same partition.
    corollary one_reader: forall c, c2: is_reading(c, p) and is_reading(c2, p) -> c = c2
    # The sender of an accepted commit was told that it has the partition in the commit's generation, and no other
    # client had been told so for a later generation.
    invariant by_latest: accepted(n, p, o) -> from_latest(n)
    # Every accepted commit came from a member that held the partition at that moment.
    invariant by_holder: accepted(n, p, o) -> from_holder(n)
    # A number stands for one commit or one expiry.
    invariant one_commit: accepted(n, p, o)
        -> not expired(n) and forall p2, o2: accepted(n, p2, o2) -> p2 = p and o2 = o
    # Clients are told only of commits that were accepted.
    invariant told_truth: confirmed(n, p, o) -> sets(n, p, o)
    # After a client was told of a commit, OffsetFetch returns the offset of that commit or of a later one.
    invariant durable: returned_after(n, p, o) -> exists n2: n <= n2 and sets(n2, p, o)
}
