/** A walkthrough's sentences, which replace the step's text, and its controls. */

import { ArrowLeft, Footprints, X } from "lucide-react";
import { type ReactElement, useEffect } from "react";
import { formatTimeAmong } from "../../../../shared/time-text.ts";
import type { BlockProgress } from "../../../../teaching/lesson/progress/progress.ts";
import { scrollIntoView } from "../../../parts/scroll-into-view.ts";
import { useLesson } from "../context.ts";
import { LessonText } from "../LessonText.tsx";
import { type Walk, walkPosition, walkTimeUs } from "../state/walk.ts";
import { walkthroughStrings as labels } from "../strings/walkthrough.ts";
import { WalkQuestion, WalkResponse } from "./WalkQuestion.tsx";
import "./walkthrough.css";

/** In the step's text. While the block is open, the main button starts it instead. */
export function WalkAgainButton({
	title,
	progress,
}: {
	readonly title: string;
	readonly progress: BlockProgress;
}): ReactElement | null {
	const lesson = useLesson();
	if (progress.status === "open") return null;
	return (
		<button type="button" className="button walk-again" onClick={() => void lesson.walkthrough.open(progress)}>
			<Footprints aria-hidden="true" /> {labels.again(title)}
		</button>
	);
}

export function WalkthroughText({ walk }: { readonly walk: Walk }): ReactElement {
	const { block, sentences, index, isAsking } = walk;
	const current = { ref: scrollIntoView, "aria-current": "step" } as const;
	return (
		<div className="lesson-blocks">
			<h2>{block.title}</h2>
			<ol className="walk-sentences">
				{[...sentences.slice(0, index + 1).entries()].map(([position, sentence]) => (
					<li key={position} {...(position === walkPosition(walk) && current)}>
						<WalkResponse walk={walk} position={position} />
						<LessonText text={sentence} blockIndex={0} />
					</li>
				))}
				{isAsking && (
					<li key={`question ${index}`} {...current}>
						<WalkQuestion walk={walk} />
					</li>
				)}
			</ol>
		</div>
	);
}

/** Below the main button, which goes forwards. */
export function WalkExits({ walk }: { readonly walk: Walk }): ReactElement {
	const lesson = useLesson();
	return (
		<div className="lesson-exits">
			<button
				type="button"
				className="button quiet"
				aria-disabled={walkPosition(walk) === 0}
				onClick={() => lesson.walkthrough.goTo(walkPosition(walk) - 1)}
			>
				<ArrowLeft aria-hidden="true" /> {labels.previous}
			</button>
			<button type="button" className="button quiet" onClick={() => void lesson.walkthrough.close()}>
				<X aria-hidden="true" /> {labels.leave}
			</button>
		</div>
	);
}

/** The sentence that a key leads to. From an open question, the right arrow leads to that question's sentence. */
function targetOfKey(key: string, walk: Walk | null): number | undefined {
	if (walk === null) return undefined;
	if (key === "ArrowLeft") return walkPosition(walk) - 1;
	return key === "ArrowRight" ? walk.index + 1 : undefined;
}

/** Takes the place of the time bar, so that the run is always at the time of the current sentence. */
export function WalkBar({ walk }: { readonly walk: Walk }): ReactElement {
	const lesson = useLesson();
	useEffect(() => {
		const onKeyDown = (event: KeyboardEvent): void => {
			const target = targetOfKey(event.key, lesson.state.walk);
			const isInPopup =
				event.target instanceof Element && event.target.closest("[role=menu], [role=dialog], dialog") !== null;
			if (target === undefined || isInPopup || event.altKey || event.ctrlKey || event.metaKey) return;
			event.preventDefault();
			lesson.walkthrough.goTo(target);
		};
		document.addEventListener("keydown", onKeyDown);
		return () => document.removeEventListener("keydown", onKeyDown);
	}, [lesson]);
	return (
		<section className="lesson-time walk-bar" aria-label={labels.label}>
			<ol>
				{[...walk.moments.keys()].map((index) => (
					<li key={index}>
						<button
							type="button"
							className="button number"
							aria-label={labels.position(index + 1, walk.moments.length)}
							aria-current={index === walkPosition(walk) ? "step" : undefined}
							onClick={() => lesson.walkthrough.goTo(index)}
						>
							{index + 1}
						</button>
					</li>
				))}
			</ol>
			<span className="lesson-clock number">
				{formatTimeAmong(
					walkTimeUs(walk),
					walk.moments.map(({ atUs }) => atUs),
				)}
			</span>
		</section>
	);
}
