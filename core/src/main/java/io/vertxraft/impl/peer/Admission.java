package io.vertxraft.impl.peer;

import io.vertxraft.spi.PeerAddress;
import java.util.List;
import java.util.function.Supplier;

/**
 * Decides which process counts under one member's id: the last one that has answered a connection
 * from this node to one of the member's addresses. It counts until another process answers, or the
 * address is withdrawn. Neither its silence nor the call of another process changes that.
 *
 * <p>Uses no connection and no clock, so the simulator runs it too. Thread-safe.
 */
public final class Admission {
  private record Answer(PeerAddress address, long process) {}

  private final Supplier<List<PeerAddress>> addresses;

  /** Null while no process counts. */
  private volatile Answer answer;

  /**
   * Creates an admission under which no process counts yet.
   *
   * @param addresses supplies the member's current addresses; call {@link #review} after a change
   */
  public Admission(Supplier<List<PeerAddress>> addresses) {
    this.addresses = addresses;
  }

  /**
   * Records the process that has answered at an address, unless that was withdrawn meanwhile.
   *
   * @param process the random number that distinguishes it from others with the same id
   * @return whether this has admitted the process
   */
  public synchronized boolean answered(PeerAddress address, long process) {
    if (!addresses.get().contains(address)) {
      return false;
    }
    boolean isNew = !admits(process);
    answer = new Answer(address, process);
    return isNew;
  }

  /** Ends the admission if its address was withdrawn, and returns whether that is so. */
  public synchronized boolean review() {
    if (answer == null || addresses.get().contains(answer.address)) {
      return false;
    }
    answer = null;
    return true;
  }

  /** Returns whether a process counts as the member. */
  public boolean admits(long process) {
    Answer last = answer;
    return last != null && last.process == process;
  }

  /** Returns the address at which the admitted process has answered, or null if there is none. */
  public PeerAddress address() {
    Answer last = answer;
    return last == null ? null : last.address;
  }
}
