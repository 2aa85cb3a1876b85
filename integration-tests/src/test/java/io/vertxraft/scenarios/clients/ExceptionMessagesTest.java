package io.vertxraft.scenarios.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CodecException;
import io.vertxraft.Command;
import io.vertxraft.Consistency;
import io.vertxraft.SessionOptions;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.scenarios.ApplicationGroup;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients and the status get the class of a state machine's exception, but not its message. */
class ExceptionMessagesTest {
  private static final String CARD = "4111-2222";
  private static final Buffer ANY = Buffer.buffer("1");

  private final ApplicationGroup group = new ApplicationGroup();
  private String failing = "";

  private final class Faulty implements StateMachine {
    private <T> Future<T> unlessFailing(String method, T result) {
      if (failing.equals(method)) {
        throw new NumberFormatException(CARD);
      }
      return Future.succeededFuture(result);
    }

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      return unlessFailing("apply", batch.stream().map(command -> ANY).toList());
    }

    @Override
    public Future<Long> durableAppliedIndex() {
      unlessFailing("durable", ANY);
      return NOTHING_DURABLE;
    }

    @Override
    public long wakeAtMs() {
      return unlessFailing("wake", Long.MAX_VALUE).result();
    }

    @Override
    public Future<Buffer> query(Buffer query) {
      if (failing.equals("decode")) {
        throw new CodecException(CARD, false, null);
      }
      return unlessFailing("query", ANY);
    }

    @Override
    public Future<Void> saveSnapshot(SnapshotWriter writer) {
      return unlessFailing("save", ANY).compose(writer::write);
    }

    @Override
    public Future<Void> loadSnapshot(SnapshotReader reader) {
      return reader.load(bytes -> unlessFailing("load", bytes));
    }
  }

  private void startAndFail(String method) {
    group.startAll(id -> new Faulty());
    group.apply("n1", "1");
    failing = method;
  }

  private static void assertRedacted(String text) {
    assertThat(text).contains("NumberFormatException", "log index").doesNotContain(CARD);
  }

  private String status() {
    return group.status("n1").toJson().encode();
  }

  @Test
  void onlyTheNodesOwnCallerGetsTheExceptionOfAQuery() {
    startAndFail("query");

    assertRedacted(
        group
            .failure(
                group.node("n1").client(new SessionOptions()).read(Consistency.LINEARIZABLE, ANY))
            .getMessage());
    assertThat(group.failure(group.read("n1"))).hasMessage(CARD);
  }

  @Test
  void aCodecOfTheStateMachineMayQuoteStoredValuesToo() {
    startAndFail("decode");

    assertThat(
            group.failure(
                group.node("n1").client(new SessionOptions()).read(Consistency.LINEARIZABLE, ANY)))
        .hasMessageContaining("CodecException")
        .hasMessageNotContaining(CARD);
  }

  @ParameterizedTest
  @ValueSource(strings = {"durable", "wake"})
  void aFailedStart(String method) {
    startAndFail(method);
    group.restart("n1", new Faulty());
    group.until(() -> group.status("n1").getFailure() != null);

    assertRedacted(status());
  }

  @Test
  void aFailedCommand() {
    startAndFail("apply");
    group.failure(group.node("n1").apply(ANY));

    assertRedacted(status());
    Throwable fatal = group.failure(group.node("n1").apply(ANY));
    assertRedacted(fatal.getMessage());
    assertThat(fatal).hasRootCauseMessage(CARD);
  }

  @Test
  void aFailedSave() {
    startAndFail("save");

    assertRedacted(group.failure(group.node("n1").snapshot()).getMessage());
    assertRedacted(status());
  }

  @Test
  void aFailedLoad() {
    startAndFail("load");
    group.await(group.node("n1").snapshot());
    group.restart("n1", new Faulty());
    group.until(() -> group.status("n1").getFailure() != null);

    assertRedacted(status());
  }
}
