/**
 * The work of the clients of a quorum store. Reads and writes have different quorums, so they are two kinds. Pure.
 */

import type { WorkBook, WorkDeclaration } from "../../shared/health/work.ts";
import { declareSpans, requestKind } from "../common/work.ts";
import { addSpan, readSpan } from "./client.ts";
import { readSent } from "./fact-names.ts";
import { requestSpan } from "./register-client.ts";

export const quorumClientWork: WorkDeclaration = (run, openBook) => {
	// A request begins with a read, which names the cart right after the start of the span.
	let started: { readonly book: WorkBook; readonly id: number } | null = null;
	run.onFact(readSent, ({ about }) => {
		started?.book.begin(started.id, { key: about });
		started = null;
	});
	for (const name of [addSpan, readSpan]) {
		const book = openBook(requestKind);
		run.onSpanStart(name, (id) => {
			started = { book, id };
		});
		run.onSpan(name, ({ id, isOk }) => book.end(id, isOk ? "served" : "failed"));
	}
};

export const registerClientWork: WorkDeclaration = (run, openBook) =>
	declareSpans(run, openBook(requestKind), requestSpan);
