/** The work of shoppers: each request, by its cart. Whether the answer has all items is left to the checks. Pure. */

import type { WorkDeclaration } from "../../shared/health/work.ts";
import type { FinishedSpan } from "../../shared/narration/narration.ts";
import { declareSpans } from "../common/work.ts";
import { addSpan, checkSpan } from "./shoppers.ts";

export const shoppersWork: WorkDeclaration = (run, openBook) => {
	const book = openBook({ noun: { one: "cart request", many: "cart requests" }, keyWord: "for cart", story: {} });
	const cartOf = (span: FinishedSpan): string => String(span.attributes().cart);
	for (const name of [addSpan, checkSpan]) declareSpans(run, book, name, (span) => ({ key: cartOf(span) }));
	// A shopper leaves after looking at the cart.
	run.onSpan(checkSpan, (span) => book.retire(cartOf(span)));
};
