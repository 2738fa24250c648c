package bellwether.reelected;

import static bellwether.reelected.Trial.require;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.common.utils.internals.AppInfoParser;

/** One test for each finding. {@code test.sh} runs this class, and deletes its temporary files. */
final class Findings {
    /** Each returns whether Kafka has the defect, or throws if it cannot tell. */
    private static final Map<String, Callable<Boolean>> TESTS = new LinkedHashMap<>();

    /** Returns whether the harm was done. The control lacks one cause of it. */
    private interface Scenario {
        boolean harms(boolean control) throws Exception;
    }

    static {
        TESTS.put("reelected-leader", ReelectedLeader::confirms);
        TESTS.put("split-fetch", SplitFetch::confirms);
        TESTS.put("request-twice", RequestTwice::confirms);
        add("dropped-proposal", Replication::droppedProposal);
        add("raised-min-isr", Replication::raisedMinIsr);
        add("removed-replica", Replication::removedReplica);
        add("stuck-reassignment", Replication::stuckReassignment);
        add("loyal-observer", Elections::loyalObserver);
        add("observer-ahead", Elections::observerAhead);
        add("removed-leader", Elections::removedLeader);
        add("two-assignments", ClassicGroups::twoAssignments);
        add("lost-generation", ClassicGroups::lostGeneration);
        add("same-members", ClassicGroups::sameMembers);
        add("static-restart", ClassicGroups::staticRestart);
        add("missed-generation", ClassicGroups::missedGeneration);
        add("late-join", ClassicGroups::lateJoin);
        add("second-revocation", ConsumerGroups::secondRevocation);
        add("static-return", ConsumerGroups::staticReturn);
        add("old-subscription", OldSubscription::harms);
        add("fetch-without-epoch", FetchWithoutEpoch::harms);
        add("clean-stop", CleanStop::harms);
        add("failed-disk", LostDisks::failedDirectory);
        add("deleted-log", LostDisks::deletedLog);
        add("unregistered-broker", LostDisks::unregisteredBroker);
        add("compaction", Compaction::harms);
        add("deposed-coordinator", DeposedCoordinator::harms);
        add("deposed-transactions", OutdatedResponses::ofTransactions);
        add("deposed-shares", OutdatedResponses::ofShareGroups);
    }

    private Findings() { }

    public static void main(String[] args) {
        List<String> names = new ArrayList<>(List.of(args));
        boolean expectsDefects = names.remove("--confirm");
        if (!TESTS.keySet().containsAll(names)) {
            System.out.println("usage: test.sh [--jars DIR] [--confirm] [NAME...]\nnames: " + String.join(" ", TESTS.keySet()));
            System.exit(2);
        }
        int code = 0;
        List<String> verdicts = new ArrayList<>();
        for (String name : names.isEmpty() ? TESTS.keySet() : names) {
            System.out.println("\n== " + name);
            try {
                boolean hasDefect = TESTS.get(name).call();
                verdicts.add((hasDefect ? "defect: " : "no defect: ") + name);
                code = Math.max(code, hasDefect == expectsDefects ? 0 : 1);
            } catch (Exception | Error e) {
                e.printStackTrace();
                verdicts.add("no verdict: " + name + ": " + e);
                code = 2;
            }
        }
        System.out.println("\nApache Kafka " + AppInfoParser.getVersion());
        verdicts.forEach(System.out::println);
        System.exit(code);
    }

    private static void add(String name, Scenario scenario) {
        TESTS.put(name, () -> {
            System.out.println("the control:");
            require(!scenario.harms(true), "the control does no harm");
            System.out.println("the finding:");
            return scenario.harms(false);
        });
    }
}
