/** The work of a search front end: each query, which it asks by itself. Pure. */

import type { WorkDeclaration } from "../../shared/health/work.ts";
import { usPerSecond } from "../../shared/units.ts";
import { configOf, declareOwnAsker, declareSpans } from "../common/work.ts";
import { readSearchConfig } from "./config.ts";
import { querySpan } from "./front.ts";

export const searchWork: WorkDeclaration = (run, openBook) => {
	const fronts = run
		.nodesOf("search")
		.map((node) => ({ node, ...configOf(run, { node, service: "search" }, readSearchConfig) }));
	const book = openBook({
		noun: { one: "query", many: "queries" },
		success: { one: "was answered", many: "were answered" },
		// Its servers are slow now and then by design, which the checks judge.
		patienceUs: Math.max(usPerSecond, ...fronts.map(({ timeoutUs }) => timeoutUs)),
		hasOwnAskers: true,
		story: {},
	});
	declareSpans(run, book, querySpan);
	for (const { node, endless, queries } of fronts) {
		let askedCount = 0;
		run.onSpanStart(querySpan, (_id, source) => {
			if (source.node === node) askedCount++;
		});
		declareOwnAsker(run, book, node, () => endless || askedCount < queries);
	}
};
