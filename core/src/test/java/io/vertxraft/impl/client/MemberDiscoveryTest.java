package io.vertxraft.impl.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Member;
import io.vertxraft.SessionOptions;
import io.vertxraft.runtime.ManualScheduler;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.PeerAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Which member lists a client passes on to its channel, and how often it asks. */
class MemberDiscoveryTest implements ClientChannel {
  private final ManualScheduler scheduler = new ManualScheduler();
  private final List<ClientRequest> polls = new ArrayList<>();
  private final List<String> lists = new ArrayList<>();
  private Promise<ClientReply> pending;
  private long pinned;
  private final MemberDiscovery discovery = new MemberDiscovery(scheduler, this, () -> pinned);

  @Override
  public Future<ClientReply> send(String nodeId, ClientRequest request, long timeoutMs) {
    polls.add(request);
    pending = Promise.promise();
    return pending.future();
  }

  @Override
  public boolean discoversMembers() {
    return true;
  }

  @Override
  public void updateMembers(long group, List<PeerAddress> members) {
    lists.add(group + " " + members);
  }

  @Override
  public Future<Void> close() {
    return Future.succeededFuture();
  }

  private void answer(long group, Buffer body) {
    pending.complete(Replies.ok(null, body).ofGroup(group));
    scheduler.run();
    scheduler.advance(TimeUnit.SECONDS.toNanos(1));
  }

  private void list(long group, long version, String member) {
    answer(group, new MemberList(version, List.of(Member.parse(member))).encode());
  }

  @Test
  void onlyNewerListsAreUsed() {
    discovery.poll();
    list(7, 10, "n1=[::1]:1");
    list(7, 20, "n4=d:1");
    list(7, 15, "n2=stale:1");

    assertThat(lists).containsExactly("7 [n1=::1:1]", "7 [n4=d:1]");
    assertThat(polls).extracting(ClientRequest::sequence).containsExactly(0L, 11L, 21L, 21L);
  }

  @Test
  void theListOfAnEmptyNodeGivesWayToThatOfAGroup() {
    discovery.poll();
    list(0, 0, "n1=a:1");
    list(7, 10, "n4=d:1");
    list(0, 50, "n1=a:1");

    assertThat(lists).containsExactly("0 [n1=a:1]", "7 [n4=d:1]");
  }

  @Test
  void theListOfAnotherGroupIsUsedOnlyIfThatGroupServesTheClient() {
    discovery.poll();
    list(7, 100, "n1=a:1");
    pinned = 8;
    list(7, 200, "n2=b:1");
    assertThat(polls.get(2).sequence()).isZero();
    assertThat(polls.get(2).group()).isEqualTo(8);
    list(8, 5, "n3=c:1");

    assertThat(lists).containsExactly("7 [n1=a:1]", "8 [n3=c:1]");
  }

  @Test
  void aRejectionFetchesTheListAlthoughThePollIsLost() {
    NetworkClient client = new NetworkClient(scheduler, new SessionOptions(), this);
    scheduler.run();
    scheduler.advance(TimeUnit.SECONDS.toNanos(1));
    client.whenReady();
    scheduler.run();

    pending.complete(ClientReply.refused("n1 was removed"));
    list(7, 20, "n4=d:1");

    assertThat(lists).containsExactly("7 [n4=d:1]");
  }

  @Test
  void rejectionsFetchTheListAtMostTwiceASecond() {
    for (int ms = 0; ms < 10_000; ms += 5) {
      scheduler.advance(TimeUnit.MILLISECONDS.toNanos(5));
      discovery.refresh();
    }

    assertThat(polls).hasSize(20);
  }

  @Test
  void malformedListsAreIgnored() {
    discovery.poll();
    answer(7, Buffer.buffer("abc"));
    answer(7, Buffer.buffer().appendLong(5));
    answer(7, Buffer.buffer().appendLong(5).appendString("n1=a:99999\n"));
    answer(7, Buffer.buffer().appendLong(5).appendString("n1=a:1\n".repeat(257)));

    assertThat(lists).isEmpty();
    assertThat(polls).hasSize(5);
  }

  @Test
  void rejectedPollsBackOffAndEndWithTheClient() {
    discovery.poll();
    for (int ms = 0; ms < 10_000; ms += 5) {
      pending.tryComplete(ClientReply.refused("no leader"));
      scheduler.advance(TimeUnit.MILLISECONDS.toNanos(5));
    }
    assertThat(polls).hasSizeBetween(10, 25);

    discovery.stop();
    assertThat(scheduler.pending()).isZero();
  }
}
