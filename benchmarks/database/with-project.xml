<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<groupId>io.omnipaxos</groupId>
	<artifactId>database-benchmark-with-project</artifactId>
	<version>1</version>
	<packaging>pom</packaging>
	<description>Builds the benchmark together with the project, whose own build needs none of the other libraries.</description>

	<modules>
		<module>../..</module>
		<module>pom.xml</module>
	</modules>
</project>
