<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.vertxraft</groupId>
  <artifactId>vertx-raft-parent</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <name>vertx-raft</name>
  <description>A reactive Raft consensus toolkit for Vert.x 5</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <distribution>repo</distribution>
    </license>
  </licenses>

  <modules>
    <module>packaging/bom</module>
    <module>tools/harness</module>
    <module>consensus</module>
    <module>core</module>
    <module>transport</module>
    <module>testkit</module>
    <module>storage</module>
    <module>web-console</module>
    <module>tools/verification</module>
    <module>metrics</module>
    <module>server</module>
    <module>app</module>
    <module>app-testkit</module>
    <module>coordination</module>
    <module>cluster-manager</module>
    <module>spring-boot-starter</module>
    <module>cli</module>
    <module>coordinator</module>
    <module>packaging/module-path</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Fixed, so that the same sources give the same bytes. -->
    <project.build.outputTimestamp>2026-11-23T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>17</maven.compiler.release>

    <vertx.version>5.2.3</vertx.version>
    <!-- The version that vertx-grpc brings along, and the one that grpc-java does, for which the transport is built. -->
    <protobuf.version>4.29.3</protobuf.version>
    <protobuf.oldest.version>3.25.9</protobuf.oldest.version>
    <!-- The natives of org.fusesource's 1.8, plus arm64. NativeLibraryTest pins their checksums. -->
    <leveldbjni.version>1.18.2</leveldbjni.version>
    <!-- The database of an application in the guide's tests. -->
    <rocksdb.version>9.8.4</rocksdb.version>
    <!-- The JDBC source in the guide's tests; the version that MicroRaft's store brings into tools/benchmark. -->
    <sqlite-jdbc.version>3.41.2.2</sqlite-jdbc.version>
    <!-- The version that vertx-opentelemetry brings along. -->
    <opentelemetry.version>1.46.0</opentelemetry.version>
    <slf4j.version>2.0.18</slf4j.version>
    <guava.version>32.1.2-jre</guava.version>
    <picocli.version>4.7.7</picocli.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <pcollections.version>4.0.2</pcollections.version>
    <cron-utils.version>9.2.1</cron-utils.version>
    <junit.version>5.13.4</junit.version>
    <assertj.version>3.27.6</assertj.version>
    <archunit.version>1.4.1</archunit.version>
    <jazzer.version>0.30.0</jazzer.version>
    <jqwik.version>1.9.3</jqwik.version>
    <pitest.version>1.30.2</pitest.version>
    <pitest-junit5.version>1.2.3</pitest-junit5.version>
    <playwright.version>1.62.0</playwright.version>
    <snakeyaml.version>2.5</snakeyaml.version>
    <!-- The cluster manager runs the tests of service discovery, which need Awaitility and an old AssertJ. -->
    <service-discovery.version>5.0.7</service-discovery.version>
    <awaitility.version>1.7.0</awaitility.version>
    <service-discovery.assertj.version>3.3.0</service-discovery.assertj.version>
    <axe.version>4.11.3</axe.version>
    <!-- The version vertx-micrometer-metrics is built with. -->
    <micrometer.version>1.17.2</micrometer.version>

    <errorprone.version>2.42.0</errorprone.version>
    <google-java-format.version>1.28.0</google-java-format.version>

    <!-- The recorded APIs of earlier releases, as seen from a top-level module. -->
    <compatibility.directory>${project.basedir}/../tools/compatibility/baselines</compatibility.directory>
    <compatibility.release>ff426169</compatibility.release>

    <!-- False in a module that compiles generated sources along with its own: those warn. -->
    <compile.failOnWarning>true</compile.failOnWarning>
    <!--
      ERROR: checks that must fail the build even where warnings do not. OFF: patterns that are
      harmless or intentional here, such as sums of two sizes, byte arrays in records
      that nobody copies, identity of values that are replaced and never changed, and volatile
      counters with a single writer.
    -->
    <errorprone.options>
      -XepExcludedPaths:.*/generated-(test-)?sources/.*
      -Xep:UnusedVariable:ERROR -Xep:UnusedMethod:ERROR -Xep:MissingOverride:ERROR
      -Xep:DefaultCharset:ERROR -Xep:FallThrough:ERROR -Xep:MissingCasesInEnumSwitch:ERROR
      -Xep:OperatorPrecedence:ERROR -Xep:NarrowingCompoundAssignment:ERROR
      -Xep:CatchAndPrintStackTrace:ERROR
      -Xep:SynchronizeOnNonFinalField:ERROR -Xep:ClassCanBeStatic:ERROR -Xep:Finally:ERROR
      -Xep:StaticAssignmentInConstructor:ERROR -Xep:EqualsUnsafeCast:ERROR
      -Xep:ThreadLocalUsage:ERROR -Xep:InvalidParam:ERROR -Xep:InvalidThrows:ERROR
      -Xep:EmptyCatch:ERROR
      -Xep:AddressSelection:OFF -Xep:AnnotateFormatMethod:OFF -Xep:ArrayRecordComponent:OFF
      -Xep:ByteBufferBackingArray:OFF
      -Xep:DoNotCallSuggester:OFF -Xep:EnumOrdinal:OFF -Xep:ImmutableEnumChecker:OFF -Xep:InlineMeSuggester:OFF
      -Xep:IntLongMath:OFF
      -Xep:NarrowCalculation:OFF -Xep:NonAtomicVolatileUpdate:OFF -Xep:ReferenceEquality:OFF
      -Xep:SameNameButDifferent:OFF
    </errorprone.options>

    <!-- Options only newer JDKs know; the profiles jdk21, jdk22 and jdk24 fill them. -->
    <jdk.lint/>
    <!-- The tags of the tests that are in neither tier. A profile of the same name runs each. -->
    <tests.optional>long,search,fuzz,root,browser</tests.optional>
    <!--
      Surefire runs twice: the unit tier, and then the tests that the next two properties select, by default the
      integration tier. A profile that selects other tests omits the first run, and moves the second to the phase test.
    -->
    <tests.included>integration</tests.included>
    <tests.excluded>${tests.optional}</tests.excluded>
    <tests.compile.phase>test-compile</tests.compile.phase>
    <tests.unit.phase>test</tests.unit.phase>
    <tests.selected.phase>integration-test</tests.selected.phase>
    <!-- The tags of the long tests that also need the profile extended. -->
    <tests.extendedOnly>extended,io.vertxraft.cluster.suite.ExtendedSuite</tests.extendedOnly>
    <!-- Most tests are too short to benefit from C2 and G1; these options halve their CPU time. -->
    <tests.jvm>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</tests.jvm>
    <!-- Verifying what javac wrote takes a quarter of the time in which a JVM loads its classes. -->
    <tests.verification>-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote</tests.verification>
    <!-- Further options of the test JVMs; .ci/run sets those that suit the machine. -->
    <tests.tuning/>
    <!-- Each JVM loads Vert.x again, so only modules with many tests use two. -->
    <tests.forks>1</tests.forks>
    <!-- A hanging test fails with its name and stack; a hanging JVM is terminated. -->
    <tests.methodTimeout>5 m</tests.methodTimeout>
    <tests.jvmTimeoutSeconds>1800</tests.jvmTimeoutSeconds>
    <jdk.nativeAccess.argLine/>
    <jdk.unsafeMemory.argLine/>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-stack-depchain</artifactId>
        <version>${vertx.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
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
        <artifactId>vertx-raft-consensus</artifactId>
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
        <artifactId>vertx-raft-coordinator</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertxraft</groupId>
        <artifactId>vertx-raft-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertxraft</groupId>
        <artifactId>vertx-raft-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertxraft</groupId>
        <artifactId>vertx-raft-harness</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertxraft</groupId>
        <artifactId>vertx-raft-verification</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.tronprotocol</groupId>
        <artifactId>leveldbjni-all</artifactId>
        <version>${leveldbjni.version}</version>
      </dependency>
      <dependency>
        <groupId>org.rocksdb</groupId>
        <artifactId>rocksdbjni</artifactId>
        <version>${rocksdb.version}</version>
      </dependency>
      <dependency>
        <groupId>org.xerial</groupId>
        <artifactId>sqlite-jdbc</artifactId>
        <version>${sqlite-jdbc.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <!-- Required by SOFAJRaft and by the module descriptors of vertx-grpc; not used by this project's code. -->
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>${guava.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>org.pcollections</groupId>
        <artifactId>pcollections</artifactId>
        <version>${pcollections.version}</version>
      </dependency>
      <dependency>
        <groupId>com.cronutils</groupId>
        <artifactId>cron-utils</artifactId>
        <version>${cron-utils.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.yaml</groupId>
        <artifactId>snakeyaml</artifactId>
        <version>${snakeyaml.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>io.opentelemetry</groupId>
        <artifactId>opentelemetry-sdk-extension-autoconfigure</artifactId>
        <version>${opentelemetry.version}</version>
      </dependency>
      <dependency>
        <groupId>io.opentelemetry</groupId>
        <artifactId>opentelemetry-exporter-logging</artifactId>
        <version>${opentelemetry.version}</version>
      </dependency>
      <dependency>
        <groupId>com.microsoft.playwright</groupId>
        <artifactId>playwright</artifactId>
        <version>${playwright.version}</version>
        <exclusions>
          <!-- 200 MB of Node binaries for five platforms; the installed Node is used instead. -->
          <exclusion>
            <groupId>com.microsoft.playwright</groupId>
            <artifactId>driver-bundle</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.slf4j</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <!-- Only its script is needed, which runs in the page. -->
        <groupId>com.deque.html.axe-core</groupId>
        <artifactId>playwright</artifactId>
        <version>${axe.version}</version>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-registry-prometheus</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <dependency>
        <groupId>com.code-intelligence</groupId>
        <artifactId>jazzer-junit</artifactId>
        <version>${jazzer.version}</version>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik</artifactId>
        <version>${jqwik.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-service-discovery</artifactId>
        <version>${service-discovery.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-service-discovery</artifactId>
        <version>${service-discovery.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>com.jayway.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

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
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.3.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.4.2</version>
          <configuration>
            <archive>
              <manifest>
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
              <manifestEntries>
                <!-- Each module's pom sets the property. -->
                <Automatic-Module-Name>${java.module.name}</Automatic-Module-Name>
              </manifestEntries>
            </archive>
          </configuration>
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
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.3.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <doclint>all,-missing</doclint>
            <quiet>true</quiet>
            <!-- Each run is too short to benefit from the optimizing compiler. -->
            <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
            <!-- The class path for all: on the module path it misses what optional libraries need. -->
            <legacyMode>true</legacyMode>
            <!-- The internal packages of docs/compatibility.md. -->
            <excludePackageNames>io.vertxraft.runtime:io.vertxraft.runtime.*:io.vertxraft.consensus:io.vertxraft.consensus.*:*.impl:*.impl.*</excludePackageNames>
            <groups>
              <group>
                <title>Application API</title>
                <packages>io.vertxraft.app*:io.vertxraft.spring</packages>
              </group>
              <group>
                <title>Coordination and clustering</title>
                <packages>io.vertxraft.coordination*:io.vertxraft.cluster*:io.vertxraft.rxjava3.coordination*</packages>
              </group>
              <group>
                <title>Low-level API</title>
                <packages>io.vertxraft:io.vertxraft.rx:io.vertxraft.rxjava3:io.vertxraft.leveldb:io.vertxraft.grpc:io.vertxraft.socket:io.vertxraft.testkit:io.vertxraft.testkit.run:io.vertxraft.testkit.sim:io.vertxraft.testkit.linearizability</packages>
              </group>
              <group>
                <title>Operations</title>
                <packages>io.vertxraft.console*:io.vertxraft.metrics:io.vertxraft.cli:io.vertxraft.coordinator</packages>
              </group>
              <group>
                <title>Custom storage and transport</title>
                <packages>io.vertxraft.spi:io.vertxraft.protocol:io.vertxraft.peer:io.vertxraft.grpc.proto:io.vertxraft.testkit.storage</packages>
              </group>
            </groups>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.5.4</version>
          <configuration>
            <argLine>${tests.jvm} -XX:ReservedCodeCacheSize=256m -XX:MetaspaceSize=256m ${tests.verification} ${tests.tuning} ${jdk.nativeAccess.argLine} ${jdk.unsafeMemory.argLine}</argLine>
            <forkCount>${tests.forks}</forkCount>
            <!-- Vert.x encrypts each TLS key again in memory; 10,000 rounds of key derivation dominate such tests. -->
            <systemPropertyVariables>
              <keystore.pkcs12.keyPbeIterationCount>1</keystore.pkcs12.keyPbeIterationCount>
            </systemPropertyVariables>
            <groups>${tests.included}</groups>
            <excludedGroups>${tests.excluded}</excludedGroups>
            <!-- Log output goes to files next to the test reports, not to the console. -->
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
            <trimStackTrace>false</trimStackTrace>
            <forkedProcessTimeoutInSeconds>${tests.jvmTimeoutSeconds}</forkedProcessTimeoutInSeconds>
            <properties>
              <configurationParameters>
                junit.jupiter.execution.timeout.testable.method.default = ${tests.methodTimeout}
              </configurationParameters>
            </properties>
          </configuration>
          <executions>
            <execution>
              <id>default-test</id>
              <phase>${tests.unit.phase}</phase>
              <configuration>
                <groups>!integration</groups>
                <excludedGroups>${tests.optional}</excludedGroups>
                <!-- A class can have tests in both tiers. -->
                <reportsDirectory>${project.build.directory}/unit-reports</reportsDirectory>
              </configuration>
            </execution>
            <execution>
              <id>selected</id>
              <phase>${tests.selected.phase}</phase>
              <goals>
                <goal>test</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.5.4</version>
          <configuration>
            <argLine>${tests.jvm} -XX:ReservedCodeCacheSize=256m -XX:MetaspaceSize=256m ${tests.verification} ${tests.tuning} ${jdk.nativeAccess.argLine} ${jdk.unsafeMemory.argLine}</argLine>
            <forkCount>${tests.forks}</forkCount>
            <groups>${tests.included}</groups>
            <excludedGroups>${tests.excluded}</excludedGroups>
            <trimStackTrace>false</trimStackTrace>
            <forkedProcessTimeoutInSeconds>${tests.jvmTimeoutSeconds}</forkedProcessTimeoutInSeconds>
            <properties>
              <configurationParameters>
                junit.jupiter.execution.timeout.testable.method.default = ${tests.methodTimeout}
              </configurationParameters>
            </properties>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.9.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.7.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.1</version>
          <executions>
            <!-- A module that lists this plugin sets runnable.name and runnable.mainClass. Its own jar is unchanged. -->
            <execution>
              <id>runnable-jar</id>
              <phase>package</phase>
              <goals>
                <goal>shade</goal>
              </goals>
              <configuration>
                <outputFile>${project.build.directory}/${runnable.name}.jar</outputFile>
                <createDependencyReducedPom>false</createDependencyReducedPom>
                <artifactSet>
                  <excludes>
                    <!-- The jar of core has these classes. -->
                    <exclude>io.vertxraft:vertx-raft-consensus</exclude>
                  </excludes>
                </artifactSet>
                <filters>
                  <filter>
                    <artifact>*:*</artifact>
                    <excludes>
                      <exclude>**/module-info.class</exclude>
                      <exclude>META-INF/MANIFEST.MF</exclude>
                      <exclude>META-INF/*.SF</exclude>
                      <exclude>META-INF/*.DSA</exclude>
                      <exclude>META-INF/*.RSA</exclude>
                    </excludes>
                  </filter>
                </filters>
                <transformers>
                  <!-- Vert.x, Netty and gRPC load their providers through META-INF/services. -->
                  <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer"/>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                    <resource>META-INF/LICENSE</resource>
                  </transformer>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                    <resource>META-INF/LICENSE.txt</resource>
                  </transformer>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                    <resource>META-INF/io.netty.versions.properties</resource>
                  </transformer>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                    <resource>META-INF/THIRD-PARTY-NOTICES.txt</resource>
                    <file>${maven.multiModuleProjectDirectory}/packaging/distribution/THIRD-PARTY-NOTICES.txt</file>
                  </transformer>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                    <mainClass>${runnable.mainClass}</mainClass>
                    <manifestEntries>
                      <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                      <Multi-Release>true</Multi-Release>
                      <Implementation-Title>${runnable.name}</Implementation-Title>
                      <Implementation-Version>${project.version}</Implementation-Version>
                    </manifestEntries>
                  </transformer>
                </transformers>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.14.1</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
          </configuration>
          <executions>
            <execution>
              <id>default-testCompile</id>
              <phase>${tests.compile.phase}</phase>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>2.46.1</version>
        </plugin>
        <plugin>
          <groupId>de.thetaphi</groupId>
          <artifactId>forbiddenapis</artifactId>
          <version>3.10</version>
        </plugin>
        <plugin>
          <groupId>com.github.siom79.japicmp</groupId>
          <artifactId>japicmp-maven-plugin</artifactId>
          <version>0.27.0</version>
          <!-- The plugin's own Groovy cannot read the classes of JDK 25. -->
          <dependencies>
            <dependency>
              <groupId>org.apache.groovy</groupId>
              <artifactId>groovy-jsr223</artifactId>
              <version>4.0.28</version>
            </dependency>
          </dependencies>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>license-maven-plugin</artifactId>
          <version>2.7.0</version>
        </plugin>
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.3</version>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>3.10.3</version>
        </plugin>
        <plugin>
          <groupId>org.pitest</groupId>
          <artifactId>pitest-maven</artifactId>
          <version>${pitest.version}</version>
          <dependencies>
            <dependency>
              <groupId>org.pitest</groupId>
              <artifactId>pitest-junit5-plugin</artifactId>
              <version>${pitest-junit5.version}</version>
            </dependency>
          </dependencies>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>house-rules</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.8.6,)</version>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[17,)</version>
                </requireJavaVersion>
                <requirePluginVersions>
                  <banSnapshots>true</banSnapshots>
                </requirePluginVersions>
                <dependencyConvergence/>
                <bannedDependencies>
                  <excludes>
                    <exclude>org.springframework</exclude>
                    <exclude>org.springframework.*</exclude>
                    <exclude>org.apache.logging.log4j:log4j-core</exclude>
                    <exclude>log4j</exclude>
                    <exclude>ch.qos.logback</exclude>
                    <exclude>commons-logging</exclude>
                    <exclude>org.projectlombok</exclude>
                  </excludes>
                  <message>Spring, Lombok and logging back ends stay out: a library must not choose them for its users.</message>
                </bannedDependencies>
                <bannedDependencies>
                  <!-- Transitive dependencies of vertx-grpc; the project's own code must not use them. -->
                  <searchTransitive>false</searchTransitive>
                  <excludes>
                    <exclude>com.google.guava</exclude>
                    <exclude>com.google.code.gson</exclude>
                  </excludes>
                  <message>Use the JDK's collections and Vert.x JSON instead of Guava and Gson.</message>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
        <executions>
          <execution>
            <id>sources</id>
            <goals>
              <goal>jar-no-fork</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!--
      -DnoTests builds jars only. Maven resolves test dependencies even when tests are skipped, so modules
      list theirs in a profile "test-dependencies", which the same property turns off.
    -->
    <profile>
      <id>no-tests</id>
      <activation>
        <property>
          <name>noTests</name>
        </property>
      </activation>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <tests.unit.phase>none</tests.unit.phase>
        <tests.selected.phase>none</tests.selected.phase>
      </properties>
    </profile>

    <!-- The samples, the key-value server, and the modules that have only tests. Omitted with -Dlibrary. -->
    <profile>
      <id>examples</id>
      <activation>
        <property>
          <name>!library</name>
        </property>
      </activation>
      <modules>
        <module>integration-tests</module>
        <module>examples/demo</module>
        <module>examples/seats</module>
        <module>examples/webhooks</module>
        <module>examples/cluster</module>
        <module>examples/kv</module>
        <module>examples/kubernetes</module>
        <module>tools/compatibility</module>
      </modules>
    </profile>

    <!-- The project's own tools, and the distribution archive. -->
    <profile>
      <id>tools</id>
      <modules>
        <module>tools/manual-tests</module>
        <module>tools/benchmark</module>
        <module>tools/endurance</module>
        <module>packaging/distribution</module>
      </modules>
    </profile>

    <!-- Static checks. They cost more than the tests, so only CI runs them by default. -->
    <profile>
      <id>checks</id>
      <modules>
        <module>tools/checks</module>
      </modules>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs>
                <arg>-Xlint:all,-processing,-serial,-classfile,-options,-path${jdk.lint}</arg>
              </compilerArgs>
              <failOnWarning>true</failOnWarning>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <!-- Error Prone quadruples the compiler's time, so it checks only the main code. -->
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-Xplugin:ErrorProne ${errorprone.options}</arg>
                  </compilerArgs>
                  <failOnWarning>${compile.failOnWarning}</failOnWarning>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <configuration>
              <java>
                <includes>
                  <include>src/*/java/**/*.java</include>
                  <!-- The projects to copy are not modules of this build. -->
                  <include>examples/bank/src/**/*.java</include>
                  <include>examples/spring-bank/src/**/*.java</include>
                  <include>examples/counter*/src/**/*.java</include>
                </includes>
                <googleJavaFormat>
                  <version>${google-java-format.version}</version>
                </googleJavaFormat>
                <removeUnusedImports/>
              </java>
              <formats>
                <format>
                  <includes>
                    <include>pom.xml</include>
                    <include>*.md</include>
                    <include>docs/**/*.md</include>
                    <include>src/**/*.proto</include>
                  </includes>
                  <endWithNewline/>
                </format>
              </formats>
            </configuration>
            <executions>
              <execution>
                <id>format</id>
                <phase>verify</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>de.thetaphi</groupId>
            <artifactId>forbiddenapis</artifactId>
            <executions>
              <execution>
                <id>everywhere</id>
                <phase>verify</phase>
                <goals>
                  <goal>check</goal>
                </goals>
                <configuration>
                  <bundledSignatures>
                    <bundledSignature>jdk-unsafe</bundledSignature>
                  </bundledSignatures>
                  <signatures>
                    java.io.ObjectInputStream @ Java deserialization runs code that the sender chose: decode protobuf or JSON
                    com.google.common.** @ Guava comes along with vertx-grpc and is not ours to use
                    com.google.gson.** @ Gson comes along with vertx-grpc; use Vert.x JSON
                    java.lang.System#getLogger(**) @ Formats parameters in the default locale; use Logs.of
                  </signatures>
                </configuration>
              </execution>
              <execution>
                <id>locale-in-tests</id>
                <phase>verify</phase>
                <goals>
                  <goal>testCheck</goal>
                </goals>
                <configuration>
                  <signatures>
                    @defaultMessage Uses the default locale; use Text.format or pass Locale.ROOT
                    java.lang.String#formatted(java.lang.Object[])
                    java.lang.String#format(java.lang.String,java.lang.Object[])
                    java.lang.String#toLowerCase()
                    java.lang.String#toUpperCase()
                  </signatures>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.github.siom79.japicmp</groupId>
            <artifactId>japicmp-maven-plugin</artifactId>
            <configuration>
              <newVersion>
                <file>
                  <path>${project.build.directory}/${project.build.finalName}.jar</path>
                </file>
              </newVersion>
              <parameter>
                <accessModifier>protected</accessModifier>
                <postAnalysisScript>${compatibility.directory}/../documented-api.groovy</postAnalysisScript>
                <overrideCompatibilityChangeParameters>
                  <!-- As compatible as a new default method: JLS 13.5.7. -->
                  <overrideCompatibilityChangeParameter>
                    <compatibilityChange>METHOD_ABSTRACT_NOW_DEFAULT</compatibilityChange>
                    <binaryCompatible>true</binaryCompatible>
                    <sourceCompatible>true</sourceCompatible>
                    <semanticVersionLevel>MINOR</semanticVersionLevel>
                  </overrideCompatibilityChangeParameter>
                </overrideCompatibilityChangeParameters>
                <onlyModified>true</onlyModified>
                <breakBuildOnBinaryIncompatibleModifications>true</breakBuildOnBinaryIncompatibleModifications>
                <breakBuildOnSourceIncompatibleModifications>true</breakBuildOnSourceIncompatibleModifications>
                <ignoreMissingClasses>true</ignoreMissingClasses>
                <skipPomModules>true</skipPomModules>
                <skipHtmlReport>true</skipHtmlReport>
                <skipXmlReport>true</skipXmlReport>
              </parameter>
            </configuration>
            <executions>
              <execution>
                <id>api</id>
                <phase>verify</phase>
                <goals>
                  <goal>cmp</goal>
                </goals>
                <configuration>
                  <oldVersion>
                    <file>
                      <path>${compatibility.directory}/${compatibility.release}/${project.artifactId}.jar</path>
                    </file>
                  </oldVersion>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>license-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>licences</id>
                <phase>verify</phase>
                <goals>
                  <goal>add-third-party</goal>
                </goals>
                <configuration>
                  <outputDirectory>${project.build.directory}</outputDirectory>
                  <excludedGroups>io.vertxraft</excludedGroups>
                  <excludedScopes>test</excludedScopes>
                  <failOnMissing>true</failOnMissing>
                  <failOnBlacklist>true</failOnBlacklist>
                  <!-- Each line: the SPDX name, then the names poms give the same licence. -->
                  <licenseMerges>
                    <licenseMerge>Apache-2.0|Apache License, Version 2.0|The Apache Software License, Version 2.0|The Apache Software License, version 2.0|The Apache License, Version 2.0|Apache License 2.0|Apache 2.0|Apache 2|Apache License, version 2.0</licenseMerge>
                    <licenseMerge>BSD-3-Clause|The BSD 3-Clause License|BSD 3-Clause|The BSD License|New BSD License|BSD</licenseMerge>
                    <licenseMerge>BSD-2-Clause|BSD 2-Clause License|BSD-2-Clause License</licenseMerge>
                    <licenseMerge>MIT|MIT License|The MIT License</licenseMerge>
                    <licenseMerge>MIT-0</licenseMerge>
                    <licenseMerge>EPL-2.0|Eclipse Public License - v 2.0|Eclipse Public License v2.0|Eclipse Public License 2.0</licenseMerge>
                    <licenseMerge>EPL-1.0|Eclipse Public License - v 1.0|Eclipse Public License v1.0</licenseMerge>
                    <licenseMerge>CC0-1.0|CC0|Public Domain, per Creative Commons CC0</licenseMerge>
                  </licenseMerges>
                  <includedLicenses>
                    <includedLicense>Apache-2.0</includedLicense>
                    <includedLicense>BSD-2-Clause</includedLicense>
                    <includedLicense>BSD-3-Clause</includedLicense>
                    <includedLicense>MIT</includedLicense>
                    <includedLicense>MIT-0</includedLicense>
                    <includedLicense>EPL-1.0</includedLicense>
                    <includedLicense>EPL-2.0</includedLicense>
                    <includedLicense>CC0-1.0</includedLicense>
                  </includedLicenses>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <profile>
      <id>jdk21</id>
      <activation>
        <jdk>[21,)</jdk>
      </activation>
      <properties>
        <!-- Fires at every constructor that reads itself from JSON. -->
        <jdk.lint>,-this-escape</jdk.lint>
      </properties>
    </profile>
    <profile>
      <id>jdk22</id>
      <activation>
        <jdk>[22,)</jdk>
      </activation>
      <properties>
        <!-- LevelDB and netty call native code; without this the JDK warns. -->
        <jdk.nativeAccess.argLine>--enable-native-access=ALL-UNNAMED</jdk.nativeAccess.argLine>
      </properties>
    </profile>
    <profile>
      <id>jdk24</id>
      <activation>
        <jdk>[24,)</jdk>
      </activation>
      <properties>
        <!-- netty reaches for sun.misc.Unsafe; without this the JDK warns. -->
        <jdk.unsafeMemory.argLine>--sun-misc-unsafe-memory-access=allow</jdk.unsafeMemory.argLine>
      </properties>
    </profile>

    <!-- The profiles from here to prebuilt select tests. A later one overrides the properties of an earlier one. -->

    <!-- All tests of a module with this file are in the integration tier, so "mvn test" does not compile them. -->
    <profile>
      <id>integration-only</id>
      <activation>
        <file>
          <exists>${basedir}/src/test/integration-only</exists>
        </file>
      </activation>
      <properties>
        <tests.included/>
        <tests.compile.phase>prepare-package</tests.compile.phase>
        <tests.unit.phase>none</tests.unit.phase>
      </properties>
    </profile>
    <!-- -Dtest finds a test in either tier. -->
    <profile>
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <tests.included/>
        <tests.compile.phase>test-compile</tests.compile.phase>
        <tests.unit.phase>none</tests.unit.phase>
        <tests.selected.phase>test</tests.selected.phase>
      </properties>
    </profile>
    <!-- -Dsubject=WORD runs the tests of both tiers that have the word in the name of their package or class. -->
    <profile>
      <id>subject</id>
      <activation>
        <property>
          <name>subject</name>
        </property>
      </activation>
      <properties>
        <test>%regex[(?i)io/vertxraft/(?=.*(${subject})).*Test\.class]</test>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
        <tests.included/>
        <tests.compile.phase>test-compile</tests.compile.phase>
        <tests.unit.phase>none</tests.unit.phase>
        <tests.selected.phase>test</tests.selected.phase>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <!-- Surefire sees one module at a time, and so would let a misspelled subject pass. -->
                <id>known-subject</id>
                <inherited>false</inherited>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <evaluateBeanshell>
                      <condition><![CDATA[
                        boolean hasTest(File file) {
                          if (file.isFile()) return file.getPath().replace('\\', '/')
                              .matches("(?i).*/src/test/[a-z]+/io/vertxraft/(?=.*(${subject})).*Test[.](java|kt)");
                          if (!file.isDirectory() || file.getName().matches("[.].+|target|node_modules")) return false;
                          for (File child : file.listFiles()) if (hasTest(child)) return true;
                          return false;
                        }
                        hasTest(new File(System.getProperty("maven.multiModuleProjectDirectory") + "/."))
                      ]]></condition>
                      <message>No test has '${subject}' in the name of its package or class. Give one word, as in -Dsubject=snapshot, or several, as in -Dsubject='hosts|managed'.</message>
                    </evaluateBeanshell>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Tests that start processes or wait for real time. -->
    <profile>
      <id>long</id>
      <properties>
        <tests.excluded>${tests.extendedOnly}</tests.excluded>
        <tests.included>long</tests.included>
        <tests.compile.phase>test-compile</tests.compile.phase>
        <tests.unit.phase>none</tests.unit.phase>
        <tests.selected.phase>test</tests.selected.phase>
      </properties>
    </profile>
    <!-- Searches in virtual time: injected bugs, simulations, the explorer, exhaustive faults. -->
    <profile>
      <id>search</id>
      <properties>
        <tests.excluded/>
        <tests.included>search</tests.included>
        <tests.compile.phase>test-compile</tests.compile.phase>
        <tests.unit.phase>none</tests.unit.phase>
        <tests.selected.phase>test</tests.selected.phase>
        <!-- CI gives these tests only the CPU time that others leave. -->
        <tests.methodTimeout>60 m</tests.methodTimeout>
        <tests.jvmTimeoutSeconds>7200</tests.jvmTimeoutSeconds>
      </properties>
    </profile>
    <!-- Jazzer's agent slows down every later test in its JVM, so its targets run apart. -->
    <profile>
      <id>fuzz</id>
      <properties>
        <tests.excluded/>
        <tests.included>fuzz</tests.included>
        <tests.compile.phase>test-compile</tests.compile.phase>
        <tests.unit.phase>none</tests.unit.phase>
        <tests.selected.phase>test</tests.selected.phase>
        <!-- Without verification the JVM drops stack map frames, and Jazzer then redefines classes with illegal code. -->
        <tests.verification/>
      </properties>
    </profile>
    <!-- Power cuts, and full and failing disks, as root on Linux. -->
    <profile>
      <id>root</id>
      <properties>
        <tests.excluded/>
        <tests.included>root</tests.included>
        <tests.compile.phase>test-compile</tests.compile.phase>
        <tests.unit.phase>none</tests.unit.phase>
        <tests.selected.phase>test</tests.selected.phase>
      </properties>
    </profile>
    <!-- Pages in Chromium. The variables CHROMIUM and PLAYWRIGHT_NODEJS_PATH override the locations of the programs. -->
    <profile>
      <id>browser</id>
      <properties>
        <tests.excluded>${tests.extendedOnly}</tests.excluded>
        <tests.included>browser</tests.included>
        <tests.compile.phase>test-compile</tests.compile.phase>
        <tests.unit.phase>none</tests.unit.phase>
        <tests.selected.phase>test</tests.selected.phase>
      </properties>
    </profile>

    <!-- Tests the classes and jars of an earlier build. Nothing is compiled or packaged, so runs can overlap. -->
    <profile>
      <id>prebuilt</id>
      <properties>
        <enforcer.skip>true</enforcer.skip>
        <tests.compile.phase>none</tests.compile.phase>
        <!-- Skipped, not unbound: Maven finds the classes of another module only after its compile phase. -->
        <maven.main.skip>true</maven.main.skip>
        <protobuf.skip>true</protobuf.skip>
        <mdep.skip>true</mdep.skip>
        <maven.source.skip>true</maven.source.skip>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-resources-plugin</artifactId>
              <executions>
                <execution>
                  <id>default-resources</id>
                  <phase>none</phase>
                </execution>
                <execution>
                  <id>default-testResources</id>
                  <phase>none</phase>
                </execution>
              </executions>
            </plugin>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-jar-plugin</artifactId>
              <executions>
                <execution>
                  <id>default-jar</id>
                  <phase>none</phase>
                </execution>
              </executions>
            </plugin>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-shade-plugin</artifactId>
              <executions>
                <execution>
                  <id>runnable-jar</id>
                  <phase>none</phase>
                </execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>

    <!-- More repetitions of the randomized tests, for the nightly run: .ci/run with the option "extended". -->
    <profile>
      <id>extended</id>
      <properties>
        <tests.extendedOnly/>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <systemPropertyVariables>
                <sim.seeds>400</sim.seeds>
                <hunt.starts>3</hunt.starts>
                <fuzz.seeds>1000</fuzz.seeds>
                <noise.seeds>100</noise.seeds>
                <kill.rounds>50</kill.rounds>
                <model.lives>100</model.lives>
                <engine.seeds>50</engine.seeds>
                <browser.allThemes>true</browser.allThemes>
                <balance.groups>1000</balance.groups>
                <spec.seeds>60</spec.seeds>
                <hosts.seeds>6</hosts.seeds>
                <explore.states>1000000</explore.states>
                <failover.rounds>10</failover.rounds>
                <size.commands>100000</size.commands>
                <power.cuts>20</power.cuts>
                <bench.proxies>true</bench.proxies>
                <lifecycle.stride>1</lifecycle.stride>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- The oldest Vert.x that is supported, and the Micrometer that goes with it: for tests only. -->
    <profile>
      <id>oldest-vertx</id>
      <properties>
        <vertx.version>5.0.7</vertx.version>
        <micrometer.version>1.15.7</micrometer.version>
      </properties>
    </profile>

    <!-- Additional release artifacts: Javadoc and a bill of materials. -->
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>bill-of-materials</id>
                <phase>package</phase>
                <goals>
                  <goal>makeBom</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
