/** The invitation of free play: a first experiment, and the lab's own actions. */
import { Play, Zap } from "lucide-react";
import type { MouseEvent, ReactElement } from "react";
import { type FreePlayAction, type FreePlayPlan, isEndless } from "../../../../shared/plan/free-play.ts";
import { useApp, useRun, useRunState } from "../../../parts/context.ts";
import { Markdown } from "../../../parts/Markdown.tsx";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { performLabAction } from "../actions/free-play-actions.ts";
import { resolveLabAction } from "../actions/lab-actions.ts";
import { LabLinks } from "../panels/LabLinks.tsx";

const labels = strings.freePlay;

export function TryThis({ freePlay }: { readonly freePlay: FreePlayPlan }): ReactElement {
	const isInStory = useStore(useRun().story.store, ({ open, origin }) => open !== null && origin !== null);
	return (
		<section className={isInStory ? "free-play is-in-story" : "free-play"} aria-label={labels.title}>
			<div className="free-play-advice" role="status">
				<Advice freePlay={freePlay} />
			</div>
			<div className="free-play-buttons">
				{freePlay.actions.map((action) => (
					<ActionButton key={action.title} action={action} />
				))}
				<LabLinks />
			</div>
		</section>
	);
}

/** Most experiments have several steps, so the suggestion stays until the user dismisses it. */
function Advice({ freePlay: { experiment, pauseAfterUs } }: { readonly freePlay: FreePlayPlan }): ReactElement {
	const run = useRun();
	const lessonExperiment = useRunState((state) => state.lessonExperiment);
	const isDismissed = useRunState((state) => state.isExperimentDismissed);
	const isUnattended = useRunState(
		(state) => state.run.mode === "paused" && state.unattendedUs === state.run.virtualUs,
	);
	if (isUnattended)
		return (
			<>
				<p>{labels.paused(pauseAfterUs)}</p>{" "}
				<button type="button" className="button primary" onClick={() => void run.resumeAtPresent()}>
					<Play aria-hidden="true" /> {labels.keepRunning}
				</button>
			</>
		);
	if (isDismissed) return <p className="soft">{isEndless(run.plan) ? labels.limit(pauseAfterUs) : labels.about}</p>;
	return (
		<>
			<h2 title={labels.about}>{labels.tryThis}</h2>{" "}
			{lessonExperiment === null ? (
				<p>{experiment}</p>
			) : (
				<Markdown text={lessonExperiment} headingLevel={3} code={(name) => name} />
			)}
		</>
	);
}

function ActionButton({ action }: { readonly action: FreePlayAction }): ReactElement {
	const app = useApp();
	const run = useRun();
	const isDisabled = useRunState((state) => "disabledReason" in resolveLabAction(action, state));
	const title = useRunState((state) => {
		const command = resolveLabAction(action, state);
		return "line" in command ? labels.actionAt(command.nodeName) : command.disabledReason;
	});
	const onClick = ({ currentTarget }: MouseEvent): void => {
		const { x, bottom } = currentTarget.getBoundingClientRect();
		performLabAction(app, run, action, { x, y: bottom });
	};
	return (
		<button type="button" className="button" aria-disabled={isDisabled} title={title} onClick={onClick}>
			<Zap aria-hidden="true" /> {action.title}
		</button>
	);
}
