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
    <runnable.name>raft-sim</runnable.name>
    <runnable.mainClass>io.vertxraft.testkit.cli.SimulatorMain</runnable.mainClass>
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

    <!-- Only the command line needs it. -->
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <optional>true</optional>
    </dependency>

    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-harness</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- Bugs are injected by editing the product's own sources. -->
      <resource>
        <directory>${project.basedir}/../consensus/src/main/java</directory>
        <includes>
          <include>io/vertxraft/consensus/*.java</include>
          <include>io/vertxraft/protocol/*.java</include>
        </includes>
        <targetPath>io/vertxraft/testkit/bugs/sources</targetPath>
      </resource>
      <resource>
        <directory>${project.basedir}/../core/src/main/java</directory>
        <includes>
          <include>io/vertxraft/runtime/**/*.java</include>
        </includes>
        <!-- Only tests inject bugs into hosts, and they read the repository. -->
        <excludes>
          <exclude>io/vertxraft/runtime/host/**</exclude>
        </excludes>
        <targetPath>io/vertxraft/testkit/bugs/sources</targetPath>
      </resource>
      <!-- Storage bugs are injected into the simulated storage. -->
      <resource>
        <directory>src/main/java</directory>
        <includes>
          <include>io/vertxraft/testkit/sim/SimStorage.java</include>
        </includes>
        <targetPath>io/vertxraft/testkit/bugs/sources</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
