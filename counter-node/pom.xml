<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>gcounter</groupId>
    <artifactId>gcounter</artifactId>
    <version>3.0.0</version>
  </parent>

  <artifactId>counter-node</artifactId>
  <name>counter-node</name>
  <description>The node: serves add and read, commits to seq-kv in groups, gossips</description>

  <properties>
    <!-- The tests keep all cores busy, so parallel collection and the optimising compiler only slow them down. That
         compiler would also start over for each mutated node. -->
    <argLine>${test.jvm} -XX:TieredStopAtLevel=1 -XX:+UseSerialGC</argLine>
  </properties>

  <dependencies>
    <dependency>
      <!-- Parses the messages that are not on the hot path. -->
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <!-- The MPSC queue from the handlers to the flusher. -->
      <groupId>org.jctools</groupId>
      <artifactId>jctools-core</artifactId>
    </dependency>
    <dependency>
      <!-- Parses the command line, and prints the help. -->
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
  </dependencies>

  <build>
    <finalName>counter-node</finalName>
    <pluginManagement>
      <plugins>
        <plugin>
          <!-- Mutation tests, run by hand: see maelstrom/doc/contributing.md. -->
          <groupId>org.pitest</groupId>
          <artifactId>pitest-maven</artifactId>
          <version>1.30.2</version>
          <dependencies>
            <dependency>
              <groupId>org.pitest</groupId>
              <artifactId>pitest-junit5-plugin</artifactId>
              <version>1.2.3</version>
            </dependency>
          </dependencies>
          <configuration>
            <targetClasses>
              <param>gcounter.node.crdt.*</param>
              <param>gcounter.node.intake.*</param>
              <param>gcounter.node.store.*</param>
              <param>gcounter.node.reply.*</param>
              <param>gcounter.node.flusher.*</param>
            </targetClasses>
            <!-- Leaves out the slow tests, because each mutant runs every test that covers it. -->
            <targetTests>
              <param>gcounter.node.*Test</param>
            </targetTests>
            <excludedTestClasses>
              <param>gcounter.node.simulation.*</param>
              <param>gcounter.node.handler.FuzzTest</param>
              <param>gcounter.node.flusher.AllocationTest</param>
            </excludedTestClasses>
            <outputFormats>
              <param>HTML</param>
              <param>CSV</param>
            </outputFormats>
            <!-- Multi-threaded tests can stall for seconds on a busy machine. -->
            <timeoutConstant>8000</timeoutConstant>
            <timestampedReports>false</timestampedReports>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <configuration>
          <transformers combine.children="append">
            <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
              <mainClass>gcounter.node.CounterNode</mainClass>
              <manifestEntries>
                <Implementation-Version>${program.version}</Implementation-Version>
              </manifestEntries>
            </transformer>
          </transformers>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- Class-data sharing: an archive of the classes that a node loads, which the launcher maps. -->
            <id>class-data-archive</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/class-data"/>
                <exec executable="sh">
                  <arg file="${project.basedir}/src/build/archive-classes"/>
                  <arg value="${java.home}"/>
                  <arg value="${project.build.directory}/counter-node-app.jar"/>
                  <arg value="${project.build.directory}/class-data/counter${java.home}"/>
                  <arg value="gcounter.node.CounterNode"/>
                </exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Every build without -Dquick: the end-to-end tests. -->
      <id>full</id>
      <activation>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
          </plugin>
          <plugin>
            <!-- The tests of later modules use the fixtures of this one. -->
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>fixtures</id>
                <goals>
                  <goal>test-jar</goal>
                </goals>
                <configuration>
                  <skip>false</skip>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
