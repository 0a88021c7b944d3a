# SPDX-License-Identifier: MIT
# All of the window but main(), so that a test can build it too. Each folder uses only those before it.
raftarium_library(app_window
  SOURCES
    common/actionbuilder.cpp common/actionbuilder.h
    common/backgroundwork.cpp common/backgroundwork.h
    common/complaint.cpp common/complaint.h
    common/filedialogs.cpp common/filedialogs.h
    common/languages.cpp common/languages.h
    common/startoptions.cpp common/startoptions.h
    common/storesettings.cpp common/storesettings.h
    common/tr.h
    common/verbplaces.cpp common/verbplaces.h
    common/windowcontext.h

    bars/commitbutton.cpp bars/commitbutton.h
    bars/modebar.cpp bars/modebar.h
    bars/runstatus.cpp bars/runstatus.h
    bars/statusline.cpp bars/statusline.h
    bars/topbar.cpp bars/topbar.h
    bars/verdict.cpp bars/verdict.h

    document/activity.h
    document/clusterkeeper.cpp document/clusterkeeper.h
    document/comparison.cpp document/comparison.h
    document/document.cpp document/document.h
    document/documentfile.cpp
    document/forker.cpp document/forker.h
    document/recentfiles.cpp document/recentfiles.h
    document/recordingjudge.cpp document/recordingjudge.h
    document/recoverycopy.cpp document/recoverycopy.h
    document/resumedrun.cpp document/resumedrun.h
    document/undo.cpp document/undo.h

    layout/defaultlayout.cpp layout/defaultlayout.h
    layout/docktabs.cpp layout/docktabs.h
    layout/earlierlayout.cpp layout/earlierlayout.h
    layout/footer.cpp layout/footer.h
    layout/onscreen.cpp layout/onscreen.h
    layout/panels.cpp layout/panels.h
    layout/ink.cpp layout/ink.h
    layout/presenter.cpp layout/presenter.h
    layout/presenterline.cpp layout/presenterline.h
    layout/sideview.cpp layout/sideview.h
    layout/showpanel.cpp layout/showpanel.h
    layout/stage.cpp layout/stage.h
    layout/viewpointcontroller.cpp layout/viewpointcontroller.h
    layout/workspaces.cpp layout/workspaces.h

    experiments/experimentrunner.cpp experiments/experimentrunner.h
    experiments/experimentsdialog.cpp experiments/experimentsdialog.h
    experiments/experimentwords.cpp experiments/experimentwords.h
    experiments/oddsform.cpp experiments/oddsform.h
    experiments/oddspane.cpp experiments/oddspane.h
    experiments/sweepchart.cpp experiments/sweepchart.h
    experiments/sweepform.cpp experiments/sweepform.h
    experiments/sweeppane.cpp experiments/sweeppane.h

    tour/tour.cpp tour/tour.h
    tour/tourbar.cpp tour/tourbar.h
    tour/tourcontroller.cpp tour/tourcontroller.h
    tour/welcome.cpp tour/welcome.h

    scenarios/challengebar.cpp scenarios/challengebar.h
    scenarios/challengeplayer.cpp scenarios/challengeplayer.h
    scenarios/exercisecommands.cpp scenarios/exercisecommands.h
    scenarios/exerciseplayer.cpp scenarios/exerciseplayer.h
    scenarios/exercisestatus.cpp
    scenarios/firsttries.cpp scenarios/firsttries.h
    scenarios/harmcheck.cpp scenarios/harmcheck.h
    scenarios/keptattempts.cpp scenarios/keptattempts.h
    scenarios/lessonactivity.cpp scenarios/lessonactivity.h
    scenarios/lessonauthoring.cpp
    scenarios/lessoncontroller.cpp scenarios/lessoncontroller.h
    scenarios/lessondraft.cpp scenarios/lessondraft.h
    scenarios/lessondraftstate.cpp
    scenarios/lessoneditor.cpp scenarios/lessoneditor.h
    scenarios/lessoneditorfile.cpp
    scenarios/lessonfilm.cpp scenarios/lessonfilm.h
    scenarios/lessonforms.cpp scenarios/lessonforms.h
    scenarios/lessonlogs.cpp scenarios/lessonlogs.h
    scenarios/lessonopening.cpp
    scenarios/lessonplayer.cpp scenarios/lessonplayer.h
    scenarios/lessonpositions.cpp
    scenarios/lessonprogress.cpp
    scenarios/quizplayer.cpp scenarios/quizplayer.h
    scenarios/runcaptions.cpp scenarios/runcaptions.h
    scenarios/scenariocatalog.cpp scenarios/scenariocatalog.h
    scenarios/scenariopictures.cpp scenarios/scenariopictures.h
    scenarios/spotlight.cpp scenarios/spotlight.h
    scenarios/storyteller.cpp scenarios/storyteller.h
    scenarios/syllabus.cpp scenarios/syllabus.h
    scenarios/turnhint.cpp scenarios/turnhint.h

    runs/bookmarkcontroller.cpp runs/bookmarkcontroller.h
    runs/branchcontroller.cpp runs/branchcontroller.h
    runs/experimentcontroller.cpp runs/experimentcontroller.h
    runs/exporter.cpp runs/exporter.h
    runs/exportfilm.cpp
    runs/exporthandout.cpp
    runs/fileopener.cpp runs/fileopener.h
    runs/handouts.cpp runs/handouts.h
    runs/lockstep.cpp runs/lockstep.h
    runs/outcomespanel.cpp runs/outcomespanel.h
    runs/packethand.cpp runs/packethand.h
    runs/runcontroller.cpp runs/runcontroller.h
    runs/runfigures.cpp runs/runfigures.h
    runs/sourceviewer.cpp runs/sourceviewer.h
    runs/ticket.cpp runs/ticket.h
    runs/whatif.cpp runs/whatif.h

    actions/actions.h
    actions/clusteractions.cpp
    actions/exportactions.cpp
    actions/faultactions.cpp
    actions/memberactions.cpp
    actions/menus.cpp
    actions/nodeactions.cpp
    actions/palette.cpp actions/palette.h
    actions/palettefaults.cpp
    actions/palettesettings.cpp
    actions/palettewindow.cpp
    actions/readactions.cpp
    actions/runactions.cpp
    actions/timeactions.cpp
    actions/verbactions.cpp actions/verbactions.h
    actions/viewactions.cpp
    actions/vocabulary.cpp
    actions/windowpicture.cpp

    endsignals.cpp endsignals.h
    mainwindow.cpp mainwindow.h
    searchpath.cpp searchpath.h
    windowdocks.cpp
  LINK app_page app_support
    ui_actions ui_alight ui_branches ui_charts ui_clients ui_cluster ui_dialogs ui_events ui_export ui_faults ui_inspector
    ui_logs ui_votes ui_machines ui_manual ui_members ui_packets ui_position ui_rules ui_scenarios ui_session ui_spacetime ui_theme
    ui_timeline ui_tuning ui_why
    raftcore_course raftcore_index raftcore_jobs raftcore_narration
    raftcore_harm raftcore_page raftcore_saved raftcore_scenario raftcore_odds raftcore_soak raftcore_cluster Qt6::Widgets)
# The languages are objects that no call pulls in: in a library between they would be left out.
raftarium_program(raftarium SOURCES main.cpp LINK app_window raftarium_translations)
