/** What the library's own state machines report about their state, and the heap that it gets. */
package io.vertxraft.impl.state;
