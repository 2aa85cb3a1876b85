package io.vertxraft.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.Consistency;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.examples.guide.Transfers.Total;
import io.vertxraft.examples.guide.Transfers.Transfer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What the guarantees say about the isolation of transactions. */
class TransfersTest {
  record SetBalance(String account, long amount) implements Write<Void> {}

  record Balance(String account) implements Query<Long> {}

  private static final RaftModel<Transfers.State> MODEL =
      Transfers.MODEL
          .writeVoid(
              "setBalance",
              SetBalance.class,
              (state, write, context) -> state.balances().put(write.account(), write.amount()))
          .query(
              "balance",
              Balance.class,
              (state, query) -> state.balances().getOrDefault(query.account(), 0L));

  @RegisterExtension final TestCluster cluster = TestCluster.of(3, MODEL);

  private long balance(String account) {
    return cluster.client().read(new Balance(account)).await();
  }

  @Test
  void ofTwoConcurrentTransfersOneIsRefusedAndUndone() {
    cluster.client().apply(new SetBalance("ada", 100)).await();

    Future<Void> toBob = cluster.member("n1").apply(new Transfer("ada", "bob", 80));
    Future<Void> toEve = cluster.member("n2").apply(new Transfer("ada", "eve", 80));
    Future.join(toBob, toEve).otherwiseEmpty().await();

    assertThat(List.of(toBob, toEve))
        .filteredOn(Future::failed)
        .singleElement()
        .extracting(Future::cause)
        .isInstanceOf(CommandRefusedException.class);
    assertThat(balance("ada")).isEqualTo(20);
    assertThat(List.of(balance("bob"), balance("eve"))).containsExactlyInAnyOrder(80L, 0L);
  }

  @Test
  void aLongQueryNeverSeesHalfATransfer() {
    int accounts = 2_000; // enough to move the query to a worker thread
    AppClient client = cluster.client();
    client
        .applyEach(IntStream.range(0, accounts).mapToObj(i -> new SetBalance("a" + i, 5)).toList())
        .await();
    AppClient follower = cluster.follower();
    follower.read(new Total()).await();

    List<Future<Void>> transfers = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      Future<Long> linearizable = client.read(new Total());
      transfers.add(client.apply(new Transfer("a" + i, "a" + (accounts - 1 - i), 5)));
      Future<Long> local = follower.read(new Total(), Consistency.LOCAL);

      assertThat(List.of(linearizable.await(), local.await())).containsOnly(5L * accounts);
    }
    Future.all(transfers).await();
  }
}
