package io.vertxraft.runtime.membership;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.consensus.PeerTroubles;
import io.vertxraft.runtime.health.PeerContacts;
import java.util.function.UnaryOperator;

/** Tells the consensus core which problems prevent a node from becoming a member. */
final class JoinTroubles implements PeerTroubles {
  private final PeerContacts contacts;
  private final UnaryOperator<String> obstacles;
  private final PeerFailures failures;

  /**
   * Creates the view; {@code obstacles} returns a further reason why a node cannot join, or null.
   */
  JoinTroubles(PeerContacts contacts, UnaryOperator<String> obstacles, PeerFailures failures) {
    this.contacts = contacts;
    this.obstacles = obstacles;
    this.failures = failures;
  }

  @Override
  public String silence(String nodeId) {
    return contacts.trouble(nodeId);
  }

  @Override
  public String obstacle(String nodeId) {
    return contacts.runsTwice(nodeId)
        ? format(
            "two processes with different storage directories run as %s: stop the unwanted one",
            nodeId)
        : obstacles.apply(nodeId);
  }

  @Override
  public String failure(String nodeId) {
    return failures.take(nodeId);
  }
}
