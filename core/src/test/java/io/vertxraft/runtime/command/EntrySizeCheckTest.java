package io.vertxraft.runtime.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftOptions;
import io.vertxraft.protocol.Message;
import io.vertxraft.spi.EntryLimit;
import io.vertxraft.spi.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.Test;

/** What some member could not be sent does not get into the log. */
class EntrySizeCheckTest {
  private static final Transport.Endpoint NARROW =
      endpoint(new EntryLimit(100_000, "n3 has a small heap"));

  @Test
  void anEntryThatAMemberCannotBeSentIsRejectedWithTheRemedy() {
    Rejected refusal = EntrySizeCheck.refusal(100_001, NARROW);
    assertThat(refusal.reason()).isEqualTo(Rejected.Reason.TOO_LARGE);
    assertThat(refusal).hasMessageContaining("100001").hasMessageContaining("n3 has a small heap");
    assertThat(EntrySizeCheck.refusal(100_000, NARROW)).isNull();
    assertThat(EntrySizeCheck.refusal(Integer.MAX_VALUE, endpoint(EntryLimit.NONE))).isNull();
  }

  @Test
  void limitsThatDoNotFitTogetherAreNamedAtTheStart() {
    assertThat(said(new RaftOptions().setCommandBytesMax(200_000), NARROW))
        .singleElement()
        .asString()
        .contains("commandBytesMax 200000", "more than 99940 bytes", "n3 has a small heap");
    assertThat(said(new RaftOptions().setCommandBytesMax(99_940), NARROW)).isEmpty();
    assertThat(said(new RaftOptions(), endpoint(EntryLimit.NONE))).isEmpty();
  }

  private static List<String> said(RaftOptions options, Transport.Endpoint endpoint) {
    List<String> lines = new ArrayList<>();
    Handler handler =
        new Handler() {
          @Override
          public void publish(LogRecord entry) {
            lines.add(new SimpleFormatter().formatMessage(entry));
          }

          @Override
          public void flush() {}

          @Override
          public void close() {}
        };
    Logger logger = Logger.getLogger(EntrySizeCheck.class.getName());
    logger.addHandler(handler);
    try {
      EntrySizeCheck.compare(options, endpoint);
    } finally {
      logger.removeHandler(handler);
    }
    return lines;
  }

  private static Transport.Endpoint endpoint(EntryLimit limit) {
    return new Transport.Endpoint() {
      @Override
      public void send(String to, Message message) {}

      @Override
      public EntryLimit entryLimit() {
        return limit;
      }

      @Override
      public Future<Void> close() {
        return Future.succeededFuture();
      }
    };
  }
}
