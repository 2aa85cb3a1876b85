package io.vertxraft.coordination.impl.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Condition;
import io.vertxraft.coordination.impl.codec.Limits;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Out;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Registration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Random logs and random bytes. */
class DeterminismTest {
  private static Op draw(Random random) {
    String name = "n" + random.nextInt(3);
    Bytes key = Bytes.of("k" + random.nextInt(4));
    int small = random.nextInt(6);
    LockKind kind = LockKind.values()[random.nextInt(2)];
    List<Registration> consumers = List.of(new Registration(name, small), new Registration("x", 1));
    Condition condition =
        List.of(Condition.ALWAYS, Condition.ABSENT, Condition.PRESENT, Condition.equalTo(key))
            .get(random.nextInt(4));
    return switch (random.nextInt(22)) {
      case 0, 1, 2 -> new Op.Hello("c" + small % 2, name, "name", random.nextBoolean());
      case 3, 4, 5, 6 -> new Op.Lock(kind, name, random.nextInt(8), small > 0, small % 2 * 300L);
      case 7 -> new Op.Cancel(small);
      case 8 -> new Op.Unlock(small);
      case 9 -> new Op.Add(name, small - 3);
      case 10 -> new Op.CompareAndSet(name, 0, small);
      case 11, 12, 13 -> new Op.Put(name, key, key, small * 100L, condition, true);
      case 14 -> new Op.Remove(name, key, condition, true);
      case 15 -> small == 0 ? new Op.Clear(name) : new Op.NodeInfo(key);
      case 16 -> new Op.Register(consumers);
      case 17 -> new Op.Unregister(consumers);
      case 18 -> new Op.Claim(name, random.nextInt(1_000), small == 0, small == 1);
      case 19 -> small == 0 ? new Op.ForgetJob("c0", name) : new Op.Done(name, random.nextInt(300));
      case 20 -> new Op.Release("c0", kind, name, 0);
      default -> small == 0 ? new Op.SetLimits(new Limits(9_000, 3)) : new Op.BumpRevision(small);
    };
  }

  @Test
  void snapshotsAndWakeUpsChangeNeitherRepliesNorState() {
    for (int seed = 0; seed < 10; seed++) {
      Random random = new Random(seed);
      Replica plain = new Replica();
      Replica other = new Replica();
      Set<Long> checksums = new HashSet<>();
      Set<Buffer> states = new HashSet<>();
      for (int step = 0; step < 600; step++) {
        long timeMs = plain.timeMs + random.nextInt(40);
        if (random.nextBoolean()) {
          other.wakeUp((other.timeMs + timeMs) / 2);
        }
        plain.timeMs = timeMs;
        other.timeMs = timeMs;
        long session = step / 60 + random.nextInt(5);
        Op op = draw(random);
        assertThat(other.apply(session, op)).isEqualTo(plain.apply(session, op));
        if (random.nextInt(30) == 0) {
          plain.endSession(session);
          other.endSession(session);
        }
        if (random.nextInt(20) == 0) {
          other = other.restored();
        }
        Buffer state = plain.machine.snapshotBytes();
        long checksum = plain.machine.stateChecksum().result();
        assertThat(other.machine.snapshotBytes()).isEqualTo(state);
        assertThat(other.machine.stateChecksum().result()).isEqualTo(checksum);
        assertThat(other.summary()).isEqualTo(plain.summary());
        assertThat(checksums.add(checksum)).as("a new checksum").isEqualTo(states.add(state));
      }
    }
  }

  private static Buffer corrupt(Buffer valid, Random random) {
    Buffer bytes = valid.copy();
    for (int i = random.nextInt(3); i >= 0; i--) {
      bytes.setByte(
          random.nextInt(bytes.length()), (byte) random.nextInt(random.nextBoolean() ? 20 : 256));
    }
    return random.nextInt(4) == 0 ? bytes.getBuffer(0, random.nextInt(bytes.length())) : bytes;
  }

  @Test
  void corruptCommandsAndQueriesNeverStopAVoter() {
    Random random = new Random(1);
    Replica replica = new Replica();
    int refused = 0;
    for (int i = 0; i < 10_000; i++) {
      replica.timeMs += 5;
      long session = i / 100 + random.nextInt(3);
      replica.apply(session, draw(random));
      Buffer command = corrupt(Protocol.encode(List.of(draw(random), draw(random))), random);
      if (CommandRefusedException.in(replica.raw(session, command)) != null) {
        refused++;
        assertThatThrownBy(() -> replica.machine.commandValidator().validate(command))
            .isInstanceOf(IllegalArgumentException.class);
      }
      Bytes cursor = Key.of("c0", Key.Table.COUNTER, "n1").write(new Out()).toBytes();
      Query<?> query = i % 2 == 0 ? new Query.Holders(null, null) : new Query.Jobs("c0", "n1");
      Future<Buffer> answer = replica.machine.query(corrupt(query.encode(cursor), random));
      assertThat(answer.succeeded() || answer.cause() instanceof IllegalArgumentException).isTrue();
    }

    assertThat(refused).isBetween(2_000, 9_000);
    assertThat(replica.restored().machine.snapshotBytes())
        .isEqualTo(replica.machine.snapshotBytes());
  }

  @Test
  void aBatchWhoseReplyCouldBeHugeIsInvalid() {
    Op reading = new Op.Remove("m", Bytes.EMPTY, Condition.ABSENT, true);

    assertThat(Protocol.validate(Protocol.encode(Collections.nCopies(4, reading)))).isZero();
    assertThatThrownBy(() -> Protocol.validate(Protocol.encode(Collections.nCopies(5, reading))))
        .hasMessageContaining("too many operations");
  }
}
