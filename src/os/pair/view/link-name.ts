/** The label of the link between the two servers. Pure. */

import { planIndexOf } from "../../../shared/plan/plan-index.ts";
import { latestByNode, selectMemoryFacts } from "../../../shared/view/members.ts";
import type { CaptionProps, LinkName } from "../../../shared/view/view.ts";
import { heartbeatsJudged } from "../fact-names.ts";
import type { PairServer } from "./model.ts";
import { pairCaptionStrings as labels } from "./strings.ts";

/** A smaller difference would read as "0 s". */
const namedDifferenceUsMin = 100_000;

export function nameServerLink(props: CaptionProps, servers: readonly PairServer[]): ReadonlyMap<number, LinkName> {
	const [first, second] = servers;
	if (first === undefined || second === undefined) return new Map();
	const link = planIndexOf(props.plan).linkBetween(first.node, second.node);
	const isExchanging = servers.every(({ status }) => status !== "down" && status !== "paused");
	if (link === undefined || !isExchanging) return new Map();
	const verdicts = [...latestByNode(selectMemoryFacts(props, heartbeatsJudged)).values()];
	if (!verdicts.some(({ value }) => value.areIgnored)) return new Map([[link, { text: labels.heartbeats }]]);
	const differenceUs = Math.abs((props.skewsUs?.[first.node] ?? 0) - (props.skewsUs?.[second.node] ?? 0));
	const detail = differenceUs >= namedDifferenceUsMin ? labels.clocksDiffer(differenceUs) : "";
	return new Map([[link, { text: labels.heartbeatsIgnored, problem: { detail } }]]);
}
