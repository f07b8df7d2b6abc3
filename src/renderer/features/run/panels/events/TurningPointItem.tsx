/** One turning point or note in their list, with the links that act on it. */
import { CircleCheck, CircleDot, type LucideIcon, MessageSquare, TriangleAlert, Wrench, Zap } from "lucide-react";
import { memo, type ReactElement } from "react";
import type { FaultPeriod } from "../../../../../shared/health/health.ts";
import type { TurningPointTone } from "../../../../../shared/narration/turning-point.ts";
import { formatTenths } from "../../../../../shared/time-text.ts";
import { useApp, useRun, useRunState } from "../../../../parts/context.ts";
import type { NoteView } from "../../../../state/contract-types.ts";
import { strings } from "../../../../strings.ts";
import { editNote } from "../../actions/write-note.ts";
import { canOmitFaults } from "../../state/commands/run-commands.ts";
import { goToTurningPoint } from "../overview/go-to.ts";
import { OwnerBadge } from "../overview/OwnerBadge.tsx";
import { Sentence } from "../overview/Sentence.tsx";
import { useLeadingRun } from "../use-leading-run.ts";
import type { TurningPointRow } from "./turning-point-rows.ts";

const labels = strings.overview.account;
/** A sentence that counts more faults gets no links. */
const faultLinksMax = 3;

const icons: { readonly [kind in TurningPointTone | "note"]: LucideIcon } = {
	fault: Zap,
	repair: Wrench,
	problem: TriangleAlert,
	recovery: CircleCheck,
	progress: CircleDot,
	note: MessageSquare,
};

interface ItemProps {
	readonly row: TurningPointRow;
	/** Relative to the displayed time. */
	readonly place: "past" | "present" | "later";
}

export const TurningPointItem = memo(function TurningPointItem({ row, place }: ItemProps): ReactElement {
	const run = useRun();
	const leadingRun = useLeadingRun();
	const isWorking = useRunState((state) => state.mode === "working");
	const kind = row.kind === "note" ? "note" : row.point.tone;
	const Icon = icons[kind];
	return (
		<li className={`turning-point is-${kind} is-${place}`}>
			<button
				type="button"
				aria-current={place === "present"}
				title={labels.goTo}
				onClick={() => goToTurningPoint(leadingRun, run === leadingRun ? row : { ...row, nodes: [] })}
			>
				<time>{formatTenths(row.atUs)}</time>{" "}
				{row.kind === "note" ? (
					<>
						<Icon aria-hidden="true" />
						<span>
							<strong>{labels.note}</strong> <bdi>{row.text}</bdi>
						</span>
					</>
				) : (
					<>
						<Icon role="img" aria-label={labels.tones[row.point.tone]} />{" "}
						<span>
							<Sentence text={row.text} />{" "}
							{(kind === "fault" || kind === "repair") && <OwnerBadge owner={row.point.owner} />}
						</span>
					</>
				)}
			</button>
			{isWorking && (row.kind === "note" ? <EditLink note={row.note} /> : <WithoutLinks faults={row.faults} />)}
		</li>
	);
});

function EditLink({ note }: { readonly note: NoteView }): ReactElement {
	const run = useRun();
	const { noteDrafts } = useApp();
	return (
		<button
			type="button"
			className="overview-link"
			aria-description={note.text}
			onClick={() => editNote(run, noteDrafts, note)}
		>
			{labels.editNote}
		</button>
	);
}

function WithoutLinks({ faults }: { readonly faults: readonly FaultPeriod[] }): ReactElement | null {
	const app = useApp();
	const canOmit = useRunState((state) => canOmitFaults(state) && state.plan.hiddenFaults === undefined);
	if (!canOmit || faults.length === 0 || faults.length > faultLinksMax) return null;
	return (
		<div>
			{faults.map(({ index, atUs, line, name, text }) => (
				<button
					key={index}
					type="button"
					className="overview-link"
					aria-description={text}
					onClick={() => void app.beside.openWithout({ atUs, line }, name)}
				>
					{faults.length === 1 ? strings.overview.faults.runWithout : labels.runWithout(name)}
				</button>
			))}
		</div>
	);
}
