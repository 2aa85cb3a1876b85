# Source this file to set up the practice group of docs/guide/operations.md in the working directory.

# Certificates, including those for spare nodes, and a token each for the operator and the application.
M=n1=127.0.0.1:7101,n2=127.0.0.1:7102,n3=127.0.0.1:7103
CLUSTER=shop
raftctl certs certs --members "$(for i in 1 2 3 4 5 6 7 8; do printf 'n%s=127.0.0.1:710%s,' $i $i; done)"
touch certs/denied.txt
(
  umask 077
  for user in ops app; do od -An -tx1 -N24 /dev/urandom | tr -d ' \n' >$user.token; done
  printf 'ops admin token:%s\napp write token:%s\n' "$(cat ops.token)" "$(cat app.token)" >credentials
)
export RAFTCTL_URL=127.0.0.1:8101,127.0.0.1:8102,127.0.0.1:8103
export RAFTCTL_CACERT=$PWD/certs/ca.crt RAFTCTL_TOKEN_FILE=$PWD/ops.token

# Node n4 has the peer port 7104 and the operations port 8104, and so on.
start() {
  raft-kv --id $1 --cluster-id $CLUSTER --members $M --data data/$1 \
    --address 127.0.0.1:710${1#n} --http 127.0.0.1:810${1#n} \
    --tls-cert certs/$1.crt --tls-key certs/$1.key --tls-ca certs/ca.crt --tls-deny certs/denied.txt \
    --http-tls-cert certs/$1.crt --http-tls-key certs/$1.key --credentials credentials >>$1.log 2>&1 &
  echo $! >$1.pid
}
stop() { kill $(cat $1.pid); while kill -0 $(cat $1.pid) 2>/dev/null; do sleep 0.2; done; }
ready() { until curl -sf -o /dev/null --cacert certs/ca.crt https://127.0.0.1:810${1#n}/health; do sleep 1; done; }
live() { until curl -sf -o /dev/null --cacert certs/ca.crt https://127.0.0.1:810${1#n}/health/live; do sleep 1; done; }
healthy() { until raftctl status >/dev/null 2>&1; do sleep 1; done; }
kv() {    # kv NODE KEY [CURL OPTION...]
  curl -sS -w '\n' --cacert certs/ca.crt -H @<(echo "Authorization: Bearer $(cat app.token)") \
    "${@:3}" https://127.0.0.1:810${1#n}/kv/$2
}
