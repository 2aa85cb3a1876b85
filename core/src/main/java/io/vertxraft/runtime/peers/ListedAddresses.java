package io.vertxraft.runtime.peers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.vertxraft.Member;
import io.vertxraft.spi.PeerAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.ObjLongConsumer;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The addresses in the option {@code members}. Such an address counts until the log has recorded it
 * and then replaced it. So an edited option states a move, and one that has not been edited cannot
 * undo a move. The directory stores the state of each peer's option, with a hash of its address.
 *
 * <p>An option may be an <em>alias</em>, such as a public name, of the address that the peer
 * advertises. A log that replaces the one by the other states no move. The directory stores that
 * too, because the peer may be down when the log changes. Confined to the node's context.
 */
public final class ListedAddresses {
  /** Stored for a member that the options do not list, so that listing it is an edit. */
  private static final long UNLISTED = 1;

  /** Follows a node id in the key of the hash of an alias with the address that it stands for. */
  private static final String ALIAS = "=alias";

  /**
   * How an option relates to the group's current membership.
   *
   * <pre>
   *   any      -> RECORDED  the log has the address
   *   RECORDED -> RETIRED   the log has another, and the option is no alias of that
   *   UNKNOWN  -> RETIRED   the member answers at another address that the log has
   *   RECORDED -> RETIRED   likewise, even if the option is an alias
   *   any      -> EDITED    the option has changed since its state was stored
   * </pre>
   */
  private enum State {
    /** The directory is new, or of an earlier release, so the option may be outdated. */
    UNKNOWN,
    EDITED,
    /** It also counts while the member replays older memberships. */
    RECORDED,
    RETIRED
  }

  private final Map<String, PeerAddress> listed = new TreeMap<>();
  private final ToLongFunction<String> stored;
  private final ObjLongConsumer<String> store;

  /**
   * Reads the options.
   *
   * @param stored returns the number that was stored for a key, or 0
   * @param store stores the number of a key durably, unless it is unchanged
   */
  public ListedAddresses(
      List<Member> members, ToLongFunction<String> stored, ObjLongConsumer<String> store) {
    members.forEach(member -> listed.put(member.getNodeId(), ConfirmedAddresses.of(member)));
    this.stored = stored;
    this.store = store;
  }

  /**
   * Returns the addresses of a member that the log has at this one, the more likely first.
   *
   * @param isReported whether it comes from a peer whose log is ahead of the local one
   */
  List<PeerAddress> besides(PeerAddress recorded, boolean isReported) {
    PeerAddress option = listed.get(recorded.nodeId());
    if (option == null || option.equals(recorded)) {
      return List.of(recorded);
    }
    return switch (state(option)) {
      case EDITED -> List.of(option, recorded);
      case UNKNOWN -> List.of(recorded, option);
      case RECORDED ->
          isReported && !isAlias(option, recorded) ? List.of(recorded) : List.of(recorded, option);
      case RETIRED -> List.of(recorded);
    };
  }

  /**
   * Records whether a member's option is an alias, if the member is connected there.
   *
   * @param advertisedAt returns what the member at an address advertises, or null
   */
  void observe(String id, UnaryOperator<PeerAddress> advertisedAt) {
    PeerAddress option = listed.get(id);
    PeerAddress advertised = option == null ? null : advertisedAt.apply(option);
    if (advertised != null) {
      store.accept(id + ALIAS, advertised.equals(option) ? 0 : hash(option, advertised));
    }
  }

  private boolean isAlias(PeerAddress option, PeerAddress recorded) {
    return stored.applyAsLong(option.nodeId() + ALIAS) == hash(option, recorded);
  }

  /**
   * Compares a member's option with the group's current membership.
   *
   * @param found the address at which the member is connected, or null
   */
  void settle(PeerAddress recorded, PeerAddress found) {
    String id = recorded.nodeId();
    PeerAddress option = listed.get(id);
    if (option == null) {
      store.accept(id, UNLISTED);
    } else if (option.equals(recorded)) {
      store.accept(id, hash(option));
    } else if (isReplaced(option, recorded, recorded.equals(found))) {
      store.accept(id, ~hash(option));
    }
  }

  private boolean isReplaced(PeerAddress option, PeerAddress recorded, boolean answersThere) {
    return switch (state(option)) {
      case RECORDED -> answersThere || !isAlias(option, recorded);
      case UNKNOWN -> answersThere;
      case EDITED, RETIRED -> false;
    };
  }

  private State state(PeerAddress option) {
    long number = stored.applyAsLong(option.nodeId());
    if (number == 0) {
      return State.UNKNOWN;
    }
    long hash = hash(option);
    return number == hash ? State.RECORDED : number == ~hash ? State.RETIRED : State.EDITED;
  }

  /** The version bits of the UUID keep it and its complement apart from the reserved numbers. */
  private static long hash(PeerAddress... addresses) {
    String text =
        Stream.of(addresses).map(each -> each.host() + ":" + each.port()).collect(joining(" "));
    return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).getMostSignificantBits();
  }
}
