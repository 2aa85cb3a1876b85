#!/usr/bin/env bash
# Creates the PEM files for the tests of all modules, with OpenSSL 3. They protect nothing, and last a hundred years.
set -euo pipefail
cd "$(dirname "$0")"

# NAME: a self-signed certificate for NAME.key, which fits the members n1 and n2 and an HTTPS server on loopback
certify() {
  openssl req -x509 -key "$1.key" -subj "/CN=$1" -days 36500 -addext subjectAltName=DNS:n1,DNS:n2,IP:127.0.0.1 -out "$1.crt"
}

openssl genrsa -traditional -out pkcs1.key 2048
openssl ecparam -name prime256v1 -genkey -out sec1.key
openssl ecparam -name secp521r1 -genkey -noout -out p521.key
openssl genpkey -algorithm ed25519 -out ed25519.key
openssl genpkey -algorithm rsa-pss -out pss.key
openssl genpkey -algorithm ec -pkeyopt ec_paramgen_curve:P-256 -out pkcs8.key
for name in pkcs1 sec1 p521 ed25519 pss pkcs8; do certify "$name"; done

openssl pkcs12 -export -in pkcs1.crt -inkey pkcs1.key -passout pass: | openssl pkcs12 -nodes -passin pass: -out both.pem
openssl pkey -in sec1.key -aes128 -passout pass:secret -out encrypted-pkcs8.key
openssl pkey -in sec1.key -traditional -aes128 -passout pass:secret -out encrypted-sec1.key
chmod 644 ./*.key both.pem
