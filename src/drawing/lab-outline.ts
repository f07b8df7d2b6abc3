/** Merges the outlines of a lab's services with its regions and its own hints. Pure. */

import type { Plan } from "../shared/plan/plan.ts";
import type { GaugePlace, LabOutline, NodeGroup } from "../shared/view/outline.ts";
import { selectForPlan, withoutReplaced } from "../shared/view/select-for-plan.ts";
import type { ShelfPlace } from "../shared/view/shelves.ts";
import type { CaptionSource } from "../shared/view/view.ts";
import { drawingLabels } from "./labels.ts";

type Sources = ReadonlyMap<string, CaptionSource>;

const placesPerNodeMax = 2;
const abbreviationLengthMax = 2;

/** "new-york" gives "New York", and "us-east" gives "US East". */
function titleOf(region: string): string {
	const capitalise = (word: string): string =>
		word.length <= abbreviationLengthMax ? word.toUpperCase() : word.charAt(0).toUpperCase() + word.slice(1);
	return region.split(/[-_]+/).map(capitalise).join(" ").trim();
}

function regionGroups({ regions, nodes }: Plan): readonly NodeGroup[] {
	return regions.flatMap((name, region) => {
		const members = [...nodes.keys()].filter((node) => nodes[node]?.region === region);
		const title = titleOf(name);
		const group = { id: `region:${name}`, title, name: title, nodes: members, isFolded: false, region };
		return members.length === 0 ? [] : [group];
	});
}

/** The lab's own groups take their nodes out of those of the services. */
function withOwnGroups({ drawing }: Plan, ofServices: readonly NodeGroup[]): readonly NodeGroup[] {
	const own = (drawing?.groups ?? []).map((group, index) => ({
		...group,
		id: `lab:${index}`,
		name: drawingLabels.titledGroup(group.title),
	}));
	const taken = new Set(own.flatMap(({ nodes }) => nodes));
	const rest = ofServices.map((group) => ({ ...group, nodes: group.nodes.filter((node) => !taken.has(node)) }));
	return [...own, ...rest.filter(({ nodes }) => nodes.length > 0)];
}

/** A node with several services keeps its first gauges. */
function limitPlaces(places: readonly GaugePlace[]): readonly GaugePlace[] {
	const clash = (a: GaugePlace, b: GaugePlace): boolean => a.id === b.id || (a.kind === "queue" && b.kind === "queue");
	return [...Map.groupBy(places, ({ node }) => node).values()].flatMap((ofNode) =>
		ofNode.filter((place) => ofNode.find((other) => clash(place, other)) === place).slice(0, placesPerNodeMax),
	);
}

function limitShelves(shelves: readonly ShelfPlace[]): readonly ShelfPlace[] {
	const byOwner = Map.groupBy(
		shelves.filter(({ slots }) => slots > 0),
		({ owner, nodes }) => `${owner} ${nodes[0]}`,
	);
	return [...byOwner.values()].flatMap((ofOwner) => ofOwner.slice(0, placesPerNodeMax));
}

function mergeOutlines(plan: Plan, sources: Sources): LabOutline {
	const subjectFirst = new Set([...selectForPlan(plan, sources.values()), ...withoutReplaced(plan, sources.values())]);
	const parts = [...subjectFirst].flatMap((source) => source.outline?.(plan) ?? []);
	const groups = withOwnGroups(
		plan,
		parts.flatMap((part) => part.groups ?? []),
	);
	const computer = parts.find((part) => part.computer !== undefined)?.computer;
	return {
		...(computer && { computer }),
		...(plan.drawing?.tiers && { tiers: plan.drawing.tiers }),
		groups: [...groups.toSorted((a, b) => Number(b.isFolded) - Number(a.isFolded)), ...regionGroups(plan)],
		places: limitPlaces(parts.flatMap(({ places = [] }) => places)),
		shelves: limitShelves(parts.flatMap(({ shelves = [] }) => shelves)),
		calls: parts.flatMap(({ calls = [] }) => calls),
		peers: parts.flatMap(({ peers = [] }) => peers),
		routineNames: parts.flatMap(({ routineNames = [] }) => routineNames),
		markedNames: parts.flatMap(({ markedNames = [] }) => markedNames),
		usualRate: Math.max(0, ...parts.map(({ usualRate = 0 }) => usualRate)),
	};
}

const cache = new WeakMap<Plan, { readonly sources: Sources; readonly outline: LabOutline }>();

/** Returns the same object for the same arguments. */
export function outlineLab(plan: Plan, sources: Sources): LabOutline {
	const cached = cache.get(plan);
	if (cached?.sources === sources) return cached.outline;
	const outline = mergeOutlines(plan, sources);
	cache.set(plan, { sources, outline });
	return outline;
}
