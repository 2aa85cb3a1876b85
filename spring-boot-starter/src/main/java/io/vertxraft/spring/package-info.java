/**
 * Auto-configuration for Spring Boot 3.5 and 4. A {@link io.vertxraft.app.RaftModel} bean becomes a
 * running {@link io.vertxraft.app.RaftApp} bean, with the properties under {@code raft} as its
 * options. Every bean backs off if the application defines its own.
 */
package io.vertxraft.spring;
