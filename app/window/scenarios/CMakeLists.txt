# SPDX-License-Identifier: MIT
target_sources(app_window PRIVATE
  scenariocatalog.cpp scenariocatalog.h
  scenariopictures.cpp scenariopictures.h
  storyteller.cpp storyteller.h)
