/** The permissions of the files that the library and its programs create. */
package io.vertxraft.impl.files;
