/** Lists the links of a node, a group or a line in a menu, because the drawing hides most of them. Pure. */

import { required } from "../../../../shared/errors.ts";
import { linkDirections } from "../../../../shared/events/snapshot.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { planIndexOf } from "../../../../shared/plan/plan-index.ts";
import { formatShortDuration } from "../../../../shared/time-text.ts";
import { strings } from "../../../strings.ts";
import type { DrawnTarget } from "../state/commands/tool.ts";
import { type Action, type ClusterState, menuEntriesMax, separated } from "./actions.ts";
import { groupsOf, type NodesTarget, nameInSentence, nodesOf, targetName } from "./targets.ts";

export type LinkOwner = NodesTarget | Extract<DrawnTarget, { readonly kind: "links" }>;

const labels = strings.faultTools.links;

export const isSwitch = (vertex: number, plan: Plan): boolean => vertex >= plan.nodes.length;

export function endsOf(link: number, plan: Plan): readonly number[] {
	const { a, b } = required(plan.links[link], "the link of a menu");
	return [a, b];
}

/** The target's nodes, and the switches of a region. */
export function verticesOf(target: NodesTarget, plan: Plan): ReadonlySet<number> {
	const region = target.kind === "group" ? target.group.region : undefined;
	const switches = plan.switches.flatMap((one, index) => (one.region === region ? [plan.nodes.length + index] : []));
	return new Set([...nodesOf(target), ...switches]);
}

/** The only switch of a region stands for the region. */
function placeName(vertex: number, plan: Plan): string {
	const names = planIndexOf(plan).vertexNames;
	const region = plan.switches[vertex - plan.nodes.length]?.region;
	const isOnlySwitch = plan.switches.filter((other) => other.region === region).length === 1;
	const group = isOnlySwitch ? groupsOf(plan).find((candidate) => candidate.region === region) : undefined;
	if (group === undefined) return required(names[vertex], "the end of a link");
	const [only, ...others] = group.nodes.map((node) => names[node]);
	return only !== undefined && others.length === 0 ? labels.regionOf(group.name, only) : group.name;
}

function latencyText(link: number, { plan, view }: ClusterState): string {
	const planned = required(plan.links[link], "the link of a menu");
	const floorsUs = linkDirections.map((side) => view.links[link]?.overrides?.[side].floorUs ?? planned[side].floorUs);
	return [...new Set(floorsUs.map(formatShortDuration))].join(" / ");
}

/** Splits a long list into submenus. */
function paged(items: readonly Action[]): readonly Action[] {
	if (items.length <= menuEntriesMax) return items;
	const size = Math.max(menuEntriesMax, Math.ceil(items.length / menuEntriesMax));
	return Array.from({ length: Math.ceil(items.length / size) }, (_, page): Action => {
		const part = items.slice(page * size, (page + 1) * size);
		const first = required(part[0], "the first link of a page");
		if (part.length === 1) return first;
		const label = labels.range({ first: first.label, last: required(part.at(-1), "the last link of a page").label });
		return { id: `page${page}`, label, icon: first.icon, items: paged(part) };
	});
}

/**
 * The links that lead out of the target, and submenus for those inside it and those between switches.
 * @param actionFor what choosing a link does
 */
export function listLinks(
	target: LinkOwner,
	state: ClusterState,
	actionFor: (link: number) => Action,
): readonly Action[] {
	const { plan } = state;
	const bothEnds = (link: number): string => targetName(state, { kind: "link", link });
	const list = (links: readonly number[], labelOf = bothEnds): readonly Action[] =>
		paged(
			links.map((link) => {
				const { key: _key, hasSeparator: _hasSeparator, ...action } = actionFor(link);
				return { ...action, label: labelOf(link), detail: latencyText(link, state), link };
			}),
		);
	if (target.kind === "links") return list(target.links);

	const inside = verticesOf(target, plan);
	const endsInside = (link: number): readonly number[] => endsOf(link, plan).filter((end) => inside.has(end));
	const withEndsInside = (count: number): readonly number[] =>
		[...plan.links.keys()].filter((link) => endsInside(link).length === count);
	const farEnd = (link: number): string =>
		labels.to(
			placeName(
				required(
					endsOf(link, plan).find((end) => !inside.has(end)),
					"the far end",
				),
				plan,
			),
		);
	const submenu = (id: string, label: string, links: readonly number[]): readonly Action[] => {
		const items = list(links);
		return items[0] === undefined ? [] : [{ id, label, icon: items[0].icon, items }];
	};
	const outer = withEndsInside(1);
	const inner = withEndsInside(2);
	// A region lists the links of its own switches. Other switches belong to nothing that is drawn.
	const hasSwitch = inside.size > nodesOf(target).length;
	const trunks = hasSwitch
		? []
		: withEndsInside(0).filter((link) => endsOf(link, plan).every((end) => isSwitch(end, plan)));
	const hasOneExit = new Set(outer.flatMap(endsInside)).size === 1;
	return [
		...list(outer, hasOneExit ? farEnd : bothEnds),
		...separated(
			...submenu("innerLinks", labels.inside(inner.length, nameInSentence(state, target)), inner),
			...submenu("switchLinks", labels.betweenSwitches(trunks.length), trunks),
		),
	];
}
