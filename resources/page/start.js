// SPDX-License-Identifier: MIT
// Runs before the rest of the page has arrived: it chooses the colors, and shows that the page is loading.
"use strict";

const THEME_KEY = "raftarium theme";
const darkSystem = matchMedia("(prefers-color-scheme: dark)");
let chosenTheme = ""; // "dark" or "light", if the reader has chosen one

function applyTheme() {
  document.documentElement.classList.toggle("dark", chosenTheme ? chosenTheme === "dark" : darkSystem.matches);
}

function switchTheme() {
  chosenTheme = document.documentElement.classList.contains("dark") ? "light" : "dark";
  applyTheme();
  try {
    localStorage.setItem(THEME_KEY, chosenTheme);
  } catch {
    // The choice lasts until the page is closed.
  }
}

try {
  chosenTheme = localStorage.getItem(THEME_KEY) || "";
} catch {
  // A sandboxed frame has no storage.
}
darkSystem.onchange = applyTheme;
applyTheme();
document.documentElement.classList.add("loading");
// If the main script has not run by now, the browser is too old for it.
addEventListener("load", () => "startPage" in window || document.documentElement.classList.remove("loading"));
