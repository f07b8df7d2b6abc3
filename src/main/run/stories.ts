/** Tells the stories of a recorded branch, with the nodes' state from its rerun. */

import type { EventSource } from "../../engine/story/recorded-log.ts";
import type { StoryQuestion } from "../../engine/story/request-choice.ts";
import { RunReading } from "../../engine/story/run-reading.ts";
import { tellStory } from "../../engine/story/tell-story.ts";
import { serviceTables } from "../../os/registry.ts";
import { lessonTitleFile } from "../../shared/session/session.ts";
import type { Story, StorySubject } from "../../shared/story/story.ts";
import type { ClusterState } from "../../shared/story/storyteller.ts";
import type { Session } from "../session-store/reader.ts";
import type { PastNodes, RerunSource } from "./past-nodes.ts";

/** A slice takes some tens of milliseconds. */
const defaultSliceEvents = 32_768;

/** Finding the reason is the task of a lesson or of a lab with hidden faults. */
export const areAnswersWithheld = (session: Session): boolean =>
	session.plan.hiddenFaults !== undefined || session.labFilePaths().includes(lessonTitleFile);

export interface StoryOptions {
	readonly questions: readonly StoryQuestion[];
	/** Later events are ignored. */
	readonly untilUs: number;
	/** Of the same branch. */
	readonly pastNodes: PastNodes;
}

/** @returns one for each question; null if it is withheld, or if the log has no such failure or request */
export async function readStories(
	recording: RerunSource & { readonly sliceEvents?: number },
	{ questions, untilUs, pastNodes }: StoryOptions,
): Promise<readonly (Story | null)[]> {
	const { session, branch, eventCount } = recording.log();
	const { plan } = session;
	if (areAnswersWithheld(session) || session.header.detail === "summary") return questions.map(() => null);
	// An interleaved query may reopen the file.
	const source: EventSource = (range) => recording.log().session.events({ ...range, branch, toIndex: eventCount - 1 });
	const subjects = questions.map(({ subject }) => subject);
	const reading = new RunReading(serviceTables, plan, subjects);
	const { sliceEvents = defaultSliceEvents } = recording;
	let fromIndex = readSlice(reading, source({ toUs: untilUs }), sliceEvents);
	while (fromIndex !== null) {
		await recording.yieldControl?.();
		fromIndex = readSlice(reading, source({ fromIndex, toUs: untilUs }), sliceEvents);
	}

	const stateAt = async (atUs: number): Promise<ClusterState | null> => {
		const nodes = await pastNodes.inspectNodesAt(recording, atUs);
		const entries = plan.nodes.flatMap(({ name }, node) => (nodes?.[node] ? [[name, nodes[node].services]] : []));
		return nodes && (new Map(entries as [string, object][]) as ClusterState);
	};
	const isOutdated = !(await pastNodes.isRepeatable(recording, untilUs));
	const stories: (Story | null)[] = [];
	for (const question of questions) {
		const telling = tellStory(question, { reading, source, untilUs, isOutdated });
		let step = telling.next();
		while (step.done !== true) step = telling.next(await stateAt(step.value));
		stories.push(step.value);
	}
	return stories;
}

/** For the window, whose displayed time is `atUs`. */
export async function readShownStory(
	recording: RerunSource,
	{
		subject,
		atUs,
		pastNodes,
	}: { readonly subject: StorySubject; readonly atUs: number; readonly pastNodes: PastNodes },
): Promise<Story | null> {
	const [story = null] = await readStories(recording, { questions: [{ subject }], untilUs: atUs, pastNodes });
	if (story !== null || subject.kind !== "outage") return story;
	// The time bar shows an outage from its beginning, but only later events show that there is one.
	const { session, branch } = recording.log();
	const untilUs = Math.max(session.head(branch).untilUs, recording.flushedUs ?? 0);
	const questions = [{ subject, sinceUs: subject.fromUs }];
	return (await readStories(recording, { questions, untilUs, pastNodes }))[0] ?? null;
}

/** @returns the index of the next event; null if there is none */
function readSlice(reading: RunReading, events: ReturnType<EventSource>, eventsMax: number): number | null {
	let budget = eventsMax;
	for (const { words, start, index } of events) {
		if (budget-- === 0) return index;
		reading.onEvent(words, start, index);
	}
	return null;
}
