/** The work of atomic commit: each transaction, from the request for votes to its outcome. Pure. */

import { required } from "../../shared/errors.ts";
import type { WorkDeclaration } from "../../shared/health/work.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { configOf, declareDemand } from "../common/work.ts";
import { readCommitConfig } from "./config.ts";
import { transactionBegun, transactionDecided, transactionVoted } from "./fact-names.ts";

export const transactionWorkId = "commit.transaction";

export const commitWork: WorkDeclaration = (run, openBook) => {
	const book = openBook({
		id: transactionWorkId,
		noun: { one: "transaction", many: "transactions" },
		success: { one: "committed", many: "committed" },
		failure: "aborted although nobody voted no",
		voidText: "got a no vote",
		hasOwnAskers: true,
	});
	const coordinator = required(run.nodesOf("commit")[0], "the coordinator");
	const { endless, transactions } = configOf(run, { node: coordinator, service: "commit" }, readCommitConfig);
	const votes = new RecentMap<number, Map<number, boolean>>();
	let begunCount = 0;
	run.onFact(transactionBegun, ({ transaction }) => {
		begunCount++;
		votes.set(transaction, new Map());
		book.begin(transaction);
	});
	run.onFact(transactionVoted, ({ transaction, yes }, { node }) => votes.get(transaction)?.set(node, yes));
	run.onFact(transactionDecided, ({ transaction, outcome }, { node }) => {
		const known = votes.get(transaction);
		// A participant that has not voted yes decides only about its own part.
		if (known === undefined || (node !== coordinator && known.get(node) !== true)) return;
		const hasNoVote = [...known.values()].includes(false);
		book.end(transaction, outcome === "commit" ? "served" : hasNoVote ? "void" : "failed");
	});
	// After a crash the coordinator decides the transactions in its log, so only the loss of the log ends them.
	run.onEvent("diskWiped", (_event, { node }) => {
		if (node === coordinator && run.faults.on(node, "down") !== null) book.endAllOf(node, "failed");
	});
	const isNeeded = (): boolean => endless || begunCount < transactions;
	declareDemand(run, book, { asker: coordinator, nodes: [coordinator], isNeeded });
};
