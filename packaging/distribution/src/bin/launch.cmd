@echo off
rem Runs lib\NAME.jar, where NAME is the name of this script. JAVA_HOME selects the JDK; JAVA_OPTS adds JVM options.
setlocal
set "JAVA=java"
if defined JAVA_HOME set "JAVA=%JAVA_HOME%\bin\java.exe"
"%JAVA%" %JAVA_OPTS% -jar "%~dp0..\lib\%~n0.jar" %*
exit /b %ERRORLEVEL%
