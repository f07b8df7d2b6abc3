/** Adds its story to each failure that `quorate why` has explained. */
import {
	blamedFaults,
	type ExplainedFailure,
	type Explanation,
	effectsOf,
} from "../../../application/batch/explanation.ts";
import type { StoryQuestion } from "../../../engine/story/request-choice.ts";
import { registry } from "../../../os/registry.ts";
import { PastNodes } from "../../run/past-nodes.ts";
import { readStories } from "../../run/stories.ts";
import type { Session } from "../../session-store/reader.ts";

/** The request of an outage began after the last fault of its cause, or after the repair if the outage outlasted it. */
function questionOf(failure: ExplainedFailure): StoryQuestion {
	const { check, outage, outlastedUs } = failure;
	if (check !== null || outage === undefined) return { subject: { kind: "check", check: check ?? "" } };
	const faultsUs = (blamedFaults(failure)[0] ?? []).flatMap((fault) => effectsOf(fault)[0]?.atUs ?? []);
	return { subject: { kind: "outage", fromUs: outage.fromUs }, sinceUs: outlastedUs ?? Math.max(0, ...faultsUs) };
}

export async function withStories(explanation: Explanation, session: Session, branch: number): Promise<Explanation> {
	if (explanation.failures.length === 0 || explanation.obstacle === "cancelled") return explanation;
	const { eventCount, untilUs } = session.head(branch);
	const pastNodes = new PastNodes(registry);
	try {
		const questions = explanation.failures.map(questionOf);
		const stories = await readStories(
			{ log: () => ({ session, branch, eventCount }) },
			{ questions, untilUs, pastNodes },
		);
		const failures = explanation.failures.map((failure, position) => ({
			...failure,
			story: stories[position] ?? null,
		}));
		return { ...explanation, failures };
	} finally {
		pastNodes.close();
	}
}
