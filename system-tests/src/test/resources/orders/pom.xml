<?xml version="1.0" encoding="UTF-8"?>
<!-- ThreadOrdersTests gets Fray with this file, so that no other build has to download it. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>
	<groupId>io.omnipaxos</groupId>
	<artifactId>fray</artifactId>
	<version>0</version>
	<packaging>pom</packaging>

	<properties>
		<fray.version>0.9.2</fray.version>
	</properties>

	<profiles>
		<profile>
			<!-- The plugin for jlink. It needs a module path of its own. -->
			<id>link</id>
			<dependencies>
				<dependency>
					<groupId>org.pastalab.fray.instrumentation</groupId>
					<artifactId>fray-instrumentation-jdk</artifactId>
					<version>${fray.version}</version>
				</dependency>
			</dependencies>
		</profile>
		<profile>
			<id>run</id>
			<dependencies>
				<dependency>
					<groupId>org.pastalab.fray</groupId>
					<artifactId>fray-core</artifactId>
					<version>${fray.version}</version>
				</dependency>
				<dependency>
					<groupId>org.pastalab.fray</groupId>
					<artifactId>fray-jvmti-linux-x8664</artifactId>
					<version>${fray.version}</version>
				</dependency>
				<dependency>
					<groupId>org.pastalab.fray.instrumentation</groupId>
					<artifactId>fray-instrumentation-agent</artifactId>
					<version>${fray.version}</version>
				</dependency>
			</dependencies>
		</profile>
	</profiles>

	<build>
		<defaultGoal>dependency:build-classpath</defaultGoal>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-dependency-plugin</artifactId>
				<version>3.11.0</version>
			</plugin>
		</plugins>
	</build>
</project>
