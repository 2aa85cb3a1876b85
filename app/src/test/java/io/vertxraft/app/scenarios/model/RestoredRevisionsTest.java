package io.vertxraft.app.scenarios.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Changes;
import io.vertxraft.Command;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.EventQuery;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.IndexGap;
import io.vertxraft.protocol.LogEntry;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The revisions of a restored or force-recovered group follow its term. */
class RestoredRevisionsTest {
  record Grant() implements Write<Void> {}

  record Granted(long token) {}

  static class Tokens {
    long last;

    static Tokens of(Buffer saved) {
      Tokens tokens = new Tokens();
      tokens.last = saved.getLong(0);
      return tokens;
    }
  }

  private static final long NOW_MS = 1_800_000_000_000L;
  private static final Model<Tokens> MODEL =
      Model.of(
          RaftModel.of(Tokens::new)
              .snapshots(
                  (tokens, writer) -> writer.write(Buffer.buffer().appendLong(tokens.last)),
                  reader -> reader.read().map(Tokens::of))
              .event("granted", Granted.class)
              .writeVoid(
                  "grant",
                  Grant.class,
                  (tokens, grant, ctx) -> {
                    tokens.last = ctx.revision();
                    ctx.emit(new Granted(tokens.last));
                  }));

  private final ModelStateMachine<Tokens> earlier = new ModelStateMachine<>(MODEL, Worker.INLINE);
  private final ModelStateMachine<Tokens> later = new ModelStateMachine<>(MODEL, Worker.INLINE);
  private long index;
  private int formatVersion = 1;

  private long grant(ModelStateMachine<Tokens> machine, long term) {
    byte[] bytes =
        Frame.of(MODEL.registered(Kind.WRITE, new Grant()), new Grant()).toBuffer().getBytes();
    LogEntry entry = new EntryCodec("g").encode(++index, term, EntryType.COMMAND, new byte[0]);
    Command command = new Command(entry, bytes, 0, bytes.length, 0);
    machine.apply(List.of(command.withFormatVersion(formatVersion))).await();
    return machine.state().last;
  }

  private Changes eventsAfter(long revision) {
    return later.changes(new EventQuery(revision, List.of("granted")).toBuffer(), 1, 1_000);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aRestoreASecondLaterContinuesAboveTwoThousandWrites(int format) {
    formatVersion = format;
    long token = 0;
    for (int i = 0; i < 2_000; i++) {
      token = grant(earlier, IndexGap.restoredTerm(10, NOW_MS));
    }

    assertThat(grant(later, IndexGap.restoredTerm(10, NOW_MS + 1_000))).isGreaterThan(token);
  }

  @Test
  void aReaderOfAFormerGroupCannotResume() {
    grant(later, 1);
    long token = grant(earlier, IndexGap.recoveredTerm(10, NOW_MS));

    grant(later, IndexGap.recoveredTerm(10, NOW_MS + 1_000));

    assertThat(eventsAfter(token).isGone()).isTrue();
  }

  @Test
  void aReaderResumesAcrossElectionsAndLateImports() {
    long first = grant(later, IndexGap.restoredTerm(10, NOW_MS));

    grant(later, IndexGap.restoredTerm(10, NOW_MS) + 1);
    grant(later, IndexGap.restoredTerm(10, NOW_MS + 86_400_000));

    assertThat(eventsAfter(first).events()).hasSize(3);
  }
}
