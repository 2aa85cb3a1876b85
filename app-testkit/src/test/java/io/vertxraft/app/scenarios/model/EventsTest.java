package io.vertxraft.app.scenarios.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reactivex.rxjava3.subscribers.TestSubscriber;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.ApplyOptions;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.Event;
import io.vertxraft.app.EventCodecException;
import io.vertxraft.app.EventsLostException;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RemoteApp;
import io.vertxraft.app.Revised;
import io.vertxraft.app.Write;
import io.vertxraft.app.rx.RxAppClient;
import io.vertxraft.app.scenarios.OwnState;
import io.vertxraft.app.scenarios.Received;
import io.vertxraft.app.scenarios.Shop;
import io.vertxraft.app.scenarios.Shop.Add;
import io.vertxraft.app.scenarios.Shop.Added;
import io.vertxraft.app.scenarios.Shop.Held;
import io.vertxraft.app.scenarios.Shop.Hold;
import io.vertxraft.app.scenarios.Shop.Release;
import io.vertxraft.app.scenarios.Shop.Total;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Event streams deliver every event once, or report the gap. */
class EventsTest {
  record Burst(int count) implements Write<Void> {}

  private static final int RETAINED_BYTES = 1024 * 1024;

  @RegisterExtension
  final TestCluster cluster =
      TestCluster.of(
          1,
          Shop.MODEL
              .retainEventBytes(RETAINED_BYTES)
              .writeVoid(
                  "burst",
                  Burst.class,
                  (s, burst, ctx) -> added(0, burst.count()).forEach(ctx::emit)));

  private static List<Object> added(int from, int to) {
    return IntStream.range(from, to).<Object>mapToObj(i -> new Added("burst", i)).toList();
  }

  @Test
  void aReaderResumesWithinOneWriteAfterARestartFromASnapshot() throws Exception {
    Received first = new Received(cluster.client().events());
    cluster.client().applyEach(List.of(new Burst(3), new Burst(2))).await();
    first.event();
    long second = first.event().revision();
    cluster.leader().node().snapshot().await();

    RaftApp<?> restarted = cluster.restart("n1");
    Received resumed = new Received(restarted.events(second));
    restarted.apply(new Hold("A1", 60_000)).await();

    List<Object> rest =
        List.of(
            new Added("burst", 2), new Added("burst", 0), new Added("burst", 1), new Held("A1"));
    assertThat(resumed.values(4)).isEqualTo(rest);
    assertThat(first.values(4)).isEqualTo(rest);
  }

  @Test
  void aReadAndTheEventsAfterItsRevisionFitTogether() throws Exception {
    AppClient client = cluster.client();
    client.apply(new Add("a", 1)).await();
    Revised<Long> total = client.readWithRevision(new Total("a")).await();
    client.applyEach(List.<Write<Long>>of(new Hold("A1", 60_000), new Add("a", 2))).await();

    assertThat(total.value()).isEqualTo(1);
    assertThat(new Received(client.events(Added.class, total.revision())).values(1))
        .containsExactly(new Added("a", 3));
  }

  @Test
  void aStreamFromNowOmitsEarlierEventsAndEndsWithItsClient() throws Exception {
    RemoteApp client = cluster.connect(Shop.MODEL);
    client.apply(new Add("a", 1)).await();

    Received events = new Received(client.events());
    client.apply(new Add("a", 1)).await();

    assertThat(events.values(1)).containsExactly(new Added("a", 2));
    client.close().await();
    assertThat(events.next()).isEqualTo(Received.END);
  }

  @Test
  void aWriteThatWaitsForAStreamKeepsItsTimeout() {
    RemoteApp client = cluster.connect(Shop.MODEL);
    cluster.kill("n1");
    client.events();

    assertThatThrownBy(client.apply(new Add("a", 1), new ApplyOptions().setTimeoutMs(50))::await)
        .isInstanceOf(RaftException.Rejected.class)
        .hasMessageContaining("within 50 ms");
  }

  @Test
  void closingFinishesAWriteThatWaitsForAStream() {
    RemoteApp client = cluster.connect(Shop.MODEL);
    cluster.kill("n1");
    client.events();
    Future<Long> written = client.apply(new Add("a", 1));

    Future<Void> closed = client.close();
    cluster.restart("n1");

    closed.await();
    assertThat(written.await()).isEqualTo(1);
  }

  @Test
  void theStreamOfAnUndeployedWorkerBlocksNeitherOtherWritesNorClosing() {
    RemoteApp client = cluster.connect(Shop.MODEL);
    cluster.kill("n1");
    Deployable reader =
        context -> {
          client.events();
          client.apply(new Add("b", 1));
          return Future.succeededFuture();
        };
    DeploymentOptions worker =
        new DeploymentOptions()
            .setThreadingModel(ThreadingModel.WORKER)
            .setWorkerPoolName("reader");
    Vertx vertx = cluster.vertx();
    vertx.deployVerticle(reader, worker).compose(vertx::undeploy).await();
    cluster.restart("n1");

    ApplyOptions bounded = new ApplyOptions().setTimeoutMs(Await.TIMEOUT_MS);
    assertThat(client.apply(new Add("a", 1), bounded).await()).isEqualTo(1);
    client.close().await();
  }

  @Test
  void aPausedReaderGetsWhatItFetchesAcrossPages() throws Exception {
    ReadStream<Event<Object>> stream = cluster.leader().events(0).pause();
    Received events = new Received(stream);
    for (int i = 0; i < 3; i++) {
      cluster.client().apply(new Burst(3_000)).await();
    }
    assertThat(events.isEmpty()).isTrue();

    stream.fetch(2);
    assertThat(events.values(2)).isEqualTo(added(0, 2));
    cluster.client().read(new Total("a")).await();
    assertThat(events.isEmpty()).isTrue();

    stream.resume();
    assertThat(events.values(2_998)).isEqualTo(added(2, 3_000));
    assertThat(events.values(3_000)).isEqualTo(added(0, 3_000));
    assertThat(events.values(3_000)).isEqualTo(added(0, 3_000));
  }

  @Test
  void writesThatEmitMoreThanIsRetainedCostNoCurrentReaderItsEvents() throws Exception {
    int count = RETAINED_BYTES / 64;
    Received local = new Received(cluster.leader().events(0));
    Received remote = new Received(cluster.client().events(0));

    cluster.client().applyEach(List.of(new Burst(count), new Burst(count))).await();
    cluster.client().apply(new Add("a", 1)).await();

    for (Received events : List.of(local, remote, new Received(cluster.client().events(0)))) {
      assertThat(events.values(count)).isEqualTo(added(0, count));
      assertThat(events.values(count)).isEqualTo(added(0, count));
      assertThat(events.values(1)).containsExactly(new Added("a", 1));
    }
  }

  @Test
  void theEventsOfOneWriteArriveInPartsAsTheReaderFetchesThem() throws Exception {
    int count = 70_000;
    ReadStream<Event<Object>> stream = cluster.client().events(0).pause().fetch(count - 1);
    Received events = new Received(stream);

    cluster.client().apply(new Burst(count)).await();

    assertThat(events.values(count - 1)).isEqualTo(added(0, count - 1));
    cluster.client().read(new Total("a")).await();
    assertThat(events.isEmpty()).isTrue();
    stream.fetch(1);
    assertThat(events.values(1)).isEqualTo(added(count - 1, count));
  }

  @Test
  void aGapFailsTheStreamInsteadOfBeingSkipped() throws Exception {
    ReadStream<Event<Object>> stream = cluster.client().events().pause().fetch(1);
    Received slow = new Received(stream);
    cluster.client().apply(new Add("a", 1)).await();
    long received = slow.event().revision();

    int count = RETAINED_BYTES / 64;
    for (int i = 0; i < 8; i++) {
      cluster.client().apply(new Burst(count)).await();
    }
    stream.resume();

    for (Received events : List.of(slow, new Received(cluster.client().events(received)))) {
      // A paused stream has read a few pages ahead.
      long last = received;
      Object next = events.next();
      for (int i = 0; next instanceof Event<?> event; i++, next = events.next()) {
        assertThat(event.value()).isEqualTo(new Added("burst", i % count));
        last = event.revision();
      }
      assertThat(next).isInstanceOf(EventsLostException.class);
      EventsLostException lost = (EventsLostException) next;
      assertThat(lost.afterRevision()).isEqualTo(last);
      assertThat(lost.lostRevision()).isGreaterThan(last);
    }
  }

  @Test
  void anEventThatTheReaderCannotDecodeFailsWithTheRevisionFromWhichItResumes() throws Exception {
    enum Seat {
      A1,
      A3
    }
    record HeldSeat(Seat seat) {}
    AppClient older =
        cluster.connect(OwnState.model(Shop.class, Shop::new).event("held", HeldSeat.class));
    Received all = new Received(cluster.client().events(Held.class));
    cluster
        .client()
        .applyEach(Stream.of("A1", "A2", "A3").map(seat -> new Hold(seat, 60_000)).toList())
        .await();
    all.event();
    long revision = all.event().revision();

    Received events = new Received(older.events(0));

    assertThat(events.values(1)).containsExactly(new HeldSeat(Seat.A1));
    assertThat((Throwable) events.next())
        .hasMessageContainingAll("event 'held'", "seat", "events(type, " + revision + ")")
        .isInstanceOfSatisfying(
            EventCodecException.class, e -> assertThat(e.revision()).isEqualTo(revision));
    assertThat(new Received(older.events(revision)).values(1))
        .containsExactly(new HeldSeat(Seat.A3));
    assertThat(events.isEmpty()).isTrue();

    RxAppClient rx = RxAppClient.of(older);
    assertThat(
            rx.rxEvents(0)
                .onErrorResumeNext(e -> rx.rxEvents(((EventCodecException) e).revision()))
                .map(Event::value)
                .take(2)
                .toList()
                .blockingGet())
        .containsExactly(new HeldSeat(Seat.A1), new HeldSeat(Seat.A3));
  }

  @Test
  void aRevisionOfAnotherGroupOrAnUnknownTypeIsRejected() throws Exception {
    assertThat((Throwable) new Received(cluster.client().events(500)).next())
        .hasMessageContaining("afterRevision is 500, but the group is only at revision 0");
    assertThatThrownBy(() -> cluster.client().events(String.class))
        .hasMessageContaining("no registered event is of type java.lang.String");
  }

  @Test
  void rxJavaCallsAreLazyAndCarryNullAsEmpty() {
    RxAppClient rx = RxAppClient.of(cluster.leader());
    rx.rxWhenReady().blockingAwait();
    TestSubscriber<Added> events = rx.rxEvents(Added.class).map(Event::value).take(3).test();
    var add = rx.rxApply(new Add("a", 1));

    assertThat(rx.rxRead(new Total("a")).blockingGet()).isZero();
    assertThat(add.repeat(2).toList().blockingGet()).containsExactly(1L, 2L);
    assertThat(rx.rxApply(new Release("A1")).isEmpty().blockingGet()).isTrue();
    assertThat(rx.rxApplyEach(List.of(new Add("a", 1))).blockingGet().get(0).result()).isEqualTo(3);
    assertThat(rx.rxReadWithRevision(new Total("a")).blockingGet().value()).isEqualTo(3);
    assertThatThrownBy(rx.rxApply(new Add("a", -1))::blockingGet)
        .isInstanceOf(CommandRefusedException.class);
    events
        .awaitDone(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS)
        .assertResult(new Added("a", 1), new Added("a", 2), new Added("a", 3));
    assertThat(rx.rxEvents(0).blockingFirst().value()).isEqualTo(new Added("a", 1));
  }
}
