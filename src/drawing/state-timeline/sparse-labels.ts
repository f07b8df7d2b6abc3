/** Labels the items of a row that is mostly empty, so that words can also stand beside a narrow item. Pure. */
import { type Box, centreOf, overlapArea } from "../geometry/boxes.ts";
import { placeText, type Sheet, type TextMark } from "./marks.ts";

export interface SparseItem {
	readonly box: Box;
	/** From the best to the shortest. */
	readonly wordings: readonly string[];
	/** A shorter wording inside it is better than a longer one beside it. */
	readonly prefersInside?: boolean;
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
	const placeInside = (item: SparseItem, text: string): TextMark | undefined =>
		[style.isBold, false]
			.map((isBold) => placeText(sheet, text, { ...style, ...centreOf(item.box), isBold, anchor: "middle" }))
			.find((label) => widthOf(label) + 2 * paddingPx <= widthOf(item));
	const placeBeside = (item: SparseItem, text: string): TextMark | undefined => {
		const beside = { ...style, y: centreOf(item.box).y, isBold: false, hasBackdrop: true };
		const sides = [
			placeText(sheet, `← ${text}`, { ...beside, x: item.box.right + gapPx }),
			placeText(sheet, `${text} →`, { ...beside, x: item.box.left - gapPx, anchor: "end" }),
		];
		return sides.find((label) => isFree(label, item));
	};
	for (const item of items.toSorted((a, b) => widthOf(b) - widthOf(a))) {
		const inside = item.wordings.map((text) => placeInside(item, text));
		const anywhere = item.wordings.map((text, i) => inside[i] ?? placeBeside(item, text));
		const label = [...(item.prefersInside ? inside : []), ...anywhere].find((each) => each !== undefined);
		if (label !== undefined) labels.set(item, label);
	}
	return items.map((item) => labels.get(item));
}
