package io.vertxraft.runtime.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.StateUpdate;
import io.vertxraft.runtime.SnapshotFixture;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Stories of caches: a state, and all that is applied after it. */
class FollowTest {
  private final SnapshotFixture fixture = new SnapshotFixture();
  private final List<String> seen = new ArrayList<>();
  private final List<Throwable> failures = new ArrayList<>();

  private ReadStream<StateUpdate> follow() {
    ReadStream<StateUpdate> stream = fixture.node.follow(Buffer.buffer("all"));
    return stream.exceptionHandler(failures::add).endHandler(ended -> seen.add("end"));
  }

  private void read(ReadStream<StateUpdate> stream) {
    stream.handler(
        update ->
            seen.add(
                update.isState()
                    ? "state " + update.index() + ": " + update.state()
                    : update.command().payload().toString()));
    fixture.run();
  }

  @Test
  void theStateComesFirstAndThenWhatIsAppliedAfterIt() {
    fixture.start().commands(1, 3);

    read(follow());
    fixture.commands(4, 5);

    assertThat(seen).containsExactly("state 3: c1,c2,c3", "c4", "c5");
    assertThat(failures).isEmpty();
  }

  /** The log is gone before it has read on: what is missing is in the state. */
  @Test
  void aReaderThatFallsBehindTheLogGetsTheStateAgain() {
    fixture.options.setAppendEntriesMax(2).setLogCacheBytesMax(0);
    fixture.start().commands(1, 2);
    ReadStream<StateUpdate> stream = follow().pause();
    read(stream);
    stream.fetch(1);
    fixture.run();
    fixture.commands(3, 8);
    stream.fetch(1);
    fixture.run();

    fixture.save();
    fixture.commands(9, 9);
    fixture.save();
    assertThat(fixture.status().getFirstIndex()).isEqualTo(9);
    stream.resume();
    fixture.run();
    fixture.commands(10, 10);

    assertThat(seen)
        .containsExactly(
            "state 2: c1,c2", "c3", "c4", "state 9: c1,c2,c3,c4,c5,c6,c7,c8,c9", "c10");
    assertThat(failures).isEmpty();
  }

  @Test
  void aMemberThatStartsAnswersWhenItKnowsItsState() {
    fixture.diskHas(1, 3);
    fixture.start();
    read(follow());
    assertThat(seen).isEmpty();

    fixture.commands(4, 4);
    fixture.commands(5, 5);

    assertThat(seen).containsExactly("state 4: c1,c2,c3,c4", "c5");
  }

  /** The state machine is ahead of the sessions, which the log brings up to date. */
  @Test
  void aStateThatIsAheadKeepsItsOwnIndex() {
    fixture.start().commands(1, 5);
    fixture.ledger.durableIndex = 5;
    fixture.restart();
    fixture.ledger.commands.add("up to 5");
    read(follow());

    fixture.commands(6, 6);
    fixture.commands(7, 7);

    assertThat(seen).containsExactly("state 6: up to 5,c6", "c7");
  }

  @Test
  void itEndsWithTheNode() {
    fixture.start().commands(1, 1);
    read(follow());
    fixture.node.close();
    fixture.run();
    read(follow());

    assertThat(seen).containsExactly("state 1: c1", "end", "end");
    assertThat(failures).isEmpty();
  }
}
