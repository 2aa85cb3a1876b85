/**
 * What all components of a member share, as {@code MemberContext}: the serial context and its
 * turns, and the guarded calls of the state machine with its features.
 *
 * <p>May call {@code calls}, {@code events}, {@code hosting}, {@code meters} and {@code peers}.
 */
package io.vertxraft.runtime.context;
