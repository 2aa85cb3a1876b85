package io.vertxraft.impl.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TurnBudgetTest {
  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final Context loop = Contexts.newEventLoop(vertx);
  private final Executor member = new ContextExecutor(loop);

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @Test
  void theMembersOfAnEventLoopShareOneBudgetUntilItHasPolled() {
    Executor other = new ContextExecutor(Contexts.newEventLoop(vertx));
    List<Boolean> hadTime = new ArrayList<>();
    Promise<Void> done = Promise.promise();

    member.execute(
        () -> {
          TurnBudget.spend(member, TurnBudget.NANOS - 1);
          hadTime.add(TurnBudget.hasTime(member));
          TurnBudget.spend(member, 1);
          hadTime.add(TurnBudget.hasTime(member));
          other.execute(() -> hadTime.add(TurnBudget.hasTime(other)));
          Contexts.afterIo(
              loop,
              () ->
                  other.execute(
                      () -> {
                        hadTime.add(TurnBudget.hasTime(other));
                        done.complete();
                      }));
        });
    done.future().await();

    assertThat(hadTime).containsExactly(true, false, false, true);
  }

  @Test
  void otherThreadsHaveNoBudgetUnlessTheMemberIsSimulated() {
    assertThat(TurnBudget.hasTime(member)).isFalse();
    assertThat(loop.executeBlocking(() -> TurnBudget.hasTime(member)).await()).isFalse();
    assertThat(TurnBudget.hasTime(Runnable::run)).isTrue();
  }
}
