/** The validated configuration of a standalone server. */
package io.vertxraft.server.impl.config;
