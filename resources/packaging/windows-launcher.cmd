@echo off
rem SPDX-License-Identifier: MIT
rem Explorer also starts a file inside a zip, but then it unpacks only that file.
if exist "%~dp0bin\raftarium.exe" goto unpacked
echo Unpack the zip first: right-click it and choose "Extract All".
pause
exit /b 1

:unpacked
start "" "%~dp0bin\raftarium.exe" %*
