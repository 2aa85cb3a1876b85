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

  <artifactId>vertx-raft-checks</artifactId>
  <name>vertx-raft source checks</name>
  <description>Rules for the architecture, wording and links of the whole repository</description>

  <properties>
    <!-- Not published, and not API. -->
    <maven.deploy.skip>true</maven.deploy.skip>
    <japicmp.skip>true</japicmp.skip>
    <java.module.name>io.vertxraft.checks</java.module.name>
  </properties>

  <dependencies>
    <!-- These modules depend on all other library modules. -->
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-app-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-cluster-manager</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-coordinator</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Its classes are read from their directory, so Spring stays off the class path. -->
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-spring-boot-starter</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
