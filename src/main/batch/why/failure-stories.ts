/** Adds its story to each failure that `quorate why` has explained. */
import { setImmediate } from "node:timers/promises";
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

/** If it is cancelled, it returns the explanation as it is. */
export async function withStories(
	explanation: Explanation,
	{ session, branch, signal }: { readonly session: Session; readonly branch: number; readonly signal?: AbortSignal },
): Promise<Explanation> {
	const { failures } = explanation;
	if (failures.length === 0) return explanation;
	const { eventCount, untilUs } = session.head(branch);
	const yieldControl = async (): Promise<void> => {
		await setImmediate();
		signal?.throwIfAborted();
	};
	const recording = { log: () => ({ session, branch, eventCount }), yieldControl };
	const pastNodes = new PastNodes(registry);
	try {
		const stories = await readStories(recording, { questions: failures.map(questionOf), untilUs, pastNodes });
		return {
			...explanation,
			failures: failures.map((one, position) => ({ ...one, story: stories[position] ?? null })),
		};
	} catch (error) {
		if (signal?.aborted === true && error === signal.reason) return explanation;
		throw error;
	} finally {
		pastNodes.close();
	}
}
