// SPDX-License-Identifier: MIT

//go:build faketime && !race
// +build faketime,!race

package labrpc

func probeHide(bool) {}
