/**
 * The application API: describe a replicated state in a {@link io.vertxraft.app.RaftModel} and
 * deploy it with {@link io.vertxraft.app.RaftApp}.
 */
package io.vertxraft.app;
