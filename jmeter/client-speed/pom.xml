<?xml version="1.0" encoding="UTF-8"?>
<!-- the libraries of Redisson for client-speed.sh; no part of the build -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>selaras.load</groupId>
  <artifactId>redisson</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <properties>
    <redisson.version>4.8.0</redisson.version>
  </properties>
  <dependencies>
    <dependency>
      <groupId>org.redisson</groupId>
      <artifactId>redisson</artifactId>
      <version>${redisson.version}</version>
    </dependency>
  </dependencies>
</project>
