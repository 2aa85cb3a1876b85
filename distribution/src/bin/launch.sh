#!/bin/sh
# Runs lib/NAME.jar, where NAME is the name of this script. JAVA_HOME selects the JDK; JAVA_OPTS adds JVM options.
# shellcheck disable=SC3067 # dash, bash, ksh and BusyBox all have test -O.
set -eu
unset CDPATH

# Follow symbolic links, so that a link on the PATH finds the installation.
script=$0
while [ -h "$script" ]; do
  target=$(readlink "$script")
  case $target in
    /*) script=$target ;;
    *) script=$(dirname "$script")/$target ;;
  esac
done
name=$(basename "$script")
jar=$(cd -P "$(dirname "$script")/.." && pwd)/lib/$name.jar

fail() {
  printf '%s: %s\n' "$name" "$1" >&2
  exit 1
}

[ -f "$jar" ] || fail "$jar does not exist; link to this script instead of copying or renaming it"
if [ -n "${JAVA_HOME:-}" ]; then
  java=$JAVA_HOME/bin/java
  [ -x "$java" ] || fail "JAVA_HOME is '$JAVA_HOME', which has no bin/java; set it to a JDK 17 or newer, or unset it"
else
  java=$(command -v java) || fail "java is not on the PATH; install a JDK 17 or newer, or set JAVA_HOME"
fi

# JAVA_OPTS is split at white space, but not expanded: -Xlog:gc* stays as it is. With exec, signals reach the JVM.
set -f
# shellcheck disable=SC2086
[ "$name" = raftctl ] || exec "$java" ${JAVA_OPTS:-} -jar "$jar" "$@"

# raftctl is short-lived, so its JVM is tuned to start quickly. JVM logging would corrupt its standard output.
tuning='-XX:+IgnoreUnrecognizedVMOptions -XX:-UsePerfData -Xlog:disable -Xshare:auto'
case "${JAVA_OPTS:-} ${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-}" in
  *-XX:+Use*GC*) ;;
  *) tuning="$tuning -XX:+UseSerialGC" ;;
esac
case ${1:-} in
  backup | restore | snapshot | storage) ;; # Checksums and TLS need the optimizing compiler.
  *) tuning="$tuning -XX:TieredStopAtLevel=1" ;;
esac

# Records the classes that common commands load. The directory is a lock; one that remains after a failure prevents
# further attempts for a day.
record() {
  umask 077
  mkdir -p "$cache" && [ -O "$cache" ] || return
  find "$cache" -maxdepth 1 -name 'raftctl-*' \( -type d -mtime +0 -o -atime +30 \) -exec rm -rf {} +
  mkdir "$archive.new" || return
  # shellcheck disable=SC2086
  nice "$java" $tuning ${JAVA_OPTS:-} -XX:ArchiveClassesAtExit="$archive.new/archive" -cp "$jar" \
    io.vertxraft.cli.ClassDataTraining "$archive.new" &&
    mv "$archive.new/archive" "$archive" && rm -rf "$archive.new"
}

# A class-data archive saves most of the class loading. It fits one JVM and one jar, and is recorded in the background.
cache=${VERTX_RAFT_CACHE-${XDG_CACHE_HOME:-${HOME:-/nonexistent}/.cache}/vertx-raft}
if [ -n "$cache" ]; then
  # shellcheck disable=SC2012
  key=$(LC_ALL=C ls -niL "$java" "$jar" | cksum)
  archive=$cache/raftctl-${key%% *}.jsa
  if [ -f "$archive" ] && [ -O "$archive" ]; then
    # shellcheck disable=SC2086
    exec "$java" $tuning -XX:SharedArchiveFile="$archive" ${JAVA_OPTS:-} -jar "$jar" "$@"
  fi
  (record &) </dev/null >/dev/null 2>&1
fi
# shellcheck disable=SC2086
exec "$java" $tuning ${JAVA_OPTS:-} -jar "$jar" "$@"
