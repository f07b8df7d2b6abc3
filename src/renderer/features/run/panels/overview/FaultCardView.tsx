/** The card of one fault: whose it is, what it did, and the ways to end it or to run without it. */
import { ChevronDown, ChevronRight, CircleX, GitCompareArrows, Wrench } from "lucide-react";
import { type MouseEvent, type ReactElement, useEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import type { ActiveFault } from "../../../../../shared/health/active-faults.ts";
import { formatAccountTime } from "../../../../../shared/time-text.ts";
import { useApp, useRun, useRunState } from "../../../../parts/context.ts";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import { canOmitFaults } from "../../state/commands/run-commands.ts";
import { shownUs } from "../../state/run-state.ts";
import { mergeWholeGroups } from "../../status/fault-rows.ts";
import type { Effect, FaultCard, FaultSection } from "./fault-sections.ts";
import { goTo, goToStep } from "./go-to.ts";
import { OwnerBadge } from "./OwnerBadge.tsx";
import { Sentence } from "./Sentence.tsx";
import { useOwnState } from "./use-fault-sections.ts";

const labels = strings.overview.faults;
/** Rows in one list. Repairs make room for the others. */
export const rowsMax = 100;

/** Nothing can follow the end of a run, not even a branch. */
export function useCanRepair(): boolean {
	return useOwnState((state) => shownUs(state) < state.run.untilUs);
}

/** The steps of all failures are folded together. */
export interface FoldState {
	readonly isOpen: boolean;
	setOpen(isOpen: boolean): void;
}

interface FaultCardProps {
	readonly card: FaultCard;
	readonly kind: FaultSection["kind"];
	/** Beside a story, which tells the effects. The buttons then share a row, so that they stay in view. */
	readonly isBrief: boolean;
}

export function FaultCardView({ card, kind, isBrief }: FaultCardProps): ReactElement {
	const run = useRun();
	const app = useApp();
	const canOmit = useRunState(canOmitFaults) && run.plan.hiddenFaults === undefined;
	const { title, atUs, index, owner, command, effects, verdict } = card;
	const nodes = useRunState((state) => state.listed?.view.nodes);
	const active = mergeWholeGroups(card.active, run.plan, nodes ?? []);
	const [only] = active.length === 1 ? active : [];
	const withoutLabel = isBrief ? labels.runWithoutIt : labels.runWithout;
	const without = command !== null && canOmit && kind !== "notNeeded" && (
		<button
			type="button"
			className={isBrief ? "button fault-without-brief" : "overview-link fault-without"}
			aria-description={title}
			onClick={() => void app.beside.openWithout(command, command.name)}
		>
			{!isBrief && <GitCompareArrows aria-hidden="true" />} {withoutLabel}
		</button>
	);
	return (
		<li className={`fault-card is-${kind}`}>
			<div className="fault-row">
				{atUs !== null && (
					<button
						type="button"
						className="fault-origin"
						title={strings.overview.account.goTo}
						onClick={() => run.causes.holdDuring(() => goTo(run, { atUs, index }))}
					>
						{!isBrief && <OwnerBadge owner={owner} />} <span className="overview-time">{formatAccountTime(atUs)}</span>
					</button>
				)}
				<h3>
					<Sentence text={title} />
				</h3>
				{only !== undefined && <RepairButton fault={only} />}
				{isBrief && without}
			</div>
			{only === undefined ? (
				<FaultRows faults={active} />
			) : (
				only.members.length > 0 && <FaultRows faults={active} hasRepairs={false} />
			)}
			{verdict !== "" && !isBrief && <p className="fault-verdict">{verdict}</p>}
			{!isBrief && <Effects effects={effects} />}
			{!isBrief && without}
		</li>
	);
}

interface StepFoldProps {
	readonly label: string;
	readonly steps: readonly Effect[];
	readonly omittedCount: number;
	readonly fold: FoldState;
}

export function StepFold({ label, steps, omittedCount, fold }: StepFoldProps): ReactElement {
	const Chevron = fold.isOpen ? ChevronDown : ChevronRight;
	const onClick = ({ currentTarget }: MouseEvent<HTMLButtonElement>): void => {
		flushSync(() => fold.setOpen(!fold.isOpen));
		// The steps mostly unfold below the edge of the panel.
		currentTarget.parentElement?.scrollIntoView({ block: "nearest" });
	};
	return (
		<div className="fault-steps">
			<button type="button" className="fault-fold" aria-expanded={fold.isOpen} onClick={onClick}>
				<Chevron aria-hidden="true" /> {label}
			</button>
			{fold.isOpen && <Effects effects={steps} />}
			{fold.isOpen && omittedCount > 0 && <p className="overview-note">{labels.more(omittedCount)}</p>}
		</div>
	);
}

function Effects({ effects }: { readonly effects: readonly Effect[] }): ReactElement | null {
	if (effects.length === 0) return null;
	return (
		<ol className="fault-effects">
			{effects.map((effect) => (
				<EffectRow key={`${effect.atUs} ${effect.text}`} effect={effect} />
			))}
		</ol>
	);
}

function EffectRow({ effect: { atUs, text, nodes, isFailure } }: { readonly effect: Effect }): ReactElement {
	const run = useRun();
	const isCurrent = useRunState((state) => {
		const { selection } = state;
		return selection?.kind === "step" && selection.text === text && selection.atUs === atUs && shownUs(state) === atUs;
	});
	const buttonRef = useRef<HTMLButtonElement>(null);
	// Going to a step closes the story above it, which moves the step.
	const isShown = useStore(run.story.store, ({ open }) => open === null) && isCurrent;
	useEffect(() => {
		if (isShown) buttonRef.current?.scrollIntoView({ block: "nearest" });
	}, [isShown]);
	const content = (
		<>
			<span className="overview-time">{atUs === null ? labels.now : formatAccountTime(atUs)}</span>{" "}
			<span className={isFailure ? "tone-bad" : undefined}>
				{isFailure && <CircleX aria-hidden="true" />} <Sentence text={text} />
			</span>
		</>
	);
	if (atUs === null) return <li className="fault-effect">{content}</li>;
	return (
		<li>
			<button
				type="button"
				ref={buttonRef}
				className="fault-effect"
				title={strings.overview.account.goTo}
				aria-current={isCurrent}
				onClick={() => goToStep(run, { atUs, text, nodes })}
			>
				{content}
			</button>
		</li>
	);
}

interface FaultRowsProps {
	readonly faults: readonly ActiveFault[];
	/** False if the card has the button already. */
	readonly hasRepairs?: boolean;
}

export function FaultRows({ faults, hasRepairs = true }: FaultRowsProps): ReactElement | null {
	if (faults.length === 0) return null;
	return (
		<ul className="fault-rows">
			{faults.slice(0, rowsMax).map((fault) => (
				<FaultRow key={fault.key} fault={fault} hasRepair={hasRepairs} />
			))}
			{faults.length > rowsMax && <li className="overview-note">{labels.more(faults.length - rowsMax)}</li>}
		</ul>
	);
}

function FaultRow({ fault, hasRepair }: { readonly fault: ActiveFault; readonly hasRepair: boolean }): ReactElement {
	const [isOpen, setOpen] = useState(false);
	const { text, detour, members } = fault;
	const Chevron = isOpen ? ChevronDown : ChevronRight;
	return (
		<li>
			<div className="fault-row">
				<div>
					{members.length === 0 ? (
						<Sentence text={text} />
					) : (
						<button type="button" className="fault-fold" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
							<Chevron aria-hidden="true" /> {text}
						</button>
					)}
					{hasRepair && detour !== "" && (
						<p className="soft fault-detour">
							<Sentence text={detour} />
						</p>
					)}
				</div>
				{hasRepair && <RepairButton fault={fault} />}
			</div>
			{isOpen && <FaultRows faults={members} />}
		</li>
	);
}

function RepairButton({ fault: { repair, text, members } }: { readonly fault: ActiveFault }): ReactElement | null {
	const run = useRun();
	const isSending = useRef(false);
	const canRepair = useCanRepair();
	if (repair === null || !canRepair) return null;
	const onClick = async ({ currentTarget, detail }: MouseEvent<HTMLButtonElement>): Promise<void> => {
		// The second click of a double click would repeat the repair, or hit the card that has moved up.
		if (detail > 1 || isSending.current) return;
		const { x, bottom } = currentTarget.getBoundingClientRect();
		// The button disappears with its fault.
		currentTarget.closest<HTMLElement>(".overview, .run-summary")?.focus({ preventScroll: true });
		isSending.current = true;
		await run.command(repair.line, { x, y: bottom });
		isSending.current = false;
	};
	// The repair of many faults can do more than that, such as healing the whole network.
	const label = members.length === 0 ? labels.repair : repair.label;
	return (
		<button
			type="button"
			className="button"
			title={repair.label}
			aria-label={labels.repairOf(label, text)}
			onClick={(event) => void onClick(event)}
		>
			<Wrench aria-hidden="true" /> {label}
		</button>
	);
}
