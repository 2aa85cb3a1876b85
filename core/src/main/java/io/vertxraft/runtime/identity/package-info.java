/**
 * Establishes which group a member's storage belongs to, rejects peers of another group or with a
 * conflicting history, and notices copied data. {@code IdentitySubsystem} is the entry.
 *
 * <p>May call {@code calls}, {@code command}, {@code context}, {@code events}, {@code format},
 * {@code hosting}, {@code membership}, {@code meters}, {@code peers} and {@code recovery}.
 */
package io.vertxraft.runtime.identity;
