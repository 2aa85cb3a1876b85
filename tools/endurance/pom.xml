<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.vertxraft</groupId>
    <artifactId>vertx-raft-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>vertx-raft-endurance</artifactId>
  <name>vertx-raft endurance run</name>
  <description>Failures and maintenance under load, with real key-value servers and Vert.x clusters</description>

  <properties>
    <!-- Not published, and not API. -->
    <maven.deploy.skip>true</maven.deploy.skip>
    <japicmp.skip>true</japicmp.skip>
    <java.module.name>io.vertxraft.tools.endurance</java.module.name>
    <runnable.name>raft-endurance</runnable.name>
    <runnable.mainClass>io.vertxraft.tools.endurance.EnduranceMain</runnable.mainClass>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-harness</artifactId>
    </dependency>
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-cluster-manager</artifactId>
    </dependency>
    <!-- The soak test takes it from the release under test. -->
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- Only for the linearizability checker. -->
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-testkit</artifactId>
      <exclusions>
        <exclusion>
          <groupId>org.junit.jupiter</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.assertj</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-core</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
