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

  <artifactId>vertx-raft-verification</artifactId>
  <name>vertx-raft verification tools</name>
  <description>The simulator's command line, simulated hosts, injected bugs and the model checker</description>

  <properties>
    <!-- Not published, and not API. -->
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <japicmp.skip>true</japicmp.skip>
    <java.module.name>io.vertxraft.tools.verification</java.module.name>
    <tests.forks>2</tests.forks>
    <runnable.name>raft-sim</runnable.name>
    <runnable.mainClass>io.vertxraft.tools.verification.cli.SimulatorMain</runnable.mainClass>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-testkit</artifactId>
    </dependency>
    <!-- Only the command line needs it. -->
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <optional>true</optional>
    </dependency>
    <!-- Only the trial of outage reports needs it. -->
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-console</artifactId>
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
      <!-- Bugs are injected by editing the product's own sources. -->
      <resource>
        <directory>${project.basedir}/../../consensus/src/main/java</directory>
        <includes>
          <include>io/vertxraft/consensus/*.java</include>
          <include>io/vertxraft/protocol/*.java</include>
        </includes>
        <targetPath>io/vertxraft/tools/verification/bugs/sources</targetPath>
      </resource>
      <resource>
        <directory>${project.basedir}/../../core/src/main/java</directory>
        <includes>
          <include>io/vertxraft/runtime/**/*.java</include>
        </includes>
        <!-- Only tests inject bugs into hosts, and they read the repository. -->
        <excludes>
          <exclude>io/vertxraft/runtime/host/**</exclude>
        </excludes>
        <targetPath>io/vertxraft/tools/verification/bugs/sources</targetPath>
      </resource>
      <!-- Storage bugs are injected into the simulated storage. -->
      <resource>
        <directory>${project.basedir}/../../testkit/src/main/java</directory>
        <includes>
          <include>io/vertxraft/testkit/impl/sim/SimStorage.java</include>
        </includes>
        <targetPath>io/vertxraft/tools/verification/bugs/sources</targetPath>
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
