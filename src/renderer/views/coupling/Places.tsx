/** Where the nodes of the coupling lesson drawing stand: in one room, or each in its own city. */
import type { ReactElement } from "react";
import type { Point } from "../../../drawing/geometry/points.ts";
import type { Area } from "../../../drawing/surface.ts";
import { lessonCouplingStrings as labels } from "./lesson-strings.ts";

export const skylineHeight = 40;
/** The heights of the buildings, as parts of `skylineHeight`. */
const buildingRatios = [0.55, 1, 0.7, 0.4, 0.85];
const buildingCount = 4;
const buildingGap = 2;
const labelInset = 12;

export function Room({ area: { x, y, width, height } }: { readonly area: Area }): ReactElement {
	return (
		<g>
			<rect className="coupling-room" x={x + 1} y={y + 1} width={width - 2} height={height - 2} rx={10} />
			<text className="coupling-word is-small" x={x + width / 2} y={y + height - labelInset} textAnchor="middle">
				{labels.oneRoom}
			</text>
		</g>
	);
}

interface SkylineProps extends Point {
	readonly width: number;
	/** Neighbouring cities differ. */
	readonly variant: number;
}

/** The point is the middle of its ground. */
export function Skyline({ x, y, width, variant }: SkylineProps): ReactElement {
	const pitch = width / buildingCount;
	const buildings = Array.from({ length: buildingCount }, (_, index) => {
		const height = skylineHeight * (buildingRatios[(index + variant * 2) % buildingRatios.length] as number);
		return { left: x - width / 2 + index * pitch, top: y - height, height };
	});
	const walls = buildings.map(({ left, top, height }) => `M${left} ${top}h${pitch - buildingGap}v${height}H${left}z`);
	const windows = buildings.map(({ left, top }) => `M${left + (pitch - buildingGap) / 2} ${top + 5}V${y - 3}`);
	return (
		<g>
			<path className="coupling-buildings" d={walls.join("")} />
			<path className="coupling-windows" d={windows.join("")} strokeWidth={pitch / 3} />
		</g>
	);
}
