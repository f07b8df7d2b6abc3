/** Answers queries about calls and requests from the program messages around them. */

import type { Citations } from "../../../shared/check/violation.ts";
import { type FollowedRequest, followRequests } from "../../../shared/failure-text/followed-request.ts";
import { explainViolation } from "../../../shared/failure-text/violation-text.ts";
import { type Message, type Place, ProgramTraffic } from "../../../shared/projection/program-traffic.ts";
import { type ScanContext, scanInSlices } from "../sliced-scan.ts";

/** Events read before and after those of interest. */
const marginEvents = 20_000;

async function readTraffic(context: ScanContext, timesUs: readonly number[]): Promise<ProgramTraffic> {
	const { session, branch, eventCount } = context.log();
	const indexes = timesUs.map((fromUs) => {
		const [first] = session.events({ branch, fromUs });
		return first?.index ?? eventCount;
	});
	const traffic = new ProgramTraffic(session.plan);
	const range = {
		fromIndex: Math.max(0, Math.min(...indexes) - marginEvents),
		toIndex: Math.max(...indexes) + marginEvents,
	};
	await scanInSlices(context, range, ({ words, start, index }) => {
		traffic.onEvent(words, start, index);
		return false;
	});
	return traffic;
}

export async function readRequests(
	context: ScanContext,
	{ observed, ...citations }: Citations & { readonly observed: string },
): Promise<{ readonly requests: readonly FollowedRequest[]; readonly reason: string }> {
	const timesUs = citations.requests.flatMap(({ calledUs, untilUs = calledUs }) => [calledUs, untilUs]);
	const traffic = await readTraffic(context, timesUs);
	return { requests: followRequests(traffic, citations), reason: explainViolation(observed, traffic, citations) };
}

export async function findTimedOutCall(context: ScanContext, { index, atUs }: Place): Promise<Message | undefined> {
	const traffic = await readTraffic(context, [atUs]);
	return traffic.finish().find(({ timeout }) => timeout?.index === index);
}
