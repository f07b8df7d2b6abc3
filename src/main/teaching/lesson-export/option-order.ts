/** Decides how a learning platform orders the options of an exported question. */
import { type OptionList, refersToOtherOptions } from "../../../teaching/lesson/option-references.ts";
import { meaningfulOrder, type OptionOrder } from "../../../teaching/lesson/shuffle.ts";

/** A platform shuffles all options or none, so it cannot keep "None of these" last. */
export function exportedOrder(question: OptionList): OptionOrder & { readonly isShuffled: boolean } {
	const meaningful = meaningfulOrder(question);
	if (meaningful !== undefined) return { ...meaningful, isShuffled: false };
	const { options } = question;
	return { order: [...options.keys()], labelStyle: null, isShuffled: !options.some(refersToOtherOptions) };
}
