/** Captions for the servers and the monitor of one shard, and what its state comes to. Pure. */

import { bad, captionEach, good, plain, summarised, warning } from "../../../shared/view/captions.ts";
import { selectMemoryFacts } from "../../../shared/view/members.ts";
import { leadershipCaptionStrings } from "../../../shared/view/strings.ts";
import type { Caption, CaptionProps, Captions, ServiceConclusion } from "../../../shared/view/view.ts";
import { viewStored } from "../fact-names.ts";
import type { ServerRow } from "./log-model.ts";
import { logCaptionStrings as labels, logStrings } from "./log-strings.ts";

export function captionLogs(props: CaptionProps, rows: readonly ServerRow[]): Captions {
	const monitors = captionEach(selectMemoryFacts(props, viewStored), ({ value: { primary } }) =>
		primary === null ? warning(labels.choosing) : plain(labels.watches(primary)),
	);
	return {
		byNode: new Map([...monitors, ...captionEach(rows, describeServer)]),
		whileStopped: captionEach(rows, ({ status, standing }) =>
			status === "down" && standing?.value.role === "primary" ? bad(labels.wasPrimary) : null,
		),
		conclusion: conclude(rows),
	};
}

export function describeServer(row: ServerRow): Caption | null {
	if (row.role === null) return null;
	if (row.isOutdated) return warning(logStrings.outdated);
	if (row.standing?.value.isRefusing) return warning(labels.refusing);
	if (row.role === "primary") return row.awaited.length > 0 ? warning(labels.waiting) : good(logStrings.roles.primary);
	if (row.cutOffFrom !== null) return summarised(warning(labels.cutOff), leadershipCaptionStrings.cutOff);
	if (row.isReceivingCopy) return warning(logStrings.receivesCopy);
	if (row.divergedCount > 0) return warning(labels.diverged);
	const text = row.behindCount > 0 ? labels.behind(row.behindCount) : logStrings.roles.replica;
	return row.isInSync ? plain(text) : warning(text);
}

/** Undefined while the servers start for the first time. */
function conclude(rows: readonly ServerRow[]): ServiceConclusion | undefined {
	const problem = (text: string): ServiceConclusion => ({ text, isProblem: true });
	const primaries = rows.filter(({ role }) => role === "primary");
	const [primary] = primaries;
	const [first] = rows;
	if (primary === undefined) {
		const hasBegun = first?.isWiped === true || rows.some(({ history }) => history.length > 0);
		const isStarting = first?.standing === undefined && (first?.status === "up" || first?.status === "booting");
		return isStarting && !hasBegun ? undefined : problem(labels.noPrimary);
	}
	if (primaries.length > 1) return problem(labels.severalPrimaries(primaries.length));
	if (primary.status === "paused") return problem(labels.isPaused);
	if (primary.isOutdated) return problem(labels.isOutdated(primary.name));
	if (primary.standing?.value.isRefusing) return problem(labels.isRefusing);
	if (primary.awaited.length > 0) return problem(labels.isWaiting(primary.awaited));
	return { text: labels.isPrimary(primary.name) };
}

/** All that the inspector says about a server besides its role. */
export function listNotes(row: ServerRow, newest: string): readonly string[] {
	const { standing, role, status, isWiped, cutOffFrom, awaited, behindCount, divergedCount } = row;
	const notes = standing === undefined ? [] : [logStrings.epoch(standing.value.epoch)];
	const isFit = (status === "up" || status === "booting") && cutOffFrom === null && !isWiped && divergedCount === 0;
	if (standing?.value.role !== "primary") {
		if (!row.isInSync) notes.push(logStrings.notInSync);
		else notes.push(isFit ? logStrings.inSync : logStrings.countedInSync);
	}
	if (cutOffFrom !== null) notes.push(logStrings.cutOff(cutOffFrom));
	if (isWiped) notes.push(logStrings.wiped);
	if (row.isReceivingCopy) notes.push(logStrings.receivesCopy);
	if (role === "primary" && standing?.value.isRefusing) notes.push(logStrings.refuses);
	if (awaited.length > 0) notes.push(logStrings.waits(awaited));
	if (divergedCount > 0) notes.push(logStrings.diverged(divergedCount, newest));
	else if (behindCount > 0) notes.push(logStrings.behind(behindCount));
	return notes;
}
