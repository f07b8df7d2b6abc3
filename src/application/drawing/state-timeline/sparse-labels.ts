/** Labels the items of a row that is mostly empty, so that words can also stand beside a narrow item. Pure. */
import { type Box, centreOf, overlapArea } from "../boxes.ts";
import { placeText, type Sheet, type TextMark } from "./marks.ts";

export interface SparseItem {
	readonly box: Box;
	/** From the best to the shortest. */
	readonly wordings: readonly string[];
}

const paddingPx = 3;
const gapPx = 4;
/** A label keeps this far from the items and labels that it does not belong to. */
const clearancePx = 10;

/** By item; undefined where nothing fits. Wider items choose first. */
export function labelSparseRow(
	sheet: Sheet,
	items: readonly SparseItem[],
	style: Pick<TextMark, "colour" | "isBold" | "hasBackdrop">,
): readonly (TextMark | undefined)[] {
	const { leftPx, rightPx } = sheet.axis;
	const labels = new Map<SparseItem, TextMark>();
	const widthOf = ({ box }: { readonly box: Box }): number => box.right - box.left;
	const isFree = ({ box }: TextMark, own: SparseItem): boolean => {
		const padded = { ...box, left: box.left - clearancePx, right: box.right + clearancePx };
		const isClear = (other: SparseItem | TextMark): boolean => other === own || overlapArea(other.box, padded) === 0;
		return box.left >= leftPx && box.right <= rightPx && items.every(isClear) && [...labels.values()].every(isClear);
	};
	const place = (item: SparseItem, text: string): TextMark | undefined => {
		const { x, y } = centreOf(item.box);
		const inside = [style.isBold, false]
			.map((isBold) => placeText(sheet, text, { ...style, isBold, x, y, anchor: "middle" }))
			.find((label) => widthOf(label) + 2 * paddingPx <= widthOf(item));
		const beside = { ...style, y, isBold: false, hasBackdrop: true };
		const sides = [
			placeText(sheet, `← ${text}`, { ...beside, x: item.box.right + gapPx }),
			placeText(sheet, `${text} →`, { ...beside, x: item.box.left - gapPx, anchor: "end" }),
		];
		return inside ?? sides.find((label) => isFree(label, item));
	};
	for (const item of items.toSorted((a, b) => widthOf(b) - widthOf(a)))
		for (const text of item.wordings) {
			const label = place(item, text);
			if (label === undefined) continue;
			labels.set(item, label);
			break;
		}
	return items.map((item) => labels.get(item));
}
