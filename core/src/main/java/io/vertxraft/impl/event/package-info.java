/**
 * Machine-readable details of events. Internal.
 *
 * <p><b>Code does not branch on message text.</b> Outage reports read event details through {@code
 * EventCodes}, which examines the text only for events of earlier releases. {@code Replies}
 * recognizes servers without feeds by their text, because those releases send no code.
 */
package io.vertxraft.impl.event;
