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

  <artifactId>vertx-raft-cli</artifactId>
  <name>vertx-raft command line</name>
  <description>raftctl: inspects and manages Raft groups and their storage</description>

  <properties>
    <java.module.name>io.vertxraft.cli</java.module.name>
    <tests.forks>2</tests.forks>
    <runnable.name>raftctl</runnable.name>
    <runnable.mainClass>io.vertxraft.cli.RaftCtl</runnable.mainClass>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-leveldb</artifactId>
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
          <groupId>io.vertxraft</groupId>
          <artifactId>vertx-raft-console</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.vertxraft</groupId>
          <artifactId>vertx-raft-metrics</artifactId>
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
      </dependencies>
    </profile>
  </profiles>
</project>
