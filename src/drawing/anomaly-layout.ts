/**
 * Lays out an anomaly: its transactions as a column of boxes with a row for each operation, and its edges as arrows
 * beside them, from row to row. Arrows between neighbours alternate between the right and the left, and a cycle's last
 * arrow returns outside them, so the arrows of a cycle never cross. Pure.
 */
import type { AnomalyEdge, AnomalyPlace } from "../shared/check/anomaly.ts";
import {
	type AnomalyExcerpt,
	type ExcerptSize,
	shortenAnomaly,
	type TransactionExcerpt,
} from "../shared/check/anomaly-excerpt.ts";
import { required } from "../shared/errors.ts";
import { dependencyLabels, operationText, outcomeLabels, periodText } from "./anomaly-text.ts";
import type { Point } from "./geometry/points.ts";
import type { Area } from "./surface.ts";
import { wrapWords } from "./text/fit.ts";
import { type Font, fonts, measureIn } from "./text/fonts.ts";

export const anomalyMetrics = { textPx: 14, linePx: 18, paddingPx: 7, badgeRadiusPx: 9 } as const;
const { textPx, linePx, paddingPx, badgeRadiusPx } = anomalyMetrics;
const rowPaddingPx = 2;
const marginPx = 6;
/** From a box to the nearest lane, and between lanes. */
const lanePx = 14;
const labelPx = 22;
const boxWidthPxMin = 190;
const rowLinesMax = 6;
const wideFromPx = 400;
const narrowSize: ExcerptSize = { operationsMax: 6, elementsMax: 8 };
const wideSize: ExcerptSize = { operationsMax: 10, elementsMax: 16 };

export interface AnomalyRow {
	readonly role: "heading" | "period" | "operation";
	readonly lines: readonly string[];
	readonly area: Area;
	/** `joined` if an arrow ends here. */
	readonly emphasis: "none" | "joined" | "marked";
}

export interface AnomalyBox {
	/** Before it was shortened for the picture. */
	readonly transaction: TransactionExcerpt;
	readonly area: Area;
	/** The heading, the period, then the operations. */
	readonly rows: readonly AnomalyRow[];
}

export interface AnomalyArrow {
	readonly edge: AnomalyEdge;
	/** From the tail to the head. */
	readonly points: readonly Point[];
	/** The edge's number, from 1, centred on the line. */
	readonly badge: { readonly number: number; readonly x: number; readonly y: number };
	/** Level with the badge. */
	readonly label: { readonly text: string; readonly x: number; readonly anchor: "start" | "end" };
}

export interface AnomalyLayout {
	readonly widthPx: number;
	readonly heightPx: number;
	readonly boxes: readonly AnomalyBox[];
	readonly arrows: readonly AnomalyArrow[];
}

type Side = "left" | "right";

interface Route {
	readonly edge: AnomalyEdge;
	readonly side: Side;
	/** Counted outwards from 0. */
	readonly lane: number;
	/** The label is in the gap below this box. */
	readonly gap: number;
	/** The arrow leaves the last box on the right and passes below it, because another one arrives on its left. */
	readonly passesBelow: boolean;
}

function planRoutes({ edges, transactions }: AnomalyExcerpt): readonly Route[] {
	const spans = edges.map((edge) => ({
		edge,
		top: Math.min(edge.from.transaction, edge.to.transaction),
		bottom: Math.max(edge.from.transaction, edge.to.transaction),
	}));
	const direct = spans.filter(
		(span) => span === spans.find(({ top, bottom }) => top === span.top && bottom === top + 1),
	);
	const leftGaps = direct.map(({ top }) => top).filter((gap) => gap % 2 === 1);
	const outer = spans.filter((span) => !direct.includes(span));
	const last = transactions.length - 1;
	return spans.map((span): Route => {
		const { edge, top, bottom } = span;
		if (direct.includes(span))
			return { edge, side: top % 2 === 0 ? "right" : "left", lane: 0, gap: top, passesBelow: false };
		const lane = outer.indexOf(span) + (leftGaps.length > 0 ? 1 : 0);
		const endsOnLeft = leftGaps.includes(bottom - 1);
		const gap = endsOnLeft ? Math.max(top, bottom - 2) : bottom - 1;
		const passesBelow = endsOnLeft && outer.length === 1 && edge.from.transaction === last;
		return { edge, side: "left", lane, gap, passesBelow };
	});
}

const headingRow = 0;
const periodRow = 1;
const firstOperationRow = 2;

function rowIndex({ operation }: AnomalyPlace, edge: AnomalyEdge | null): number {
	if (operation !== null) return firstOperationRow + operation;
	return edge?.kind === "realtime" ? periodRow : headingRow;
}

function layOutRows(
	anomaly: AnomalyExcerpt,
	index: number,
	{ x, y, width }: Omit<Area, "height">,
	font: Font,
): AnomalyRow[] {
	const transaction = required(anomaly.transactions[index], "a transaction");
	const { name, client, server, outcome, operations } = transaction;
	const isHere = (place: AnomalyPlace): boolean => place.transaction === index;
	const marked = anomaly.marked.filter(isHere).map((place) => rowIndex(place, null));
	const joined = anomaly.edges.flatMap((edge) => [edge.from, edge.to].filter(isHere).map((end) => rowIndex(end, edge)));
	const heading = `${name}: ${client} → ${server}${outcome === "committed" ? "" : `, ${outcomeLabels[outcome]}`}`;
	let top = y;
	return [heading, periodText(transaction), ...operations.map(operationText)].map((text, i) => {
		const measure = measureIn(i === headingRow ? font.bold : font.regular, textPx);
		const lines = wrapWords(text, width - 2 * paddingPx, measure, rowLinesMax);
		const area = { x, y: top, width, height: lines.length * linePx + 2 * rowPaddingPx };
		top += area.height;
		const role = i === headingRow ? "heading" : i === periodRow ? "period" : "operation";
		return { role, lines, area, emphasis: marked.includes(i) ? "marked" : joined.includes(i) ? "joined" : "none" };
	});
}

interface Port {
	readonly side: Side;
	readonly area: Area;
}

/** The tail and the head of each route. */
function findPorts(routes: readonly Route[], boxes: readonly AnomalyBox[]): readonly (readonly [Port, Port])[] {
	return routes.map(({ edge, side, passesBelow }) => {
		const areaOf = (place: AnomalyPlace): Area =>
			required(boxes[place.transaction]?.rows[rowIndex(place, edge)], "the row of an arrow's end").area;
		return [
			{ side: passesBelow ? "right" : side, area: areaOf(edge.from) },
			{ side, area: areaOf(edge.to) },
		];
	});
}

/** Ports on the same side of a row share its height. */
function pointOf(port: Port, all: readonly Port[]): readonly [x: number, y: number] {
	const { side, area } = port;
	const sharing = all.filter((other) => other.side === side && other.area === area);
	const textHeightPx = area.height - (linePx - textPx) - 2 * rowPaddingPx;
	const offset = (sharing.indexOf(port) + 0.5) / sharing.length - 0.5;
	const y = area.y + area.height / 2 + offset * textHeightPx;
	return [side === "left" ? area.x : area.x + area.width, y];
}

/** @param widthPxWanted is exceeded only if the arrows leave too little room for the boxes */
export function layOutAnomaly(whole: AnomalyExcerpt, widthPxWanted: number, font: Font = fonts.drawing): AnomalyLayout {
	const anomaly = shortenAnomaly(whole, widthPxWanted >= wideFromPx ? wideSize : narrowSize);
	const routes = planRoutes(anomaly);
	const gutterPx = (side: Side): number => {
		const laneCount = Math.max(0, ...routes.filter((route) => route.side === side).map(({ lane }) => lane + 1));
		return laneCount === 0 ? marginPx : laneCount * lanePx + badgeRadiusPx + 2;
	};
	const x = gutterPx("left");
	const rightPx = routes.some(({ passesBelow }) => passesBelow) ? lanePx + badgeRadiusPx + 2 : gutterPx("right");
	const width = Math.max(boxWidthPxMin, widthPxWanted - x - rightPx);
	const labelYs = new Map<Route, number>();
	let y = marginPx;
	const boxes = whole.transactions.map((transaction, i): AnomalyBox => {
		const rows = layOutRows(anomaly, i, { x, y, width }, font);
		const area = { x, y, width, height: rows.reduce((sum, row) => sum + row.area.height, rowPaddingPx) };
		y += area.height + marginPx;
		for (const route of routes.filter(({ gap }) => gap === i)) {
			labelYs.set(route, y + labelPx / 2);
			y += labelPx;
		}
		y += marginPx;
		return { transaction, area, rows };
	});
	const ports = findPorts(routes, boxes);
	const arrows = routes.map((route, i): AnomalyArrow => {
		const { edge, side, lane, passesBelow } = route;
		const [tail, head] = required(ports[i], "the ports of a route");
		const [tailX, tailY] = pointOf(tail, ports.flat());
		const [headX, headY] = pointOf(head, ports.flat());
		const laneX = side === "left" ? x - (lane + 1) * lanePx : x + width + lanePx;
		const turnX = tailX + lanePx;
		const detour = [
			{ x: turnX, y: tailY },
			{ x: turnX, y },
			{ x: laneX, y },
		];
		const start = passesBelow ? detour : [{ x: laneX, y: tailY }];
		return {
			edge,
			points: [{ x: tailX, y: tailY }, ...start, { x: laneX, y: headY }, { x: headX, y: headY }],
			badge: { number: i + 1, x: laneX, y: required(labelYs.get(route), "the place of a label") },
			label: {
				text: dependencyLabels[edge.kind],
				...(side === "left" ? { x, anchor: "start" } : { x: x + width, anchor: "end" }),
			},
		};
	});
	const belowPx = routes.some(({ passesBelow }) => passesBelow) ? marginPx : -marginPx;
	return { widthPx: x + width + rightPx, heightPx: y + belowPx, boxes, arrows };
}
