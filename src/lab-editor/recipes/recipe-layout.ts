/** Places the members of a recipe on the plan: in columns from left to right, within a horizontal band. Pure. */

import type { Member } from "../../shared/service/recipe.ts";
import type { Draft } from "../edits/draft.ts";
import { roundPoint } from "../edits/node-edits.ts";
import { toPoint } from "../lab-graph.ts";
import type { Point } from "../model.ts";
import { mapsAt, type RawMap } from "../raw-data.ts";

const marginX = 0.05;
/** Leaves room for the names of a group on the right. On its left, the links would have to bend round them. */
const groupMarginX = 0.2;
const columnGapMax = 0.65;
const bandHeights = { usual: 0.6, dropped: 0.4, min: 0.25 };
/** Between a band and the nodes above or below it. */
const bandGap = 0.2;
/** Between the nodes of a group that shares its column. */
const stackedNodeGap = 0.1;

interface Band {
	readonly top: number;
	readonly height: number;
}

const clamp = (value: number, low: number, high: number): number => Math.min(high, Math.max(low, value));

function bandAround(middle: number, height: number): Band {
	return { top: clamp(middle - height / 2, 0, 1 - height), height };
}

/** Maps the heights of all nodes and switches from `old` to `target`. */
function squeeze(draft: Draft, old: Band, target: Band): void {
	const paths = [...mapsAt(draft.data, ["nodes"]), ...mapsAt(draft.data, ["switches"])].flatMap(({ path }) => [
		[...path, "position"],
		[...path, "positions", "from"],
		[...path, "positions", "to"],
		...mapsAt(draft.data, [...path, "members"]).map((member) => [...member.path, "position"]),
	]);
	const moved = paths.flatMap((path) => {
		const point = toPoint(draft.get(path));
		if (point === undefined) return [];
		const [, y] = roundPoint([0, target.top + ((point[1] - old.top) / old.height) * target.height]);
		return [{ path: [...path, 1], value: y }];
	});
	draft.replaceAll(moved);
}

/**
 * A free band above or below the nodes. If there is none, the nodes move up to make room.
 * @returns undefined if the plan should place the new nodes: the others have no positions, or regions that must stay
 */
function freeBand(draft: Draft, newCount: number): Band | undefined {
	const { vertices } = draft.graph;
	if (vertices.length === 0) return bandAround(0.5, bandHeights.usual);
	const ys = vertices.flatMap(({ position }) => (position === undefined ? [] : [position[1]]));
	if (ys.length === 0 || vertices.some(({ kind }) => kind === "region")) return undefined;
	const top = Math.min(...ys);
	const bottom = Math.max(...ys);
	if (1 - bottom - bandGap >= bandHeights.min) return { top: bottom + bandGap, height: 1 - bottom - bandGap };
	if (top - bandGap >= bandHeights.min) return { top: 0, height: top - bandGap };
	const room = 1 - bandGap;
	const height = clamp((room * newCount) / (newCount + vertices.length), bandHeights.min, room / 2);
	squeeze(draft, { top, height: bottom - top }, { top: 0, height: Math.min(bottom - top, room - height) });
	return { top: 1 - height, height };
}

function columnsOf(members: readonly Member[]): readonly (readonly Member[])[] {
	const columns: Member[][] = [];
	for (const member of members) {
		const last = columns.at(-1);
		if (last !== undefined && member.isBelowPrevious) last.push(member);
		else columns.push([member]);
	}
	return columns;
}

function placeAt({ count }: Member, x: number, { top, height }: Band): RawMap {
	if (count === undefined) return { position: roundPoint([x, top + height / 2]) };
	return { positions: { from: roundPoint([x, top]), to: roundPoint([x, top + height]) } };
}

export interface LayoutOptions {
	readonly focus: Member;
	/** Where the focus goes, as far as the others still fit. By default the members get a free band. */
	readonly position: Point | undefined;
	/** A switch takes the middle of the band, and the middle column moves to the bottom. */
	readonly hasHub: boolean;
}

/** @returns the `position` or `positions` of each member that gets one, and of the hub */
export function layOut(
	draft: Draft,
	members: readonly Member[],
	{ focus, position, hasHub }: LayoutOptions,
): ReadonlyMap<Member | "hub", RawMap> {
	if (members.length === 1 && focus.count === undefined && draft.graph.vertices.length > 0)
		// Without a position, the plan puts a node beside its neighbours.
		return new Map(position === undefined ? [] : [[focus, { position: roundPoint(position) }]]);
	const nodeCount = members.reduce((sum, { count = 1 }) => sum + count, 0);
	const band = position === undefined ? freeBand(draft, nodeCount) : bandAround(position[1], bandHeights.dropped);
	const places = new Map<Member | "hub", RawMap>();
	if (band === undefined) return places;
	const columns = columnsOf(members);
	const marginRight = columns.at(-1)?.some(({ count }) => count !== undefined) ? groupMarginX : marginX;
	const gap = Math.min(columnGapMax, (1 - marginX - marginRight) / Math.max(1, columns.length - 1));
	const width = gap * (columns.length - 1);
	const focusColumn = Math.max(
		0,
		columns.findIndex((column) => column.includes(focus)),
	);
	const wantedLeft = position === undefined ? (columns.length === 1 ? 0.5 : marginX) : position[0] - gap * focusColumn;
	const left = clamp(wantedLeft, marginX, 1 - marginRight - width);
	for (const [index, column] of columns.entries()) {
		for (const [row, member] of column.entries()) {
			const y = band.top + (band.height * row) / (column.length - 1);
			const own = column.length === 1 ? band : bandAround(y, ((member.count ?? 1) - 1) * stackedNodeGap);
			places.set(member, placeAt(member, left + gap * index, own));
		}
	}
	const middle = columns[Math.floor(columns.length / 2)]?.[0];
	if (hasHub && middle !== undefined) {
		const x = left + width / 2;
		places.set("hub", { position: roundPoint([x, band.top + band.height / 2]) });
		places.set(middle, placeAt(middle, x, { top: band.top + band.height, height: 0 }));
	}
	return places;
}
