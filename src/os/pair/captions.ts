/** Captions for the failover pair: each server's role, and the link between them. Pure. */

import { bad, captionEach, good, plain } from "../../shared/view/captions.ts";
import { listMembers } from "../../shared/view/members.ts";
import { findSeparations } from "../../shared/view/reachability.ts";
import type { CaptionProps, CaptionSource, ServiceConclusion } from "../../shared/view/view.ts";
import { heartbeatsJudged, recordWritten, roleChanged, writeRefused } from "./fact-names.ts";
import { nameServerLink } from "./view/link-name.ts";
import { type PairServer, readPair } from "./view/model.ts";
import { outline } from "./view/outline.ts";
import { readDetails, readShelves } from "./view/shelves.ts";
import { pairCaptionStrings, pairStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

const labels = pairCaptionStrings;

const isActive = ({ role, status }: PairServer): boolean => role === "active" && status === "up";

export const captions: CaptionSource = {
	services: ["pair"],
	factNames: [roleChanged, recordWritten, writeRefused, heartbeatsJudged],
	outline,
	read(props) {
		const pair = readPair(props);
		const { servers } = pair;
		const activeCount = servers.filter(isActive).length;
		const byNode = captionEach(servers, ({ role }) => {
			const text = pairStrings.roles[role];
			if (text === undefined) return null;
			if (role !== "active") return plain(text);
			return activeCount > 1 ? bad(text) : good(text);
		});
		const boards = captionEach(listMembers(props, "bmc"), () => plain(labels.board));
		const switches = captionEach(listMembers(props, "power-switch"), () => plain(labels.powerSwitch));
		return {
			byNode: new Map([...boards, ...switches, ...byNode]),
			linkNames: nameServerLink(props, servers),
			conclusion: conclude(servers, props),
			shelves: readShelves(props, pair),
			detailsOf: (node) => readDetails(props.plan, pair, node),
		};
	},
};

function conclude(servers: readonly PairServer[], props: CaptionProps): ServiceConclusion {
	const [active, rival] = servers.filter(isActive);
	if (rival !== undefined) return { text: labels.bothActive, isProblem: true };
	if (active !== undefined) return { text: labels.active(active.name) };
	// Two servers that can talk to each other are about to agree, as at the start of a run.
	const isSeparated = findSeparations(props);
	const isHindered = ({ node, status }: PairServer): boolean =>
		status === "down" || status === "paused" || servers.some((other) => isSeparated(node, other.node));
	return { text: labels.noneActive, isProblem: servers.some(isHindered) };
}
