/**
 * A node as its application sees it: implements the API on any thread, serves clients, and creates,
 * starts and closes the member. {@code NodeRuntime} is the entry.
 *
 * <p>May call {@code admin}, {@code apply}, {@code calls}, {@code command}, {@code context}, {@code
 * divergence}, {@code events}, {@code feed}, {@code health}, {@code hosting}, {@code identity},
 * {@code membership}, {@code meters}, {@code peers}, {@code read}, {@code recovery}, {@code
 * runtime} and {@code snapshot}.
 */
package io.vertxraft.runtime.node;
