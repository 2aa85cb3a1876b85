<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- No parent, so that importing this BOM manages only the versions below. -->
  <groupId>io.vertxraft</groupId>
  <artifactId>vertx-raft-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <name>vertx-raft BOM</name>
  <description>Bill of materials for vertx-raft</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <distribution>repo</distribution>
    </license>
  </licenses>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.vertxraft</groupId>
        <artifactId>vertx-raft</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertxraft</groupId>
        <artifactId>vertx-raft-app-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertxraft</groupId>
        <artifactId>vertx-raft-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertxraft</groupId>
        <artifactId>vertx-raft-leveldb</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertxraft</groupId>
        <artifactId>vertx-raft-grpc</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertxraft</groupId>
        <artifactId>vertx-raft-console</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertxraft</groupId>
        <artifactId>vertx-raft-metrics</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertxraft</groupId>
        <artifactId>vertx-raft-server</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertxraft</groupId>
        <artifactId>vertx-raft-coordination</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertxraft</groupId>
        <artifactId>vertx-raft-cluster-manager</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertxraft</groupId>
        <artifactId>vertx-raft-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertxraft</groupId>
        <artifactId>vertx-raft-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertxraft</groupId>
        <artifactId>vertx-raft-module-path</artifactId>
        <version>${project.version}</version>
        <type>pom</type>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.21.0</version>
        </plugin>
        <plugin>
          <!-- This project is first in the reactor, so Maven uses it to resolve 'spotless:apply'. -->
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>2.46.1</version>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
