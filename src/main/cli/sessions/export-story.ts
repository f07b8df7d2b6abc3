/** Finds the story that `quorate export --story` draws. It is the one that `quorate why` and the report tell. */

import type { ExplainedFailure, Explanation } from "../../../shared/batch/explanation.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { Story } from "../../../shared/story/story.ts";
import { areAnswersWithheld } from "../../run/stories.ts";
import type { Session } from "../../session-store/reader.ts";

/** Zero during an outage. */
function distanceUs({ outage, atUs: failedUs }: ExplainedFailure, atUs: number): number {
	if (outage === undefined) return Math.abs(atUs - failedUs);
	return Math.max(0, outage.fromUs - atUs, atUs - (outage.endUs ?? atUs));
}

interface StorySearch {
	/** Selects the nearest failure, because printed times are rounded. Default: the first in which work suffered. */
	readonly atUs: number | undefined;
	explain(): Promise<Explanation | null>;
}

/** @throws QuorateError `usage` if the session has no story */
export async function findStory(session: Session, { atUs, explain }: StorySearch): Promise<Story> {
	const refusal = (reason: string): QuorateError =>
		new QuorateError("usage", reason, { advice: "Leave out --story to draw the run without it." });
	if (areAnswersWithheld(session))
		throw refusal("This run is from a lesson or has a hidden fault, so Quorate does not show why it failed");
	if (session.damage !== null) throw refusal("A damaged session cannot show why it failed");
	if (session.header.detail === "summary")
		throw refusal("This session was saved without its messages, so it cannot show why it failed");
	const all = (await explain())?.failures ?? [];
	if (all.length === 0) throw refusal("Quorate found no failed check and no outage to draw");
	const failures = all.filter(({ story }) => story != null);
	const rankOf = (failure: ExplainedFailure): number =>
		atUs === undefined ? Number(failure.outage?.isHarmless === true) : distanceUs(failure, atUs);
	failures.sort((a, b) => rankOf(a) - rankOf(b));
	const story = failures[0]?.story;
	if (story == null) throw refusal("No single request shows the whole cause, so there is no story to draw");
	return story;
}
