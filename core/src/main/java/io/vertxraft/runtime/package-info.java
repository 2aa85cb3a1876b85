/**
 * Runs a member: {@code GroupMember} connects the {@code Subsystems}, passes them the consensus
 * core's effects and the messages from peers, and feeds the results back. A feature lives in the
 * package of its subsystem, with its alarms and its part of the status.
 *
 * <p>May call {@code admin}, {@code apply}, {@code calls}, {@code command}, {@code context}, {@code
 * divergence}, {@code events}, {@code feed}, {@code format}, {@code health}, {@code hosting},
 * {@code identity}, {@code log}, {@code membership}, {@code meters}, {@code peers}, {@code read},
 * {@code recovery} and {@code snapshot}.
 *
 * <p>All code in this package and its subpackages runs on the member's serial context unless
 * documented otherwise. Internal; the API is {@link io.vertxraft.RaftNode}.
 */
package io.vertxraft.runtime;
