/** Places the strip above the racks: the card of the file in use, the name servers and the laptop. Pure. */
import type { Box, Size } from "../../geometry/boxes.ts";
import type { Header } from "./rack-view.ts";

export interface HeaderContent extends Pick<Header, "beadNames"> {
	/** Undefined if none is drawn. */
	readonly nameServers: Size | undefined;
	/** With its name. Undefined if it is not drawn. */
	readonly laptopWidthPx: number | undefined;
}

const laptop = { radius: 22, top: 28 };
const fileCard = { top: 32, widthPxMin: 180, widthPxMax: 330, gapPx: 12 };
const firstStep = { widthPxMin: 100, widthPxUsual: 168, widthPxMax: 230 };
const nameServers = { top: 4, heightPxMin: 78 };
/** Two lines of text. */
const stepLabelPx = 32;
const labelGapPx = 3;
const aboveBusPx = 6;
const belowBusPx = 15;
/** The results return this far below the arrow of the command. */
const returnArrowPx = 13;
/** The arrow to the tasks leaves the name servers this far from their left edge, and its label begins beside it. */
export const taskArrowInsetPx = 16;
const besideArrowPx = 12;

const labelTopOf = (content: HeaderContent): number =>
	nameServers.top + Math.max(nameServers.heightPxMin, content.nameServers?.height ?? 0) + labelGapPx;

const fixedWidthOf = (content: HeaderContent): number =>
	fileCard.gapPx + (content.nameServers?.width ?? 0) + Math.max(laptop.radius * 2, content.laptopWidthPx ?? 0);

export const headerSizeMin = (content: HeaderContent): Size => ({
	width: fileCard.widthPxMin + fixedWidthOf(content) + firstStep.widthPxMin,
	height: labelTopOf(content) + stepLabelPx + aboveBusPx + belowBusPx,
});

export function placeHeader(content: HeaderContent, { left, right }: Pick<Box, "left" | "right">): Header {
	const freePx = right - left - fixedWidthOf(content);
	const cardPx = Math.max(fileCard.widthPxMin, Math.min(fileCard.widthPxMax, freePx - firstStep.widthPxUsual));
	const laptopLeft = right - Math.max(laptop.radius * 2, content.laptopWidthPx ?? 0);
	const laptopX = (laptopLeft + right) / 2;
	const namesRight = laptopLeft - Math.min(firstStep.widthPxMax, freePx - cardPx);
	const namesLeft = namesRight - (content.nameServers?.width ?? 0);
	const labelTop = labelTopOf(content);
	const labelBottom = labelTop + stepLabelPx;
	const arrowY = laptop.top + laptop.radius;
	const symbol = { left: laptopX - laptop.radius, right: laptopX + laptop.radius, top: laptop.top };
	return {
		heading: { left, right: left + cardPx, top: 0, bottom: fileCard.top },
		fileCard: { left, right: left + cardPx, top: fileCard.top, bottom: labelBottom },
		nameServers: content.nameServers && {
			left: namesLeft,
			right: namesRight,
			top: nameServers.top,
			bottom: nameServers.top + content.nameServers.height,
		},
		beadNames: content.beadNames,
		laptop: content.laptopWidthPx === undefined ? undefined : { ...symbol, bottom: arrowY + laptop.radius },
		firstStep: {
			left: namesRight + labelGapPx,
			right: laptopLeft - labelGapPx,
			top: arrowY - aboveBusPx - stepLabelPx,
			bottom: arrowY - aboveBusPx,
		},
		thirdStep: {
			left: namesRight + labelGapPx,
			right: laptopLeft - labelGapPx,
			top: arrowY + returnArrowPx,
			bottom: labelTop,
		},
		secondStep: {
			left: namesLeft + taskArrowInsetPx + besideArrowPx,
			right: laptopX - besideArrowPx,
			top: labelTop,
			bottom: labelBottom,
		},
		busY: labelBottom + aboveBusPx,
	};
}
