/** The public interfaces as thin adapters between the application's contexts and the client. */
package io.vertxraft.coordination.impl.api;
