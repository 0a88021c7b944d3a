// SPDX-License-Identifier: MIT
// Links and files that leave the page.

const LONGEST_LINK = 100000; // as in raftcore/teaching/page/runlink.h

/** @param {URLSearchParams} link */
function addressOf(link) {
  return `${location.href.split("#")[0]}#${link}`;
}

/**
 * A link that holds a whole scenario or submission, in base64url.
 * @param {string} file
 */
function linkWithFile(file) {
  const letters = Array.from(new TextEncoder().encode(file), byte => String.fromCharCode(byte)).join("");
  return new URLSearchParams({file: btoa(letters).replace(/\+/g, "-").replace(/\//g, "_").replace(/=/g, "")});
}

/**
 * Empty if the link is damaged.
 * @param {URLSearchParams} link
 */
function fileOfLink(link) {
  try {
    const letters = atob((link.get("file") || "").slice(0, LONGEST_LINK).replace(/-/g, "+").replace(/_/g, "/"));
    return new TextDecoder().decode(Uint8Array.from(letters, letter => letter.charCodeAt(0)));
  } catch {
    return "";
  }
}

/**
 * Returns whether the browser says that it has copied the text.
 * @param {string} text
 * @param {HTMLTextAreaElement} [field] that shows it. A frame without the clipboard may still copy a selection.
 */
async function copyText(text, field) {
  if (field) {
    field.value = text;
    field.select();
    if (document.execCommand("copy")) return true;
  }
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}

/** @param {Player} shown */
async function copyLink(shown) {
  shown.pause();
  const link = linkForOthers(shown);
  if (shown.lesson?.studentsCopy && link.has("lesson")) { // Nobody else has the file that was opened.
    link.delete("lesson");
    linkWithFile(shown.lesson.studentsCopy).forEach((value, name) => link.set(name, value));
    if (String(link).length > LONGEST_LINK) return notify(labels.tooLarge);
  } else if (shown.isLive && !shown.exercise && !shown.report(shown.ask("link").error)) {
    return;
  }
  if (await copyText(addressOf(link))) notify(labels.copied, 2000);
  else notify(addressOf(link), 15000); // The reader copies it by hand.
}

/**
 * Starts a download. A browser does not tell whether that worked, and a frame may forbid it without a sign, so the
 * dialog claims nothing and offers other ways to get the file.
 * @param {string} title
 * @param {string} name
 * @param {string} json
 * @param {string} [advice] what to do with the file
 */
function saveFile(title, name, json, advice = "") {
  const href = URL.createObjectURL(new Blob([json], {type: "application/json"}));
  Object.assign(html("a", ""), {href, download: name}).click();
  setTimeout(() => URL.revokeObjectURL(href), 60000);

  const field = Object.assign(html("textarea", ""), {id: "file-text", value: json, readOnly: true, rows: 3});
  field.setAttribute("aria-label", labels.fileText);
  const result = html("p", "why outcome");
  result.setAttribute("role", "status");
  /** @type {(label: string, text: string, success: string) => HTMLElement} */
  const copier = (label, text, success) =>
    button(label, async () => result.textContent = await copyText(text, field) ? success : labels.copyByHand);
  const link = linkWithFile(json);
  const hasLink = Boolean(engine) && /^(https?|file):$/.test(location.protocol) && String(link).length <= LONGEST_LINK;
  askFor(title, [
    html("p", "", html("b", "", filled(labels.downloading, name)), " ", advice),
    html("p", "why", labels.noDownload, " ", hasLink ? labels.linkInstead : ""),
    field,
    html("div", "answers copiers", copier(labels.copyText, json, labels.textCopied),
      hasLink ? copier(labels.copyLink, addressOf(link), labels.copied) : ""),
    result,
  ], labels.close);
}
