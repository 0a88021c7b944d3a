# SPDX-License-Identifier: MIT
# What the two programs do differently on Windows.
# usage: cmake -DCLI=PROGRAM -DWINDOW=PROGRAM -DPLACE=FOLDER [-DEMULATOR=PROGRAM] -P commands.cmake
file(REMOVE_RECURSE ${PLACE})
file(MAKE_DIRECTORY "${PLACE}/Zoë 日")

# expect(EXIT_CODE PATTERN PROGRAM ARGUMENTS…)
function(expect code pattern)
  execute_process(COMMAND ${EMULATOR} ${ARGN} WORKING_DIRECTORY ${PLACE} ENCODING UTF-8 TIMEOUT 60
    RESULT_VARIABLE result OUTPUT_VARIABLE output ERROR_VARIABLE output)
  if(NOT result STREQUAL code OR NOT output MATCHES "${pattern}")
    message(SEND_ERROR "${ARGN}: expected ${code} and “${pattern}”, but got ${result}:\n${output}")
  endif()
endfunction()

foreach(seed 1 2)
  expect(0 "leader" ${CLI} lab --seed ${seed} --for 1s --trace "Zoë 日\\run[${seed}].raftlog")
endforeach()
expect(0 "" ${CLI} trace check "Z* 日\\run[1]*")
expect(0 "B: Zoë 日/run.2..raftlog" ${CLI} trace compare "Zoë 日/*.raftlog")
expect(3 "none\\*.raftlog: cannot be read" ${CLI} trace check "none*.raftlog")
expect(2 "would overwrite the input" ${CLI} trace export "Zoë 日/run[1].raftlog" --format csv --force -o "ZOË 日/RUN[1].RAFTLOG")
expect(3 "does not allow" ${CLI} lab --for 1s --trace "who?.raftlog")
expect(0 "" ${CLI} live --for 1s --rate 1 --data "Zoë 日/cluster")
expect(2 "a file of the cluster" ${CLI} lab --for 1s --trace "Zoë 日/cluster/S9.DB")

foreach(command tap "exec;node" etcd exam)
  expect(3 "^[^\n]* WSL [^\n]*\n$" ${CLI} ${command})
endforeach()
expect(0 "" ${CLI} exam --list)
expect(3 " WSL " ${WINDOW} --tap)
expect(0 "--nodes" ${WINDOW} --help)
expect(2 "größe" ${WINDOW} --größe)
