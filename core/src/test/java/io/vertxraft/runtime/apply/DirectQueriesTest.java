package io.vertxraft.runtime.apply;

import static io.vertxraft.runtime.apply.DirectQueries.NANOS_PER_EXTENSION;
import static io.vertxraft.runtime.apply.DirectQueries.PROBATION;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftOptions;
import io.vertxraft.impl.context.CallStages;
import io.vertxraft.impl.context.TurnBudget;
import io.vertxraft.impl.reads.EncodedQueries;
import io.vertxraft.impl.state.PublishedState;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Which queries leave the state machine's thread. A query is the name of its kind. */
class DirectQueriesTest {
  private static final Buffer GET = Buffer.buffer("get");
  private static final Buffer SCAN = Buffer.buffer("scan");

  private final class Rows implements PublishedState, EncodedQueries {
    @Override
    public boolean publishes() {
      return true;
    }

    @Override
    public Object published() {
      return isLoading ? null : this;
    }

    @Override
    public String kindOf(Buffer query) {
      return query.length() == 0 ? null : query.toString();
    }

    @Override
    public Buffer answer(Buffer query) {
      attempts++;
      now += handlerNanos;
      return isLong ? null : query;
    }
  }

  private final DirectQueries direct =
      new DirectQueries(
          new RaftOptions().setElectionTimeoutMs(1_000), Runnable::run, this::now, new Rows());
  private long now;
  private long handlerNanos = TurnBudget.NANOS;
  private boolean isLong;
  private boolean isLoading;
  private int attempts;

  private long now() {
    return now;
  }

  /** Makes a read as a member does, and returns whether it was direct. */
  private boolean read(Buffer query) {
    if (direct.answerLatest(query, CallStages.NONE) != null) {
      return true;
    }
    direct.observe(
        query,
        () -> {
          now += handlerNanos;
          return isLong ? Promise.<Buffer>promise().future() : Future.succeededFuture(query);
        });
    return false;
  }

  private long readsUntilDirect(Buffer query) {
    int reads = 0;
    while (reads < 100_000 && !read(query)) {
      reads++;
    }
    return reads;
  }

  @Test
  void eachKindProvesShortOnTheStateMachinesThreadFirst() {
    assertThat(readsUntilDirect(GET)).isEqualTo(1 + PROBATION);
    assertThat(readsUntilDirect(SCAN)).isEqualTo(1 + PROBATION);
    assertThat(readsUntilDirect(GET)).isZero();
  }

  @Test
  void aKindThatCouldCauseAnElectionNeverReturnsUnlessItWasItsFirstQuery() {
    handlerNanos = TimeUnit.MILLISECONDS.toNanos(500);
    read(GET);
    read(SCAN);
    read(SCAN);
    handlerNanos = 0;
    assertThat(readsUntilDirect(GET)).isEqualTo(PROBATION);

    handlerNanos = TimeUnit.MILLISECONDS.toNanos(500);
    assertThat(read(GET)).isTrue();
    handlerNanos = 0;
    attempts = 0;
    readsUntilDirect(GET);
    readsUntilDirect(SCAN);

    assertThat(attempts).isZero();
  }

  @Test
  void aHandlerThatIsAlwaysSlowOrLongIsNeverAttempted() {
    handlerNanos = TurnBudget.NANOS + 1;
    readsUntilDirect(GET);
    handlerNanos = 0;
    isLong = true;
    readsUntilDirect(SCAN);

    assertThat(attempts).isZero();
  }

  @Test
  void aSlowQuerySendsItsKindBackInProportionToTheDelay() {
    readsUntilDirect(GET);
    readsUntilDirect(SCAN);

    handlerNanos = 5_000 * NANOS_PER_EXTENSION;
    assertThat(read(SCAN)).isTrue();
    handlerNanos = 0;

    assertThat(read(GET)).isTrue();
    assertThat(readsUntilDirect(SCAN)).isEqualTo(PROBATION + 5_000);
  }

  @Test
  void aHandlerThatIsSlowNowAndThenStaysOnTheStateMachinesThread() {
    readsUntilDirect(GET);
    attempts = 0;

    for (int i = 0; i < 10_000; i++) {
      handlerNanos = i % 1_000 == 0 ? 1_000 * NANOS_PER_EXTENSION : 0;
      read(GET);
    }

    assertThat(attempts).isEqualTo(1);
  }

  @Test
  void aLongQueryIsPassedOnAndSendsItsKindBack() {
    handlerNanos = 0;
    readsUntilDirect(SCAN);

    isLong = true;
    assertThat(read(SCAN)).isFalse();
    isLong = false;

    assertThat(readsUntilDirect(SCAN)).isEqualTo(PROBATION);
  }

  @Test
  void theStateMachineAnswersQueriesWithoutAKindAndAllDuringALoad() {
    readsUntilDirect(Buffer.buffer());
    assertThat(attempts).isZero();

    readsUntilDirect(GET);
    isLoading = true;
    assertThat(read(GET)).isFalse();
  }
}
