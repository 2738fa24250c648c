# A consumer group with the protocol of KIP-848: only a partition's holder commits, and confirmed commits stay.
#
# The coordinator hands partitions to members, and a member *holds* a partition until the coordinator takes it back.
# A client may go on reading after that, and its commits may arrive at any later time. The coordinator does not compare
# a current commit with the assignment. It only checks the member epoch. That is enough because of one fact: while a
# member stays in an epoch it loses no partition, and it never returns to an epoch in which it had more.
#
# The coordinator applies each change at once, and appends it to its log as a batch. A failover may lose the batches
# that are not committed, and the next coordinator then uses their epochs again. So the specification keeps one
# *version* of the group for the committed log, and one after each uncommitted batch. A response waits until its version
# is committed. Clients therefore know only what every later coordinator knows too.
#
# That fact has one exception. The heartbeat that ends a revocation may begin another one, because the target has
# changed in the meantime. The member then stays in its epoch, but the partitions of the first revocation are free. A
# late commit for one of them is accepted. The theorem says that this is the only way for a commit to come from a former
# holder.
#
# The specification allows more than a real coordinator does. The assignor may choose anything, a member may be removed
# or replaced at any time, and a late heartbeat may have any content.

# A process, with its member id.
sort Client
# A place in the group. The processes with one instance id (KIP-345) share a place, and any other client has its own.
sort Member
sort Partition
ordered Epoch
ordered Offset
ordered Version
# The accepted commits, and the expiries of offsets, are numbered in the order in which they happen.
ordered Serial

variables c: Client
variables m: Member
variables p: Partition
variables s: set Partition
variables e: Epoch
variables o: Offset
variables v: Version
variables n: Serial
variables reported, reconciles: bool

fixed place(Client): Member

# Version 0 is the group according to the committed log. `end` is the version in the coordinator's memory.
state pending(Version)
state end: Version
define live(v) = v = 0 or pending(v)

# The group in each version. A member's epoch is 0 before its first assignment, and while it has left temporarily.
state group_epoch(Version): Epoch
state present(Version, Client)
state member_epoch(Version, Member): Epoch
state target(Version, Member, Partition)
state assigned(Version, Member, Partition)
state revoking(Version, Member, Partition)
state stored_offset(Version, Partition): Offset
state last_serial: Serial
define holds(v, m, p) = assigned(v, m, p) or revoking(v, m, p)

# A client knows an epoch, reads some partitions, and was last given an assignment that may differ from them.
state known_epoch(Client): Epoch
state reads(Client, Partition)
state given(Client, Partition)

# The response to a client's current request. The coordinator sends it when the version `awaited` is committed.
state awaited(Client): Version
state heartbeat_response(Client, Epoch)
state response_assigns(Client, Partition)
state commit_response(Client, Partition, Offset)

message offset_commit(Client, Epoch, Partition, Offset)

# In this version or an earlier one, the member held the partition in this epoch.
ghost had(Version, Member, Epoch, Partition)
# The number of the commit or the expiry that set the offset.
ghost written(Version, Partition): Serial
# The number of the commit that the client's response confirms.
ghost response_serial(Client): Serial
# A client was told of this commit, by the response to it or by OffsetFetch.
ghost confirmed(Serial, Partition, Offset)
# A commit was accepted from a client in this place that was not in the group, or did not hold the partition.
ghost stolen(Member, Partition)
# The exception: the member once lost the partition without leaving its epoch, because it had more to revoke.
ghost freed_early(Member, Partition)

# ---- The coordinator's log ----

procedure copy(v, v2) {
    group_epoch(v2) := group_epoch(v)
    present(v2, c) := present(v, c)
    member_epoch(v2, m) := member_epoch(v, m)
    target(v2, m, p) := target(v, m, p)
    assigned(v2, m, p) := assigned(v, m, p)
    revoking(v2, m, p) := revoking(v, m, p)
    stored_offset(v2, p) := stored_offset(v, p)
    had(v2, m, e, p) := had(v, m, e, p)
    written(v2, p) := written(v, p)
}

# The coordinator begins a batch. Its changes go into the last batch, which must be uncommitted: `end != 0`.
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
    end := if end = v then 0 else end
}

# Another broker becomes the coordinator, and loads a log that ends with this version. Waiting responses are lost.
action fail_over(v) {
    require live(v)
    pending(v2) := pending(v2) and v2 <= v
    end := v
    heartbeat_response(c, e) := heartbeat_response(c, e) and awaited(c) = 0
    response_assigns(c, p) := response_assigns(c, p) and awaited(c) = 0
    commit_response(c, p, o) := commit_response(c, p, o) and awaited(c) = 0
    awaited(c) := 0
    if not rule coordinator.load-first {
        group_epoch(v) := 0
        stored_offset(v, p) := 0
    }
}

procedure drop_response(c) {
    heartbeat_response(c, e2) := false
    response_assigns(c, p2) := false
    commit_response(c, p2, o2) := false
    awaited(c) := 0
}

procedure begin_response(c) {
    do drop_response(c)
    awaited(c) := if rule coordinator.reply-committed then end else 0
}

# ---- Membership ----

procedure new_group_epoch(e) {
    require end != 0 and e >= group_epoch(end)
    rule member.new-group-epoch: e != group_epoch(end)
    group_epoch(end) := e
    target(end, m, p) := false
}

# A heartbeat with epoch 0, which may be late, adds a member. The group gets a new epoch.
action join(c, e) {
    require forall c2: present(end, c2) -> place(c2) != place(c)
    present(end, c) := true
    do new_group_epoch(e)
}

# A member leaves, or its session expires. Its partitions are free, and the group gets a new epoch.
action remove(c, e) {
    require present(end, c)
    present(end, c) := false
    member_epoch(end, place(c)) := 0
    assigned(end, place(c), p) := false
    revoking(end, place(c), p) := false
    do new_group_epoch(e)
}

# A static member leaves temporarily. It keeps its assignment, and has nothing left to revoke.
action leave_temporarily(c) {
    require end != 0 and present(end, c)
    member_epoch(end, place(c)) := 0
    revoking(end, place(c), p) := false
}

# A client takes the place of the static member with its instance id. It inherits the partitions, but not the epoch.
action replace(c, c2) {
    require end != 0 and present(end, c2) and place(c2) = place(c)
    present(end, c2) := false
    present(end, c) := true
    member_epoch(end, place(c)) := 0
}

# The assignor adds a partition to a member's target assignment for the current group epoch.
action assign(m, p) {
    require end != 0
    target(end, m, p) := true
}

# ---- Heartbeats ----

# A partition counts as revoked only if the heartbeat lists the client's partitions `s`, and the list lacks it.
define revoked(reported, s, p) = (rule assignment.revoke-first) -> reported and p not in s
define free(p) = (rule assignment.release-first) -> forall m2: not holds(end, m2, p)

# Moves a member towards its target. It enters the group's epoch only when it has revoked all that it must give up.
procedure reconcile(m, reported, s) {
    require end != 0
    if forall p: revoking(end, m, p) -> revoked(reported, s, p) {
        if forall p: assigned(end, m, p) and not target(end, m, p) -> revoked(reported, s, p) {
            assigned(end, m, p) := target(end, m, p) and (holds(end, m, p) or free(p))
            revoking(end, m, p) := false
            member_epoch(end, m) := group_epoch(end)
            had(end, m, group_epoch(end), p) := had(end, m, group_epoch(end), p) or assigned(end, m, p)
        } else {
            freed_early(m, p) := freed_early(m, p) or revoking(end, m, p)
            revoking(end, m, p) := assigned(end, m, p) and not target(end, m, p)
            assigned(end, m, p) := assigned(end, m, p) and target(end, m, p)
            if not rule assignment.old-epoch {
                member_epoch(end, m) := group_epoch(end)
            }
        }
    }
}

# The coordinator accepts a client's heartbeat, and responds with the member's epoch and assignment. An older epoch is
# accepted in case a response was lost, but only from a client that reads nothing beyond its assignment.
action heartbeat(c, reported, s, reconciles) {
    require reported -> forall p: p in s <-> reads(c, p)
    rule member.reconciled-owned: reported -> forall p: given(c, p) <-> reads(c, p)
    require present(end, c)
    rule member.epoch: known_epoch(c) = 0 or known_epoch(c) = member_epoch(end, place(c))
        or known_epoch(c) < member_epoch(end, place(c))
            and ((rule member.previous-owned) -> reported and forall p: p in s -> assigned(end, place(c), p))
    if reconciles {
        do reconcile(place(c), reported, s)
    }
    require member_epoch(end, place(c)) != 0
    do begin_response(c)
    heartbeat_response(c, member_epoch(end, place(c))) := true
    response_assigns(c, p) := assigned(end, place(c), p)
}

# The coordinator handles a heartbeat for which the client no longer waits. It may report anything.
action late_heartbeat(c, reported, s) {
    require present(end, c)
    do reconcile(place(c), reported, s)
}

# ---- Clients ----

# A client receives its epoch and its assignment.
action receive(c, e) {
    require heartbeat_response(c, e) and awaited(c) = 0
    known_epoch(c) := e
    given(c, p) := response_assigns(c, p)
    do drop_response(c)
}

# A client revokes the partitions that it was not given, and starts to read the new ones.
action apply_assignment(c) {
    reads(c, p) := given(c, p)
}

# A response is lost, or the client stops waiting for it.
action lose_response(c) {
    do drop_response(c)
}

# A client is fenced, leaves or crashes. It gives up its partitions, and may join again with the same member id.
action reset(c) {
    known_epoch(c) := 0
    reads(c, p) := false
    given(c, p) := false
    do drop_response(c)
}

# ---- Offsets ----

# A client commits an offset of a partition that it reads.
action send_commit(c, p, o) {
    require reads(c, p)
    send offset_commit(c, known_epoch(c), p, o)
}

# The coordinator accepts a commit with the member's epoch. It accepts an older epoch only for a partition that the
# member holds (KIP-1251).
action accept_commit(c, e, p, o, n) {
    require offset_commit(c, e, p, o) and end != 0 and n > last_serial
    rule offsets.commit-member: present(end, c)
    rule offsets.commit-epoch: present(end, c) ->
        e = member_epoch(end, place(c)) or e < member_epoch(end, place(c)) and holds(end, place(c), p)
    stolen(place(c), p) := stolen(place(c), p) or not (present(end, c) and holds(end, place(c), p))
    stored_offset(end, p) := o
    last_serial := n
    written(end, p) := n
}

# The coordinator prepares the response to the latest commit of a partition.
action respond_to_commit(c, p) {
    do begin_response(c)
    commit_response(c, p, stored_offset(end, p)) := true
    response_serial(c) := written(end, p)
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
    rule offsets.expire-empty: forall c: not present(end, c)
    stored_offset(end, p) := 0
    last_serial := n
    if forall c: not present(end, c) {
        written(end, p) := n
    }
}

# ---- The proof ----

lemma log {
    # The coordinator's memory is the last version, and responses wait for versions that exist.
    invariant versions: live(end) and not pending(0) and (forall v: pending(v) -> v <= end)
        and forall c: live(awaited(c))
}

lemma epochs {
    # Nobody has held a partition in an epoch that the group has not reached.
    invariant reached: forall v, m, e, p: live(v) and had(v, m, e, p) -> e <= group_epoch(v)
    # The target of a group epoch does not shrink, so a member keeps what it got in the current group epoch.
    invariant target_kept: forall v, m, p:
        live(v) and had(v, m, group_epoch(v), p) -> target(v, m, p) and assigned(v, m, p)
    # A member holds exactly the partitions that it has ever held in its epoch, apart from the exception.
    invariant epoch_keeps: forall v, m, p:
        live(v) and member_epoch(v, m) != 0 and not freed_early(m, p)
        -> (holds(v, m, p) <-> had(v, m, member_epoch(v, m), p))
    # A later version has the history of an earlier one.
    invariant history_grows: forall v, v2, m, e, p:
        live(v) and live(v2) and v < v2 and had(v, m, e, p) -> had(v2, m, e, p)
}

# According to this version, the client's place held the partition in this epoch, or the exception applies.
define granted(v, c, e, p) = e != 0 and had(v, place(c), e, p) or freed_early(place(c), p)

lemma clients {
    # According to the committed log, a client's partitions were its own in the epoch that it knows.
    invariant client_granted: forall c, p: reads(c, p) or given(c, p) -> granted(0, c, known_epoch(c), p)
    # The same will be true in the epoch of a response, for the old partitions as well as the new ones.
    invariant response_granted: forall c, e, p:
        heartbeat_response(c, e) and (reads(c, p) or given(c, p) or response_assigns(c, p))
        -> granted(awaited(c), c, e, p)
    # So it is true for each commit in flight.
    invariant commit_granted: forall offset_commit(c, e, p, o): granted(0, c, e, p)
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
    assumes "KIP-848: a member that revokes a partition, and is at once told to revoke more, can still commit it."
    assumes "The committed part of the offsets partition survives, and a replaced coordinator no longer responds."
    proves assignment.assigned-once

    # Every accepted commit came from a member that held the partition at that moment, apart from the exception.
    invariant by_owner: forall m, p: stolen(m, p) -> freed_early(m, p)
    # No two members hold the same partition.
    invariant one_holder: forall v, m, m2, p: live(v) and holds(v, m, p) and holds(v, m2, p) -> m = m2
    # No two clients are in the group with the same instance id.
    invariant one_client: forall v, c, c2:
        live(v) and present(v, c) and present(v, c2) and place(c) = place(c2) -> c = c2
    # A client with its member's current epoch reads only partitions that the member holds, with the same exception.
    invariant one_reader: forall c, p:
        reads(c, p) and known_epoch(c) = member_epoch(end, place(c))
        -> holds(end, place(c), p) or freed_early(place(c), p)
    # Every version that a later coordinator can load includes each confirmed commit.
    invariant durable: forall v, n, p, o: live(v) and confirmed(n, p, o) -> includes(v, n, p, o)
}
