package io.vertxraft.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.reactivex.rxjava3.core.Maybe;
import io.reactivex.rxjava3.subjects.SingleSubject;
import io.vertxraft.Codec;
import io.vertxraft.rxjava3.coordination.Coordination;
import io.vertxraft.rxjava3.coordination.CoordinationMap;
import io.vertxraft.rxjava3.coordination.MapEntry;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The generated RxJava 3 API. */
@Tag("integration")
class RxApiTest {
  private final io.vertx.rxjava3.core.Vertx vertx = io.vertx.rxjava3.core.Vertx.vertx();
  private final Coordination coordination =
      Coordination.create(vertx, new CoordinationOptions().setMode(CoordinationMode.DEVELOPMENT));
  private final String name = UUID.randomUUID().toString();

  @AfterEach
  void close() {
    Outcomes.result(vertx.getDelegate().close());
  }

  @Test
  void locksCountersAndMapsWork() {
    CoordinationMap<String, String> map = coordination.map(name, Codec.string(), Codec.string());
    Maybe<Long> counted =
        coordination.rxWithLock(
            name, 60_000, lock -> coordination.counter(name).rxIncrementAndGet().toMaybe());

    assertThat(counted.blockingGet()).isEqualTo(1);
    assertThat(counted.blockingGet()).isEqualTo(2);
    assertThat(map.rxGet("tea").isEmpty().blockingGet()).isTrue();
    long version = map.rxPut("tea", "green").blockingGet();
    MapEntry<String, String> first = map.watch().toFlowable().blockingFirst();
    assertThat(first.value()).isEqualTo("green");
    assertThat(first.version()).isEqualTo(version);
    assertThat(
            coordination
                .rxLock(name, 60_000)
                .flatMap(lock -> map.whileHeld(lock).rxPut("tea", "black"))
                .blockingGet())
        .isGreaterThan(version);
    coordination.election(name).rxCampaign().blockingAwait();
    assertThat(coordination.election(name).watch().toFlowable().blockingFirst().key())
        .isEqualTo(name);
    assertThat(coordination.state()).isEqualTo(ConnectionState.CONNECTED);
  }

  @Test
  void termsAndRunsGuardWrites() {
    CoordinationMap<String, String> map = coordination.map(name, Codec.string(), Codec.string());
    SingleSubject<Long> ofTerm = SingleSubject.create();
    SingleSubject<Long> ofRun = SingleSubject.create();

    coordination
        .election(name)
        .onElected(term -> map.whileHeld(term).rxPut("term", "x").subscribe(ofTerm))
        .rxCampaign()
        .blockingAwait();
    coordination
        .job(name)
        .cron("* * * * * *", "UTC")
        .rxRun(
            run ->
                map.whileHeld(run)
                    .rxPut("run", "x")
                    .doOnSuccess(ofRun::onSuccess)
                    .doOnError(ofRun::onError)
                    .toMaybe())
        .blockingAwait();

    assertThat(ofTerm.blockingGet()).isPositive();
    assertThat(ofRun.blockingGet()).isPositive();
  }
}
