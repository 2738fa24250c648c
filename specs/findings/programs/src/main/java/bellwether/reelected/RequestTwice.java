package bellwether.reelected;

// A leader's request for another ISR is decided twice: refused, then accepted. Kafka's own leader and its own controller.

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.internals.AppInfoParser;
import org.apache.kafka.controller.PlayedController;
import org.apache.kafka.metadata.LeaderAndIsr;

/** Runs the exchange, and as a control the same without the second copy. */
public final class RequestTwice {
    /** The second decision, whether 2 was elected, and what the producer was told. */
    private record End(Errors second, boolean elected, String produced) { }

    private RequestTwice() { }

    /** Prints the steps, then one line: confirmed or refuted. {@link Trial} has the exit codes. */
    public static void main(String[] args) {
        Trial.exitAfter(RequestTwice::confirms);
    }

    static boolean confirms() throws Exception {
        System.out.println("Apache Kafka " + AppInfoParser.getVersion() + ", Java " + Runtime.version().feature());
        End twice = run("A. the request is decided twice", true);
        End once = run("B. control of A: the first copy never arrives", false);
        System.out.println();
        if (once.elected() || !once.produced().startsWith("ack")) {
            throw new IllegalStateException("in the control 2 was elected, or the record was not acknowledged");
        }
        boolean lost = twice.second() == Errors.NONE && twice.elected() && twice.produced().startsWith("ack");
        System.out.printf("%s: the second decision is %s; produce with acks=all: %s; broker 2, which does not have it, %s%n",
            lost ? "confirmed" : "refuted", twice.second(), twice.produced(), twice.elected() ? "is elected" : "is not elected");
        return lost;
    }

    private static End run(String title, boolean again) throws Exception {
        System.out.println();
        System.out.println(title);
        Path directory = Files.createTempDirectory("request-twice");
        ApiMessage[] beginning = Metadata.beginning();
        ApiMessage without = new PartitionChangeRecord().setTopicId(Metadata.TOPIC_ID).setPartitionId(0).setIsr(List.of(0, 1));
        PlayedController controller = new PlayedController(beginning);
        try (Broker zero = new Broker(directory)) {
            zero.learn(beginning);
            controller.replayed(without);
            zero.learn(without);
            step("0 leads, 2 is out of the ISR; min.insync.replicas is 2", zero, controller);
            String answer = zero.fetch(2, 0, 0, -1);
            LeaderAndIsr asked = zero.proposal().orElseThrow().asked();
            step("2 fetches at 0 (" + answer + "), and 0 asks for the ISR " + new TreeSet<>(asked.isr()), zero, controller);
            controller.heartbeat(2, Metadata.BROKER_EPOCH + 2, true);
            List<ApiMessage> written = new ArrayList<>();
            Errors first = controller.alter(request(asked), written);
            zero.learn(Metadata.fence(2));
            zero.refuse(first);
            step("2 is fenced; 0 has had no answer and asks again: " + first + ", " + written.size() + " records", zero, controller);
            controller.heartbeat(2, Metadata.BROKER_EPOCH + 2, false);
            step("2 is unfenced; from here on 0 is slow to learn of the controller's decisions", zero, controller);
            Errors second = null;
            if (again) {
                second = controller.alter(request(asked), written);
                step("the first copy of the request comes in: " + second, zero, controller);
            }
            zero.produce("r");
            zero.fetch(1, 0, 0, -1);
            zero.fetch(1, 0, 1, 0);
            step("a producer sends r with acks=all; 1 fetches it, 2 is slow", zero, controller);
            boolean elected = controller.balance().stream()
                .anyMatch(record -> record instanceof PartitionChangeRecord change && change.leader() == 2);
            step("the controller elects preferred leaders", zero, controller);
            return new End(second, elected, zero.produced());
        } finally {
            try (var files = Files.walk(directory)) {
                files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
            }
        }
    }

    /** What DefaultAlterPartitionManager.buildRequest makes of a proposal. */
    static AlterPartitionRequestData request(LeaderAndIsr asked) {
        var partition = new AlterPartitionRequestData.PartitionData().setPartitionIndex(0).setLeaderEpoch(asked.leaderEpoch())
            .setNewIsrWithEpochs(asked.isrWithBrokerEpoch()).setPartitionEpoch(asked.partitionEpoch())
            .setLeaderRecoveryState(asked.leaderRecoveryState().value());
        var topic = new AlterPartitionRequestData.TopicData().setTopicId(Metadata.TOPIC_ID).setPartitions(List.of(partition));
        return new AlterPartitionRequestData().setBrokerId(0).setBrokerEpoch(Metadata.BROKER_EPOCH).setTopics(List.of(topic));
    }

    private static void step(String what, Broker broker, PlayedController controller) {
        System.out.println("  " + what);
        System.out.println("    0: " + broker.state());
        System.out.println("    controller: " + controller.partition(Metadata.TOPIC_ID));
    }
}
