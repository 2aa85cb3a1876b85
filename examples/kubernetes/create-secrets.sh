#!/usr/bin/env bash
# Creates the certificates and tokens of the Kubernetes and Compose examples. Needs java, openssl and raftctl.jar.
# Run it again to add members or host names: it keeps the CA, the members' certificates and the credentials.
set -euo pipefail

if (($# < 3)); then
  echo "usage: $0 DIRECTORY MEMBER_ID,... HTTPS_HOST_NAME,... [--renew]" >&2
  exit 2
fi
directory=$1 members=$2 hosts=$3
raftctl=${RAFTCTL_JAR:-$(dirname "$0")/../../cli/target/raftctl.jar}

# A new CA would separate the pods that load it first from the others.
if [[ ${4:-} == --renew && ! -f $directory/ca/ca.key ]]; then
  echo "$directory has no CA to renew with: name the directory that the deployment was created from" >&2
  exit 2
fi

umask 077
mkdir -p "$directory"/{ca,server,tokens}
chmod 700 "$directory"

java -jar "$raftctl" certs "$directory/ca" --members "$members" "${@:4}" >/dev/null
cp "$directory/ca/ca.crt" "$directory/server"
for id in ${members//,/ } client; do cp "$directory/ca/$id".{crt,key} "$directory/server"; done

# One HTTPS certificate for all members, because clients reach any of them under the same name.
openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj '/CN=raft-kv https' \
  -keyout "$directory/server/https.key" -out "$directory/ca/https.csr"
openssl x509 -req -in "$directory/ca/https.csr" -days 365 -set_serial "0x$(openssl rand -hex 16)" \
  -CA "$directory/ca/ca.crt" -CAkey "$directory/ca/ca.key" -out "$directory/server/https.crt" \
  -extfile <(printf '%s\n' extendedKeyUsage=serverAuth "subjectAltName=IP:127.0.0.1,DNS:${hosts//,/,DNS:}")

# The servers get only the hashes of the tokens.
if [[ ! -f $directory/server/credentials ]]; then
  for role in monitor read write admin; do
    token=$(openssl rand -hex 24)
    echo "$token" >"$directory/tokens/$role"
    hash=$(printf %s "$token" | openssl dgst -sha256 -r)
    echo "$role $role sha256:${hash%% *}"
  done >"$directory/server/credentials"
fi

# Compose mounts the files with these permissions, and the container has another user. The directory protects them.
chmod 644 "$directory"/server/*
echo "Give $directory/server to the members and $directory/tokens to their users. Keep $directory/ca private."
