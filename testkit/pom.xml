<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.vertxraft</groupId>
    <artifactId>vertx-raft-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>vertx-raft-testkit</artifactId>
  <name>vertx-raft testkit</name>
  <description>A deterministic simulator for groups, storages and state machines, and contract tests for storage implementations</description>

  <properties>
    <java.module.name>io.vertxraft.testkit</java.module.name>
    <tests.forks>2</tests.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-core</artifactId>
    </dependency>
    <!-- Only for the message encoding: the simulated network carries real bytes. -->
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-grpc</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
    </dependency>

    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-harness</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
