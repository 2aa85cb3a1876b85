/**
 * The replicated state machine. It is deterministic: time comes from commands only, and everything
 * that is due by a command's time happens before that command.
 */
package io.vertxraft.coordination.impl.state;
