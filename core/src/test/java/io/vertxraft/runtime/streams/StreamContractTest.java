package io.vertxraft.runtime.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.reactivex.rxjava3.core.Flowable;
import io.reactivex.rxjava3.core.FlowableSubscriber;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertx.core.streams.WriteStream;
import io.vertx.rxjava3.impl.FlowableReadStream;
import io.vertxraft.CommandStreamOptions;
import io.vertxraft.runtime.ManualScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.reactivestreams.Subscription;

/**
 * What Vert.x promises of its streams holds for each stream of the API: {@link ReadSide} has those
 * that are read, {@link WriteSide} those that are written to.
 */
class StreamContractTest {
  private static final String READ = "io.vertxraft.runtime.streams.ReadSide#all";
  private static final String WRITE = "io.vertxraft.runtime.streams.WriteSide#all";

  private final List<String> seen = new ArrayList<>();

  @SuppressWarnings("unchecked")
  private ReadStream<Object> open(ReadSide side, int items) {
    ReadStream<Object> stream = (ReadStream<Object>) side.open(items);
    return stream
        .exceptionHandler(cause -> seen.add("failed"))
        .endHandler(ended -> seen.add("end"));
  }

  private Handler<Object> note(ReadSide side) {
    return item -> seen.add(side.text(item));
  }

  // --- who reads --------------------------------------------------------------------------------

  @ParameterizedTest
  @MethodSource(READ)
  void everythingComesInOrderAndThenTheEnd(ReadSide side) {
    open(side, 4).handler(note(side));
    side.run();
    side.end();
    side.run();

    assertThat(seen).containsExactly("1", "2", "3", "4", "end");
  }

  @ParameterizedTest
  @MethodSource(READ)
  void aPausedReaderGetsFetchedItemsAndTheEndOnlyAfterItResumes(ReadSide side) {
    ReadStream<Object> stream = open(side, 3);
    stream.handler(
        item -> {
          seen.add(side.text(item));
          stream.pause();
        });
    side.run();
    assertThat(seen).containsExactly("1");

    side.end();
    side.run();
    assertThat(seen).containsExactly("1");

    stream.fetch(1);
    side.run();
    stream.fetch(1);
    side.run();
    assertThat(seen).containsExactly("1", "2", "3");

    stream.resume();
    side.run();
    assertThat(seen).containsExactly("1", "2", "3", "end");
  }

  @ParameterizedTest
  @MethodSource(READ)
  void aHandlerMayFetchPauseAndResumeItself(ReadSide side) {
    ReadStream<Object> stream = open(side, 4).pause();
    stream.handler(
        item -> {
          seen.add(side.text(item));
          if (seen.size() < 3) {
            stream.fetch(1);
          } else {
            stream.resume().pause().resume();
          }
        });
    side.run();
    assertThat(seen).isEmpty();

    stream.fetch(1);
    side.run();

    assertThat(seen.subList(0, 4)).containsExactly("1", "2", "3", "4");
  }

  @ParameterizedTest
  @MethodSource(READ)
  void itemsBeforeTheHandlerIsSetAreNotLost(ReadSide side) {
    ReadStream<Object> stream = open(side, 3);
    side.run();
    assertThat(seen).isEmpty();

    stream.handler(note(side));
    side.run();

    assertThat(seen.subList(0, 3)).containsExactly("1", "2", "3");
  }

  @ParameterizedTest
  @MethodSource(READ)
  void aNewHandlerContinuesWhereThePreviousOneWasRemoved(ReadSide side) {
    ReadStream<Object> stream = open(side, 4);
    stream.handler(
        item -> {
          seen.add(side.text(item));
          if (seen.size() == 2) {
            stream.handler(null);
          }
        });
    side.run();
    assertThat(seen).containsExactly("1", "2");

    stream.handler(note(side));
    side.run();
    side.end();
    side.run();

    assertThat(seen).containsExactly("1", "2", "3", "4", "end");
  }

  @ParameterizedTest
  @MethodSource(READ)
  void aLateEndHandlerIsCalled(ReadSide side) {
    ReadStream<Object> stream = open(side, 1);
    stream.handler(note(side));
    side.run();
    stream.handler(null).endHandler(null);
    stream.resume();
    side.end();
    side.run();
    seen.remove("end");
    assertThat(seen).containsExactly("1");

    stream.endHandler(ended -> seen.add("late end")).handler(note(side));
    side.run();

    assertThat(seen).containsExactly("1", "late end");
  }

  @ParameterizedTest
  @MethodSource(READ)
  void aFailureReachesEachExceptionHandlerOnceAndNothingFollowsIt(ReadSide side) {
    ReadStream<Object> stream = open(side, 3);
    stream.handler(
        item -> {
          seen.add(side.text(item));
          if (seen.size() == 1) {
            stream.pause();
          }
        });
    side.run();
    assumeTrue(side.fail());
    stream.resume();
    side.run();

    assertThat(seen).startsWith("1").endsWith("failed").doesNotContain("end");
    assertThat(seen).containsOnlyOnce("failed");

    stream.exceptionHandler(cause -> seen.add("late"));
    side.run();
    assertThat(seen).endsWith("failed", "late").containsOnlyOnce("late");
  }

  @ParameterizedTest
  @MethodSource(READ)
  void lessThanNothingCannotBeFetched(ReadSide side) {
    ReadStream<Object> stream = open(side, 1);

    assertThatThrownBy(() -> stream.fetch(-1)).isInstanceOf(IllegalArgumentException.class);
  }

  // --- pipes ------------------------------------------------------------------------------------

  /** Takes one item at a time, and breaks at a given one. */
  private static final class Sink implements WriteStream<Object> {
    private final List<String> taken = new ArrayList<>();
    private final Function<Object, String> text;
    private final ManualScheduler scheduler;
    private final int breaksAt;
    private Handler<Void> drained;
    private boolean full;

    Sink(ReadSide side, int breaksAt) {
      this(side::text, side.scheduler, breaksAt);
    }

    Sink(Function<Object, String> text, ManualScheduler scheduler, int breaksAt) {
      this.text = text;
      this.scheduler = scheduler;
      this.breaksAt = breaksAt;
    }

    @Override
    public Future<Void> write(Object item) {
      taken.add(text.apply(item));
      full = true;
      scheduler.execute(
          () -> {
            full = false;
            if (drained != null) {
              drained.handle(null);
            }
          });
      return taken.size() == breaksAt
          ? Future.failedFuture("the sink is broken")
          : Future.succeededFuture();
    }

    @Override
    public Future<Void> end() {
      return Future.succeededFuture();
    }

    @Override
    public boolean writeQueueFull() {
      return full;
    }

    @Override
    public Sink drainHandler(Handler<Void> handler) {
      drained = handler;
      return this;
    }

    @Override
    public Sink exceptionHandler(Handler<Throwable> handler) {
      return this;
    }

    @Override
    public Sink setWriteQueueMaxSize(int maxSize) {
      return this;
    }
  }

  @ParameterizedTest
  @MethodSource(READ)
  void aPipeIsDoneWhenTheStreamHasEnded(ReadSide side) {
    ReadStream<Object> stream = open(side, 4);
    Sink sink = new Sink(side, 0);
    Future<Void> piped = stream.pipeTo(sink);
    side.run();
    side.end();
    side.run();

    assertThat(piped.succeeded()).isTrue();
    assertThat(sink.taken).containsExactly("1", "2", "3", "4");
  }

  @ParameterizedTest
  @MethodSource(READ)
  void aPipeWhoseDestinationBreaksFails(ReadSide side) {
    ReadStream<Object> stream = open(side, 4);
    Sink sink = new Sink(side, 2);
    Future<Void> piped = stream.pipeTo(sink);
    side.run();

    assertThat(piped.cause()).hasMessage("the sink is broken");
    assertThat(sink.taken).containsExactly("1", "2");
  }

  @ParameterizedTest
  @MethodSource(READ)
  void aPipeWhoseSourceFailsFails(ReadSide side) {
    ReadStream<Object> stream = open(side, 1);
    assumeTrue(side.fail());
    Future<Void> piped = stream.pipeTo(new Sink(side, 0));
    side.run();

    assertThat(piped.failed()).isTrue();
  }

  @ParameterizedTest
  @MethodSource("io.vertxraft.runtime.streams.WriteSide#commandStreams")
  void theWriterContinuesWhenThePipeOfTheRepliesBreaks(WriteSide.Commands side) {
    WriteStream<Buffer> stream = side.stream(new CommandStreamOptions().setCommandsMax(4));
    @SuppressWarnings("unchecked")
    ReadStream<Object> replies = (ReadStream<Object>) (ReadStream<?>) stream;
    Future<Void> read = replies.pipeTo(new Sink(Object::toString, side.scheduler(), 2));
    Future<Void> written = new Source(side.scheduler(), 50).pipeTo(stream);
    side.run();

    assertThat(read.cause()).hasMessage("the sink is broken");
    assertThat(written.succeeded()).isTrue();
  }

  // --- RxJava -----------------------------------------------------------------------------------

  /** Notes who is told what, in order. */
  private final class Subscriber implements FlowableSubscriber<Object> {
    @Override
    public void onSubscribe(Subscription subscription) {
      seen.add("subscribed");
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(Object item) {
      seen.add("item");
    }

    @Override
    public void onError(Throwable cause) {
      seen.add("failed");
    }

    @Override
    public void onComplete() {
      seen.add("end");
    }
  }

  private static Flowable<Object> flow(ReadStream<Object> stream) {
    return new FlowableReadStream<>(stream, 16, Function.identity());
  }

  @ParameterizedTest
  @MethodSource(READ)
  void aFlowThatHasFailedMayBeTriedAgainAndFailsAgain(ReadSide side) {
    Flowable<Object> flow = flow(open(side, 1));
    assumeTrue(side.fail());
    flow.retry(2).subscribe(new Subscriber());
    side.run();

    assertThat(seen).startsWith("subscribed").endsWith("failed").containsOnlyOnce("failed");
  }

  @ParameterizedTest
  @MethodSource(READ)
  void aFlowThatWasCancelledMayBeSubscribedToAgainAndEnds(ReadSide side) {
    Flowable<Object> flow = flow(open(side, 3));
    flow.take(1).subscribe();
    side.run();
    side.end();
    side.run();

    flow.subscribe(new Subscriber());
    side.run();

    assertThat(seen).startsWith("subscribed").endsWith("end");
  }

  /** The stream's context is on another thread, which is always faster than the subscriber's. */
  @ParameterizedTest
  @MethodSource(READ)
  void aSubscriberOnAnyThreadHearsFirstThatItHasSubscribed(ReadSide side) {
    side.reader = Runnable::run;
    Flowable<Object> flow = flow(open(side, 0));
    if (!side.fail()) {
      side.end();
    }
    side.run();
    seen.clear();

    flow.subscribe(new Subscriber());
    side.run();

    assertThat(seen).startsWith("subscribed").hasSizeGreaterThan(1);
  }

  // --- who writes -------------------------------------------------------------------------------

  private static void fill(WriteStream<Buffer> stream) {
    for (int i = 0; i < 100 && !stream.writeQueueFull(); i++) {
      stream.write(Buffer.buffer("x"));
    }
    assertThat(stream.writeQueueFull()).isTrue();
  }

  @ParameterizedTest
  @MethodSource(WRITE)
  void theDrainHandlerIsCalledOnceForEachWait(WriteSide side) {
    WriteStream<Buffer> stream = side.open();
    stream.drainHandler(room -> seen.add("room"));
    side.run();
    // Who writes commands may begin by it.
    seen.clear();

    for (int wait = 1; wait <= 3; wait++) {
      side.hold();
      fill(stream);
      side.run();
      assertThat(seen).hasSize(wait - 1);
      side.release();
      side.run();
      assertThat(seen).hasSize(wait);
      assertThat(stream.writeQueueFull()).isFalse();
    }

    stream.write(Buffer.buffer("x"));
    side.run();
    assertThat(seen).hasSize(3);
  }

  @ParameterizedTest
  @MethodSource(WRITE)
  void aDrainHandlerSetAfterTheDrainIsCalled(WriteSide side) {
    WriteStream<Buffer> stream = side.open();
    side.hold();
    fill(stream);
    side.release();
    side.run();

    stream.drainHandler(room -> seen.add("room"));
    side.run();

    assertThat(seen).containsExactly("room");
  }

  @ParameterizedTest
  @MethodSource(WRITE)
  void anEndedStreamCallsNoDrainHandler(WriteSide side) {
    WriteStream<Buffer> stream = side.open();
    stream.drainHandler(room -> seen.add("room"));
    side.run();
    seen.clear();
    side.hold();
    fill(stream);
    Future<Void> end = stream.end();
    side.release();
    side.run();

    assertThat(end.succeeded()).isTrue();
    assertThat(seen).isEmpty();
    assertThat(stream.write(Buffer.buffer("late")).failed()).isTrue();
  }

  @ParameterizedTest
  @MethodSource(WRITE)
  void aFailureCallsTheDrainHandlerAndFailsTheNextWrite(WriteSide side) {
    WriteStream<Buffer> stream = side.open();
    side.hold();
    fill(stream);
    stream.drainHandler(room -> seen.add("room"));
    side.run();
    assertThat(seen).isEmpty();

    side.fail();
    side.run();

    assertThat(seen).containsExactly("room");
    assertThat(stream.writeQueueFull()).isFalse();
    assertThat(stream.write(Buffer.buffer("late")).failed()).isTrue();
    assertThat(stream.end().failed()).isTrue();
  }

  @ParameterizedTest
  @MethodSource(WRITE)
  void aLateExceptionHandlerGetsTheFailure(WriteSide side) {
    WriteStream<Buffer> stream = side.open();
    side.fail();
    stream.write(Buffer.buffer("late"));
    side.fail();

    stream.exceptionHandler(cause -> seen.add("failed"));
    side.run();

    assertThat(seen).containsExactly("failed");
  }

  /** Gives pieces of one byte as fast as it may, and then ends. */
  private static final class Source implements ReadStream<Buffer> {
    private final ManualScheduler scheduler;
    private int left;
    private boolean paused;
    private Handler<Buffer> taker;
    private Handler<Void> onEnd;

    Source(ManualScheduler scheduler, int items) {
      this.scheduler = scheduler;
      this.left = items;
    }

    private void flow() {
      while (!paused && taker != null && left > 0) {
        left--;
        taker.handle(Buffer.buffer("x"));
      }
      if (!paused && left == 0 && onEnd != null) {
        Handler<Void> told = onEnd;
        onEnd = null;
        told.handle(null);
      }
    }

    @Override
    public Source handler(Handler<Buffer> handler) {
      taker = handler;
      return this;
    }

    @Override
    public Source pause() {
      paused = true;
      return this;
    }

    @Override
    public Source resume() {
      paused = false;
      scheduler.execute(this::flow);
      return this;
    }

    @Override
    public Source fetch(long amount) {
      return resume();
    }

    @Override
    public Source endHandler(Handler<Void> handler) {
      onEnd = handler;
      return this;
    }

    @Override
    public Source exceptionHandler(Handler<Throwable> handler) {
      return this;
    }
  }

  @ParameterizedTest
  @MethodSource(WRITE)
  void aPipeIntoAStreamThatIsHeldUpContinuesAndEnds(WriteSide side) {
    WriteStream<Buffer> stream = side.open();
    side.hold();
    Future<Void> piped = new Source(side.scheduler(), 50).pipeTo(stream);
    side.run();
    assertThat(piped.isComplete()).isFalse();

    side.release();
    side.run();

    assertThat(piped.succeeded()).isTrue();
  }

  @ParameterizedTest
  @MethodSource(WRITE)
  void aPipeIntoAStreamThatFailsFails(WriteSide side) {
    WriteStream<Buffer> stream = side.open();
    side.hold();
    Future<Void> piped = new Source(side.scheduler(), 50).pipeTo(stream);
    side.run();

    side.fail();
    side.run();

    assertThat(piped.failed()).isTrue();
  }
}
