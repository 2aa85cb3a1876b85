/** Machine-readable details of events, so that no code branches on their text. Internal. */
package io.vertxraft.impl.event;
