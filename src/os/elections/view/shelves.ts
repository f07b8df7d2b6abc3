/** An arrow from each follower to its leader. Pure. */

import { findSeparations } from "../../../shared/view/reachability.ts";
import type { Arrow } from "../../../shared/view/shelves.ts";
import type { CaptionProps, Captions } from "../../../shared/view/view.ts";
import { readElectionMembers } from "./model.ts";
import { electionArrowStrings as labels } from "./strings.ts";

export function drawFollowers(props: CaptionProps): Pick<Captions, "arrows" | "detailsOf"> {
	const members = readElectionMembers(props);
	const isSeparated = findSeparations(props);
	const followers = members.filter(({ status, isLeader, isElecting }) => status === "up" && !isLeader && !isElecting);
	return {
		arrows: followers.flatMap(({ node, name, leader: leaderName }): readonly Arrow[] => {
			const leader = members.find((member) => member.name === leaderName);
			if (leader === undefined) return [];
			const kind = leader.status === "up" && !isSeparated(node, leader.node) ? "follow" : "stuck";
			return [
				{
					from: { node },
					to: { node: leader.node },
					kind,
					legend: labels.legend[kind],
					description: labels.follows(name, leaderName),
				},
			];
		}),
		detailsOf: (node) =>
			members
				.filter((member) => member.node === node && member.eventIndex >= 0)
				.map(({ round, eventIndex }) => ({ label: labels.round, text: String(round), event: eventIndex })),
	};
}
