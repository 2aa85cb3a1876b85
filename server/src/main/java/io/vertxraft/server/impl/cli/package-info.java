/** The command line of a standalone server. */
package io.vertxraft.server.impl.cli;
