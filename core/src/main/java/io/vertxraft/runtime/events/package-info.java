/**
 * What a member reports: its events and their history, its alarms, and the consensus core's part of
 * its status.
 *
 * <p>May call {@code calls}.
 */
package io.vertxraft.runtime.events;
