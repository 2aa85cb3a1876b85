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

  <artifactId>vertx-raft-demo</artifactId>
  <name>vertx-raft demo</name>
  <description>Three members in one process, with load, the console and keys that inject faults</description>

  <properties>
    <!-- Not published, and not API. -->
    <maven.deploy.skip>true</maven.deploy.skip>
    <japicmp.skip>true</japicmp.skip>
    <java.module.name>io.vertxraft.examples.demo</java.module.name>
    <runnable.name>raft-demo</runnable.name>
    <runnable.mainClass>io.vertxraft.examples.demo.DemoMain</runnable.mainClass>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-harness</artifactId>
    </dependency>
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-leveldb</artifactId>
    </dependency>
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-grpc</artifactId>
    </dependency>
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-console</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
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
        <!-- For the guide's JSON codec examples. -->
        <dependency>
          <groupId>com.fasterxml.jackson.core</groupId>
          <artifactId>jackson-databind</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.vertx</groupId>
          <artifactId>vertx-junit5</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- For the guide's examples of tests, persistent maps and databases. -->
        <dependency>
          <groupId>io.vertxraft</groupId>
          <artifactId>vertx-raft-app-testkit</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.vertxraft</groupId>
          <artifactId>vertx-raft-module-path</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.vertxraft</groupId>
          <artifactId>vertx-raft-testkit</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.pcollections</groupId>
          <artifactId>pcollections</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.rocksdb</groupId>
          <artifactId>rocksdbjni</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <!-- The guide's applications with 50,000 commands each, under faults. -->
    <profile>
      <id>size</id>
      <properties>
        <tests.excluded/>
        <tests.included>size</tests.included>
        <tests.forks>1</tests.forks>
        <!-- These tests run long enough to benefit from the C2 compiler. -->
        <tests.jvm/>
      </properties>
    </profile>
  </profiles>
</project>
