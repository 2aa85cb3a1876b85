# Source this file after practice.sh to run Kv.java in place of the key-value server. The application serves its keys on
# a port of its own; raftctl and the health checks use the operations port.
javac -proc:none -cp 'lib/*' Kv.java
start() {
  cat >$1.json <<END
{"nodeId": "$1", "clusterId": "$CLUSTER", "members": "$M",
 "data": "data/$1", "address": "127.0.0.1:710${1#n}",
 "transport": {"keyCertOptions": {"type": "pem", "certPath": "certs/$1.crt", "keyPath": "certs/$1.key"},
               "trustOptions": {"type": "pem", "certPaths": ["certs/ca.crt"]}, "denyListPath": "certs/denied.txt"},
 "console": {"port": 810${1#n}, "actions": true, "credentials": "credentials",
             "tlsCert": "certs/$1.crt", "tlsKey": "certs/$1.key"}}
END
  RAFT_CONFIG=$1.json java ${JAVA_OPTS:-} -cp '.:lib/*' Kv 910${1#n} >>$1.log 2>&1 &
  echo $! >$1.pid
}
kv() { curl -sS -w '\n' "${@:3}" http://127.0.0.1:910${1#n}/kv/$2; }
