package bellwether.reelected;

import static bellwether.reelected.Trial.require;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;

/** Findings about groups of the classic protocol. A joins first, and so leads. */
final class ClassicGroups {
    private final Coordinator coordinator = new Coordinator(ClassicMember.PARTITIONS);

    private ClassicGroups() { }

    /** In the control, the leader repeats the same assignment. */
    static boolean twoAssignments(boolean control) {
        var run = new ClassicGroups();
        ClassicMember a = run.member("A");
        ClassicMember b = run.member("B");
        a.join();
        b.join();
        run.coordinator.passSeconds(ClassicMember.REBALANCE_SECONDS);
        b.step();
        var second = a.sync.duplicate();
        if (!control) {
            second.assignments().get(0).setAssignment(a.sync.assignments().get(1).assignment());
            second.assignments().get(1).setAssignment(a.sync.assignments().get(0).assignment());
        }
        run.coordinator.append(run.arrive(a.sync));
        run.coordinator.write(run.arrive(second));
        run.failOver();
        run.settle(a, b);
        return !Collections.disjoint(a.owned, b.owned);
    }

    /** In the control, the delayed SyncGroup never arrives. */
    static boolean lostGeneration(boolean control) {
        var run = new ClassicGroups();
        ClassicMember a = run.member("A");
        run.settle(a);
        run.member("B").join();
        // As an eager consumer does, so that the assignment gives B a partition at once.
        a.own(List.of());
        a.join();
        return run.repeatGeneration(control, a);
    }

    /** In the control, the delayed SyncGroup never arrives. */
    static boolean sameMembers(boolean control) {
        var run = new ClassicGroups();
        ClassicMember a = run.member("A");
        ClassicMember b = run.member("B");
        b.topics = List.of("other");
        run.settle(a, b);
        b.topics = a.topics;
        b.join();
        a.join();
        return run.repeatGeneration(control, a, b);
    }

    /** In the control, A restarts after the second rebalance. */
    static boolean staticRestart(boolean control) {
        var run = new ClassicGroups();
        ClassicMember a = run.staticMember("A");
        ClassicMember b = run.member("B");
        run.settle(a);
        b.join();
        a.join();
        a.step();
        require(a.owned.size() == 1, "A gives up a partition");
        if (control) {
            run.settle(a, b);
        }
        System.out.println("  A restarts");
        return run.leavesUnread(run.staticMember("A"), b);
    }

    /** In the control, A joins in time. */
    static boolean missedGeneration(boolean control) {
        var run = new ClassicGroups();
        ClassicMember a = run.staticMember("A");
        ClassicMember b = run.member("B");
        run.settle(a);
        if (control) {
            run.settle(a, b);
        } else {
            b.join();
            run.coordinator.passSeconds(ClassicMember.REBALANCE_SECONDS);
            b.step();
        }
        TopicPartition partition = b.owned.get(0);
        require(b.commit(partition, 10), "the owner can commit");
        b.leave();
        a.join();
        run.settle(a);
        // A consumer keeps its position in a partition that it has never given up.
        return !a.revoked.contains(partition) && a.commit(partition, 5);
    }

    /** In the control, A rejoins in time, and its old JoinGroup never arrives. */
    static boolean lateJoin(boolean control) {
        var run = new ClassicGroups();
        ClassicMember a = run.member("A");
        ClassicMember b = run.member("B");
        run.settle(b);
        a.join();
        var delayed = a.joinRequest();
        run.settle(b, a);
        TopicPartition partition = a.owned.get(0);
        // The assignor prefers the lower member id.
        ClassicMember newcomer = run.member("0");
        newcomer.join();
        if (control) {
            a.join();
        } else {
            System.out.println("  A's old JoinGroup arrives, which lists no partitions");
            run.coordinator.write(run.coordinator.shard.classicGroupJoin(Coordinator.context(ApiKeys.JOIN_GROUP, "A"), delayed, new CompletableFuture<>(), false));
        }
        b.join();
        List.of(b, newcomer).forEach(ClassicMember::step);
        if (!newcomer.owned.contains(partition)) {
            return false;
        }
        require(newcomer.commit(partition, 10), "the owner can commit");
        newcomer.leave();
        a.join();
        run.settle(b, a);
        return !a.revoked.contains(partition) && a.commit(partition, 5);
    }

    /** The leader's SyncGroup is delayed until these members have joined a new coordinator. Returns whether a partition stays unread. */
    private boolean repeatGeneration(boolean control, ClassicMember... members) {
        require(members[0].state == ClassicMember.State.MUST_SYNC, "a generation has begun");
        var delayed = members[0].sync;
        failOver();
        List.of(members).forEach(ClassicMember::heartbeat);
        List.of(members).forEach(ClassicMember::join);
        if (!control) {
            coordinator.write(arrive(delayed));
        }
        return leavesUnread(members);
    }

    private boolean leavesUnread(ClassicMember... members) {
        settle(members);
        return Stream.of(members).flatMap(member -> member.owned.stream()).distinct().count() < ClassicMember.PARTITIONS;
    }

    /** These members follow the protocol for three rebalance timeouts. */
    private void settle(ClassicMember... members) {
        for (int second = 0; second < 3 * ClassicMember.REBALANCE_SECONDS; second++) {
            List.of(members).forEach(ClassicMember::step);
            coordinator.passSeconds(1);
        }
        require(Stream.of(members).allMatch(member -> member.state == ClassicMember.State.STABLE), "the group becomes stable");
    }

    private CoordinatorResult<Void, CoordinatorRecord> arrive(SyncGroupRequestData request) {
        System.out.println("  a SyncGroup of generation " + request.generationId() + " arrives, for which A has stopped waiting");
        return coordinator.shard.classicGroupSync(Coordinator.context(ApiKeys.SYNC_GROUP, "A"), request, new CompletableFuture<>());
    }

    private void failOver() {
        System.out.println("  a new coordinator loads the log");
        coordinator.failOver();
    }

    private ClassicMember member(String name) {
        return new ClassicMember(coordinator, name, false);
    }

    private ClassicMember staticMember(String name) {
        return new ClassicMember(coordinator, name, true);
    }
}
