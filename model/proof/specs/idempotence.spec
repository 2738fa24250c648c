# Idempotent producers (KIP-98) on one partition.
#
# A producer numbers its records, and sends them in batches. Any request may reach any leader at any later time, and any
# number of times. That covers retries, and any number of requests in flight. A leader decides by its producer state
# whether to append a batch, to answer it as a duplicate, or to refuse it.
#
# This file does not repeat replication. Brokers lead, copy, truncate and commit in any way that agrees with what
# replication.spec proves. A comment on each such `assume` names the invariants of that file.
#
# The specification allows more than the model: a producer may bump its epoch at any time (KIP-360).

sort Broker
sort Producer
assume "A retry has the same records, producer epoch and sequence numbers. Records that are sent again under a new"
       "producer id or epoch, or by the application, are a new batch. Logs store, copy and lose only whole batches."
sort Batch
# A batch's offset here is the end of the log up to that batch.
ordered Offset
# Leader epochs.
ordered Epoch
ordered ProducerEpoch
ordered Sequence

variables b, f, l: Broker
variables x: Batch
variables n, h: Offset
variables e: Epoch

# The header of a batch. `first` is the sequence number of its first record, and `next` the one after its last record.
client fixed producer(Batch): Producer
client fixed producer_epoch(Batch): ProducerEpoch
client fixed first(Batch): Sequence
client fixed next(Batch): Sequence
# Whether a leader that has the first batch no longer recognises the second: their producer has sent it at least five
# batches later, or in a later epoch. Nothing is assumed about this relation, so a window of any size is covered.
fixed evicts(Batch, Batch)

# ---- A producer

client state current_epoch(Producer): ProducerEpoch
client state next_sequence(Producer): Sequence

# ---- A broker

state leads(Broker, Epoch)
state has(Broker, Batch, Offset)
# The batches from which it has built its producer state.
state knows(Broker, Batch, Offset)

# ---- The leader of each epoch, present or past

state began(Epoch)
state wrote(Epoch, Batch, Offset)
state high_watermark(Epoch): Offset

# ---- Messages

client message request(Batch)
# A request with acks=all in a leader's purgatory, and the offset for its response.
message parked(Epoch, Batch, Offset)

# ---- History

ghost sent(Batch)
# One producer has sent both batches, for the first time in this order.
ghost sent_before(Batch, Batch)
# The leader of this epoch has told the producer that its batch is at this offset.
ghost acknowledged(Epoch, Batch, Offset)
# A consumer has read the batch at this offset, which the leader of this epoch had committed.
ghost consumed(Epoch, Batch, Offset)
# A leader has refused the first batch while it was among the last five that its producer had sent, and had the second
# batch at this offset.
ghost refused_with(Batch, Batch, Offset)
# The epoch in which a broker has last led, or from which it has last copied.
ghost source(Broker): Epoch

define same_producer(x, x2) = producer(x) = producer(x2)
define committed(e, x, n) = wrote(e, x, n) and n <= high_watermark(e)
# Whether x comes before x2, according to their headers.
define precedes(x, x2) = same_producer(x, x2)
    and if producer_epoch(x) = producer_epoch(x2) then next(x) <= first(x2) else producer_epoch(x) < producer_epoch(x2)

# ==== Clients

# A producer sends a new batch, perhaps as the first of a new epoch.
action send_batch(x) {
    assume "No two producers share an id. A producer's epoch never decreases, and in each epoch it numbers its records"
           "in the order in which it first sends them. Sequence numbers do not wrap around." {
        require first(x) < next(x) and current_epoch(producer(x)) <= producer_epoch(x)
        require current_epoch(producer(x)) = producer_epoch(x) -> next_sequence(producer(x)) <= first(x)
        current_epoch(producer(x)) := producer_epoch(x)
        next_sequence(producer(x)) := next(x)
        send request(x)
    }
    sent_before(x2, x) := sent(x2) and same_producer(x2, x)
    sent(x) := true
}

# A leader or a follower returns its batches up to h to a consumer.
action read(b, e, h) {
    # `told_committed`, `commits`.
    assume "From consistency: consumers read only what a leader has committed." {
        require forall x, n: has(b, x, n) and n <= h -> committed(e, x, n)
    }
    consumed(e, x, n) := consumed(e, x, n) or has(b, x, n) and n <= h
}

# ==== A leader and a request

# Whether x is among the last five batches of its producer. Without the rule, a leader recognises only the last one.
define recognises(l, x) = (exists n: knows(l, x, n)) and forall x2, n: knows(l, x2, n)
    -> not (if rule idempotence.last-five then evicts(x2, x) else precedes(x, x2))
define knows_producer(l, x) = exists x2, n: knows(l, x2, n) and same_producer(x2, x)
define is_last(l, x, n) = knows(l, x, n) and forall x2, n2: knows(l, x2, n2) and same_producer(x2, x) -> n2 <= n
# Whether x continues the last batch of its producer, or begins a later producer epoch.
define is_next(l, x) = exists x2, n: same_producer(x2, x) and is_last(l, x2, n)
    and if producer_epoch(x2) = producer_epoch(x) then first(x) = next(x2)
        else producer_epoch(x2) < producer_epoch(x) and first(x) = 0

# A leader appends the batch x at the offset n.
action append(l, e, x, n) {
    require request(x) and high_watermark(e) < n and forall x2, n2: has(l, x2, n2) -> n2 < n
    rule produce.leader: leads(l, e)
    rule idempotence.window: not recognises(l, x)
    rule idempotence.sequence: knows_producer(l, x) and not recognises(l, x) -> is_next(l, x)
    rule idempotence.first-sequence: first(x) = 0 or exists x2, n2: has(l, x2, n2)
    has(l, x, n) := true
    knows(l, x, n) := true
    wrote(e, x, n) := true
    send parked(e, x, n)
}

# A leader finds the batch x in its producer state, with the offset n, and does not append it. The same
# happens to a request that goes on waiting when its leader begins the next epoch.
action find_duplicate(l, e, x, n) {
    require leads(l, e) and knows(l, x, n)
    send parked(e, x, n)
}

# A leader refuses the batch x as out of order.
action refuse(l, x) {
    require not recognises(l, x)
    refused_with(x, x2, n) := refused_with(x, x2, n) or has(l, x2, n) and forall x3: sent(x3) -> not evicts(x3, x)
}

# The leader of e tells a producer with acks=all that the batch x is at the offset n.
action acknowledge(e, x, n) {
    require parked(e, x, n)
    rule acks.all-high-watermark: n <= high_watermark(e)
    acknowledged(e, x, n) := true
}

# ==== Replication

# A broker begins to lead in the epoch e. Other brokers may still lead in other epochs.
action lead(l, e) {
    # `one_leader`, `begins_once`.
    assume "From consistency: a leader epoch begins once, on one broker." {
        require not began(e)
    }
    # `passed_on`.
    assume "From durability: what is below a leader's high watermark is at the same offset on every later leader." {
        require forall e2, x, n: e2 < e and committed(e2, x, n) -> has(l, x, n)
    }
    leads(l, e2) := e2 = e
    began(e) := true
    wrote(e, x, n) := has(l, x, n)
    source(l) := e
}

# A leader raises its high watermark to h.
action commit(e, h) {
    require began(e) and high_watermark(e) < h
    high_watermark(e) := h
    # `only_committed`, `passed_on`.
    assume "From durability: what is below a leader's high watermark is at the same offset on every later leader." {
        require forall e2, x, n: e < e2 and began(e2) and committed(e, x, n) -> wrote(e2, x, n)
    }
}

# A follower appends batches, and then has the log of the leader of e up to h.
action copy(f, e, h) {
    require forall e2: not leads(f, e2)
    if rule idempotence.follower-state {
        knows(f, x, n) := knows(f, x, n) or wrote(e, x, n) and n <= h and not has(f, x, n)
    }
    # `prefix`.
    assume "From consistency: a follower's log is a prefix of the log of a present or past leader." {
        require forall x, n: has(f, x, n) -> wrote(e, x, n) and n <= h
        has(f, x, n) := wrote(e, x, n) and n <= h
    }
    source(f) := e
}

# A broker stops leading, truncates its log or crashes. It keeps its batches up to h.
action truncate(b, h) {
    leads(b, e) := false
    has(b, x, n) := has(b, x, n) and n <= h
    if rule idempotence.truncation {
        knows(b, x, n) := knows(b, x, n) and n <= h
    }
}

# ==== The proof

# The headers of a producer's batches show the order in which it has sent them.
lemma producers {
    # A producer's epoch and sequence number are beyond those of the batches that it has sent.
    invariant numbered: forall x: sent(x) -> first(x) < next(x) and producer_epoch(x) <= current_epoch(producer(x))
        and (producer_epoch(x) = current_epoch(producer(x)) -> next(x) <= next_sequence(producer(x)))
    # A batch that was sent earlier has an earlier epoch, or lower sequence numbers.
    invariant headers: forall x, x2: sent_before(x, x2) -> sent(x) and sent(x2) and precedes(x, x2)
    # Of two batches of a producer, one was sent before the other.
    invariant one_order: forall x, x2: sent(x) and sent(x2) and same_producer(x, x2)
        -> x = x2 or sent_before(x, x2) or sent_before(x2, x)
    # A request has a batch that was sent.
    invariant requests: forall request(x): sent(x)
}

# Each log is a prefix of a leader's log, and each producer state agrees with its log.
lemma logs {
    # A leader's log has only batches that were sent, and at most one at each offset.
    invariant written: forall e, x, n: wrote(e, x, n)
        -> began(e) and sent(x) and 0 < n and forall x2: wrote(e, x2, n) -> x2 = x
    # An epoch has one leader, which has the whole log of that epoch.
    invariant leader_log: forall l, e: leads(l, e) -> began(e) and source(l) = e
        and (forall l2: leads(l2, e) -> l2 = l) and forall x, n: wrote(e, x, n) -> has(l, x, n)
    # A broker's log is a prefix of a leader's log.
    invariant prefix: forall b, x, n: has(b, x, n) -> wrote(source(b), x, n)
        and forall x2, n2: wrote(source(b), x2, n2) and n2 <= n -> has(b, x2, n2)
    # A broker has built its producer state from exactly the batches in its log.
    invariant producer_state: forall b, x, n: knows(b, x, n) <-> has(b, x, n)
    # A response has the offset at which its leader has the batch.
    invariant responses: forall parked(e, x, n): wrote(e, x, n)
}

# Whether a producer or a consumer was told that the batch x is at the offset n.
define told(e, x, n) = acknowledged(e, x, n) or consumed(e, x, n)

# All that clients were told is in the log of the latest leader.
lemma commits {
    # Nothing is committed in an epoch that has not begun.
    invariant not_begun: forall e: began(e) or high_watermark(e) = 0
    # A committed batch is at its offset on every later leader.
    invariant passed_on: forall e, x, n, e2: committed(e, x, n) and e < e2 and began(e2) -> wrote(e2, x, n)
    # Clients are told only of committed batches.
    invariant told_committed: forall e, x, n: told(e, x, n) -> committed(e, x, n)
}

# Whether x2 was sent between x and x3, in the producer epoch of x3.
define is_between(x, x2, x3) = sent_before(x, x2) and sent_before(x2, x3) and producer_epoch(x2) = producer_epoch(x3)

# A leader compares a batch only with its producer's last one. That is enough, because the log is in order.
lemma sequences {
    # In a leader's log, each batch was sent after the batches of its producer at lower offsets.
    invariant ascending: forall e, x, n, x2, n2: wrote(e, x, n) and wrote(e, x2, n2) and same_producer(x, x2) and n < n2
        -> sent_before(x, x2)
}

# An idempotent producer's batches are stored at most once, in the order in which it has sent them, and at the offsets
# that it is told.
theorem idempotence {
    assumes theorem durability
    assumes theorem consistency
    assumes "Replicas forget no producer: its state does not expire, and outlives the deletion of old records."
    assumes "If a batch overtakes its producer's first one, both went over one connection, and the first will be retried."
    assumes "The offset in a response is covered only with acks=all. There are no transactions."
    assumes "A log may lack a batch and have later ones of its producer: if the log had only other producers' records"
            "when a later one arrived, or if the later ones have a new producer epoch."
    proves producer.no-duplicate
    proves producer.in-order
    proves producer.judged-by-log
    proves producer.keeps-first

    # A log has only batches that were sent, and none of them twice.
    corollary stored_once: forall b, x, n, n2: has(b, x, n) and has(b, x, n2) -> sent(x) and n = n2
    # A log has a producer's batches in the order in which they were sent.
    corollary stored_in_order: forall b, x, n, x2, n2: has(b, x, n) and has(b, x2, n2) and sent_before(x, x2) -> n < n2
    # A batch is at the offset that its producer was told, on the leader that told it and on every later one.
    corollary true_offsets: forall e, x, n, l, e2: acknowledged(e, x, n) and leads(l, e2) and e <= e2 -> has(l, x, n)
    # All clients are told one offset for a batch and one batch for an offset, and offsets follow the order of sending.
    corollary one_history: forall e, x, n, e2, x2, n2: told(e, x, n) and told(e2, x2, n2)
        -> (x = x2 <-> n = n2) and (sent_before(x, x2) -> n < n2)
    # A leader refuses one of a producer's last five batches as out of order only if its log lacks that batch.
    invariant true_refusals: forall x, n: not refused_with(x, x, n)
    # Between two batches of a producer, a leader's log lacks none that was sent in the producer epoch of the second.
    invariant no_gaps: forall e, x2: (exists n2: wrote(e, x2, n2))
        or forall x, n, x3, n3: wrote(e, x, n) and wrote(e, x3, n3) -> not is_between(x, x2, x3)
    # A leader's log is empty, or begins with the sequence number 0.
    invariant keeps_first: forall e: (forall x, n: not wrote(e, x, n))
        or exists x, n: wrote(e, x, n) and first(x) = 0 and forall x2, n2: wrote(e, x2, n2) -> n <= n2
}
