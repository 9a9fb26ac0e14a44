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

  <artifactId>maelstrom-modules</artifactId>
  <packaging>pom</packaging>
  <name>maelstrom-modules</name>
  <description>The workbench, the daemon, the laboratory, and the services that they share</description>

  <modules>
    <module>services</module>
    <module>lab</module>
    <module>daemon</module>
    <module>workbench</module>
  </modules>

  <!-- With these, "mvn -pl maelstrom -am" builds all four modules. -->
  <dependencies>
    <dependency>
      <groupId>gcounter</groupId>
      <artifactId>counterd</artifactId>
    </dependency>
    <dependency>
      <groupId>gcounter</groupId>
      <artifactId>maelstrom</artifactId>
    </dependency>
  </dependencies>
</project>
