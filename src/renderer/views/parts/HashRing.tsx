/** The ring of consistent hashing. Positions are 0..1, clockwise from the top. */
import type { ReactElement } from "react";
import type { Point } from "../../../drawing/geometry/points.ts";
import { viewStrings } from "./strings.ts";
import "./hash-ring.css";

/** A key, or a server's point, with its name beside the ring. */
export interface RingMark {
	readonly ratio: number;
	readonly kind: "key" | "point";
	readonly text: string;
	readonly note?: string | undefined;
	readonly tone?: "warning" | "bad" | undefined;
}

/** The part of the ring that ends at a point. */
export interface RingArc {
	readonly fromRatio: number;
	readonly ratio: number;
	readonly colour: string;
	/** Stands inside the ring, at the point. */
	readonly label: string | undefined;
}

interface HashRingProps {
	readonly marks: readonly RingMark[];
	readonly arcs?: readonly RingArc[];
	/** The lines in the middle. */
	readonly legend: readonly string[];
}

const radius = 90;
const charWidth = 8.5;
const lineHeight = 19;
const labelRadius = radius + 12;
/** Labels inside the ring take turns at these distances, so that those of close points stay apart. */
const innerRadii = [77, 66, 55];

function pointAt(ratio: number, distance: number): Point {
	return { x: distance * Math.sin(2 * Math.PI * ratio), y: -distance * Math.cos(2 * Math.PI * ratio) };
}

const pathPoint = (ratio: number, distance: number): string => Object.values(pointAt(ratio, distance)).join(" ");

/** Puts the labels of one side, from the top, as near to their marks as they fit. */
function placeLabels(marks: readonly RingMark[], reach: number): readonly (RingMark & { readonly y: number })[] {
	let y = -reach - lineHeight;
	return marks.map((mark, index) => {
		const lowest = reach - (marks.length - 1 - index) * lineHeight;
		y = Math.min(lowest, Math.max(y + lineHeight, pointAt(mark.ratio, labelRadius).y));
		return { ...mark, y };
	});
}

export function HashRing({ marks, arcs = [], legend }: HashRingProps): ReactElement {
	const clockwise = marks.toSorted((a, b) => a.ratio - b.ratio);
	const sides = [clockwise.filter(({ ratio }) => ratio < 0.5), clockwise.filter(({ ratio }) => ratio >= 0.5).reverse()];
	const reach = Math.max(labelRadius, ...sides.map(({ length }) => ((length - 1) * lineHeight) / 2));
	const chars = Math.max(0, ...marks.map(({ text, note = "" }) => `${text} ${note}`.length));
	const width = 2 * (labelRadius + (chars + 1) * charWidth);
	const height = 2 * reach + lineHeight;
	const label = `${viewStrings.ring}: ${clockwise.map(({ text }) => text).join(", ")}`;
	return (
		<svg
			className="hash-ring"
			viewBox={`${-width / 2} ${-height / 2} ${width} ${height}`}
			role="img"
			aria-label={label}
		>
			<circle r={radius} className="ring-line" />
			{arcs.map(({ fromRatio, ratio, colour, label: name }, index) => {
				const distance = innerRadii[index % innerRadii.length] as number;
				const curve = `A ${radius} ${radius} 0 0 1`;
				const halves = [(fromRatio + ratio) / 2, ratio].map((end) => `${curve} ${pathPoint(end, radius)}`);
				const tickEnd = pathPoint(ratio, name === undefined ? radius - 14 : distance + 5);
				return (
					// biome-ignore lint/suspicious/noArrayIndexKey: two points can have the same position
					<g key={index} style={{ color: colour }}>
						<path className="ring-arc" d={`M ${pathPoint(fromRatio, radius)} ${halves.join(" ")}`} />
						<path className="ring-tick" d={`M ${pathPoint(ratio, radius)} L ${tickEnd}`} />
						{name !== undefined && (
							<text className="ring-name" {...pointAt(ratio, distance)}>
								{name}
							</text>
						)}
					</g>
				);
			})}
			{legend.map((line, index) => (
				<text key={line} y={(index - (legend.length - 1) / 2) * lineHeight} className="ring-note">
					{line}
				</text>
			))}
			{sides
				.flatMap((side) => placeLabels(side, reach))
				// A key must not hide a point.
				.toSorted((a, b) => Number(a.kind === "point") - Number(b.kind === "point"))
				.map((mark, index) => (
					// biome-ignore lint/suspicious/noArrayIndexKey: a server can have several points
					<Mark key={index} {...mark} />
				))}
		</svg>
	);
}

function Mark({ ratio, kind, text, note, tone, y }: RingMark & { readonly y: number }): ReactElement {
	const at = pointAt(ratio, radius);
	const side = ratio < 0.5 ? 1 : -1;
	const x = side * (Math.max(Math.abs(at.x), Math.sqrt(Math.max(0, labelRadius ** 2 - y ** 2))) + 6);
	return (
		<g className={`ring-${kind} ${tone === undefined ? "" : `tone-${tone}`}`}>
			<path className="ring-line" d={`M ${at.x} ${at.y} L ${x} ${y}`} />
			<rect x={at.x - 5} y={at.y - 5} width={10} height={10} rx={kind === "key" ? 5 : 0} />
			<text x={x + 3 * side} y={y} textAnchor={side > 0 ? "start" : "end"}>
				{text} <tspan className="ring-note">{note}</tspan>
			</text>
		</g>
	);
}
