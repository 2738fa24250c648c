package bellwether.search.shares;

import bellwether.search.shares.Reply.Note;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.server.share.persister.NoOpStatePersister;
import org.apache.kafka.server.share.persister.PartitionFactory;
import org.apache.kafka.server.share.persister.PartitionInfoData;
import org.apache.kafka.server.share.persister.ReadShareGroupStateParameters;
import org.apache.kafka.server.share.persister.ReadShareGroupStateResult;
import org.apache.kafka.server.share.persister.TopicData;
import org.apache.kafka.server.share.persister.WriteShareGroupStateParameters;
import org.apache.kafka.server.share.persister.WriteShareGroupStateResult;

/** A leader's persister. Its requests go to the search, which chooses when and how each ends. */
final class Calls extends NoOpStatePersister {
    private final Reply reply;
    private final List<Consumer<IntBuffer>> handlers = new ArrayList<>();

    Calls(Reply reply) {
        this.reply = reply;
    }

    /** The message has the number of a call, an error code, and the state that a read has found. */
    void respond(IntBuffer in) {
        handlers.get(in.get()).accept(in);
    }

    @Override
    public CompletableFuture<ReadShareGroupStateResult> readState(ReadShareGroupStateParameters request) {
        reply.note(Note.READ, handlers.size(), request.groupTopicPartitionData().topicsData().get(0).partitions().get(0).leaderEpoch());
        return await(in -> {
            short error = (short) in.get();
            var found = PartitionFactory.newPartitionAllData(0, in.get(), in.get(), error, "", ShareDriver.batches(in));
            return new ReadShareGroupStateResult.Builder().setTopicsData(ofTopic(found)).build();
        });
    }

    @Override
    public CompletableFuture<WriteShareGroupStateResult> writeState(WriteShareGroupStateParameters request) {
        var write = request.groupTopicPartitionData().topicsData().get(0).partitions().get(0);
        reply.note(Note.WRITE, handlers.size(), write.leaderEpoch(), write.stateEpoch(), write.startOffset(), write.deliveryCompleteCount())
                .with(write.stateBatches());
        return await(in -> new WriteShareGroupStateResult.Builder()
                .setTopicsData(ofTopic(PartitionFactory.newPartitionErrorData(0, (short) in.get(), ""))).build());
    }

    private <T> CompletableFuture<T> await(Function<IntBuffer, T> parse) {
        var result = new CompletableFuture<T>();
        handlers.add(in -> result.complete(parse.apply(in)));
        return result;
    }

    private static <P extends PartitionInfoData> List<TopicData<P>> ofTopic(P partition) {
        return List.of(new TopicData<>(ShareDriver.PARTITION.topicId(), List.of(partition)));
    }
}
