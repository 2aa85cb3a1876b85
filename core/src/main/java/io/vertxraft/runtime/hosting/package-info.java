/**
 * What a replica shares with its host: budgets, memory, supervision, and the view that it
 * publishes. A member without a host gets instances that do nothing.
 *
 * <p>May call {@code events} and {@code meters}.
 */
package io.vertxraft.runtime.hosting;
