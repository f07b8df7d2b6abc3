/** The work of a crowd: each visit, with all its tries. Pure. */

import type { WorkDeclaration } from "../../shared/overview/work.ts";
import { declareSpans } from "../common/work.ts";
import { visitSpan } from "./crowd.ts";

const statusTexts: ReadonlyMap<unknown, string> = new Map([
	[0, "no answer came in time"],
	[502, "status 502, the server was considered down"],
	[503, "status 503, the request was refused"],
	[504, "status 504, the server did not answer in time"],
]);

export const crowdWork: WorkDeclaration = (run, openBook) => {
	const story = { firstFailureText: "the first visitor got an error" };
	declareSpans(run, openBook({ noun: { one: "visit", many: "visits" }, story }), visitSpan, (span) => {
		if (span.isOk) return {};
		const { status } = span.attributes();
		return { reason: statusTexts.get(status) ?? `status ${Number(status)}` };
	});
};
