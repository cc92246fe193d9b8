@echo off
rem A double click starts Tongguan and opens it in the browser. With arguments, this runs that command on the same data.
rem The data lie outside this folder, so that a newer version finds them.
setlocal
set "TONGGUAN_STARTER=%~f0"
set "PROGRAM=%~dp0bin\tongguan.exe"
set "FOLDER=%USERPROFILE%\Tongguan-data"

if not exist "%PROGRAM%" goto not_unpacked
if not exist "%FOLDER%" mkdir "%FOLDER%"
cd /d "%FOLDER%"
if errorlevel 1 goto failed
if not "%~1"=="" goto command

title Tongguan
"%PROGRAM%" serve --open
if "%errorlevel%"=="0" exit /b 0
goto failed

:command
"%PROGRAM%" %*
exit /b %errorlevel%

:not_unpacked
chcp 65001 >nul
echo The program is missing. Extract the whole archive, and start this file in the extracted folder.
echo 找不到程序。请先解压整个压缩包，再在解压后的文件夹中运行本文件。

:failed
pause
exit /b 1
