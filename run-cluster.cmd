@echo off
rem Starts the sample as a cluster on this machine. The launcher is in Java, and is compiled first.
setlocal
cd /d "%~dp0"
if defined JAVA_HOME set "PATH=%JAVA_HOME%\bin;%PATH%"
set "sources=playground\src\main\java" & set "classes=playground\target\launcher"
javac -J-XX:TieredStopAtLevel=1 --release 25 -d %classes% -sourcepath %sources% %sources%\io\omnipaxos\playground\launcher\RunCluster.java
if errorlevel 1 (echo run-cluster: needs a JDK 25 or later, in JAVA_HOME or on the PATH 1>&2 & exit /b 1)
java -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp %classes% io.omnipaxos.playground.launcher.RunCluster %*
