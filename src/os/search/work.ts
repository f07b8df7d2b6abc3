/** The work of a search front end: each query, which it asks by itself. Pure. */

import type { WorkDeclaration } from "../../shared/overview/work.ts";
import { configOf, declareOwnAsker, declareSpans } from "../common/work.ts";
import { readSearchConfig } from "./config.ts";
import { querySpan } from "./front.ts";

export const searchWork: WorkDeclaration = (run, openBook) => {
	const book = openBook({
		noun: { one: "query", many: "queries" },
		success: { one: "was answered", many: "were answered" },
		hasOwnAskers: true,
		story: {},
	});
	declareSpans(run, book, querySpan);
	for (const node of run.nodesOf("search")) {
		const { endless, queries } = configOf(run, { node, service: "search" }, readSearchConfig);
		let askedCount = 0;
		run.onSpanStart(querySpan, (_id, source) => {
			if (source.node === node) askedCount++;
		});
		declareOwnAsker(run, book, node, () => endless || askedCount < queries);
	}
};
