package io.vertxraft.runtime.context;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertxraft.Member;
import io.vertxraft.spi.PeerAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.ObjLongConsumer;
import java.util.function.ToLongFunction;

/**
 * The addresses in the option {@code members}. Such an address counts until the log has recorded it
 * and then replaced it. So an edited option states a move, and one that has not been edited cannot
 * undo a move. The directory stores the state of each peer's option, with a hash of its address.
 * Confined to the node's context.
 */
public final class ListedAddresses {
  /** Stored for a member that the options do not list, so that listing it is an edit. */
  private static final long UNLISTED = 1;

  /**
   * How an option relates to the group's current membership.
   *
   * <pre>
   *   any      -> RECORDED  the log has the address
   *   RECORDED -> RETIRED   the log has another
   *   UNKNOWN  -> RETIRED   the member answers at another address that the log has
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
   * @param stored returns the number that was stored for a node id, or 0
   * @param store stores the number of a node id durably, unless it is unchanged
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
      case RECORDED -> isReported ? List.of(recorded) : List.of(recorded, option);
      case RETIRED -> List.of(recorded);
    };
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
    } else if (state(option) == State.RECORDED
        || (state(option) == State.UNKNOWN && recorded.equals(found))) {
      store.accept(id, ~hash(option));
    }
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
  private static long hash(PeerAddress address) {
    byte[] text = (address.host() + ":" + address.port()).getBytes(UTF_8);
    return UUID.nameUUIDFromBytes(text).getMostSignificantBits();
  }
}
