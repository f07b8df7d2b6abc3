/** The work of `ping`: each ping, by its peer. Pure. */

import type { WorkDeclaration } from "../../shared/health/work.ts";
import { declareSpans } from "../common/work.ts";
import { pingSpan } from "./ping.ts";

export const pingWork: WorkDeclaration = (run, openBook) => {
	const book = openBook({
		noun: { one: "ping", many: "pings" },
		success: { one: "was answered", many: "were answered" },
		keyWord: "to",
		story: {},
	});
	declareSpans(run, book, pingSpan, (span) => {
		const { peer, error } = span.attributes();
		const key = String(peer);
		return span.isOk ? { key } : { key, reason: `${key} did not answer${error === "timeout" ? " in time" : ""}` };
	});
};
