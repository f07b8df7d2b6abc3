/** The bar of a run in free play: a first experiment, the lab's own actions and the way to its scenario. */
import { Clapperboard, Infinity as Endless, Play, X, Zap } from "lucide-react";
import type { MouseEvent, ReactElement } from "react";
import { type FreePlayAction, type FreePlayPlan, isEndless } from "../../../../shared/plan/free-play.ts";
import { useApp, useRun, useRunState } from "../../../parts/context.ts";
import { IconButton } from "../../../parts/IconButton.tsx";
import { Markdown } from "../../../parts/Markdown.tsx";
import { strings } from "../../../strings.ts";
import { canPlayFreely, performLabAction } from "../actions/free-play-actions.ts";
import { resolveLabAction } from "../actions/lab-actions.ts";

const labels = strings.freePlay;

export function FreePlayBar({ freePlay }: { readonly freePlay: FreePlayPlan }): ReactElement {
	const app = useApp();
	const run = useRun();
	return (
		<section className="free-play" aria-label={labels.title}>
			<strong className="chip accent" title={`${labels.about} ${labels.limit(freePlay.pauseAfterUs)}`}>
				<Endless aria-hidden="true" /> {labels.title}
			</strong>
			<Advice freePlay={freePlay} />
			<div className="free-play-buttons">
				{freePlay.actions.map((action) => (
					<ActionButton key={action.title} action={action} />
				))}
				<button
					type="button"
					className="button quiet"
					title={labels.scenarioAbout(freePlay.scenarioUs)}
					onClick={() => void app.freePlay.switchTo("scenario", run)}
				>
					<Clapperboard aria-hidden="true" /> {labels.playScenario}
				</button>
			</div>
		</section>
	);
}

/** The way from a scenario to free play. */
export function FreePlayButton(): ReactElement | null {
	const app = useApp();
	const run = useRun();
	if (run.plan.freePlay !== undefined || !canPlayFreely(run)) return null;
	const onClick = (): void => void app.freePlay.switchTo("freePlay", run);
	return (
		<button type="button" className="button quiet" title={labels.about} onClick={onClick}>
			<Endless aria-hidden="true" /> {labels.title}
		</button>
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
	return (
		<div className="free-play-advice" role="status">
			{isUnattended ? (
				<>
					<p>{labels.paused(pauseAfterUs)}</p>
					<button type="button" className="button primary" onClick={() => void run.resumeAtPresent()}>
						<Play aria-hidden="true" /> {labels.keepRunning}
					</button>
				</>
			) : isDismissed ? (
				<p className="soft">{isEndless(run.plan) ? labels.limit(pauseAfterUs) : labels.about}</p>
			) : (
				<>
					{lessonExperiment === null ? (
						<p>
							<strong>{labels.tryThis}</strong> {experiment}
						</p>
					) : (
						<div className="free-play-lesson">
							<Markdown text={`**${labels.tryThis}** ${lessonExperiment}`} headingLevel={3} code={(name) => name} />
						</div>
					)}
					<IconButton icon={X} label={labels.dismiss} hasTooltip onClick={() => run.panels.dismissExperiment()} />
				</>
			)}
		</div>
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
