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

  <artifactId>vertx-raft-compatibility-tests</artifactId>
  <name>vertx-raft compatibility tests</name>
  <description>Compares the build with the baselines of earlier releases, and records new baselines</description>

  <properties>
    <!-- Not published, and not API. -->
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <japicmp.skip>true</japicmp.skip>
    <java.module.name>io.vertxraft.compatibility</java.module.name>
    <!-- The tests mostly wait and share their classes, so they run concurrently in one JVM. -->
    <tests.forks>1</tests.forks>
    <kotlin.version>2.2.21</kotlin.version>
    <!--
      Compiles in the JVM of Maven, so that no process outlives the build. The compiler needs two system properties
      idea.*, which .mvn/jvm.config sets: Surefire in a parallel module can erase those that the compiler sets itself.
    -->
    <kotlin.compiler.daemon>false</kotlin.compiler.daemon>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.jetbrains.kotlin</groupId>
        <artifactId>kotlin-bom</artifactId>
        <version>${kotlin.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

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
          <artifactId>vertx-raft</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.vertxraft</groupId>
          <artifactId>vertx-raft-cli</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.vertxraft</groupId>
          <artifactId>vertx-raft-coordinator</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.vertxraft</groupId>
          <artifactId>vertx-raft-kv</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.vertxraft</groupId>
          <artifactId>vertx-raft-harness</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.vertxraft</groupId>
          <artifactId>vertx-raft-app-testkit</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.jetbrains.kotlin</groupId>
          <artifactId>kotlin-stdlib</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.fasterxml.jackson.module</groupId>
          <artifactId>jackson-module-kotlin</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <!-- For the tests of Kotlin classes. The compiler and the Kotlin libraries are under Apache-2.0, and none is shipped. -->
          <plugin>
            <groupId>org.jetbrains.kotlin</groupId>
            <artifactId>kotlin-maven-plugin</artifactId>
            <version>${kotlin.version}</version>
            <executions>
              <execution>
                <id>kotlin-tests</id>
                <phase>${tests.compile.phase}</phase>
                <goals>
                  <goal>test-compile</goal>
                </goals>
                <configuration>
                  <sourceDirs>
                    <sourceDir>${project.basedir}/src/test/kotlin</sourceDir>
                  </sourceDirs>
                  <jvmTarget>${maven.compiler.release}</jvmTarget>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- Without it, the slow tests use only the newest release. -->
    <profile>
      <id>checks</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <systemPropertyVariables>
                <compatibility.all>true</compatibility.all>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
