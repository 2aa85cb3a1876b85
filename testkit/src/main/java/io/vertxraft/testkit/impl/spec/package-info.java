/**
 * An independent check of the protocol: reads a group's trace and verifies every transition against
 * the guards of the Raft paper. It shares no code with the implementation.
 */
package io.vertxraft.testkit.impl.spec;
