# The key-value server and raftctl, for amd64 and arm64: the jars contain LevelDB for both.
# From the root of the repository:
#   mvn -ntp -DnoTests -pl examples/kv,cli -am package
#   docker build -f examples/kubernetes/Dockerfile -t raft-kv:1 .
# The native LevelDB library needs glibc. On Alpine, the server uses the Java engine instead.
FROM eclipse-temurin:21-jre
# For the health check of the Compose example.
RUN apt-get update && apt-get install -y --no-install-recommends curl && rm -rf /var/lib/apt/lists/*
# A new Docker volume inherits the owner of its mount point.
RUN install -d -o 10001 /data
COPY examples/kv/target/raft-kv.jar cli/target/raftctl.jar /opt/
USER 10001
CMD ["java", "-jar", "/opt/raft-kv.jar", "--help"]
