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

  <artifactId>vertx-raft-app-testkit</artifactId>
  <name>vertx-raft application testkit</name>
  <description>In-process clusters and deterministic simulation for applications of the application API</description>

  <properties>
    <java.module.name>io.vertxraft.app.testkit</java.module.name>
    <tests.forks>2</tests.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft</artifactId>
    </dependency>
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-testkit</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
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
          <groupId>io.vertx</groupId>
          <artifactId>vertx-rx-java3</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.vertx</groupId>
          <artifactId>vertx-opentelemetry</artifactId>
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
