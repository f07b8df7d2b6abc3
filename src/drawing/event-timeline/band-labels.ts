/** Labels of fault bands: a short one for lanes, and longer ones that name the affected nodes. Pure. */
import { nodeNounOf } from "../../shared/plan/node-noun.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { planIndexOf } from "../../shared/plan/plan-index.ts";
import { formatShortDuration } from "../../shared/time-text.ts";
import type { Band, BandKind } from "../bands.ts";
import { drawingLabels } from "../labels.ts";

/** Larger partition groups are shown as a count. */
const namesMax = 4;

/** `down`, `slow 20×`, `loss 5%`. */
export function bandState({ kind, detail }: Pick<Band, "kind" | "detail">): string {
	if (kind === "changed" && detail !== "") return detail;
	const state: { readonly [kind in BandKind]: string } = drawingLabels.bands;
	return detail === "" ? state[kind] : `${state[kind]} ${detail}`;
}

function groupName(nodes: readonly number[], plan: Plan): string {
	const names = nodes.slice(0, namesMax).map((node) => plan.nodes[node]?.name ?? `#${node}`);
	return nodes.length > namesMax ? drawingLabels.groupSize(nodes.length, nodeNounOf(plan).many) : names.join(" ");
}

/** The affected node, link or partition groups. */
function bandSubject({ kind, node, link, direction, groups }: Band, plan: Plan): string {
	if (kind === "partition") return groups.map((nodes) => groupName(nodes, plan)).join(" | ");
	if (node >= 0) return plan.nodes[node]?.name ?? `#${node}`;
	const ends = plan.links[link];
	if (ends === undefined) return `#${link}`;
	const { vertexNames } = planIndexOf(plan);
	const a = vertexNames[ends.a] ?? "?";
	const b = vertexNames[ends.b] ?? "?";
	return direction === "both" ? `${a} – ${b}` : direction === "forward" ? `${a} → ${b}` : `${b} → ${a}`;
}

/** State and subject, such as `cut server-1 – server-2`. */
export function bandTitle(band: Band, plan: Plan): string {
	const subject = bandSubject(band, plan);
	return band.kind === "partition" || (band.link >= 0 && band.kind !== "changed")
		? `${bandState(band)} ${subject}`
		: `${subject} ${bandState(band)}`;
}

function bandDurationText({ fromUs, toUs }: Pick<Band, "fromUs" | "toUs">, headUs: number): string {
	return formatShortDuration(Math.max(0, (toUs ?? headUs) - fromUs));
}

/**
 * The title with start time and duration.
 * @param headUs the end of the log, up to which an active band is measured
 */
export function bandSentence(band: Band, plan: Plan, headUs: number): string {
	const from = formatShortDuration(band.fromUs);
	return band.toUs === null
		? drawingLabels.bandActive(bandTitle(band, plan), from, bandDurationText(band, headUs))
		: drawingLabels.bandEnded(bandTitle(band, plan), from, bandDurationText(band, headUs));
}
