/** The form for the command that is selected on the time track, or for a new one that waits for its target. */
import { Trash2 } from "lucide-react";
import type { ReactElement } from "react";
import { findMissingTarget } from "../../../../lab-editor/advice/orphans.ts";
import { capitalise, commandLabel, type FaultOffer } from "../../../../lab-editor/scenario/fault-offers.ts";
import { canEditPart, type Track } from "../../../../lab-editor/scenario/track.ts";
import { valueFieldOf } from "../../../../lab-editor/scenario/value-field.ts";
import { descriptors } from "../../../../shared/command/command.ts";
import { IconButton } from "../../../parts/IconButton.tsx";
import { strings } from "../../../strings.ts";
import { useEditing, useEditingState } from "../context.ts";
import { SelectField } from "../settings/ConditionFields.tsx";
import { ProblemLine } from "../settings/FieldFrame.tsx";
import { isError, isWithin, pathKey } from "../state/editing-state.ts";
import { pickingHint, selectedRow } from "../state/scenario-editing.ts";
import { CommittedField } from "./CommittedField.tsx";
import { useScenarioEditing, useScenarioState } from "./context.ts";
import { rowNotes } from "./row-wording.ts";
import { LeaderButtons, TargetFields } from "./TargetFields.tsx";
import { type RowProps, TimingFields } from "./TimingFields.tsx";

const labels = strings.scenarioTrack;

/** The form disappears with its button, and the focus would be lost with it. */
const focusTrack = (): void => document.getElementById("add-fault")?.focus();

/** @param children the other forms, which are shown while no command is selected */
export function FaultForm({ children }: { readonly children: ReactElement }): ReactElement {
	const track = useScenarioState((state) => state.track);
	const pending = useScenarioState((state) => state.pending);
	const row = useScenarioState(selectedRow);
	if (track === null || (pending === null && row === undefined)) return children;
	return (
		<section className="fault-pane" aria-label={labels.command}>
			{pending !== null && <PendingForm offer={pending} track={track} />}
			{row !== undefined && <RowForm key={pathKey(row.line.path)} row={row} track={track} />}
		</section>
	);
}

function Refusal(): ReactElement {
	const refusal = useScenarioState((state) => state.refusal);
	return (
		<div className="fault-wide fault-refusal" role="alert">
			{refusal !== "" && <ProblemLine problem={{ severity: "error", message: refusal }} />}
		</div>
	);
}

function PendingForm({ offer, track }: { readonly offer: FaultOffer; readonly track: Track }): ReactElement {
	const scenario = useScenarioEditing();
	const hint = useScenarioState(pickingHint);
	const { target } = descriptors[offer.kind];
	const cancel = (): void => {
		focusTrack();
		scenario.stopPicking();
	};
	return (
		<>
			<div className="pane-head">
				<h2>{offer.isReset ? offer.label : commandLabel(offer.kind)}</h2>
				<button type="button" className="button quiet" onClick={cancel}>
					{labels.cancelPicking}
				</button>
			</div>
			<div className="fault-form">
				<p className="fault-wide">
					{hint} {target === "groups" && labels.restIsOtherGroup}
				</p>
				<Refusal />
				{target !== "message" && <LeaderButtons scenario={track.scenario} isLink={target === "link"} />}
			</div>
		</>
	);
}

function ValueInput({ row, track }: RowProps): ReactElement | null {
	const scenario = useScenarioEditing();
	const { meaning } = row.line;
	const field = meaning === null ? undefined : valueFieldOf(meaning.template, track.scenario.plan);
	if (field === undefined) return null;
	return (
		<CommittedField
			label={field.isText ? labels.request : capitalise(field.name) || labels.value}
			value={field.input}
			suggestions={field.suggestions}
			isDisabled={!canEditPart(row.line, "values")}
			isWide
			onCommit={(input) => scenario.perform({ kind: "setValues", row, values: field.toValues(input) })}
		/>
	);
}

/** For a command whose node was deleted. */
function ReplacementField({ row: { line }, track: { scenario } }: RowProps): ReactElement | null {
	const editing = useEditing();
	const outline = useEditingState((state) => state.outline);
	const missing = outline === null ? undefined : findMissingTarget(outline, scenario, line.path);
	if (missing === undefined || line.isInherited) return null;
	const lineWith = (name: string): string =>
		line.written.slice(0, missing.from) + name + line.written.slice(missing.to);
	return (
		<div className="fault-wide">
			<SelectField
				label={labels.replaceNode(missing.target)}
				value=""
				choices={["", ...scenario.plan.nodes.map(({ name }) => name)]}
				nameOf={(name) => name || labels.anotherNode}
				onChange={(name) => editing.apply({ kind: "set", path: line.path, value: lineWith(name) })}
			/>
		</div>
	);
}

function RowForm({ row, track }: RowProps): ReactElement {
	const editing = useEditing();
	const scenario = useScenarioEditing();
	const { line } = row;
	const error = useEditingState(({ problems }) =>
		problems.find((problem) => isError(problem) && isWithin(problem.path, line.path)),
	);
	const complaint = line.complaint || (error?.message ?? "");
	const leave = (action: () => void): void => {
		focusTrack();
		action();
	};
	const setText = (value: string): string =>
		editing.apply({ kind: "set", path: line.path, value }) ? "" : editing.state.refusal;
	return (
		<>
			<div className="fault-links">
				{(["lab", "check"] as const).map((section) => (
					<button
						key={section}
						type="button"
						className="button quiet"
						onClick={() => leave(() => editing.showSection(section))}
					>
						{section === "lab" ? strings.editor.labSettings : strings.editor.sections[section]}
					</button>
				))}
			</div>
			<div className="pane-head">
				<h2>{line.meaning === null ? labels.title : commandLabel(line.meaning.template.kind)}</h2>
				{!line.isInherited && (
					<IconButton
						icon={Trash2}
						label={labels.deleteCommand}
						hasTooltip
						onClick={() => leave(() => scenario.apply({ kind: "delete", row }))}
					/>
				)}
			</div>
			<div className="fault-form">
				{error?.cause?.code === "unknown-target" && <ReplacementField row={row} track={track} />}
				<TimingFields row={row} track={track} />
				<ValueInput row={row} track={track} />
				<TargetFields row={row} scenario={track.scenario} />
				<Refusal />
				{rowNotes(row, track).map((note) => (
					<p key={note} className="fault-wide fault-note">
						{note}
					</p>
				))}
				<CommittedField
					label={labels.asText}
					value={line.written}
					isDisabled={line.isInherited}
					isWide
					onCommit={setText}
				/>
				{complaint !== "" && (
					<div className="fault-wide">
						<ProblemLine problem={{ severity: "error", message: complaint }} />
					</div>
				)}
			</div>
		</>
	);
}
