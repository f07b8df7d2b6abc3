/** The work of a crowd: each visit, with all its tries. Pure. */

import type { WorkDeclaration } from "../../shared/health/work.ts";
import { usPerSecond } from "../../shared/units.ts";
import { dependencyChanged } from "../common/fact-names.ts";
import { declareSpans } from "../common/work.ts";
import { visitSpan } from "./crowd.ts";

const statusTexts: ReadonlyMap<unknown, string> = new Map([
	[0, "no answer came in time"],
	[502, "status 502, the server was considered down"],
	[503, "status 503, the request was refused"],
	[504, "status 504, the server did not answer in time"],
]);

/** A web server with dependencies sends these too, for a call of its own. */
const statusTextsWithCalls: ReadonlyMap<unknown, string> = new Map([
	...statusTexts,
	[502, "status 502, a server or one of its calls failed"],
	[503, "status 503, the request or one of its calls was refused"],
	[504, "status 504, a server or one of its calls took too long"],
]);

/** Only some visits need a failed dependency, so a few failures in a row do not show that nothing works. */
const mixedUs = 2 * usPerSecond;

/** An overloaded balancer refuses several requests in a row, while it goes on serving others. */
const sheddingUs = usPerSecond / 5;

export const crowdWork: WorkDeclaration = (run, openBook) => {
	const story = { firstFailureText: "the first visitor got an error" };
	const hasCalls = run.plan.names.includes(dependencyChanged);
	const texts = hasCalls ? statusTextsWithCalls : statusTexts;
	let failedUs = Number.NEGATIVE_INFINITY;
	/** The latest success of a visit that began soon after a failure. */
	let sparedUs = Number.NEGATIVE_INFINITY;
	let servedUs = Number.NEGATIVE_INFINITY;
	declareSpans(run, openBook({ noun: { one: "visit", many: "visits" }, story }), visitSpan, (span, { atUs }) => {
		if (span.isOk) {
			servedUs = atUs;
			if (span.startedUs > failedUs && span.startedUs < failedUs + mixedUs) sparedUs = atUs;
			return {};
		}
		failedUs = atUs;
		const { status } = span.attributes();
		const reason = texts.get(status) ?? `status ${Number(status)}`;
		const isPartial = hasCalls ? atUs < sparedUs + mixedUs : status === 503 && atUs < servedUs + sheddingUs;
		return { reason, ...(isPartial && { isPartial }) };
	});
};
