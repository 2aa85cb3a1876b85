/** What each format version of a model's group has added. */
package io.vertxraft.app.impl.compat;
