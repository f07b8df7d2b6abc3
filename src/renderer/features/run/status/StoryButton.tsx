/** The button beside the status sentence that shows why, and then returns. It also reads the story aloud. */
import { type MouseEvent, type ReactElement, useEffect, useRef } from "react";
import { reasonText } from "../../../../shared/story/story.ts";
import { formatAccountTime } from "../../../../shared/time-text.ts";
import { useRun } from "../../../parts/context.ts";
import { isFocusLost } from "../../../parts/focus.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import type { Failure, OpenStory, Origin } from "../state/story-controller.ts";
import type { Situation } from "./situation.ts";

const labels = strings.overview.story;

/** The one that the sentence is about comes first. */
function failuresOf(situation: Situation): readonly Failure[] {
	const fromUs = situation.symptoms?.outageSinceUs ?? null;
	const checks = situation.failedChecks.map(
		({ id, label }): Failure => ({ subject: { kind: "check", check: id }, label: labels.check(label) }),
	);
	if (fromUs === null) return checks;
	return [{ subject: { kind: "outage", fromUs }, label: labels.outage(formatAccountTime(fromUs)) }, ...checks];
}

function backLabel(origin: Origin | null): string {
	if (origin === null) return labels.hide;
	const { cursorUs } = origin.state;
	return cursorUs === null
		? strings.overview.account.toLive
		: strings.overview.faults.backTo(formatAccountTime(cursorUs));
}

function announcementOf({ story: { title, sentences, reasons }, untilNumber }: OpenStory): string {
	if (untilNumber !== null) return sentences.find(({ number }) => number === untilNumber)?.text ?? "";
	return [`${title}.`, ...sentences.map(({ text }) => text), ...reasons.map(reasonText)].join(" ");
}

export function StoryButton({ situation }: { readonly situation: Situation }): ReactElement {
	const run = useRun();
	const stories = run.story;
	const { failures, open, untold, origin } = useStore(stories.store, (state) => state);
	// Only the service knows that a saved session is a lesson's.
	const isWithheld = useStore(run.causes.store, ({ obstacle }) => obstacle === "withheld");
	const offered = JSON.stringify(isWithheld ? [] : failuresOf(situation));
	useEffect(() => void stories.offer(JSON.parse(offered) as readonly Failure[]), [stories, offered]);
	const [first] = failures;
	const isOpen = open !== null || origin !== null;
	const button = useRef<HTMLButtonElement>(null);
	// The focus can be in the story's panel, which goes with it.
	useEffect(() => {
		if (!isOpen) return;
		return () => void (isFocusLost() && button.current?.focus());
	}, [isOpen]);
	const onClick = ({ detail }: MouseEvent): void => {
		// The second click of a double click would undo the first.
		if (detail > 1) return;
		if (isOpen) stories.close();
		else if (first !== undefined) void run.showStory(first.subject);
	};
	return (
		<>
			{(isOpen || first !== undefined) && (
				<button
					ref={button}
					type="button"
					className="button status-why"
					aria-busy={isOpen && open === null && untold?.isWithheld !== true}
					onClick={onClick}
				>
					{isOpen ? backLabel(origin) : labels.show}
				</button>
			)}
			<p className="hidden-visually" aria-live="polite">
				{open !== null && announcementOf(open)}
				{untold?.isWithheld === true && labels.withheld}
			</p>
		</>
	);
}
