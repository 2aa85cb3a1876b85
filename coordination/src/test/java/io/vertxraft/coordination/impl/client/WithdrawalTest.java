package io.vertxraft.coordination.impl.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Condition;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The locks and ephemeral entries of a node that stops, in virtual time. */
class WithdrawalTest {
  private static final LockHolder ACTION =
      new LockHolder() {
        @Override
        public boolean isAction() {
          return true;
        }
      };

  private final SimGroup group = new SimGroup();
  private final SimGroup.Node node = group.join("a");
  private final SimGroup.Node other = group.join("b");

  private Future<Grant> lock(String name, LockHolder holder) {
    return node.on(client -> client.lock(name, LockRequest.FOREVER, 0, holder).result());
  }

  private void release(Grant grant) {
    node.on(client -> grant.release());
  }

  @Test
  void anActionKeepsItsLockAndGetsFurtherOnesUntilItEnds() {
    Grant outer = group.await(lock("outer", ACTION));
    Future<Grant> successor = other.lock("outer", LockRequest.FOREVER);
    node.on(CoordinationClient::withdraw);
    Future<Void> finished = node.on(client -> client.finishWork(600_000));
    group.run(500_000);

    release(group.await(lock("inner", ACTION)));

    assertThat(List.of(finished.isComplete(), successor.isComplete())).containsOnly(false);
    release(outer);
    group.await(finished);
    group.await(successor);
  }

  @Test
  void theDrainWaitsForLateGrantsAndFailsOtherRequests() {
    Grant first = group.await(lock("first", ACTION));
    Grant contended = group.await(other.lock("second", 0));
    group.await(other.lock("never", 0));
    Future<Grant> second = lock("second", ACTION);
    Future<Grant> never = lock("never", ACTION);

    Future<Void> drained = node.on(client -> client.drainLocks(21_000));
    group.failure(lock("new", ACTION), Reason.CLOSED);
    other.on(client -> contended.release());
    group.await(second);
    release(first);
    group.run(10_000);

    assertThat(drained.isComplete()).isFalse();
    release(second.result());
    group.await(drained);
    group.failure(never, Reason.CLOSED);
  }

  @Test
  void theDrainRefusesTheRequestWithWhichACallerRepeatsItsAction() {
    Promise<Void> handled = Promise.promise();
    LockHolder repeating =
        new LockHolder() {
          @Override
          public Future<?> delivered() {
            return handled.future();
          }
        };
    Grant grant = group.await(lock("l", repeating));
    node.on(CoordinationClient::withdraw);
    Future<Void> drained = node.on(client -> client.drainLocks(20_000));

    release(grant);

    group.failure(lock("l", ACTION), Reason.CLOSED);
    assertThat(drained.isComplete()).isFalse();
    node.on(client -> handled.tryComplete());
    assertThat(group.until(drained::isComplete)).isLessThan(100);
  }

  @Test
  void anActionKeepsItsOwnLimitWhenLittleOfTheDrainIsLeft() {
    Grant unused = group.await(lock("l", ACTION));

    Future<Void> finished = node.on(client -> client.finishWork(12_000, 20_000));

    assertThat(group.until(finished::isComplete)).isBetween(19_990L, 20_010L);
  }

  @Test
  void afterTheDrainOnlyAVerticleThatHasNotBegunToStopGetsNoLock() {
    group.await(node.on(client -> client.drainLocks(21_000)));
    LockHolder deployed =
        new LockHolder() {
          @Override
          public boolean isDeployed() {
            return true;
          }
        };

    group.failure(lock("l", deployed), Reason.CLOSED);
    assertThat(group.await(lock("l", ACTION)).isValid()).isTrue();
  }

  @Test
  void aLockWithoutAnActionIsKeptUntilItIsReleased() {
    Grant grant = group.await(lock("l", LockHolder.UNKNOWN));
    Future<Grant> successor = other.lock("l", LockRequest.FOREVER);
    assertThat(node.on(client -> client.finishWork(21_000)).isComplete()).isTrue();
    Future<Void> drained = node.on(client -> client.drainLocks(21_000));
    group.run(2_500);
    assertThat(List.of(drained.isComplete(), successor.isComplete())).containsOnly(false);

    release(grant);

    assertThat(group.until(drained::isComplete)).isLessThan(100);
  }

  @Test
  void aLockThatIsGrantedDuringTheStopGetsTheStopTimeout() {
    node.on(CoordinationClient::withdraw);
    group.await(lock("l", LockHolder.UNKNOWN));

    Future<Void> drained = node.on(client -> client.drainLocks(21_000));

    assertThat(group.until(drained::isComplete)).isBetween(2_990L, 3_010L);
  }

  private static Future<Reply> put(SimGroup.Node writer, String key, boolean ephemeral) {
    Bytes bytes = Bytes.of(Buffer.buffer(key));
    Op.Put put = new Op.Put("m", bytes, bytes, 0, Condition.ALWAYS, false);
    return writer.submit(ephemeral ? new Op.Bound(true, null, LockKind.LOCK, 0, put) : put);
  }

  private List<String> keys() {
    group.run(2_000);
    return group.read(new Query.Entries("default", "m", Bytes.EMPTY, true)).stream()
        .map(entry -> entry.key().text())
        .toList();
  }

  @Test
  void ephemeralEntriesStayUntilTheSessionEnds() {
    Bytes id = Bytes.of(Buffer.buffer("claimed"));
    Op.Put claim = new Op.Put("m", id, id, 0, Condition.ABSENT, false);
    group.await(node.submit(new Op.Bound(true, null, LockKind.LOCK, 0, claim)));
    group.await(put(node, "announced", true));
    group.await(put(node, "kept", false));

    group.await(node.on(CoordinationClient::withdraw));
    group.await(node.on(client -> client.finishWork(20_000)));
    group.await(node.on(client -> client.finishTerms(20_000)));
    group.await(node.on(client -> client.drainLocks(20_000)));

    assertThat(keys()).containsExactly("announced", "claimed", "kept");
    group.await(node.on(CoordinationClient::close));
    assertThat(keys()).containsExactly("kept");
  }
}
