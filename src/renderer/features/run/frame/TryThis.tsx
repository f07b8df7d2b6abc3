/** The invitation of free play: the experiment that fits what the user has done, and the lab's own actions. */
import { Play, X, Zap } from "lucide-react";
import { type MouseEvent, type ReactElement, useEffect } from "react";
import type { FreePlayAction, FreePlayPlan } from "../../../../shared/plan/free-play.ts";
import { useApp, useRun, useRunState } from "../../../parts/context.ts";
import { focusWorkplace } from "../../../parts/focus.ts";
import { IconButton } from "../../../parts/IconButton.tsx";
import { Markdown } from "../../../parts/Markdown.tsx";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { performLabAction } from "../actions/free-play-actions.ts";
import { resolveLabAction } from "../actions/lab-actions.ts";
import { ExampleButtons } from "../editor/ExampleButtons.tsx";
import { LabLinks } from "../panels/LabLinks.tsx";
import { countUserFaults, experimentAfter } from "../state/experiments.ts";
import { accountFeedOf } from "../state/feeds/turning-point-feed.ts";
import { listedUs } from "../state/run-state.ts";
import type { Offer } from "./experiment-steps.ts";
import { offerFeedOf } from "./offer-feed.ts";

const labels = strings.freePlay;

export function TryThis({ freePlay }: { readonly freePlay: FreePlayPlan }): ReactElement {
	const isInStory = useStore(
		useRun().story.store,
		({ open, untold, asked, origin }) => (open ?? untold ?? asked) !== null && origin !== null,
	);
	return (
		<section className={isInStory ? "free-play is-in-story" : "free-play"} aria-label={labels.title}>
			<div className="free-play-advice" role="status">
				<Advice freePlay={freePlay} />
			</div>
			<div className="free-play-buttons">
				{freePlay.actions.map((action) => (
					<ActionButton key={action.title} action={action} />
				))}
				<ExampleButtons />
				<LabLinks />
			</div>
		</section>
	);
}

function Advice({ freePlay: { experiment, pauseAfterUs } }: { readonly freePlay: FreePlayPlan }): ReactElement | null {
	const run = useRun();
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
	return isDismissed ? null : <Suggestion onlyExperiment={experiment} />;
}

/** Null until it is known. */
function useOffer(faultCount: number): Offer | null {
	const run = useRun();
	const { experiments } = run.plan;
	const hasSteps = experiments?.[0]?.steps !== undefined;
	const feed = offerFeedOf(run);
	useEffect(() => (hasSteps ? feed.start() : undefined), [feed, hasSteps]);
	const offer = useStore(feed.store, (state) => state.offer);
	const isUntouched = useRunState(({ listed }) => (listed?.view.commandsApplied ?? 0) === 0);
	if (hasSteps && !isUntouched) return offer;
	const index = experiments === undefined || hasSteps ? 0 : experimentAfter(faultCount, experiments);
	return index === null ? { kind: "allTried" } : { kind: "experiment", index };
}

/** A lesson's experiment, or a lab's only text, stays until the user closes it. */
function Suggestion({ onlyExperiment }: { readonly onlyExperiment: string }): ReactElement {
	const run = useRun();
	const lessonExperiment = useRunState((state) => state.lessonExperiment);
	const faults = useStore(accountFeedOf(run), ({ health }) => health.faults);
	const faultCount = useRunState((state) =>
		countUserFaults({ faults, nodes: state.listed?.view.nodes ?? [], atUs: listedUs(state) }),
	);
	const offer = useOffer(faultCount);
	const close = (): void => {
		focusWorkplace();
		run.panels.setExperimentDismissed(true);
	};
	return (
		<>
			<span className={faultCount === 0 ? "free-play-close is-quiet" : "free-play-close"}>
				<IconButton icon={X} label={labels.dismiss} hasTooltip onClick={close} />
			</span>
			{lessonExperiment !== null && (
				<>
					<h2 title={labels.about}>{labels.tryThis}</h2>{" "}
					<Markdown text={lessonExperiment} headingLevel={3} code={(name) => name} />
				</>
			)}
			{lessonExperiment === null && offer !== null && <OfferText offer={offer} onlyExperiment={onlyExperiment} />}
		</>
	);
}

function OfferText({
	offer,
	onlyExperiment,
}: {
	readonly offer: Offer;
	readonly onlyExperiment: string;
}): ReactElement {
	const { experiments } = useRun().plan;
	if (offer.kind === "allTried") return <p className="soft">{labels.allTried}</p>;
	if (offer.kind === "withheld") return <p className="soft">{labels.withheld(offer.fault.text)}</p>;
	return (
		<>
			<h2 title={labels.about}>{offer.index === 0 ? labels.tryThis : labels.tryNext}</h2>{" "}
			<p>{experiments?.[offer.index]?.text ?? onlyExperiment}</p>
		</>
	);
}

export function ActionButton({ action }: { readonly action: FreePlayAction }): ReactElement {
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
