/**
 * The wire format of the status values that are sent as attributes. Depends on nothing, so that the
 * statuses of the API can use it.
 */
package io.vertxraft.impl.status;
