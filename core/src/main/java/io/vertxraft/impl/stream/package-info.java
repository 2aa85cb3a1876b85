/** Adapts read streams for the modules above core; not API. */
package io.vertxraft.impl.stream;
