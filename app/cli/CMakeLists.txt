# SPDX-License-Identifier: MIT
# All but main(): so that tests can parse arguments and read what is written without a process.
raftarium_library(app_cli
  SOURCES
    banner.cpp
    banner.h
    breakcommand.cpp
    breakcommand.h
    commandfiles.cpp commandfiles.h
    filekind.cpp filekind.h
    exportcommand.cpp
    exportcommand.h
    experimentcommand.cpp
    experimentcommand.h
    oddscommand.cpp
    oddscommand.h
    sweepcommand.cpp sweepcommand.h
    help/completion.cpp help/helpcommand.cpp help/manpage.cpp help/topics.cpp
    mergecommand.cpp
    positioncommand.cpp
    publishcommands.cpp
    subcommands.cpp
    interrupt.cpp interrupt.h
    labcommand.cpp
    labcommand.h
    limits.cpp
    limits.h
    livecommand.cpp
    livecommand.h
    liveoptions.cpp
    liveoptions.h
    runoptions.cpp
    runoptions.h
    schedule.cpp
    scenariocommand.cpp
    scenariocommand.h
    schedule.h
    schedulecheck.cpp
    schedulecheck.h
    soakcommand.cpp
    soakcommand.h
    coststext.cpp statstext.cpp
    statstext.h
    summary.cpp summary.h
    terminal.cpp
    terminal.h
    timingwatch.cpp timingwatch.h
    tracecommand.cpp
    tracecommand.h
    values.cpp
    values.h
    verboption.cpp verboption.h
    whycommand.cpp whycommand.h
    whytext.cpp whytext.h
    tr.h
  LINK app_page app_support raftcore_narration raftcore_why raftcore_harm raftcore_odds raftcore_soak raftcore_scenario raftcore_cluster raftcore_check raftcore_trace Qt6::Core)
raftarium_program(raftarium-cli
  SOURCES
    main.cpp
  LINK app_cli raftarium_translations)
