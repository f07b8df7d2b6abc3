/** "What is broken now?": the faults at the displayed time, each with the button that ends it. */
import { ArrowDown, ArrowUp, ChevronDown, ChevronRight, CircleCheck } from "lucide-react";
import { type MouseEvent, type ReactElement, useMemo, useRef, useState } from "react";
import { type ActiveFault, listActiveFaults, type Repair } from "../../../../../shared/overview/active-faults.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import { useDerived } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import { ActionGlyph } from "../../actions/ActionGlyph.tsx";
import { commandDestination } from "../../state/run-commands.ts";
import { Sentence } from "./Sentence.tsx";
import { type HiddenRows, useHiddenRows } from "./use-hidden-rows.ts";

const labels = strings.overview.faults;
/** Rows in one list. Repairs make room for the others. */
const rowsMax = 100;

export function ActiveFaults(): ReactElement {
	const run = useRun();
	const startsBranch = useRunState((state) => commandDestination(state) === "branch");
	const faults = useDerived(
		run.store,
		(state) => state.listed?.view,
		(view) => view && listActiveFaults(view, run.plan),
	);
	// The text of a folded row changes when it gets a new fault.
	const texts = useMemo(() => (faults ?? []).map(({ text }) => text), [faults]);
	const hiddenRows = useHiddenRows(".fault-row", texts);
	return (
		<div className="overview-part overview-faults">
			<h2>{labels.heading}</h2>
			<FaultCount faults={faults ?? []} hiddenRows={hiddenRows} />
			<Scroll label={labels.heading} ref={hiddenRows.scrollerRef}>
				{faults?.length === 0 && <NoFaults />}
				{faults !== undefined && faults.length > 0 && <FaultList faults={faults} />}
			</Scroll>
			{startsBranch && faults?.some(({ repair }) => repair !== null) && (
				<p className="overview-note">{labels.startsBranch}</p>
			)}
		</div>
	);
}

interface FaultCountProps {
	readonly faults: readonly ActiveFault[];
	readonly hiddenRows: HiddenRows;
}

/** The number of faults or, if some are out of view, the way to them. */
function FaultCount({ faults, hiddenRows }: FaultCountProps): ReactElement | null {
	const { aboveCount, belowCount, showMore } = hiddenRows;
	if (faults.length === 0) return null;
	if (aboveCount + belowCount === 0) {
		const count = faults.reduce((sum, { members }) => sum + Math.max(1, members.length), 0);
		return <p className="overview-verdict tone-bad">{labels.count(count)}</p>;
	}
	const Arrow = belowCount > 0 ? ArrowDown : ArrowUp;
	return (
		<button type="button" className="overview-link" title={labels.showHidden} onClick={showMore}>
			{labels.hidden(aboveCount + belowCount)} <Arrow size={14} aria-hidden="true" />
		</button>
	);
}

function NoFaults(): ReactElement {
	const run = useRun();
	return (
		<div className="overview-text">
			<p className="state tone-good">
				<CircleCheck size={16} aria-hidden="true" /> {labels.none}
			</p>
			<p className="soft">
				{labels.howToBreak}{" "}
				<button type="button" className="overview-link" onClick={() => run.panels.setSide("guide")}>
					{labels.openGuide}
				</button>
			</p>
		</div>
	);
}

function FaultList({ faults }: { readonly faults: readonly ActiveFault[] }): ReactElement {
	return (
		<ul>
			{faults.slice(0, rowsMax).map((fault) => (
				<FaultRow key={fault.key} fault={fault} />
			))}
			{faults.length > rowsMax && <li className="overview-note">{labels.more(faults.length - rowsMax)}</li>}
		</ul>
	);
}

function FaultRow({ fault }: { readonly fault: ActiveFault }): ReactElement {
	const [isOpen, setOpen] = useState(false);
	const { text, detour, repair, members } = fault;
	const Chevron = isOpen ? ChevronDown : ChevronRight;
	return (
		<li>
			<div className="fault-row">
				<div>
					{members.length === 0 ? (
						<Sentence text={text} />
					) : (
						<button type="button" className="fault-fold" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
							<Chevron size={16} aria-hidden="true" /> {text}
						</button>
					)}
					{detour !== "" && (
						<p className="soft">
							<Sentence text={detour} />
						</p>
					)}
				</div>
				{repair !== null && <RepairButton repair={repair} faultText={text} />}
			</div>
			{isOpen && <FaultList faults={members} />}
		</li>
	);
}

function RepairButton({ repair, faultText }: { readonly repair: Repair; readonly faultText: string }): ReactElement {
	const run = useRun();
	const isSending = useRef(false);
	const onClick = async ({ currentTarget, detail }: MouseEvent<HTMLButtonElement>): Promise<void> => {
		// The second click of a double click would repeat the repair, or hit the row that has moved up.
		if (detail > 1 || isSending.current) return;
		const { x, bottom } = currentTarget.getBoundingClientRect();
		// The button disappears with its fault.
		currentTarget.closest<HTMLElement>(".scroll")?.focus({ preventScroll: true });
		isSending.current = true;
		await run.command(repair.line, { x, y: bottom });
		isSending.current = false;
	};
	return (
		<button
			type="button"
			className="button"
			aria-label={labels.repairOf(repair.label, faultText)}
			onClick={(event) => void onClick(event)}
		>
			<ActionGlyph icon={repair.icon} /> {repair.label}
		</button>
	);
}
