<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>gcounter</groupId>
    <artifactId>gcounter</artifactId>
    <version>3.0.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>maelstrom</artifactId>
  <name>maelstrom</name>
  <description>The workbench: runs a cluster of node processes over a simulated network and checks it</description>

  <properties>
    <!-- The tests are too short to profit from the optimising compiler. -->
    <argLine>${test.jvm} -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dio.netty.leakDetection.level=paranoid</argLine>
  </properties>

  <dependencies>
    <dependency>
      <groupId>gcounter</groupId>
      <artifactId>maelstrom-services</artifactId>
    </dependency>
    <dependency>
      <groupId>gcounter</groupId>
      <artifactId>counter-lab</artifactId>
    </dependency>
    <dependency>
      <groupId>gcounter</groupId>
      <artifactId>counter-node</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-csv</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jctools</groupId>
      <artifactId>jctools-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <!-- The connections of load, and the web server's query strings. -->
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-http2</artifactId>
    </dependency>
    <!-- Etcd's own protocol. -->
    <dependency>
      <groupId>io.etcd</groupId>
      <artifactId>jetcd-grpc</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-netty</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-protobuf</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-stub</artifactId>
    </dependency>
    <!-- Reads certificates and private keys. We install none of its providers. -->
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
    </dependency>
    <!-- Decodes users' text files. -->
    <dependency>
      <groupId>commons-io</groupId>
      <artifactId>commons-io</artifactId>
    </dependency>
  </dependencies>

  <build>
    <finalName>maelstrom</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <configuration>
          <transformers combine.children="append">
            <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
              <mainClass>gcounter.maelstrom.cli.Main</mainClass>
              <manifestEntries>
                <Implementation-Version>${program.version}</Implementation-Version>
              </manifestEntries>
            </transformer>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
          </transformers>
        </configuration>
      </plugin>
      <plugin>
        <!-- Listed after the shade plugin, because it renames the shaded jar. -->
        <artifactId>maven-antrun-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Every build without -Dquick: the end-to-end tests and their libraries. -->
      <id>full</id>
      <activation>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <dependencies>
        <!-- What the tests of all modules share. -->
        <dependency>
          <groupId>gcounter</groupId>
          <artifactId>counter-node</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <!-- Opens pages in a browser. -->
        <dependency>
          <groupId>gcounter</groupId>
          <artifactId>counter-lab</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <!-- Starts etcd, and issues certificates. -->
        <dependency>
          <groupId>gcounter</groupId>
          <artifactId>maelstrom-services</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <!-- The tests of load, of operations and of earlier releases run daemons. -->
        <dependency>
          <groupId>gcounter</groupId>
          <artifactId>counterd</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>gcounter</groupId>
          <artifactId>counterd</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <!-- Tests the pages in a real browser. -->
        <dependency>
          <groupId>org.seleniumhq.selenium</groupId>
          <artifactId>selenium-chrome-driver</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- Selenium's classes carry these annotations, and the compiler warns where it can't find them. -->
        <dependency>
          <groupId>com.google.auto.service</groupId>
          <artifactId>auto-service-annotations</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- RealMaelstromIT runs only on request, so other builds don't report it as skipped. -->
      <id>without-real-maelstrom</id>
      <activation>
        <property>
          <name>!maelstrom.real</name>
        </property>
      </activation>
      <properties>
        <failsafe.excludes>**/RealMaelstromIT.java</failsafe.excludes>
      </properties>
    </profile>
  </profiles>
</project>
