/** The work of a workload: each request, by its server. Like the result of a test, it leaves out the set-up. Pure. */

import type { WorkDeclaration } from "../../shared/health/work.ts";
import { quoted } from "../../shared/narration/turning-point-text.ts";
import { requestKind } from "../common/work.ts";
import { requestSpan } from "./client.ts";
import { requestCompleted, requestInvoked } from "./fact-names.ts";
import { errorCodes } from "./rpc.ts";

export const workloadWork: WorkDeclaration = (run, openBook) => {
	const book = openBook({ ...requestKind, keyWord: "to" });
	// A client publishes a request right after the start of its span, and its outcome right before the end.
	let startedId = 0;
	let isConflict = false;
	run.onSpanStart(requestSpan, (id) => {
		startedId = id;
	});
	run.onFact(requestInvoked, ({ phase, server }) => phase !== "setup" && book.begin(startedId, { key: server }));
	run.onFact(requestCompleted, ({ outcome }) => {
		isConflict = outcome.kind === "failed" && outcome.code === errorCodes.txnConflict;
	});
	run.onSpan(requestSpan, ({ id, isOk, attributes }) => {
		if (isOk || isConflict) return book.end(id, isOk ? "served" : "void");
		const { type, server } = attributes();
		book.end(id, "failed", { reason: `its ${quoted(String(type), 40)} request to ${String(server)} did not succeed` });
	});
};
