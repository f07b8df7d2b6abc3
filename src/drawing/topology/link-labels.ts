/** Label texts of links: current latency, loss ratio and filter. Pure. */

import type { LinkView } from "../../shared/events/snapshot.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { formatShortDuration } from "../../shared/time-text.ts";

/** With more links than this, only changed ones are labelled. */
const labelledLinksMax = 60;
/** With more links than this, the most common label is shown once instead of on each link. */
const repeatedLabelsMax = 4;

type Link = Plan["links"][number];

/** The value that a command has set, preferably for the forward direction. */
function changedValue(view: LinkView | undefined, property: "floorUs" | "lossRatio" | "filter"): number | undefined {
	return view?.overrides?.forward[property] ?? view?.overrides?.backward[property];
}

function linkLabel({ forward }: Link, view?: LinkView): string {
	const latencyUs = changedValue(view, "floorUs") ?? forward.floorUs;
	const lossRatio = changedValue(view, "lossRatio") ?? forward.lossRatio;
	const filter = changedValue(view, "filter") ?? 0;
	const parts = [formatShortDuration(latencyUs)];
	if (lossRatio > 0) parts.push(`loss ${Math.round(lossRatio * 1_000) / 10}%`);
	if (filter > 0) parts.push(`filter ${filter}`);
	return parts.join(" · ");
}

/** The label that most links share, if there are too many links to repeat it; otherwise empty. */
export function commonLinkLabel({ links }: Pick<Plan, "links">): string {
	if (links.length <= repeatedLabelsMax) return "";
	const counts = new Map<string, number>();
	for (const link of links) counts.set(linkLabel(link), (counts.get(linkLabel(link)) ?? 0) + 1);
	const [label = "", count = 0] = [...counts].sort(([, a], [, b]) => b - a)[0] ?? [];
	return count > links.length / 2 ? label : "";
}

/** One label per link; empty for none. Changed links are always labelled. */
export function linkTexts(plan: Pick<Plan, "links">, views: readonly LinkView[] = []): readonly string[] {
	const isCrowded = plan.links.length > labelledLinksMax;
	const common = isCrowded ? "" : commonLinkLabel(plan);
	return plan.links.map((link, index) => {
		const view = views[index];
		const isChanged = view !== undefined && view.changes.length > 0;
		if (isCrowded && !isChanged) return "";
		const text = linkLabel(link, view);
		return !isChanged && text === common ? "" : text;
	});
}
