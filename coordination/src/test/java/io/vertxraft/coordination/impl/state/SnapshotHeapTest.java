package io.vertxraft.coordination.impl.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.streams.ReadStream;
import io.vertx.core.streams.WriteStream;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Condition;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Protocol;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a voter keeps on its heap beside its state while it saves or loads a snapshot. */
class SnapshotHeapTest {
  private static final int ENTRIES = 100;
  private static final int VALUE_BYTES = 20_000;
  private static final int RETAINED_MAX = 20;

  private final Replica replica =
      new Replica(new CoordinationStateMachine(1_000, 1_000, RETAINED_MAX * VALUE_BYTES));
  private final ArrayDeque<Promise<Void>> writes = new ArrayDeque<>();
  private final Promise<Void> givenUp = Promise.promise();

  private static Op.Put put(int key) {
    Bytes value = Bytes.of("v".repeat(VALUE_BYTES));
    return new Op.Put("m", Bytes.of("k" + key), value, 0, Condition.ALWAYS, false);
  }

  /** Returns an object whose methods answer by their name; null stands for the object itself. */
  private static <T> T stub(Class<T> type, Function<String, Object> answers) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) ->
                Objects.requireNonNullElse(answers.apply(method.getName()), self)));
  }

  private Future<Void> save() {
    Object file = stub(WriteStream.class, method -> Future.<Void>future(writes::add));
    return replica.machine.saveSnapshot(
        stub(SnapshotWriter.class, method -> method.equals("file") ? file : givenUp.future()));
  }

  private void overwrite(int entries) {
    for (int key = 0; key < entries; key++) {
      assertThat(replica.apply(1, put(key)).isOk()).isTrue();
    }
  }

  private Future<?> overwriteUntilOneWaits() {
    for (int key = 0; key <= RETAINED_MAX; key++) {
      Future<?> applied = replica.submit(1, Protocol.encode(List.of(put(key))));
      if (!applied.isComplete()) {
        return applied;
      }
    }
    throw new AssertionError("no write has waited");
  }

  @BeforeEach
  void fill() {
    replica.hello(1);
    overwrite(ENTRIES);
  }

  @Test
  void writesKeepPaceWithASnapshotAndAreFreeAfterIt() {
    Future<Void> saved = save();
    Future<?> waiting = overwriteUntilOneWaits();

    writes.remove().complete();

    assertThat(waiting.succeeded()).isTrue();
    while (!saved.isComplete()) {
      writes.remove().complete();
    }
    overwrite(ENTRIES);
  }

  @Test
  void anAbortedSnapshotDelaysNoWriteAlthoughItsDiskHangs() {
    save();
    Future<?> waiting = overwriteUntilOneWaits();

    givenUp.fail("it takes too long");

    assertThat(waiting.succeeded()).isTrue();
    overwrite(ENTRIES);
  }

  @Test
  void theOldStateIsReleasedBeforeASnapshotIsLoaded() {
    Object file = stub(ReadStream.class, method -> null);

    replica.machine.loadSnapshot(stub(SnapshotReader.class, method -> file));

    assertThat(replica.machine.snapshotBytes().length()).isLessThan(VALUE_BYTES);
  }
}
