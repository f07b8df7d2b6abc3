/** Places the members of a recipe on the plan: in columns from left to right, along one horizontal band. Pure. */
import type { Vertex } from "../lab-graph.ts";
import type { Point } from "../model.ts";
import type { Member } from "./recipe.ts";

const marginX = 0.08;
const marginY = 0.15;
const columnGapMax = 0.4;
/** Between the members that share a column. */
const rowGap = 0.3;
/** Candidates for the band's middle, the preferred one first. */
const bands = [0.5, 0.85, 0.15, 0.68, 0.32];

const clamp = (value: number, low: number, high: number): number => Math.min(high, Math.max(low, value));

/** The band that is farthest from everything on the plan. */
function freeBand(vertices: readonly Vertex[]): number {
	const ys = vertices.flatMap(({ position }) => (position === undefined ? [] : [position[1]]));
	const clearance = (band: number): number => Math.min(1, ...ys.map((y) => Math.abs(y - band)));
	return bands.reduce((best, band) => (clearance(band) > clearance(best) ? band : best));
}

export interface LayoutOptions {
	readonly focus: Member;
	/** Where the focus goes, as far as the others still fit. By default the members are centred in a free band. */
	readonly position: Point | undefined;
	readonly vertices: readonly Vertex[];
}

export function layOut(
	members: readonly Member[],
	{ focus, position, vertices }: LayoutOptions,
): ReadonlyMap<Member, Point> {
	const columns: Member[][] = [];
	for (const member of members) {
		const last = columns.at(-1);
		if (last !== undefined && member.isBelowPrevious) last.push(member);
		else columns.push([member]);
	}
	const gap = Math.min(columnGapMax, (1 - 2 * marginX) / Math.max(1, columns.length - 1));
	const width = gap * (columns.length - 1);
	const focusColumn = columns.findIndex((column) => column.includes(focus));
	const wantedLeft = position === undefined ? (1 - width) / 2 : position[0] - gap * focusColumn;
	const left = clamp(wantedLeft, marginX, 1 - marginX - width);
	const middle = clamp(position?.[1] ?? freeBand(vertices), marginY, 1 - marginY);
	return new Map(
		columns.flatMap((column, index) =>
			column.map((member, row): [Member, Point] => [
				member,
				[left + gap * index, middle + rowGap * (row - (column.length - 1) / 2)],
			]),
		),
	);
}
