// SPDX-License-Identifier: MIT
// The address holds the run and the playhead, so Reload, Back and a change of language all return to them in one way.
// Answers and attempts are in the storage instead (progress.js, storage.js).

let shownAddress = location.href; // It differs from the browser's from Back until the page has followed.
/** @type {URLSearchParams | undefined} */
let refusedLink; // Browsers refuse an address that changes too often, as it does while the timeline is dragged.

/**
 * Player.follow() reads it.
 * @param {Player} shown
 * @param {URLSearchParams} link
 */
function withPlayhead(shown, link) {
  const {film: {times, events}, frame, time, step, isLive} = shown;
  const caption = isLive ? undefined : shown.captions[step];
  if (caption && caption.time === time && shown.frameOf(caption.event) === frame) {
    link.set("step", String(step + 1));
  } else if (!isLive && step < 0 && frame === 0 && time === times[0]) {
    if (shown.story.opensAt) link.set("step", "0");
    return link;
  } else {
    // The time alone means the last step of its instant. A live run may not have reached that step yet.
    const needsEvent = times[frame + 1] === time || (isLive && times[frame] === time);
    if (isLive || !needsEvent) link.set("t", String(Math.floor(time) / 1e6));
    if (needsEvent) link.set("event", String(events[frame]));
  }
  if (shown.told) link.set("tell", "step");
  return link;
}

/**
 * @param {Player} shown
 * @param {number} end of the run in the link
 */
function linkToRun(shown, end) {
  return new URLSearchParams(String(shown.ask("link", {time: Math.floor(end)}).link || "").replace("#", ""));
}

/**
 * It has the whole run, wherever the playhead is, and the way back to the lesson.
 * @param {Player} shown
 */
function ownAddress(shown) {
  const {exercise, lesson, film} = shown;
  const isOwnRun = shown.isLive && !exercise;
  const link = new URLSearchParams([...isOwnRun ? linkToRun(shown, film.end) : [], ...shown.place()]);
  if (isOwnRun && lesson) {
    link.set("step", String(shown.leftAt + 1));
    link.set("own", String(shown.ownFrom));
  }
  if (exercise?.isLaterAttempt) link.set("later", "1");
  const challenge = shown.challenge();
  if (challenge?.isAsking) link.set("predict", "1");
  if (asksMe) link.set("ask", "1");
  return withPlayhead(shown, link);
}

/**
 * A run ends at the playhead. An exercise has no moves, because they would give the solution away.
 * @param {Player} shown
 */
function linkForOthers(shown) {
  if (shown.isLive && !shown.exercise) return withPlayhead(shown, shown.stage.addTo(linkToRun(shown, shown.time)));
  const link = shown.place();
  for (const name of ["student", "attempt", "from", "rule"]) link.delete(name);
  return shown.exercise || shown.story.isTrueRule ? link : withPlayhead(shown, link);
}

/**
 * @param {URLSearchParams} link
 * @param {boolean} isNewPage
 */
function remember(link, isNewPage) {
  if (isNewPage) keepPlace();
  else if (location.href !== shownAddress) return;
  try {
    history[isNewPage ? "pushState" : "replaceState"](opening && !isNewPage ? {scrollY} : null, "", addressOf(link));
    shownAddress = location.href;
  } catch {
    // A sandboxed frame may not change its address. The page works without it.
  }
  refusedLink = location.href === addressOf(link) ? undefined : link;
}

/** Nothing tells a page in time that Back or Reload is coming, so this is also called while a run plays. */
function keepPlace() {
  if (document.body.hasAttribute("aria-busy")) return;
  if (player?.animation && !player.isTurning) player.keepPlace();
  else if (refusedLink) remember(refusedLink, false);
  else if (opening && scrollY !== (history.state ? history.state.scrollY : 0))
    remember(new URLSearchParams(location.hash.slice(1)), false);
}

/** The link in the browser's address, which the page is about to show. */
function readAddress() {
  [shownAddress, refusedLink] = [location.href, undefined];
  return new URLSearchParams(location.hash.slice(1));
}

/** @param {URLSearchParams} link */
function go(link) {
  remember(link, true);
  return visit(link);
}
