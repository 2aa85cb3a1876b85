/**
 * Writes and reads a member's log, and limits the space of the log and of the state. {@code
 * LogSubsystem} is the entry.
 *
 * <p>May call {@code apply}, {@code calls}, {@code context}, {@code events}, {@code hosting},
 * {@code meters}, {@code peers}, {@code recovery} and {@code snapshot}.
 */
package io.vertxraft.runtime.log;
