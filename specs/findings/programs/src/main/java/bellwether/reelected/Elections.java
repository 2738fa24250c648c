package bellwether.reelected;

import static bellwether.reelected.Trial.require;

import java.util.List;
import org.apache.kafka.raft.PlayedQuorum;

/** Elections of a controller that a change of voters blocks. */
final class Elections {
    private static final int NEW = 3;
    /** Enough to replicate a record, and less than any timeout of the quorum. */
    private static final long MOMENT_MS = 600;
    private static final long TEN_MINUTES_MS = 600_000;

    private Elections() { }

    /** In the control, the new voter has fetched its own addition. */
    static boolean loyalObserver(boolean control) throws Exception {
        try (var quorum = new PlayedQuorum(new ManualTime(), 3, 1)) {
            int leader = elect(quorum);
            if (!control) {
                quorum.lagging.add(NEW);
            }
            quorum.addVoter(leader, NEW);
            quorum.run(MOMENT_MS);
            require(quorum.hasVoter(leader, NEW) && quorum.hasVoter(NEW, NEW) == control, "the addition reaches the chosen nodes");
            quorum.print("node " + leader + " adds node 3, and then stops");
            quorum.stop(leader);
            return staysWithoutLeader(quorum);
        }
    }

    /** In the control, the observer gets no record from the second leader. */
    static boolean observerAhead(boolean control) throws Exception {
        try (var quorum = new PlayedQuorum(new ManualTime(), 3, 1)) {
            int first = elect(quorum);
            quorum.lagging.addAll(List.of(0, 1, 2, NEW));
            quorum.addVoter(first, NEW);
            quorum.run(MOMENT_MS);
            require(quorum.hasVoter(first, NEW), "the addition is appended");
            quorum.print("node " + first + " adds node 3, and is then isolated");
            quorum.isolated.add(first);
            if (!control) {
                quorum.lagging.remove(NEW);
            }
            int second = elect(quorum);
            require(control || quorum.logEnd(NEW) == quorum.logEnd(second), "node 3 has the second leader's record");
            quorum.print("node " + second + " is elected, and then stops");
            quorum.stop(second);
            // A restart ends the observer's loyalty, so that the first finding plays no part.
            quorum.stop(NEW);
            quorum.start(NEW);
            return staysWithoutLeader(quorum);
        }
    }

    /** In the control, the other voter has fetched the removal. */
    static boolean removedLeader(boolean control) throws Exception {
        try (var quorum = new PlayedQuorum(new ManualTime(), 2, 0)) {
            int leader = elect(quorum);
            if (!control) {
                quorum.lagging.add(1 - leader);
            }
            quorum.removeVoter(leader, leader);
            quorum.run(MOMENT_MS);
            require(!quorum.hasVoter(leader, leader), "the removal is appended");
            quorum.print("node " + leader + " removes itself, and then restarts");
            quorum.stop(leader);
            quorum.start(leader);
            return staysWithoutLeader(quorum);
        }
    }

    private static int elect(PlayedQuorum quorum) {
        require(quorum.runUntil(TEN_MINUTES_MS, () -> quorum.leader().isPresent()), "a leader is elected");
        quorum.run(2 * MOMENT_MS);
        return quorum.leader().orElseThrow();
    }

    private static boolean staysWithoutLeader(PlayedQuorum quorum) {
        quorum.lagging.clear();
        quorum.isolated.clear();
        quorum.run(TEN_MINUTES_MS);
        quorum.print("ten minutes pass without a lost message");
        return quorum.leader().isEmpty();
    }
}
