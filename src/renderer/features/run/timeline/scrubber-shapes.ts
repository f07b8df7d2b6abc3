/** The vertical layout of the time bar, and the shapes on it. */
import type { CommandOwner } from "../../../../shared/command/command-owners.ts";
import { measureTextWidth, sansFont } from "../../../drawing/canvas.ts";
import type { BarMark } from "../../../parts/fault-wording.ts";
import type { Palette } from "../../../state/theme.ts";
import { strings } from "../../../strings.ts";

/** The faults of one owner: their labels, and a line for their durations. */
export interface Row {
	readonly owner: CommandOwner;
	readonly textY: number;
	readonly lineY: number;
}

export const labRow: Row = { owner: "scenario", textY: 11.5, lineY: 17.5 };
export const userRow: Row = { owner: "user", textY: 60.5, lineY: 46.5 };
/** Faults without an owner, such as worn drives, belong to the lab. */
export const rowOf = (owner: BarMark["owner"]): Row => (owner === "user" ? userRow : labRow);

export const bandY = 23;
export const bandHeightPx = 18;
const reasonY = bandY + bandHeightPx - 2;
const reasonHeightPx = 4;
export const trackY = bandY + bandHeightPx / 2;
export const labelFont = `650 13px ${sansFont}`;
export const cursorRadiusPx = 10;

/** Taller than the band, so that a short one is not told by colour alone. A long one gets its word. */
export function paintOutage(context: CanvasRenderingContext2D, fromX: number, toX: number, palette: Palette): void {
	const word = strings.overview.outage;
	const wordPx = measureTextWidth(word, labelFont);
	context.fillStyle = palette.bad;
	context.fillRect(fromX, bandY - 1, toX - fromX, bandHeightPx + 2);
	context.fillStyle = palette.paper;
	context.font = labelFont;
	context.textAlign = "left";
	if (toX - fromX > wordPx + 8) context.fillText(word, fromX + 4, trackY + 4);
}

/** A thin strip along the lower edge of the band. Its border sets it off from the band and from an outage. */
export function paintReason(context: CanvasRenderingContext2D, fromX: number, toX: number, palette: Palette): void {
	context.fillStyle = palette.paper;
	context.fillRect(fromX - 1, reasonY - 1, toX - fromX + 2, reasonHeightPx + 2);
	context.fillStyle = palette.warning;
	context.fillRect(fromX, reasonY, toX - fromX, reasonHeightPx);
}

export function paintFork(context: CanvasRenderingContext2D, x: number, colour: string): void {
	context.strokeStyle = colour;
	context.lineWidth = 2.5;
	context.setLineDash([3, 3]);
	context.beginPath();
	context.moveTo(x, labRow.lineY - 3);
	context.lineTo(x, userRow.lineY + 3);
	context.stroke();
	context.setLineDash([]);
}

export function paintDivergence(context: CanvasRenderingContext2D, x: number, colour: string): void {
	context.fillStyle = colour;
	context.beginPath();
	context.moveTo(x, trackY - 9);
	context.lineTo(x + 7, trackY);
	context.lineTo(x, trackY + 9);
	context.lineTo(x - 7, trackY);
	context.fill();
}

/** A dashed ring where the cursor will stop. */
export function paintGoal(context: CanvasRenderingContext2D, x: number, colour: string): void {
	context.strokeStyle = colour;
	context.lineWidth = 2;
	context.setLineDash([4, 3]);
	context.beginPath();
	context.arc(x, trackY, cursorRadiusPx, 0, Math.PI * 2);
	context.stroke();
	context.setLineDash([]);
}

/** A stroke across the end of a fault's line. */
export function paintRepair(context: CanvasRenderingContext2D, x: number, y: number, colour: string): void {
	context.strokeStyle = colour;
	context.lineWidth = 2.5;
	context.beginPath();
	context.moveTo(x, y - 4);
	context.lineTo(x, y + 4);
	context.stroke();
}

/** A triangle that points at the band. That of a planned fault is hollow. */
export function paintPin(
	context: CanvasRenderingContext2D,
	x: number,
	{ owner, isPlanned }: BarMark,
	colour: string,
): void {
	const { lineY } = rowOf(owner);
	const towardsBand = Math.sign(trackY - lineY);
	context.fillStyle = colour;
	context.strokeStyle = colour;
	context.lineWidth = 1.25;
	context.beginPath();
	context.moveTo(x - 4.5, lineY - 3 * towardsBand);
	context.lineTo(x + 4.5, lineY - 3 * towardsBand);
	context.lineTo(x, lineY + 4.5 * towardsBand);
	context.closePath();
	if (isPlanned === true) context.stroke();
	else context.fill();
}
