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
  <description>The Raft state machine, its runtime on Vert.x, and the public API</description>

  <properties>
    <java.module.name>io.vertxraft.core</java.module.name>
    <tests.forks>2</tests.forks>
    <compile.failOnWarning>false</compile.failOnWarning>
  </properties>

  <dependencies>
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
                <phase>process-classes</phase>
                <goals>
                  <goal>check</goal>
                </goals>
                <configuration>
                  <!-- The simulator must control time, randomness and threads for runs to be reproducible. -->
                  <includes>
                    <include>io/vertxraft/protocol/**/*.class</include>
                    <include>io/vertxraft/consensus/**/*.class</include>
                    <include>io/vertxraft/runtime/**/*.class</include>
                  </includes>
                  <excludes>
                    <!-- The only source of the real clock, timers and randomness. -->
                    <exclude>io/vertxraft/runtime/context/VertxScheduler.class</exclude>
                    <exclude>io/vertxraft/runtime/context/VertxScheduler$*.class</exclude>
                    <!-- Captures the stack of a blocked call, which cannot occur in a simulation. -->
                    <exclude>io/vertxraft/runtime/context/BusyThread.class</exclude>
                  </excludes>
                  <signatures>
                    @defaultMessage Not replayable: time, chance and threads come through RaftScheduler
                    java.lang.System#currentTimeMillis()
                    java.lang.System#nanoTime()
                    java.lang.System#identityHashCode(java.lang.Object)
                    java.lang.Math#random()
                    java.lang.Thread
                    java.lang.ThreadLocal
                    java.time.Clock
                    java.time.Instant#now()
                    java.time.LocalDate#now()
                    java.time.LocalDateTime#now()
                    java.time.OffsetDateTime#now()
                    java.time.ZonedDateTime#now()
                    java.util.Date
                    java.util.IdentityHashMap
                    java.util.Random
                    java.util.SplittableRandom
                    java.util.Timer
                    java.util.UUID#randomUUID()
                    java.util.concurrent.CompletableFuture
                    java.util.concurrent.Executors
                    java.util.concurrent.ExecutorService
                    java.util.concurrent.ForkJoinPool
                    java.util.concurrent.ScheduledExecutorService
                    java.util.concurrent.ThreadLocalRandom
                    java.security.SecureRandom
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

    <!-- Mutation testing of the consensus package; not part of CI. See src/test/README.md. -->
    <profile>
      <id>mutation</id>
      <properties>
        <skipTests>true</skipTests>
        <mutation.classes>io.vertxraft.consensus.*</mutation.classes>
        <mutation.tests>io.vertxraft.consensus.*Test</mutation.tests>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <executions>
              <execution>
                <id>mutation</id>
                <phase>test</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <targetClasses>${mutation.classes}</targetClasses>
              <targetTests>${mutation.tests}</targetTests>
              <!-- Surefire's settings would skip the run along with the tests. -->
              <skipTests>false</skipTests>
              <parseSurefireConfig>false</parseSurefireConfig>
              <parseSurefireArgLine>false</parseSurefireArgLine>
              <excludedGroups>${tests.excluded}</excludedGroups>
              <!-- Slow: each surviving mutant would run every seed, and other tests kill mutants first. -->
              <argLine>${tests.jvm} -Xmx512m -Dfuzz.seeds=5</argLine>
              <threads>1</threads>
              <timeoutConstant>700</timeoutConstant>
              <outputFormats>HTML,XML,CSV</outputFormats>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
