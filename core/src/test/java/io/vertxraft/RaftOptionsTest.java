package io.vertxraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.PeerResolver;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class RaftOptionsTest {
  private static RaftOptions valid() {
    return new RaftOptions()
        .setNodeId("n1")
        .addMember(new Member("n1", "127.0.0.1", 7101))
        .addMember(new Member("n2", "127.0.0.1", 7102));
  }

  static Stream<Arguments> mistakes() {
    return Stream.of(
        mistake("nodeId 'null'", o -> o.setNodeId(null)),
        mistake("nodeId 'a b'", o -> o.setNodeId("a b")),
        mistake("nodeId 'n9' is not among the members [n1, n2]", o -> o.setNodeId("n9")),
        mistake("clusterId ''", o -> o.setClusterId("")),
        mistake("groupId 'x/y'", o -> o.setGroupId("x/y")),
        mistake("members is empty", o -> o.setMembers(java.util.List.of())),
        mistake("lists the id 'n2' twice", o -> o.addMember(new Member("n2", "h", 1))),
        mistake(
            "lists the address 127.0.0.1:7101 twice",
            o -> o.addMember(new Member("n3", "127.0.0.1", 7101))),
        mistake(
            "addressPattern is 'raft:7100'; expected host:port with {id} in the host",
            o -> o.setAddressPattern("raft:7100")),
        mistake("addressPattern is '{id}.raft'", o -> o.setAddressPattern("{id}.raft")),
        mistake(
            "addressPattern '{id}:1' conflicts with peerResolver",
            o -> o.setAddressPattern("{id}:1").setPeerResolver(PeerResolver.fixed())),
        mistake("electionTimeoutMs is 9; expected 10 to 600000", o -> o.setElectionTimeoutMs(9)),
        mistake(
            "heartbeatIntervalMs is 501; expected 1 to 500", o -> o.setHeartbeatIntervalMs(501)),
        mistake("commandBytesMax is 0", o -> o.setCommandBytesMax(0)),
        mistake("proposalsInFlightMax is 0", o -> o.setProposalsInFlightMax(0)),
        mistake("proposalBytesInFlightMax is 1", o -> o.setProposalBytesInFlightMax(1)),
        mistake("appendEntriesMax is 0", o -> o.setAppendEntriesMax(0)),
        mistake("appendBytesMax is 0", o -> o.setAppendBytesMax(0)),
        mistake("replicationMessagesInFlightMax is 0", o -> o.setReplicationMessagesInFlightMax(0)),
        mistake("replicationBytesInFlightMax is 0", o -> o.setReplicationBytesInFlightMax(0)),
        mistake("logCacheBytesMax is -1", o -> o.setLogCacheBytesMax(-1)),
        mistake("applyEntriesMax is 0", o -> o.setApplyEntriesMax(0)),
        mistake("applyBytesMax is 0", o -> o.setApplyBytesMax(0)),
        mistake("applyTimeoutMs is 0", o -> o.setApplyTimeoutMs(0)),
        mistake("stateMachineThreading is missing", o -> o.setStateMachineThreading(null)));
  }

  private static Arguments mistake(String message, Consumer<RaftOptions> change) {
    return Arguments.of(message, change);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("mistakes")
  void eachMistakeIsNamedWithItsValue(String message, Consumer<RaftOptions> change) {
    RaftOptions options = valid();
    change.accept(options);

    assertThatThrownBy(options::validate)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  @Test
  void optionsSurviveTheWayThroughJson() {
    RaftOptions options =
        valid()
            .setClusterId("c")
            .setGroupId("g")
            .setElectionTimeoutMs(300)
            .setHeartbeatIntervalMs(30)
            .setForwardToLeader(false)
            .setStateMachineThreading(io.vertx.core.ThreadingModel.WORKER)
            .validate();

    RaftOptions copy = new RaftOptions(options.toJson());

    assertThat(copy.toJson()).isEqualTo(options.toJson());
    assertThat(copy.getMembers()).isEqualTo(options.getMembers());
    assertThat(copy.getStateMachineThreading()).isEqualTo(io.vertx.core.ThreadingModel.WORKER);
    assertThat(copy.isForwardToLeader()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(classes = {RaftOptions.class, SnapshotOptions.class})
  void aCopyHasEveryField(Class<?> type) throws ReflectiveOperationException {
    Object original = type.getConstructor().newInstance();
    for (Field field : type.getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers())) {
        field.setAccessible(true);
        field.set(original, otherValue(field.getType(), field.get(original)));
      }
    }

    assertThat(type.getConstructor(type).newInstance(original))
        .usingRecursiveComparison()
        .isEqualTo(original);
  }

  @Test
  void aCopyHasTheDefaultsInPlaceOfNulls() {
    RaftOptions unset =
        valid()
            .setClusterId(null)
            .setGroupId(null)
            .setBootstrap(null)
            .setDivergenceAction(null)
            .setStateMachineThreading(null);

    assertThat(new RaftOptions(unset).toJson())
        .isEqualTo(new RaftOptions(unset.toJson()).validate().toJson());
  }

  private static Object otherValue(Class<?> type, Object usual) {
    if (type.isEnum()) {
      return Stream.of(type.getEnumConstants())
          .filter(each -> each != usual)
          .findAny()
          .orElseThrow();
    }
    return switch (type.getSimpleName()) {
      case "int", "long" -> 12_345;
      case "boolean" -> usual.equals(false);
      case "String" -> "other";
      case "List" -> List.of(new Member("n9", "other", 9));
      case "PeerResolver" -> (PeerResolver) nodeId -> null;
      case "SessionTableOptions" ->
          new SessionTableOptions().setOverflowPolicy(OverflowPolicy.EVICT);
      case "SnapshotOptions" -> new SnapshotOptions().setEntries(12_345);
      default -> throw new AssertionError("no other value is known for " + type);
    };
  }

  @Test
  void a_pattern_gives_the_address_of_an_unlisted_node() {
    RaftOptions options = valid().setNodeId("n9").setAddressPattern("{id}.raft:7100").validate();

    assertThat(CurrentMembers.self(options)).isEqualTo(new Member("n9", "n9.raft", 7100));
    assertThat(CurrentMembers.self(options.setNodeId("n1")).getHost()).isEqualTo("127.0.0.1");
    assertThat(CurrentMembers.resolver(new RaftOptions(options)).resolve("n2").result())
        .isEqualTo(new PeerAddress("n2", "n2.raft", 7100));
  }

  @Test
  void a_resolver_outlives_a_copy() {
    PeerResolver resolver = PeerResolver.fixed();

    assertThat(new RaftOptions(valid().setPeerResolver(resolver)).getPeerResolver())
        .isSameAs(resolver);
  }

  @Test
  void membersAreParsedFromTheirCommandLineForm() {
    assertThat(Member.parse("n1=127.0.0.1:7101")).isEqualTo(new Member("n1", "127.0.0.1", 7101));
    assertThat(Member.parse("n1=[::1]:7101").getHost()).isEqualTo("::1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "n1",
        "n1=host",
        "n1=host:",
        "=host:1",
        "n1=:1",
        "n1=h:x",
        "n1=h:0",
        "n1=h:70000",
        "n 1=h:1"
      })
  void aMalformedMemberIsNamed(String text) {
    assertThatThrownBy(() -> Member.parse(text)).isInstanceOf(IllegalArgumentException.class);
  }
}
