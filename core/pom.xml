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

  <artifactId>vertx-raft-core</artifactId>
  <name>vertx-raft core</name>
  <description>The public API, and the runtime that runs the Raft algorithm on Vert.x</description>

  <properties>
    <java.module.name>io.vertxraft.core</java.module.name>
    <tests.forks>2</tests.forks>
    <compile.failOnWarning>false</compile.failOnWarning>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-consensus</artifactId>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-codegen-api</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-codegen-json</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-rx-java3</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <!-- Lets Error Prone check the patterns of Text.format. Not needed at run time. -->
      <groupId>com.google.errorprone</groupId>
      <artifactId>error_prone_annotations</artifactId>
      <version>${errorprone.version}</version>
      <scope>provided</scope>
    </dependency>

    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.vertxraft</groupId>
      <artifactId>vertx-raft-harness</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <annotationProcessors>
                <annotationProcessor>io.vertx.codegen.processor.Processor</annotationProcessor>
              </annotationProcessors>
              <annotationProcessorPaths combine.children="append">
                <path>
                  <groupId>io.vertx</groupId>
                  <artifactId>vertx-codegen-processor</artifactId>
                  <version>${vertx.version}</version>
                </path>
                <path>
                  <groupId>io.vertx</groupId>
                  <artifactId>vertx-codegen-json</artifactId>
                  <version>${vertx.version}</version>
                </path>
                <path>
                  <groupId>io.vertx</groupId>
                  <artifactId>vertx-rx-java3-gen</artifactId>
                  <version>${vertx.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!--
        The jar includes the classes of consensus, and the published pom omits that dependency. Maven puts only the
        jars that a module requires on the module path, so a module that requires io.vertxraft.core would otherwise
        lose the package protocol.
      -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- The jar of the last build has the classes of consensus as they were then. -->
          <forceCreation>true</forceCreation>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>runnable-jar</id>
            <configuration combine.self="override">
              <artifactSet>
                <includes>
                  <include>io.vertxraft:vertx-raft-consensus</include>
                </includes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>io.vertxraft:vertx-raft-consensus</artifact>
                  <excludes>
                    <exclude>META-INF/**</exclude>
                  </excludes>
                </filter>
              </filters>
              <createSourcesJar>true</createSourcesJar>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>checks</id>
      <build>
        <plugins>
          <plugin>
            <groupId>de.thetaphi</groupId>
            <artifactId>forbiddenapis</artifactId>
            <executions>
              <execution>
                <id>deterministic</id>
                <phase>verify</phase>
                <goals>
                  <goal>check</goal>
                </goals>
                <configuration>
                  <!-- The simulator must control time, randomness and threads for runs to be reproducible. -->
                  <includes>
                    <include>io/vertxraft/runtime/**/*.class</include>
                  </includes>
                  <excludes>
                    <!-- The only source of the real clock, timers and randomness. -->
                    <exclude>io/vertxraft/runtime/context/VertxScheduler.class</exclude>
                    <exclude>io/vertxraft/runtime/context/VertxScheduler$*.class</exclude>
                    <!-- Captures the stack of a blocked call, which cannot occur in a simulation. -->
                    <exclude>io/vertxraft/runtime/meters/BusyThread.class</exclude>
                  </excludes>
                  <signaturesFiles>
                    <signaturesFile>../consensus/nondeterministic-apis.txt</signaturesFile>
                  </signaturesFiles>
                  <signatures>
                    @defaultMessage Not replayable: time, chance and threads come through RaftScheduler
                    io.vertx.core.Future#timeout(long,java.util.concurrent.TimeUnit)
                    io.vertx.core.Vertx#setPeriodic(long,io.vertx.core.Handler)
                    io.vertx.core.Vertx#setPeriodic(long,long,io.vertx.core.Handler)
                    io.vertx.core.Vertx#setTimer(long,io.vertx.core.Handler)
                    io.vertx.core.Vertx#timer(long,java.util.concurrent.TimeUnit)
                  </signatures>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
