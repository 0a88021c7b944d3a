# SPDX-License-Identifier: MIT
# Half of the time to compile a small library would go into the headers and templates that all of them use. So the
# libraries that the folders declare share a few units. A unit is a static library, compiled as one file (RAFTARIUM_UNITY),
# and the name of each of its libraries is an alias of it. A library that no unit lists is a unit by itself.

# unit(name [COLD] [EXCEPTIONS] library …)
# COLD code does not run for every event or frame, and gets RAFTARIUM_COLD_FLAGS.
# EXCEPTIONS is for code that throws or catches, or that users link. The other units compile faster without them.
function(unit name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "COLD;EXCEPTIONS" "" "")
  foreach(library ${arg_UNPARSED_ARGUMENTS})
    set_property(GLOBAL PROPERTY unit_of_${library} ${name})
  endforeach()
  set_property(GLOBAL PROPERTY ${name}_is_cold ${arg_COLD})
  if(NOT arg_EXCEPTIONS)
    set_property(GLOBAL PROPERTY ${name}_options -fno-exceptions)
  endif()
endfunction()

unit(unit_node EXCEPTIONS engine_text engine_files engine_wire engine_network engine_trace engine_observe engine_node
  raftcore_text raftcore_files raftcore_wire raftcore_storage raftcore_network raftcore_trace raftcore_node)
unit(unit_node_cold COLD EXCEPTIONS engine_trace_cold raftcore_storage_cold raftcore_trace_cold raftcore_node_cold)
unit(unit_cluster EXCEPTIONS engine_cluster raftcore_cluster raftcore_jobs)
unit(unit_analysis engine_index engine_check engine_narration engine_position engine_sequence engine_harm engine_page)
unit(unit_teaching COLD engine_narration_cold engine_position_cold engine_why engine_scenario engine_harm_cold engine_course
  engine_page_cold raftcore_scenario raftcore_odds raftcore_saved raftcore_soak raftcore_course app_support app_page)
unit(unit_cli COLD app_cli)

unit(unit_pictures ui_session ui_cluster ui_spacetime)
unit(unit_views COLD ui_accessible ui_actions ui_alight ui_branches ui_charts ui_clients ui_dialogs ui_events ui_export
  ui_faults ui_inspector ui_logs ui_machines ui_manual ui_members ui_packets ui_position ui_rules ui_scenarios ui_theme
  ui_timeline ui_tuning ui_votes ui_why)
unit(unit_window COLD app_window)

unit(unit_exports addon_observe addon_export)
unit(unit_addons COLD EXCEPTIONS addon_outside addon_exam addon_options engine_diagnosis addon_import)
unit(unit_addon_commands COLD addon_gradebook addon_commands)
unit(unit_addon_actions COLD addon_actions)
