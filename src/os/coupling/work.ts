/** The work of both variants: each computation. The checks judge its result. Pure. */

import type { WorkDeclaration } from "../../shared/health/work.ts";
import { bulk, declareOwnAsker } from "../common/work.ts";
import { workBegun, workDone } from "./fact-names.ts";
import { workNames } from "./works.ts";

export const computationWorkId = "coupling.computation";

export const couplingWork: WorkDeclaration = (run, openBook) => {
	const book = openBook({
		id: computationWorkId,
		noun: { one: "computation", many: "computations" },
		success: { one: "finished", many: "finished" },
		failure: "broke off",
		askerWord: "on",
		hasOwnAskers: true,
		...bulk,
	});
	const finished = new Set<number>();
	run.onFact(workBegun, (_work, { node }) => book.begin(node));
	run.onFact(workDone, ({ work }, { node }) => {
		book.end(node, "served");
		if (work === workNames.at(-1)) finished.add(node);
	});
	for (const node of [...run.nodesOf("coupling-box"), ...run.nodesOf("coupling-lead")])
		declareOwnAsker(run, book, node, () => run.plan.freePlay !== undefined || !finished.has(node));
};
