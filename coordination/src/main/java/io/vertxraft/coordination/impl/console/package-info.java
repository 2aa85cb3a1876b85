/** The console's tables and actions for the coordination state. */
package io.vertxraft.coordination.impl.console;
