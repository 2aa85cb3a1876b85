# For one member whose data is deleted when it stops:
#   java -jar target/spring-bank.jar --raft.temporary=true
# For three members, request the group once, and start each:
#   mkdir -p data/n1 && touch data/n1/bootstrap
#   java -jar target/spring-bank.jar --spring.profiles.active=cluster --node=1
server:
  address: 127.0.0.1
management:
  endpoints:
    web:
      exposure:
        include: health, metrics
---
spring:
  config:
    activate:
      on-profile: cluster
server:
  port: 900${node}
raft:
  cluster-id: spring-bank
  node-id: n${node}
  members:
    - n1=127.0.0.1:7101
    - n2=127.0.0.1:7102
    - n3=127.0.0.1:7103
  data: data/n${node}
  console:
    port: 808${node}
