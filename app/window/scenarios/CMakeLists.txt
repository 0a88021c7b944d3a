# SPDX-License-Identifier: MIT
target_sources(app_window PRIVATE
  exercisecommands.cpp exercisecommands.h
  exerciseplayer.cpp exerciseplayer.h
  keptattempts.cpp keptattempts.h
  lessonactivity.cpp lessonactivity.h
  lessoncontroller.cpp lessoncontroller.h
  lessondraft.cpp lessondraft.h lessondraftstate.cpp
  lessoneditor.cpp lessoneditor.h lessoneditorfile.cpp
  lessonfilm.cpp lessonfilm.h
  lessonforms.cpp lessonforms.h
  lessonlogs.cpp lessonlogs.h
  lessonplayer.cpp lessonplayer.h
  lessonauthoring.cpp
  lessonopening.cpp
  lessonpositions.cpp
  scenariocatalog.cpp scenariocatalog.h
  scenariopictures.cpp scenariopictures.h
  spotlight.cpp spotlight.h
  storyteller.cpp storyteller.h
  syllabus.cpp syllabus.h)
target_link_libraries(app_window PUBLIC app_page raftcore_course raftcore_page ui_position)
