#!/bin/sh
# Records a class-data archive, from which an application starts sooner. It runs one member with TLS on loopback, in a
# temporary directory. The archive fits only this JVM, and the jar at this path.
# Usage: record-classes.sh JAR MAIN_CLASS VARIABLE_PREFIX ARCHIVE
set -eu
absolute() { case $1 in /*) echo "$1" ;; *) echo "$PWD/$1" ;; esac; }
jar=$(absolute "$1") main=$2 prefix=$3 archive=$(absolute "$4")
raftctl=$(absolute "${RAFTCTL_JAR:-/opt/raftctl.jar}")
read -r peer console http bus <<PORTS
${TRAINING_PORTS:-7101 8101 8080 7102}
PORTS
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

mkdir "$work/data" && touch "$work/data/bootstrap"
java -jar "$raftctl" certs "$work" --members "n1=127.0.0.1:$peer" >/dev/null
set -- "${prefix}NODE_ID=n1" "${prefix}MEMBERS=n1=127.0.0.1:$peer" "${prefix}DATA=$work/data" \
  "${prefix}CONSOLE_PORT=$console"
with_tls() { echo "$1KEY_CERT_OPTIONS_CERT_PATH=$2.crt $1KEY_CERT_OPTIONS_KEY_PATH=$2.key $1TRUST_OPTIONS_CERT_PATHS=ca.crt"; }
tls=$(with_tls "${prefix}TRANSPORT_" n1)
if [ "$prefix" = VERTX_RAFT_ ]; then tls="$tls $(with_tls "${prefix}CLIENT_" client)"; fi

cd "$work"
# shellcheck disable=SC2086 # the variables contain no white space
env "$@" $tls HTTP_HOST=127.0.0.1 "HTTP_PORT=$http" EVENT_BUS_HOST=127.0.0.1 "EVENT_BUS_PORT=$bus" STOP_DELAY_MS=0 \
  STOP_TIMEOUT_MS=10000 java "-XX:ArchiveClassesAtExit=$archive" '-Xlog:cds*=off' -cp "$jar" "$main" &
member=$!
attempts=0
until java -jar "$raftctl" status --url "127.0.0.1:$console" >/dev/null 2>&1; do
  attempts=$((attempts + 1))
  if [ $attempts -ge 60 ] || ! kill -0 $member 2>/dev/null; then
    kill -9 $member 2>/dev/null || true
    echo "$main has not become ready with the variables $prefix*: see its output above" >&2
    exit 1
  fi
  sleep 1
done
# The JVM writes the archive when it exits.
kill $member
wait $member || true
test -s "$archive"
