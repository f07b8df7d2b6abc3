/** Captions for elections: the leader that each node follows. Pure. */

import { bad, captionEach, plain, warning } from "../../shared/view/captions.ts";
import { selectFacts } from "../../shared/view/members.ts";
import { findSeparations } from "../../shared/view/reachability.ts";
import { leadershipCaptionStrings } from "../../shared/view/strings.ts";
import type { Caption, CaptionProps, CaptionSource, Captions, ServiceConclusion } from "../../shared/view/view.ts";
import { electionWon, leaderFollowed } from "./fact-names.ts";
import { lessonElectionStrings as labels } from "./view/lesson-strings.ts";
import { type ElectionMember, electionFacts, readElectionMembers } from "./view/model.ts";
import { drawFollowers } from "./view/shelves.ts";

export { profiles } from "./profile.ts";

export function readForLesson(props: CaptionProps): Captions {
	const members = readElectionMembers(props).filter(({ isAlive, eventIndex }) => isAlive && eventIndex >= 0);
	const leaders = new Set(members.flatMap(({ node, isLeader }) => (isLeader ? [node] : [])));
	// A paused leader is drawn without its caption, so it does not make another leader look wrong.
	const hasRivals = members.filter(({ isLeader, status }) => isLeader && status === "up").length > 1;
	return {
		// Red arrows would look like the lost messages of a walkthrough.
		arrows: drawFollowers(props).arrows?.filter(({ kind }) => kind === "follow"),
		leaders,
		byNode: new Map(
			members.map(({ node, leader, isLeader, isElecting }): [number, Caption] => {
				if (isElecting || leader === "") return [node, { text: labels.electing, tone: "plain" }];
				return [
					node,
					isLeader
						? { text: labels.leader, tone: hasRivals ? "bad" : "good" }
						: { text: labels.follows(leader), tone: "plain" },
				];
			}),
		),
	};
}

function conclude(leaders: readonly ElectionMember[], props: CaptionProps): ServiceConclusion {
	const texts = leadershipCaptionStrings;
	if (leaders.length > 1) return { text: texts.severalLeaders(leaders.length), isProblem: true };
	if (leaders[0] !== undefined) return { text: texts.leads(leaders[0].name) };
	const hasHadLeader = selectFacts(props, electionWon).length > 0;
	return hasHadLeader ? { text: texts.noLeader, isProblem: true } : { text: texts.firstElection };
}

/** The latest winner, if it is down and had not accepted another leader, as after a partition. */
function findFormerLeader(props: CaptionProps): readonly { readonly node: number }[] {
	const winner = selectFacts(props, electionWon).at(-1)?.node;
	return selectFacts(props, leaderFollowed).filter(
		({ node, value }) =>
			node === winner && props.statusOf(node) === "down" && value.leader === props.plan.nodes[node]?.name,
	);
}

function read(props: CaptionProps): Captions {
	const members = readElectionMembers(props).filter(({ status, eventIndex }) => status === "up" && eventIndex >= 0);
	const leaders = members.filter(({ isLeader }) => isLeader);
	const isSeparated = findSeparations(props);
	const byNode = captionEach(members, ({ node, leader, isLeader, isElecting }) => {
		if (isLeader) return { text: leadershipCaptionStrings.leader, tone: leaders.length > 1 ? "bad" : "good" };
		if (isElecting || leader === "") return plain(labels.electing);
		const hasLeader = leaders.some((other) => other.name === leader && !isSeparated(node, other.node));
		return hasLeader ? plain(labels.follows(leader)) : warning(labels.follows(leader));
	});
	const former = leaders.length === 0 ? findFormerLeader(props) : [];
	const whileStopped = captionEach(former, () => bad(leadershipCaptionStrings.formerLeader));
	return { byNode, whileStopped, ...drawFollowers(props), conclusion: conclude(leaders, props) };
}

export const captions: CaptionSource = {
	services: ["elections"],
	factNames: electionFacts,
	read,
	readForLesson,
};
