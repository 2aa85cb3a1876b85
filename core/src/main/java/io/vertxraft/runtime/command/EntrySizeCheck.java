package io.vertxraft.runtime.command;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftOptions;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.spi.EntryLimit;
import io.vertxraft.spi.Transport;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/**
 * Rejects entries that are too large for the transport to some member. Such an entry would block
 * replication to that member permanently.
 */
public final class EntrySizeCheck {
  private static final Logger LOG = Logs.of(EntrySizeCheck.class);

  /** Every transport supports this size, so smaller entries need no check. */
  private static final int ALWAYS_CARRIED_BYTES = 32 * 1024;

  private EntrySizeCheck() {}

  /**
   * Checks whether an entry may be appended.
   *
   * @return the rejection, or null if the entry fits
   */
  public static Rejected refusal(int entryBytes, Transport.Endpoint endpoint) {
    if (entryBytes <= ALWAYS_CARRIED_BYTES) {
      return null;
    }
    EntryLimit limit = endpoint.entryLimit();
    return entryBytes <= limit.bytesMax()
        ? null
        : new Rejected(
            Rejected.Reason.TOO_LARGE,
            format(
                "entry of %d bytes exceeds the %d bytes that can be sent to all members: %s",
                entryBytes, limit.bytesMax(), limit.cause()),
            null);
  }

  /** Logs a warning if the options allow larger commands than the transport supports. */
  public static void compare(RaftOptions options, Transport.Endpoint endpoint) {
    EntryLimit limit = endpoint.entryLimit();
    if (options.getCommandBytesMax() > limit.bytesMax() - Envelope.BODY_AT) {
      LOG.log(
          Level.WARNING,
          "group ''{0}'' has commandBytesMax {1}, but commands of more than {2} bytes are rejected:"
              + " {3}",
          options.getGroupId(),
          Integer.toString(options.getCommandBytesMax()),
          Integer.toString(limit.bytesMax() - Envelope.BODY_AT),
          limit.cause());
    }
  }
}
