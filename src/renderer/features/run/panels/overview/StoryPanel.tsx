/** The text beside a story: its title, its numbered sentences, and the ways to go on from it. */
import { StepForward } from "lucide-react";
import { type ReactElement, useEffect, useRef } from "react";
import type { FailureCauses } from "../../../../../contract/cause-calls.ts";
import { capitalise } from "../../../../../shared/check/check-sentence.ts";
import { reasonText, type StorySentence, type StorySubject } from "../../../../../shared/story/story.ts";
import { formatAccountTime } from "../../../../../shared/time-text.ts";
import { useRun } from "../../../../parts/context.ts";
import { isFocusLost } from "../../../../parts/focus.ts";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import type { Failure, OpenStory } from "../../state/story-controller.ts";
import { isToldBy, type ToldStory } from "../../state/story-failure.ts";
import { useStatusSentence } from "../../status/use-status-sentence.ts";
import { Sentence } from "./Sentence.tsx";
import "./story.css";

const labels = strings.overview.story;

function Heading({ text }: { readonly text: string }): ReactElement {
	const heading = useRef<HTMLHeadingElement>(null);
	// The button that opened the story may have gone with its panel.
	useEffect(() => void (isFocusLost() && heading.current?.focus()), []);
	return (
		<h2 ref={heading} tabIndex={-1}>
			{text}
		</h2>
	);
}

const isSameFailure = (a: StorySubject, b: StorySubject): boolean =>
	a.kind === "outage" ? b.kind === "outage" : JSON.stringify(a) === JSON.stringify(b);

/** Names a failure whose story is not shown. */
export function UntoldFailure({
	subject,
	note,
}: {
	readonly subject: StorySubject;
	readonly note: string;
}): ReactElement {
	const run = useRun();
	const failures = useStore(run.story.store, (state) => state.failures);
	const label = failures.find((failure) => isSameFailure(failure.subject, subject))?.label ?? labels.failure;
	// A lost quorum needs no experiment, and a status sentence about a user has no room for it.
	const { user, lostQuorum } = useStatusSentence(run).situation;
	const reason = subject.kind === "outage" && user !== null ? lostQuorum : null;
	return (
		<section className="untold-failure" aria-label={label}>
			<Heading key={JSON.stringify(subject)} text={label} />
			{reason !== null && <p>{capitalise(reason)}.</p>}
			<p className="soft">{note}</p>
		</section>
	);
}

export function StoryPanel({ open }: { readonly open: OpenStory }): ReactElement {
	const stories = useRun().story;
	const { story, subject, snapshot, untilNumber } = open;
	const { title, sentences, reasons, arrows, worked } = story;
	return (
		<section className="story" aria-label={title}>
			<Heading key={JSON.stringify(subject)} text={title} />
			{snapshot !== null && <p className="soft">{labels.drawnAt(formatAccountTime(story.atUs))}</p>}
			<ol>
				{sentences.map((sentence) => (
					<Line key={sentence.number} sentence={sentence} untilNumber={untilNumber} />
				))}
			</ol>
			{untilNumber === null && (
				<p className={sentences.length > 0 ? "hidden-visually" : undefined}>{reasons.map(reasonText).join(" ")}</p>
			)}
			<div className="story-actions">
				{arrows.length > 0 && (
					<button type="button" className="button" onClick={() => void stories.step()}>
						<StepForward aria-hidden="true" /> {untilNumber === null ? labels.step : labels.next}
					</button>
				)}
				{worked !== null && (
					<button type="button" className="button" onClick={() => void stories.show(worked)}>
						{labels.worked}
					</button>
				)}
			</div>
		</section>
	);
}

interface LineProps {
	readonly sentence: StorySentence;
	readonly untilNumber: number | null;
}

function Line({ sentence, untilNumber }: LineProps): ReactElement {
	const { text, number, strand, isRefusal } = sentence;
	const isAhead = untilNumber !== null && number > untilNumber;
	const colour = isRefusal ? "is-refusal" : strand === 1 ? "is-second" : "";
	return (
		<li className={isAhead ? "is-ahead" : undefined} aria-current={number === untilNumber && "step"}>
			<span className={`story-number ${colour}`}>{number}</span> <Sentence text={text} />
		</li>
	);
}

const causesKeyOf = ({ causes }: FailureCauses): string => JSON.stringify(causes);

/** The kinds of work that suffer in the same outage for other reasons than the open story's. */
function listOtherWork(open: ToldStory, explained: readonly FailureCauses[]): readonly Failure[] {
	const { subject } = open;
	const own = explained.find((failure) => isToldBy(open, failure));
	if (subject.kind !== "outage" || own === undefined) return [];
	const byCauses = Map.groupBy(
		explained.filter((failure) => failure.work !== null && causesKeyOf(failure) !== causesKeyOf(own)),
		causesKeyOf,
	);
	return [...byCauses.values()].flatMap(([first]) =>
		first?.work
			? { subject: { ...subject, work: first.work.noun }, label: labels.work(first.work.noun, first.work.hasFailed) }
			: [],
	);
}

/** Leads to the stories of the other failures, and back from a request that worked. */
export function OtherFailures({ open }: { readonly open: ToldStory }): ReactElement | null {
	const stories = useRun().story;
	const failures = useStore(stories.store, (state) => state.failures);
	const explained = useStore(useRun().causes.store, (state) => state.failures);
	const isOpen = ({ subject }: Failure): boolean => isSameFailure(subject, open.subject);
	const others = [...listOtherWork(open, explained), ...failures.filter((failure) => !isOpen(failure))];
	if (others.length === 0) return null;
	return (
		<>
			<h2>{failures.some(isOpen) ? labels.otherFailures : labels.failures}</h2>
			<ul className="story-others">
				{others.map(({ subject, label }) => (
					<li key={JSON.stringify(subject)}>
						<button type="button" className="overview-link" onClick={() => void stories.show(subject)}>
							{label}
						</button>
					</li>
				))}
			</ul>
		</>
	);
}
