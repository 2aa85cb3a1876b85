package io.vertxraft.examples.guide;

import static io.vertxraft.examples.guide.TypedCounter.AMOUNT;
import static io.vertxraft.examples.guide.TypedCounter.TOTAL;

import io.reactivex.rxjava3.core.Flowable;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertx.core.streams.WriteStream;
import io.vertxraft.CommandStream;
import io.vertxraft.RaftCommands;
import io.vertxraft.rx.RaftFlowables;

class BulkLoad {
  Future<Void> load(RaftCommands group, ReadStream<Buffer> commands, WriteStream<Buffer> replies) {
    CommandStream stream = group.commandStream();
    Future<Void> allRead = stream.pipeTo(replies).onFailure(cause -> stream.close());
    return Future.all(commands.pipeTo(stream), allRead).mapEmpty();
  }

  Flowable<Long> load(RaftCommands group, Flowable<Integer> amounts) {
    return amounts.compose(RaftFlowables.apply(group.typed(AMOUNT, TOTAL)));
  }
}
