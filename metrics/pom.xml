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

  <artifactId>vertx-raft-metrics</artifactId>
  <name>vertx-raft metrics</name>
  <description>Metrics and health checks of Raft members</description>

  <properties>
    <java.module.name>io.vertxraft.metrics</java.module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-micrometer-metrics</artifactId>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-health-check</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>test-dependencies</id>
      <activation>
        <property>
          <name>!noTests</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.micrometer</groupId>
          <artifactId>micrometer-registry-prometheus</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.vertxraft</groupId>
          <artifactId>vertx-raft-testkit</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.vertxraft</groupId>
          <artifactId>vertx-raft-harness</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.vertxraft</groupId>
          <artifactId>vertx-raft-verification</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
