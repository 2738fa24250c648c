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
# A deposed coordinator goes on responding from memory. It commits nothing more, so it can only repeat what was committed
# in its time. That does no harm in a heartbeat, but OffsetFetch needs the rule `offsets.fetch-current`.
#
# The theorem at the end is about the requests and responses. The ghosts under "What clients send and are told" record
# them, so a coordinator that stores nothing, or something else than it was sent, does not satisfy it.
#
# The specification allows more than a real coordinator does. The assignor may choose anything, a member may be removed
# or replaced at any time, and a late heartbeat may have any content.

# A process, with its member id.
assume "No two clients use the same member id, and a client does not change its instance id."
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
variables reported, reconciles, responds, deposed: bool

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
# The epoch in which the member got a partition that it holds. 0 while the member has epoch 0.
state since(Version, Member, Partition): Epoch
state stored_offset(Version, Partition): Offset
state last_serial: Serial
define holds(v, m, p) = assigned(v, m, p) or revoking(v, m, p)

# What any of the deposed coordinators remembers as committed.
state deposed_offset(Partition, Offset)
state deposed_epoch(Client, Epoch)
state deposed_holds(Client, Epoch, Partition)

# A client knows an epoch, reads some partitions, and was last given an assignment that may differ from them.
client state known_epoch(Client): Epoch
client state reads(Client, Partition)
client state given(Client, Partition)

# The response to a client's latest heartbeat. The coordinator sends it when the version `awaited` is committed.
state awaited(Client): Version
state heartbeat_response(Client, Epoch)
state response_assigns(Client, Partition)

# The response to the commit with this number. The coordinator sends it when the version `commit_awaits` is committed.
state commit_response(Serial, Partition, Offset)
state commit_awaits(Serial): Version

client message offset_commit(Client, Epoch, Partition, Offset)

# In this version or an earlier one, the client was a member that held the partition in this epoch.
ghost had(Version, Client, Epoch, Partition)
# The number of the commit or the expiry that set the offset.
ghost written(Version, Partition): Serial

# ---- What clients send and are told ----

# According to the responses that it had received, the client had the partition in this epoch. It was given the
# partition, or had yet to revoke it.
ghost owned(Client, Epoch, Partition)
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
    group_epoch(v2) := group_epoch(v)
    present(v2, c) := present(v, c)
    member_epoch(v2, m) := member_epoch(v, m)
    target(v2, m, p) := target(v, m, p)
    assigned(v2, m, p) := assigned(v, m, p)
    revoking(v2, m, p) := revoking(v, m, p)
    since(v2, m, p) := since(v, m, p)
    stored_offset(v2, p) := stored_offset(v, p)
    had(v2, c, e, p) := had(v, c, e, p)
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
    commit_awaits(n) := if commit_awaits(n) <= v then 0 else commit_awaits(n)
    end := if end = v then 0 else end
}

define is_in_epoch(c, e) = present(0, c) and e != 0 and e = member_epoch(0, place(c))

# Another broker becomes the coordinator, and loads a log that ends with this version. Waiting responses are lost.
# The old coordinator keeps its memory.
action fail_over(v) {
    require live(v)
    deposed_offset(p, o) := deposed_offset(p, o) or o = stored_offset(0, p)
    deposed_epoch(c, e) := deposed_epoch(c, e) or is_in_epoch(c, e)
    deposed_holds(c, e, p) := deposed_holds(c, e, p) or is_in_epoch(c, e) and holds(0, place(c), p)
    pending(v2) := pending(v2) and v2 <= v
    end := v
    heartbeat_response(c, e) := heartbeat_response(c, e) and awaited(c) = 0
    response_assigns(c, p) := response_assigns(c, p) and awaited(c) = 0
    awaited(c) := 0
    commit_response(n, p, o) := commit_response(n, p, o) and commit_awaits(n) = 0
    commit_awaits(n) := 0
    if not rule coordinator.load-first {
        group_epoch(v) := 0
        stored_offset(v, p) := 0
    }
}

procedure drop_response(c) {
    heartbeat_response(c, e2) := false
    response_assigns(c, p2) := false
    awaited(c) := 0
}

# ---- Membership ----

procedure new_group_epoch(e) {
    require end != 0 and e >= group_epoch(end)
    rule member.new-group-epoch: e != group_epoch(end)
    group_epoch(end) := e
    target(end, m, p) := false
}

procedure forget_epochs(m) {
    member_epoch(end, m) := 0
    since(end, m, p) := 0
}

# A heartbeat with epoch 0, which may be late, adds a member. The group gets a new epoch.
action join(c, e) {
    require forall c2: present(end, c2) -> place(c2) != place(c)
    present(end, c) := true
    do forget_epochs(place(c))
    do new_group_epoch(e)
}

# A member leaves, or its session expires. Its partitions are free, and the group gets a new epoch.
action remove(c, e) {
    require present(end, c)
    present(end, c) := false
    do forget_epochs(place(c))
    assigned(end, place(c), p) := false
    revoking(end, place(c), p) := false
    do new_group_epoch(e)
}

# A static member leaves temporarily. It keeps its assignment, and has nothing left to revoke.
action leave_temporarily(c) {
    require end != 0 and present(end, c)
    do forget_epochs(place(c))
    revoking(end, place(c), p) := false
}

# A client takes the place of the static member with its instance id. It inherits the partitions, but not the epochs.
action replace(c, c2) {
    require end != 0 and present(end, c2) and place(c2) = place(c)
    present(end, c2) := false
    present(end, c) := true
    do forget_epochs(place(c))
}

# The group gets a new epoch for another reason, such as the return of a static member that was replaced.
action begin_epoch(e) {
    do new_group_epoch(e)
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

# Moves a member towards its target. It enters the group's epoch only when it has revoked all that it must give up. If
# one revocation ends and another begins, the first partitions are free, so the member moves to an epoch e in between.
procedure reconcile(c, reported, s, e) {
    let m = place(c)
    require end != 0
    if forall p: revoking(end, m, p) -> revoked(reported, s, p) {
        if forall p: assigned(end, m, p) and not target(end, m, p) -> revoked(reported, s, p) {
            since(end, m, p) := if assigned(end, m, p) and ((rule member.static-return) -> member_epoch(end, m) != 0)
                then since(end, m, p) else group_epoch(end)
            assigned(end, m, p) := target(end, m, p) and (holds(end, m, p) or free(p))
            revoking(end, m, p) := false
            member_epoch(end, m) := group_epoch(end)
        } else {
            if member_epoch(end, m) != 0 and exists p: revoking(end, m, p) {
                rule assignment.next-epoch: member_epoch(end, m) != e
                require member_epoch(end, m) <= e and e < group_epoch(end)
                member_epoch(end, m) := e
            }
            revoking(end, m, p) := assigned(end, m, p) and not target(end, m, p)
            assigned(end, m, p) := assigned(end, m, p) and target(end, m, p)
            if not rule assignment.old-epoch {
                member_epoch(end, m) := group_epoch(end)
            }
        }
        since(end, m, p) := if holds(end, m, p) then since(end, m, p) else 0
        had(end, c, e2, p) := had(end, c, e2, p) or e2 != 0 and e2 = member_epoch(end, m) and holds(end, m, p)
    }
}

procedure send_heartbeat(c, e, reported, s) {
    assume "KIP-848: a heartbeat has the last epoch that the client has received. If it lists partitions, the client"
           "has applied its last assignment, and lists exactly the partitions that it reads." {
        require e = known_epoch(c)
        require reported -> forall p: p in s <-> reads(c, p)
        rule member.reconciled-owned: reported -> forall p: given(c, p) <-> reads(c, p)
    }
}

# The coordinator accepts a heartbeat with the epoch e, and responds with the member's epoch and assignment. An older
# epoch is accepted in case a response was lost, but only from a client that reads nothing beyond what it holds.
action heartbeat(c, e, reported, s, reconciles, e2) {
    do send_heartbeat(c, e, reported, s)
    require present(end, c)
    rule member.epoch: e = 0 or e = member_epoch(end, place(c))
        or e < member_epoch(end, place(c))
            and ((rule member.previous-owned) -> reported and forall p: p in s -> holds(end, place(c), p))
    if reconciles {
        do reconcile(c, reported, s, e2)
    }
    require member_epoch(end, place(c)) != 0
    heartbeat_response(c, e3) := e3 = member_epoch(end, place(c))
    response_assigns(c, p) := assigned(end, place(c), p)
    awaited(c) := if rule coordinator.reply-committed then end else 0
}

# A deposed coordinator accepts a heartbeat by the same rules, and responds with the epoch e2 and the partitions s2.
action deposed_heartbeat(c, e, reported, s, e2, s2) {
    do send_heartbeat(c, e, reported, s)
    require deposed_epoch(c, e2) and forall p: p in s2 -> deposed_holds(c, e2, p)
    rule member.epoch: e = 0 or e = e2
        or e < e2 and ((rule member.previous-owned) -> reported and forall p: p in s -> deposed_holds(c, e2, p))
    heartbeat_response(c, e3) := e3 = e2
    response_assigns(c, p) := p in s2
    awaited(c) := 0
}

# The coordinator handles a heartbeat for which the client no longer waits. It may report anything.
action late_heartbeat(c, reported, s, e) {
    require present(end, c)
    do reconcile(c, reported, s, e)
}

# ---- Clients ----

# A client receives its epoch and its assignment.
action receive(c, e) {
    require heartbeat_response(c, e) and awaited(c) = 0
    assume "KIP-848: a client takes its epoch and its assignment only from the response to its latest heartbeat." {
        known_epoch(c) := e
        given(c, p) := response_assigns(c, p)
    }
    owned(c, e, p) := owned(c, e, p) or response_assigns(c, p) or reads(c, p)
    do drop_response(c)
}

# A client revokes the partitions that it was not given, and starts to read the new ones.
action apply_assignment(c) {
    assume "KIP-848: a client starts to read only partitions of its last assignment, and then revokes all others." {
        reads(c, p) := given(c, p)
    }
}

# A response is lost, or the client stops waiting for it.
action lose_response(c) {
    do drop_response(c)
}

# A client is fenced, leaves or crashes. It gives up its partitions, and may join again with the same member id.
action reset(c) {
    assume "KIP-848: a client gives up all its partitions before it joins again with epoch 0." {
        known_epoch(c) := 0
        reads(c, p) := false
        given(c, p) := false
        do drop_response(c)
    }
}

# ---- Offsets ----

# A client commits an offset of a partition that it reads.
action send_commit(c, e, p, o) {
    assume "KIP-848: a client commits only partitions that it reads, with the last epoch that it has received." {
        require reads(c, p) and e = known_epoch(c)
        send offset_commit(c, e, p, o)
    }
}

# The coordinator accepts a commit with the member's epoch. It accepts an older epoch only if the member has held the
# partition ever since (KIP-1251).
action accept_commit(c, e, p, o, n, responds) {
    require offset_commit(c, e, p, o) and end != 0 and n > last_serial
    rule offsets.commit-member: present(end, c)
    rule offsets.commit-epoch: present(end, c) -> e = member_epoch(end, place(c))
        or e < member_epoch(end, place(c)) and holds(end, place(c), p) and since(end, place(c), p) <= e
    from_latest(n) := owned(c, e, p) and forall c2, e2: owned(c2, e2, p) and c2 != c -> e2 <= e
    from_holder(n) := present(end, c) and holds(end, place(c), p)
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
    rule offsets.expire-empty: forall c: not present(end, c)
    stored_offset(end, p) := 0
    last_serial := n
    written(end, p) := n
    expired(n) := forall c: not present(end, c)
}

# ---- The proof ----

lemma log {
    # The coordinator's memory is the last version, and responses wait for versions that exist.
    invariant versions: live(end) and not pending(0) and (forall v: pending(v) -> v <= end)
        and forall c: live(awaited(c))
}

lemma members {
    # No two clients are in the group with the same instance id.
    invariant one_client: forall v, c, c2:
        live(v) and present(v, c) and present(v, c2) and place(c) = place(c2) -> c = c2
    # No two members hold the same partition.
    invariant one_holder: forall v, m, m2, p: live(v) and holds(v, m, p) and holds(v, m2, p) -> m = m2
}

define is_holder(v, c, p) = present(v, c) and member_epoch(v, place(c)) != 0 and holds(v, place(c), p)

lemma epochs {
    # No member is ahead of the group.
    invariant not_ahead: forall v, m: live(v) -> member_epoch(v, m) <= group_epoch(v)
    # Nobody has held a partition in an epoch that it, or the group, has not reached.
    invariant reached: forall v, c, e, p: live(v) and had(v, c, e, p)
        -> e != 0 and e <= group_epoch(v) and (member_epoch(v, place(c)) != 0 -> e <= member_epoch(v, place(c)))
    # The target of a group epoch does not shrink, so a member keeps what it got in the current group epoch.
    invariant target_kept: forall v, c, p:
        live(v) and had(v, c, group_epoch(v), p) -> target(v, place(c), p) and assigned(v, place(c), p)
    # A member holds every partition that it has ever held in its epoch.
    invariant epoch_keeps: forall v, c, p: live(v) and had(v, c, member_epoch(v, place(c)), p) -> holds(v, place(c), p)
    # The history has every partition that a member holds.
    invariant holders_known: forall v, c, p: live(v) and is_holder(v, c, p) -> had(v, c, member_epoch(v, place(c)), p)
    # A later version has the history of an earlier one.
    invariant history_grows: forall v, v2, c, e, p:
        live(v) and live(v2) and v < v2 and had(v, c, e, p) -> had(v2, c, e, p)
}

lemma succession {
    # A member has reached the epoch in which it got a partition.
    invariant got_earlier: forall v, m, p: live(v) and holds(v, m, p) and member_epoch(v, m) != 0
        -> since(v, m, p) <= member_epoch(v, m)
    # Other clients have had a partition only up to the epoch in which its holder got it.
    invariant holder_is_last: forall v, c, c2, e, p: live(v) and is_holder(v, c, p) and had(v, c2, e, p) and c2 != c
        -> e <= since(v, place(c), p)
    # Members in other places have had it only before the holder's epoch.
    invariant others_earlier: forall v, m, c, e, p:
        live(v) and holds(v, m, p) and member_epoch(v, m) != 0 and had(v, c, e, p) and place(c) != m
        -> e < member_epoch(v, m)
    # So in each epoch, a partition is in one place.
    invariant one_place: forall v, c, c2, e, p: live(v) and had(v, c, e, p) and had(v, c2, e, p) -> place(c) = place(c2)
}

lemma clients {
    # According to the committed log, a client's partitions were its own in that epoch.
    invariant client_granted: forall c, e, p: owned(c, e, p) -> had(0, c, e, p)
    # The same will be true in the epoch of a response, for the old partitions as well as the new ones.
    invariant response_granted: forall c, e, p:
        heartbeat_response(c, e) and (reads(c, p) or given(c, p) or response_assigns(c, p))
        -> had(awaited(c), c, e, p)
    # What a deposed coordinator remembers is in the history of the committed log.
    invariant deposed_granted: forall c, e, p: deposed_holds(c, e, p) -> had(0, c, e, p)
    # A client reads only partitions that it has in the epoch that it knows.
    invariant reads_owned: forall c, p: reads(c, p) or given(c, p) -> owned(c, known_epoch(c), p)
    # So each commit in flight is for a partition that its sender had in the commit's epoch.
    invariant commit_owned: forall offset_commit(c, e, p, o): owned(c, e, p)
}

define is_current(c) = present(end, c) and known_epoch(c) = member_epoch(end, place(c))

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

    # Two clients have a partition in the same epoch only if they share an instance id.
    corollary one_owner: forall c, c2, e: owned(c, e, p) and owned(c2, e, p) -> place(c) = place(c2)
    # No two members that know their current epochs read the same partition.
    corollary one_reader: forall c, c2: is_current(c) and is_current(c2) and reads(c, p) and reads(c2, p) -> c = c2
    # The sender of an accepted commit was told that it has the partition in the commit's epoch, and no other client
    # had been told so for a later epoch.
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
