/** Steps through the programs of the run in `RunContext`. Fills its parent, from about 480 by 250 pixels. */
import { ChevronLeft, ChevronRight, LoaderCircle } from "lucide-react";
import { type KeyboardEvent, type ReactElement, type ReactNode, useEffect, useRef } from "react";
import type { StepReply } from "../../../../../contract/step-views.ts";
import { runsModule } from "../../../../../shared/projection/program-nodes.ts";
import { formatAccountTime } from "../../../../../shared/time-text.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { IconButton } from "../../../../parts/IconButton.tsx";
import { Scroll } from "../../../../parts/Scroll.tsx";
import { useScrollReset } from "../../../../parts/use-scroll-reset.ts";
import { strings } from "../../../../strings.ts";
import { canAdvance } from "../../state/commands/run-commands.ts";
import { CrashError, type OpenSource } from "./CrashError.tsx";
import { StepFilters } from "./StepFilters.tsx";
import { StepIn, StepOut, StepState } from "./StepParts.tsx";
import { useProgramSteps } from "./use-program-steps.ts";
import "./program.css";

const labels = strings.programSteps;
const directionByKey: { readonly [key: string]: "previous" | "next" } = { ArrowLeft: "previous", ArrowRight: "next" };

export interface ProgramStepsProps {
	/** Adds a button that leads from a program's error to its line. */
	readonly onOpenSource?: OpenSource | undefined;
}

export function ProgramSteps({ onOpenSource }: ProgramStepsProps): ReactElement {
	const run = useRun();
	const { reply, isLoading, isStale, isSearching, searchResult, failure } = useProgramSteps();
	const hasNoMessages = useRunState((state) => state.run.detail === "summary");
	useEffect(() => run.stepLines.watch(), [run]);
	const sectionRef = useRef<HTMLElement>(null);
	const bodyRef = useScrollReset(reply?.step?.index);
	const onKeyDown = (event: KeyboardEvent): void => {
		const direction = directionByKey[event.key];
		if (
			direction === undefined ||
			event.target instanceof HTMLSelectElement ||
			event.altKey ||
			event.ctrlKey ||
			event.metaKey
		)
			return;
		event.preventDefault();
		// A held key must not queue moves faster than they finish.
		if (!event.repeat || !(isLoading || isSearching)) void run.stepper.move(direction);
		keepFocus(event.target);
	};
	/** The button of a message or field disappears with its step. */
	const keepFocus = (target: EventTarget): void => {
		if (target instanceof Element && target.closest(".step-link") !== null)
			sectionRef.current?.querySelector<HTMLElement>(".step-body")?.focus();
	};
	const notice = hasNoMessages
		? labels.notSaved
		: failure !== ""
			? failure
			: isStale
				? labels.repeating
				: reply === null
					? labels.loading
					: labels.beforeFirst;
	return (
		<section
			ref={sectionRef}
			className="program-steps"
			aria-label={labels.label}
			onKeyDown={onKeyDown}
			onClick={({ target }) => keepFocus(target)}
		>
			<StepBar reply={isStale ? null : reply} isBusy={(isStale && isLoading) || isSearching} />
			<p className="step-search-result" role="status">
				{searchResult}
			</p>
			<Scroll ref={bodyRef} label={labels.current} className="scroll step-body">
				{reply?.step == null || hasNoMessages || isStale || failure !== "" ? (
					<p className="soft step-notice">{notice}</p>
				) : (
					<>
						<CrashError error={reply.step.error ?? ""} onOpenSource={onOpenSource} />
						<div className="step-parts">
							<Part title={labels.in}>
								<StepIn step={reply.step} />
							</Part>
							{!runsModule(run.plan.nodes[reply.step.node]) && (
								<Part title={labels.state}>
									<StepState step={reply.step} problem={reply.stateProblem} />
								</Part>
							)}
							<Part title={labels.out}>
								<StepOut step={reply.step} hasEditor={onOpenSource !== undefined} />
							</Part>
						</div>
					</>
				)}
			</Scroll>
		</section>
	);
}

function StepBar({ reply, isBusy }: { readonly reply: StepReply | null; readonly isBusy: boolean }): ReactElement {
	const { plan } = useRun();
	const isLive = useRunState((state) => canAdvance(state.run));
	const step = reply?.step ?? null;
	return (
		<div className="step-bar">
			<MoveButton direction="previous" isPossible={reply?.previous != null} />
			<MoveButton direction="next" isPossible={reply?.next != null || isLive} />
			<p className="step-title">
				{step !== null && (
					<>
						<b>{plan.nodes[step.node]?.name}</b> <span className="number">{formatAccountTime(step.atUs)}</span>{" "}
					</>
				)}
				{reply !== null && step !== null && (
					<span className="soft number">{labels.position(reply.position, reply.count)}</span>
				)}
			</p>
			{isBusy && <LoaderCircle className="turning step-busy" aria-hidden="true" />}
			<StepFilters />
		</div>
	);
}

/** Keeps the focus at the first and last step, which a disabled button would lose. */
function MoveButton({
	direction,
	isPossible,
}: {
	readonly direction: "previous" | "next";
	readonly isPossible: boolean;
}): ReactElement {
	const { stepper } = useRun();
	const [Icon, key, sign] =
		direction === "previous" ? [ChevronLeft, "ArrowLeft", "←"] : [ChevronRight, "ArrowRight", "→"];
	return (
		<IconButton
			icon={Icon}
			label={labels[direction]}
			className="button icon"
			title={`${labels[direction]} (${sign})`}
			aria-keyshortcuts={key}
			aria-disabled={!isPossible}
			onClick={() => void stepper.move(direction)}
		/>
	);
}

function Part({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactElement {
	return (
		<div className="step-part">
			<h3>{title}</h3>
			<div>{children}</div>
		</div>
	);
}
