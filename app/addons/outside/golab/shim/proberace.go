// SPDX-License-Identifier: MIT

//go:build faketime && race
// +build faketime,race

package labrpc

import "runtime"

// probeHide switches the race detector off, or on again.
func probeHide(hides bool) { runtime.SimHideFromRace(hides) }
