/** Captions for deadlock detection: the node that each one waits for. Pure. */

import { captionEach, good, plain, summarised } from "../../shared/view/captions.ts";
import type { Caption, CaptionSource, ServiceConclusion } from "../../shared/view/view.ts";
import {
	countStranded,
	type DeadlockMember,
	deadlockFacts,
	hasLastingCycle,
	readDeadlockMembers,
} from "./view/model.ts";
import { drawLocks, listDetails, outline } from "./view/shelves.ts";
import { deadlockCaptionStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

const labels = deadlockCaptionStrings;
/** Cycles form all the time in a working lab, and the detector breaks them sooner. */
const lastingUs = 1_000_000;

export const captions: CaptionSource = {
	services: ["deadlock"],
	factNames: deadlockFacts,
	outline,
	readForTimeline(props) {
		const members = readDeadlockMembers(props);
		const byNode = captionEach(members, (member) => {
			const caption = describeMember(member, members);
			return caption && summarised(caption, member.isInCycle ? labels.inCycle : labels.usesLocks);
		});
		const hasCycle = members.some(({ isInCycle }) => isInCycle);
		return { byNode, conclusion: hasCycle ? { text: labels.cycle, isProblem: true } : undefined };
	},
	read(props) {
		const members = readDeadlockMembers(props);
		const byNode = captionEach(members, (member) => describeMember(member, members));
		const detailsOf = (node: number) =>
			members.flatMap((member) => (member.node === node ? listDetails(props, member) : []));
		const drawn = { byNode, ...drawLocks(members), detailsOf };
		const cycle = members.filter(({ isInCycle }) => isInCycle);
		if (cycle.length === 0) return { ...drawn, conclusion: concludeWithoutCycle(members) };
		const isProblem = hasLastingCycle(members, props.atUs - lastingUs);
		return { ...drawn, conclusion: { text: isProblem ? labels.deadlocked(cycle.length) : labels.recent, isProblem } };
	},
};

function concludeWithoutCycle(members: readonly DeadlockMember[]): ServiceConclusion | undefined {
	if (members.every(({ status }) => status !== "up")) return undefined;
	const strandedCount = countStranded(members);
	return { text: strandedCount > 0 ? labels.stranded(strandedCount) : labels.none };
}

function describeMember(member: DeadlockMember, members: readonly DeadlockMember[]): Caption | null {
	const { waitsFor, isInCycle, requestedResource, heldResources } = member;
	const holder = waitsFor === null ? undefined : members[waitsFor];
	if (holder !== undefined) return { text: labels.waitsFor(holder.name), tone: isInCycle ? "bad" : "plain" };
	if (requestedResource !== null && !heldResources.includes(requestedResource)) return plain(labels.waiting);
	return heldResources.length > 0 ? good(labels.holds(heldResources.length)) : null;
}
