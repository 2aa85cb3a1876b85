package io.vertxraft.testkit.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertxraft.protocol.HardState;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.GroupCatalog.Replica;
import io.vertxraft.spi.GroupCatalog.Tombstone;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.StorageException.Kind;
import io.vertxraft.spi.StorageWrite;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The tests that every {@link GroupCatalog} must pass. Extend this class and implement {@link
 * #newStorage}.
 */
public abstract class CatalogContract extends StorageFixture {
  private static final String ID = GROUP.groupId();
  private static final HardState VOTE = new HardState(3, "n2");

  private RaftStorage storage;
  private GroupCatalog catalog;

  /** Constructor for subclasses. */
  protected CatalogContract() {}

  @BeforeEach
  void start() throws Exception {
    storage = storage("a");
    catalog = call(() -> storage.catalog(CLUSTER, NODE, context()));
  }

  private void restart() throws Exception {
    await(storage.close());
    start();
  }

  private <T> T call(Supplier<Future<T>> call) throws Exception {
    return on(context(), call);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  private Replica create(String groupId) throws Exception {
    return call(() -> catalog.create(groupId, bytes("record of " + groupId)));
  }

  private GroupStorage fill(GroupIdentity identity) throws Exception {
    GroupStorage group = open(storage, identity);
    call(() -> group.requireVoters(Set.of("n1", "n2")));
    call(() -> group.rememberGroup(77));
    call(() -> group.putMetadata("key", 5));
    write(group, new StorageWrite(VOTE, 0, entries(identity, 1, 3, 3, 10)));
    return group;
  }

  private void assertFilled(GroupIdentity identity) throws Exception {
    GroupStorage group = open(storage, identity);
    assertThat(group.recovered().hardState()).isEqualTo(VOTE);
    assertThat(read(group, 1, 3, 1_000)).isEqualTo(entries(identity, 1, 3, 3, 10));
    assertThat(group.groupIdentity()).isEqualTo(77);
    assertThat(group.metadata()).isEqualTo(Map.of("key", 5L));
    assertThat(failure(() -> call(() -> group.requireVoters(Set.of("n1")))).kind())
        .isEqualTo(Kind.WRONG_OWNER);
  }

  private void assertIllegalState(Supplier<Future<?>> change) {
    assertThatThrownBy(() -> call(() -> change.get().mapEmpty()))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("'" + ID + "'");
  }

  @Test
  void replicasAndTheHostRecordSurviveARestart() throws Exception {
    assertThat(catalog.replicas()).isEmpty();
    assertThat(catalog.hostRecord()).isEmpty();
    call(() -> catalog.putHostRecord(bytes("first")));
    restart();
    assertThat(catalog.hostRecord()).isEqualTo(bytes("first"));
    Replica last = create("z");
    Replica first = create(ID);
    fill(GROUP);
    call(() -> catalog.update("z", bytes("updated")));
    restart();
    assertThat(catalog.hostRecord()).isEqualTo(bytes("first"));
    assertThat(catalog.replicas())
        .usingRecursiveComparison()
        .isEqualTo(
            List.of(
                new Replica(ID, first.incarnation(), first.record(), 77),
                new Replica("z", last.incarnation(), bytes("updated"))));
    assertThat(first.incarnation()).isNotZero().isNotEqualTo(last.incarnation());
    assertFilled(GROUP);
  }

  @Test
  void aGroupOfAPlainNodeIsListedAndKeepsItsIncarnation() throws Exception {
    long incarnation = fill(GROUP).incarnation();
    restart();
    assertThat(catalog.replicas())
        .usingRecursiveComparison()
        .isEqualTo(List.of(new Replica(ID, incarnation, new byte[0], 77)));
    assertIllegalState(() -> catalog.create(ID, bytes("again")));
    assertThat(create("other").incarnation()).isNotEqualTo(incarnation);
    restart();
    assertThat(catalog.replicas().get(0).incarnation()).isEqualTo(incarnation);
    assertFilled(GROUP);
  }

  @Test
  void aBuriedReplicaNeverOpensAgain() throws Exception {
    GroupStorage group = fill(GROUP);
    call(() -> catalog.bury(ID, bytes("destroyed")));
    write(group, append(GROUP, 4, 4, 3));
    call(() -> group.putMetadata("key", 6));
    assertIllegalState(() -> catalog.delete(ID));
    call(group::close);
    assertThat(failure(() -> open(storage, GROUP)).kind()).isEqualTo(Kind.WRONG_OWNER);
    for (boolean deleted : List.of(false, true)) {
      restart();
      assertThat(catalog.replicas()).isEmpty();
      assertThat(catalog.tombstones())
          .usingRecursiveComparison()
          .isEqualTo(List.of(new Tombstone(ID, group.incarnation(), bytes("destroyed"), deleted)));
      assertThat(failure(() -> open(storage, GROUP)).kind()).isEqualTo(Kind.WRONG_OWNER);
      call(() -> Future.all(catalog.delete(ID), catalog.delete(ID)));
    }
  }

  @Test
  void aDeletedGroupIsCreatedAgainEmptyAndOthersKeepTheirData() throws Exception {
    GroupIdentity neighbour = new GroupIdentity(CLUSTER, "g2", NODE);
    List<Long> incarnations = new ArrayList<>();
    for (int life = 0; life < 3; life++) {
      incarnations.add(create(ID).incarnation());
      if (life == 0) {
        fill(neighbour);
      } else if (life == 2) {
        restart();
      }
      GroupStorage empty = open(storage, GROUP);
      assertThat(empty.incarnation()).isEqualTo(incarnations.get(life));
      assertThat(empty.recovered().hardState()).isEqualTo(HardState.INITIAL);
      assertThat(empty.recovered().lastIndex()).isZero();
      assertThat(empty.recovered().health().damaged()).isFalse();
      assertThat(empty.groupIdentity()).isZero();
      assertThat(empty.metadata()).isEmpty();
      call(empty::close);
      call(fill(GROUP)::close);
      call(() -> catalog.bury(ID, bytes("moved")));
      assertIllegalState(() -> catalog.create(ID, bytes("too early")));
      call(() -> catalog.delete(ID));
    }
    restart();
    assertThat(incarnations).doesNotHaveDuplicates();
    assertThat(catalog.tombstones()).extracting(Tombstone::incarnation).isEqualTo(incarnations);
    assertFilled(neighbour);
  }

  @Test
  void aDiscardedReplicaLeavesNoTraceAndItsIncarnationIsNotReused() throws Exception {
    GroupStorage group = open(storage, GROUP);
    assertIllegalState(() -> catalog.discard(ID));
    call(group::close);
    call(() -> catalog.discard(ID));
    call(() -> catalog.discard(ID));
    create(ID);
    call(() -> catalog.discard(ID));
    restart();
    assertThat(catalog.replicas()).isEmpty();
    assertThat(catalog.tombstones()).isEmpty();
    assertThat(open(storage, GROUP).incarnation()).isNotEqualTo(group.incarnation());
  }

  @Test
  void changesTakeEffectInCallOrder() throws Exception {
    call(
        () ->
            Future.all(
                catalog.create(ID, bytes("1")),
                catalog.create("b", bytes("1")),
                catalog.update(ID, bytes("2")),
                catalog.bury("b", bytes("3")),
                catalog.delete("b")));
    restart();
    assertThat(catalog.replicas()).extracting(Replica::record).containsExactly(bytes("2"));
    assertThat(catalog.tombstones()).extracting(Tombstone::deleted).containsExactly(true);
  }

  @Test
  void invalidChangesAreRefusedAndChangeNothing() throws Exception {
    byte[] oversized = new byte[GroupCatalog.RECORD_BYTES_MAX + 1];
    assertIllegalState(() -> catalog.update(ID, bytes("x")));
    assertIllegalState(() -> catalog.bury(ID, bytes("x")));
    assertRefused(() -> create("a/b"));
    assertRefused(() -> call(() -> catalog.create("large", oversized)));
    assertRefused(() -> call(() -> catalog.putHostRecord(oversized)));
    Replica replica = create(ID);
    assertIllegalState(() -> catalog.create(ID, bytes("x")));
    assertIllegalState(() -> catalog.delete(ID));
    assertRefused(() -> call(() -> catalog.bury(ID, oversized)));
    restart();
    assertThat(catalog.replicas()).usingRecursiveComparison().isEqualTo(List.of(replica));
    assertThat(catalog.tombstones()).isEmpty();
    assertThat(catalog.hostRecord()).isEmpty();
  }

  @Test
  void theCatalogueOwnsLocksAndClosesWithItsStorage() throws Exception {
    assertThat(failure(() -> call(() -> storage.catalog(CLUSTER, "n2", context()))).kind())
        .isEqualTo(Kind.WRONG_OWNER);
    RaftStorage second = storage("a");
    assertThat(failure(() -> call(() -> second.catalog(CLUSTER, NODE, context()))).kind())
        .isEqualTo(Kind.LOCKED);
    assertThat(catalog.stalledNanos()).isLessThan(Long.MAX_VALUE);
    await(storage.close());
    assertThat(failure(() -> create(ID)).kind()).isEqualTo(Kind.CLOSED);
  }
}
