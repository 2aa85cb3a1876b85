/** Runs one member as a standalone process, with a state machine that the program supplies. */
package io.vertxraft.server.impl;
