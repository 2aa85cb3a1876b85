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

  <artifactId>vertx-raft-consensus</artifactId>
  <name>vertx-raft consensus</name>
  <description>The Raft algorithm and its messages as a pure state machine, which needs only the JDK</description>

  <properties>
    <java.module.name>io.vertxraft.consensus</java.module.name>
    <!-- The jar of core includes these classes, so its comparison covers them. -->
    <japicmp.skip>true</japicmp.skip>
  </properties>

  <dependencies>
    <dependency>
      <!-- Lets Error Prone check the patterns of Text.format. Not needed at run time. -->
      <groupId>com.google.errorprone</groupId>
      <artifactId>error_prone_annotations</artifactId>
      <version>${errorprone.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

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
                  <signaturesFiles>
                    <signaturesFile>${project.basedir}/nondeterministic-apis.txt</signaturesFile>
                  </signaturesFiles>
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
