/** The facts that the library's own state machines report about their state. */
package io.vertxraft.impl.state;
