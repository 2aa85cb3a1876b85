package io.vertxraft.app;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Removes the rows of a {@link StateMap} after their deadline, in a {@linkplain
 * RaftModel#transactional transactional} model.
 *
 * <pre>{@code
 * record State(@Expires(by = "expiresAt") StateMap<UUID, Session> sessions) {}
 * }</pre>
 *
 * <p>A row is removed only once the clocks of the leader and of a quorum have passed its deadline,
 * usually within two seconds. Until then it is an ordinary row, so compare the deadline with the
 * clock where that matters. The removal runs no handler and emits no event. Nothing is removed
 * while the group is read-only.
 *
 * <p>An expiry that is new or changed for a map with rows removes nothing until it is {@linkplain
 * RaftApp#confirmExpiry() confirmed}. From then on, a release that has the map without the
 * deadline's component does not start.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface Expires {
  /**
   * Returns the component that holds the deadline, named as in {@link Index#by}. It is an {@code
   * Instant} or an {@code OffsetDateTime}, or an optional of one. A row in which it is null stays.
   */
  String by();
}
