/**
 * Internal: the model's definition, its wire formats and its state machine.
 *
 * <p><b>Calls, events and timers take their numbers from one range</b>, so each event has its own
 * resume position. Each write starts a block of 4,096, so an added event renumbers nothing. Events
 * are in snapshots, so that a reader can resume on a restarted member. The checksum omits the
 * payloads of events and timers, which keep the encoding of the release that produced them.
 *
 * <p><b>Writes and snapshots are decoded strictly</b>, because a dropped field would make members
 * diverge. Replies and events ignore unknown fields, because a newer member may have produced them.
 * A write's required version is outside its payload, so that a member which does not know the write
 * can still name the members that lag.
 */
package io.vertxraft.app.impl.model;
