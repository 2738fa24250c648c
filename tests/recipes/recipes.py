"""The application's part of each recipe, and what it must see. `t.next` runs the page's commands."""

import time
from collections.abc import Callable

from process import Process, Unexpected
from trial import Trial

Test = Callable[[Trial], None]
TESTS: dict[str, Test] = {}

NOT_IDEMPOTENT = "enable.idempotence=false"
IMPATIENT = "delivery.timeout.ms=1000"
READ_COMMITTED = "isolation.level=read_committed"


def recipe(test: Test) -> Test:
    TESTS[test.__name__.replace("_", "-")] = test
    return test


def producer_after_a(t: Trial, *settings: str) -> Process:
    producer = t.producer(*settings)
    producer.does("send a", "0")
    return producer


def member_after(t: Trial, last: str) -> Process:
    """Writes a, b and c, and returns a member that has read up to one of them."""
    t.producer().does("send a b c", "0 1 2")
    member = t.member()
    member.does(f"read {last}", "a b c".partition(last)[0] + last)
    return member


def worker_with_a(t: Trial) -> Process:
    t.producer().does("send a", "0")
    t.next("offsets")
    worker = t.worker()
    worker.does("read a", "a")
    return worker


def open_transaction(t: Trial, values: str, offsets: str) -> Process:
    producer = t.producer("transactional.id=checkout")
    producer.does("begin")
    producer.does(f"send {values}", offsets)
    return producer


def took_at_least(ms: str, began: float) -> None:
    if (took := (time.monotonic() - began) * 1000) < int(ms):
        raise Unexpected(f"sending took {took:.0f} ms, less than {ms}")


@recipe
def lost_ack(t: Trial) -> None:
    t.next("drop")
    producer_after_a(t)
    t.sent_again("Produce")
    t.next("drop")
    plain = t.producer(NOT_IDEMPOTENT)
    plain.does("send b", "2")
    plain.does("send c", "3")
    t.reads("a b b c")


@recipe
def failed_send(t: Trial) -> None:
    t.next("error")
    producer = producer_after_a(t, NOT_IDEMPOTENT, "retries=0")
    t.fails(producer, "send b")
    producer.does("send c", "2")
    t.reads("a b c")


@recipe
def flaky(t: Trial) -> None:
    t.next("error")
    producer = t.producer()
    for offset, value in enumerate("abcdef"):
        producer.does(f"send {value}", str(offset))
    t.next("wait")
    t.got_error("NOT_ENOUGH_REPLICAS")
    t.reads("a b c d e f")


@recipe
def throttled(t: Trial) -> None:
    producer = producer_after_a(t)
    t.next("throttle")
    began = time.monotonic()
    producer.does("send b", "1")
    producer.does("send c", "2")
    producer.does("throttled", t.says("300"))
    took_at_least("300", began)


@recipe
def leader_moves(t: Trial) -> None:
    t.next("delay")
    producer = t.producer()
    producer.tell("send a b c")
    t.next("wait", "elect")
    t.still_waits(producer)
    t.next("clear")
    producer.returns("0 1 2")
    t.got_error("NOT_LEADER_OR_FOLLOWER")
    t.reads("a b c")


@recipe
def leader_crashes(t: Trial) -> None:
    producer, consumer = producer_after_a(t), t.consumer()
    t.reads("a", consumer)
    old_leader = str(t.next("kill").get("node") or producer.ask("leader"))
    producer.does("send b", "1")
    t.reads("b", consumer)
    producer.does("leader", *sorted({"1", "2", "3"} - {old_leader}))
    t.next("clear", "wait")


@recipe
def leader_freezes(t: Trial) -> None:
    producer = producer_after_a(t)
    t.next("pause")
    producer.tell("send b")
    t.next("wait")
    t.still_waits(producer)
    t.next("clear")
    producer.returns("1")
    t.reads("a b")


@recipe
def too_few_replicas(t: Trial) -> None:
    producer = producer_after_a(t)
    t.next("stop", "wait")
    producer.tell("send b")
    t.got_error("NOT_ENOUGH_REPLICAS")
    t.fails(t.producer(IMPATIENT), "send x")
    t.still_waits(producer)
    t.next("clear")
    producer.returns("1")
    t.reads("a b")


@recipe
def disk_full(t: Trial) -> None:
    producer = producer_after_a(t)
    t.next("disk-full")
    producer.tell("send b")
    t.got_error("KAFKA_STORAGE_ERROR")
    t.fails(t.producer(IMPATIENT), "send x")
    t.still_waits(producer)
    t.next("clear", "wait")
    producer.returns("1")
    t.reads("a b")


@recipe
def disk_slow(t: Trial) -> None:
    producer = producer_after_a(t)
    t.next("disk-slow")
    began = time.monotonic()
    producer.does("send b", "1")
    took_at_least(t.says("300"), began)
    t.next("clear")
    t.reads("a b")


@recipe
def leader_isolated(t: Trial) -> None:
    producer = producer_after_a(t, NOT_IDEMPOTENT, "acks=1")
    t.consumer().does("read a", "a")
    t.next("cut")
    producer.does("send b", "1")
    t.next("wait", "clear", "wait")
    producer.does("send c", "1")
    t.reads("a c")
    t.lost = 1


@recipe
def unclean_election(t: Trial) -> None:
    producer = producer_after_a(t)
    t.next("stop")
    producer.does("send b", "1")
    t.reads("a b")
    t.next("elect")
    t.producer().does("send c", "1")
    t.reads("a c")
    t.lost = 1


@recipe
def power_cut(t: Trial) -> None:
    producer_after_a(t)
    t.next("kill", "restart")
    t.producer().does("send b", "0")
    t.reads("b")
    t.lost = 1


@recipe
def lost_commit(t: Trial) -> None:
    member = member_after(t, "b")
    t.next("drop", "count")
    member.does("commit")
    t.sent_again("OffsetCommit")
    t.next("wait")
    member.does("close")
    t.reads("c", t.member())


@recipe
def rebalance(t: Trial) -> None:
    member = member_after(t, "c")
    t.next("wait", "end-session")
    t.fails(member, "commit")
    member.does("close")
    successor = t.member()
    t.reads("a b c", successor)
    successor.does("commit")
    t.next("wait")


@recipe
def coordinator_moves(t: Trial) -> None:
    member = member_after(t, "b")
    t.next("move-coordinator")
    member.does("commit")
    t.got_error("NOT_COORDINATOR")
    t.reads("c", member)
    member.does("commit")
    t.next("wait")


@recipe
def retention(t: Trial) -> None:
    member = member_after(t, "a")
    member.does("commit")
    member.does("close")
    t.next("jump")
    t.producer().does("send d", "3")
    strict = t.member("auto.offset.reset=none")
    t.fails(strict, "read d")
    strict.does("close")
    t.reads("d", t.member())


@recipe
def offsets_expire(t: Trial) -> None:
    member = member_after(t, "b")
    member.does("commit")
    member.does("close")
    t.next("jump")
    t.reads("a b c", t.member())


@recipe
def transaction_timeout(t: Trial) -> None:
    careful = t.consumer(READ_COMMITTED)
    careful.tell("read b")
    producer = open_transaction(t, "a", "0")
    t.producer().does("send b", "1")
    t.reads("a b", t.consumer("isolation.level=read_uncommitted"))
    t.still_waits(careful)
    t.next("jump")
    t.fails(producer, "commit")
    careful.returns(t.says("b"))
    open_transaction(t, "c", "3").does("commit")
    t.reads("c", careful)


@recipe
def transaction_in_doubt(t: Trial) -> None:
    producer = open_transaction(t, "a", "0")
    t.next("hang")
    producer.tell("commit")
    t.reads("a", t.consumer(READ_COMMITTED))
    t.still_waits(producer)
    producer.close()
    t.next("clear")
    open_transaction(t, "a b", "2 3").does("commit")
    t.reads("a a b", t.consumer(READ_COMMITTED))


@recipe
def lock_expires(t: Trial) -> None:
    slow = worker_with_a(t)
    t.next("jump")
    t.fails(slow, "commit")
    t.producer().does("send b", "1")
    t.reads("a b", slow)
    slow.does("commit")
    t.next("wait")


@recipe
def lost_accept(t: Trial) -> None:
    worker = worker_with_a(t)
    t.next("drop")
    t.fails(worker, "commit")
    t.reads("a", worker)
    worker.does("commit")
    t.next("wait")
