/** Turns a node's timer into a dial with a label. Pure. */
import type { Tag } from "../../../../drawing/topology/story/walkthrough-layout.ts";
import { strings } from "../../../strings.ts";
import type { NextTimer } from "../state/feeds/timer-feed.ts";
import { isPlaying, type RunState } from "../state/run-state.ts";

/** A timer that seems due may have been reset since it was fetched, so its dial never rings. */
const timerRatioMin = 0.01;

export const timerName = ({ node, label, leaderLabel }: NextTimer, { nodeRoles }: RunState): string =>
	nodeRoles.leaders.has(node) ? leaderLabel : label;

/**
 * @returns null if the timer is not running at `atUs`: it was fetched for another time, or its node is paused and has
 * missed it. During play, it stays until the next one has been fetched.
 */
export function timerTag(timer: NextTimer, state: RunState, atUs: number): Tag | null {
	const { node, startUs, dueUs } = timer;
	if (atUs < startUs || (atUs > dueUs && !isPlaying(state))) return null;
	const leftUs = Math.max(0, dueUs - atUs);
	const timerRatio = Math.max(timerRatioMin, leftUs / Math.max(1, dueUs - startUs));
	return { node, label: strings.freePlay.timerLeft(timerName(timer, state), leftUs), timerRatio };
}
