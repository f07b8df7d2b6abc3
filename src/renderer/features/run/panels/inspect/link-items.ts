/** The properties of a link direction as the inspector lists them: the current values, and those of the lab. Pure. */

import { percentText } from "../../../../../shared/command/wording.ts";
import type { LinkSide, LinkView } from "../../../../../shared/events/snapshot.ts";
import type { JitterModel, LinkModel, LinkPlan } from "../../../../../shared/plan/plan.ts";
import { currentLinkModel } from "../../../../../shared/projection/network-state.ts";
import { formatBitsPerSecond } from "../../../../../shared/text/quantities.ts";
import { formatShortDuration } from "../../../../../shared/time-text.ts";
import { strings } from "../../../../strings.ts";

const labels = strings.inspect;

export interface LinkItem {
	readonly key: string;
	readonly value: string;
}

function formatJitter(jitter: JitterModel): string {
	switch (jitter.kind) {
		case "constant":
			return jitter.us === 0 ? labels.noJitter : labels.jitters.constant(formatShortDuration(jitter.us));
		case "uniform":
			return jitter.maxUs === 0 ? labels.noJitter : labels.jitters.uniform(formatShortDuration(jitter.maxUs));
		case "normal":
			return labels.jitters.normal(formatShortDuration(jitter.meanUs), formatShortDuration(jitter.deviationUs));
		case "lognormal":
			return labels.jitters.lognormal(formatShortDuration(jitter.medianUs), jitter.sigma);
		case "exponential":
			return labels.jitters.exponential(formatShortDuration(jitter.meanUs));
		case "empirical":
			return labels.jitters.empirical(formatShortDuration(jitter.quantilesUs.at(-1) ?? 0));
	}
}

const ratioText = (ratio: number): string => (ratio === 0 ? labels.nothingLost : percentText(ratio));

interface Property {
	readonly key: string;
	format(model: LinkModel): string;
	/** Whether to leave out a rare property, unless it differs from the lab. */
	isUnused?(model: LinkModel): boolean;
}

const properties: readonly Property[] = [
	{ key: labels.facts.floor, format: ({ floorUs }) => formatShortDuration(floorUs) },
	{ key: labels.facts.jitter, format: ({ jitter }) => formatJitter(jitter) },
	{ key: labels.facts.loss, format: ({ lossRatio }) => ratioText(lossRatio) },
	{
		key: labels.facts.duplicate,
		format: ({ duplicateRatio }) => ratioText(duplicateRatio),
		isUnused: ({ duplicateRatio }) => duplicateRatio === 0,
	},
	{
		key: labels.facts.corrupt,
		format: ({ corruptRatio }) => ratioText(corruptRatio),
		isUnused: ({ corruptRatio }) => corruptRatio === 0,
	},
	{
		key: labels.facts.reorder,
		format: ({ reorderRatio }) => ratioText(reorderRatio),
		isUnused: ({ reorderRatio }) => reorderRatio === 0,
	},
	{
		key: labels.facts.filter,
		format: ({ filter = 0 }) => (filter === 0 ? labels.nothingLost : String(filter)),
		isUnused: ({ filter = 0 }) => filter === 0,
	},
	{
		key: labels.facts.bandwidth,
		format: ({ bitsPerSecond }) => (bitsPerSecond === 0 ? labels.unlimited : formatBitsPerSecond(bitsPerSecond)),
	},
	{ key: labels.facts.fifo, format: ({ fifo }) => (fifo ? labels.fifo : labels.noFifo) },
];

export function listLinkItems(link: LinkPlan, view: LinkView, direction: LinkSide): readonly LinkItem[] {
	const current = currentLinkModel(link, view, direction);
	const planned = currentLinkModel(link, undefined, direction);
	return properties.flatMap(({ key, format, isUnused }) => {
		const value = format(current);
		if (value !== format(planned)) return [{ key, value: labels.changedFromLab(value, format(planned)) }];
		return isUnused?.(current) === true ? [] : [{ key, value }];
	});
}
