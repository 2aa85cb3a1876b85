package io.vertxraft.runtime.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.reads.EncodedQueries;
import io.vertxraft.impl.state.PublishedState;
import io.vertxraft.runtime.MemberGroup;
import io.vertxraft.runtime.context.StateMachineFailures;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a member serves the queries of clients. */
class ClientQueriesTest {
  private static final int READS = 3 * DirectQueries.PROBATION;

  /** Replies with the way that a query has taken. */
  private static final class Rows implements StateMachine, PublishedState, EncodedQueries {
    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      return Future.succeededFuture(batch.stream().map(Command::payload).toList());
    }

    @Override
    public Future<Buffer> query(Buffer query) {
      return Future.succeededFuture(Buffer.buffer("query"));
    }

    @Override
    public boolean publishes() {
      return true;
    }

    @Override
    public Object published() {
      return this;
    }

    @Override
    public String kindOf(Buffer query) {
      return "get";
    }

    @Override
    public Buffer answer(Buffer query) {
      return Buffer.buffer("direct");
    }
  }

  private final MemberGroup group = new MemberGroup();

  private void start(StateMachine stateMachine) {
    group.fixtures.get("n1").evaluating = usual -> stateMachine;
    group.restart("n1");
    group.advance(5_000);
  }

  private List<String> replies(String consistency) {
    List<String> replies = new ArrayList<>();
    for (int i = 0; i < READS; i++) {
      Future<ClientReply> reply =
          group.nodes.get("n1").serve(ClientRequest.read(consistency, 1_000, Buffer.buffer("?")));
      group.advance(10);
      replies.add(String.valueOf(reply.result().body()));
    }
    return replies;
  }

  @ParameterizedTest
  @ValueSource(strings = {"local", "linearizable"})
  void noQueryBypassesAWrapperOfTheApplication(String consistency) {
    start(new Rows());
    assertThat(replies(consistency)).contains("direct");

    start(new DelegatingStateMachine(new Rows()) {});

    assertThat(replies(consistency)).containsOnly("query");
  }

  @Test
  void aRepeatedFailureIsLoggedOnce() {
    Deque<RuntimeException> failures = new ArrayDeque<>();
    for (int i = 1; i < READS; i++) {
      failures.add(new NoSuchElementException("key " + i));
    }
    failures.add(new ArithmeticException("another fault"));
    start(
        new DelegatingStateMachine(new Rows()) {
          @Override
          public Future<Buffer> query(Buffer query) {
            throw failures.remove();
          }
        });
    List<String> logged = new ArrayList<>();
    Logger logger = Logger.getLogger(StateMachineFailures.class.getName());
    logger.setFilter(entry -> !logged.add(entry.getThrown().getMessage()));
    try {
      replies("local");
    } finally {
      logger.setFilter(null);
    }

    assertThat(logged).containsExactly("key 1", "another fault");
  }
}
