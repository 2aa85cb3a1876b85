/** The validated configuration of a member. */
package io.vertxraft.server.impl.config;
