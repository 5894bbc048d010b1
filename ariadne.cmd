@echo off
rem Starts Ariadne's command line on Windows. Builds it first if there is no build, or if the sources have changed.
setlocal
set "java=java"
if defined JAVA_HOME set "java=%JAVA_HOME%\bin\java.exe"
if defined JAVA_HOME (if exist "%java%" goto found) else for %%f in (java.exe) do if not "%%~$PATH:f"=="" goto found
echo ariadne: no Java at "%java%"; install a JDK from 17 to 27, or set JAVA_HOME 1>&2
exit /b 2

:found
set "options=-XX:+UseParallelGC -XX:FreqInlineSize=60 -XX:InlineSmallCode=1000"
rem A node must not pause for a full collection.
if "%~1"=="node" set "options=-XX:+UseG1GC --enable-native-access=ALL-UNNAMED -Dio.netty.leakDetection.level=disabled"
rem These commands end before the optimizing compiler would pay off.
for %%c in (power-loss replay tour) do if "%~1"=="%%c" set "options=%options% -XX:TieredStopAtLevel=1"
"%java%" -XX:TieredStopAtLevel=1 "%~dp0scenarios\src\launcher\BuildIfStale.java" "%~dp0."
if errorlevel 1 exit /b 2
"%java%" %options% "-Dariadne.command=%~0" "@%~dp0scenarios\lab\target\ariadne.arguments" dev.ariadne.scenarios.cli.Main %*
exit /b %errorlevel%
