/** The part of a command's form that says when it happens: once, repeatedly, on a condition, or hidden. */

import type { ReactElement } from "react";
import { conditionKey, offeredConditions } from "../../../../lab-editor/scenario/conditions.ts";
import { hasStanding } from "../../../../lab-editor/scenario/dry-run.ts";
import { capitalise } from "../../../../lab-editor/scenario/fault-offers.ts";
import type { Track, TrackRow } from "../../../../lab-editor/scenario/track.ts";
import { snapStepUs } from "../../../../lab-editor/scenario/track-edits.ts";
import { withUnitOf } from "../../../../lab-editor/scenario/value-field.ts";
import { serviceProfiles } from "../../../../os/profiles.ts";
import { type CheckForm, formatCheckForm, readCheckForm } from "../../../../shared/check/check-form.ts";
import { operatorWords } from "../../../../shared/check/check-sentence.ts";
import { descriptors } from "../../../../shared/command/command.ts";
import type { LineTiming, TriggerTiming } from "../../../../shared/command/line-parts.ts";
import { strings } from "../../../strings.ts";
import { NodesField, SelectField } from "../settings/ConditionFields.tsx";
import { type Grip, shiftGrip } from "./bar-geometry.ts";
import { CommittedField, CountField } from "./CommittedField.tsx";
import { useScenarioEditing } from "./context.ts";
import { parseTimeInput, timeFieldOf } from "./time-field.ts";

const labels = strings.scenarioTrack;

export interface RowProps {
	readonly row: TrackRow;
	readonly track: Track;
}

interface TimeFieldProps extends RowProps {
	readonly label: string;
	readonly us: number | null;
	/** What an empty field means. Without it, the field needs a time. */
	readonly placeholder?: string;
	readonly isDisabled?: boolean;
	/** The part of the bar that the Up and Down keys move. */
	readonly grip?: Grip;
	/** @returns why the time was refused, or an empty text */
	onCommit(us: number): string;
	onClear?(): string;
}

function TimeField({ row, track, us, grip, onCommit, onClear, ...field }: TimeFieldProps): ReactElement {
	const scenario = useScenarioEditing();
	const { value, unit } = timeFieldOf(us, track.untilUs, field.placeholder);
	const commit = (input: string): string => {
		if (input.trim() === "" && onClear !== undefined) return onClear();
		const typedUs = parseTimeInput(input, unit);
		return typedUs === undefined ? labels.notATime : onCommit(typedUs);
	};
	const step = (direction: number): void => {
		const byUs = direction * snapStepUs(track.untilUs);
		const action = grip && shiftGrip(row, track, { grip, byUs, isAsDrawn: false });
		if (action !== undefined) scenario.apply(action);
	};
	return <CommittedField {...field} value={value} unit={unit} onCommit={commit} onStep={step} />;
}

export function TimingFields(props: RowProps): ReactElement | null {
	const scenario = useScenarioEditing();
	const { row } = props;
	const { line, timing, startUs } = row;
	if (line.meaning === null || timing === null || startUs === null) return null;
	const { template } = line.meaning;
	const canHide = "nodes" in template && !hasStanding(template);
	const setTiming = (next: LineTiming): string => scenario.perform({ kind: "setTiming", row, timing: next });
	const setDuration = (durationUs: number | null): string => scenario.perform({ kind: "setDuration", row, durationUs });
	return (
		<>
			<fieldset className="fault-timing" disabled={!row.canMove}>
				<div className="fault-wide">
					<SelectField<LineTiming["kind"]>
						label={labels.timing}
						value={timing.kind}
						choices={["once", "every", "trigger", ...(canHide ? (["hidden"] as const) : [])]}
						nameOf={(kind) => labels.timings[kind]}
						onChange={(kind) => scenario.apply({ kind: "switchTiming", row, timing: kind })}
					/>
				</div>
				{timing.kind === "trigger" && <TriggerFields {...props} trigger={timing} onChange={setTiming} />}
				{timing.kind === "every" && (
					<>
						<TimeField
							{...props}
							label={labels.period}
							us={timing.periodUs}
							onCommit={(periodUs) => setTiming({ ...timing, periodUs })}
						/>
						<CountField
							label={labels.repetitions}
							value={timing.count}
							onCommit={(count) => setTiming({ ...timing, count })}
						/>
					</>
				)}
				<TimeField
					{...props}
					label={labels.startTimes[timing.kind]}
					us={startUs}
					grip="body"
					onCommit={(atUs) => scenario.perform({ kind: "move", row, atUs })}
				/>
				{timing.kind === "hidden" && (
					<TimeField
						{...props}
						label={labels.latestTime}
						us={startUs + timing.windowUs}
						onCommit={(us) => (us < startUs ? labels.beforeEarliest : setTiming({ ...timing, windowUs: us - startUs }))}
					/>
				)}
			</fieldset>
			{descriptors[template.kind].inverse !== null && (
				<TimeField
					{...props}
					label={labels.duration}
					us={row.durationUs}
					placeholder={row.endedBy.length === 0 ? labels.lasting : labels.untilEnded}
					isDisabled={!row.canChangeDuration}
					grip="end"
					onCommit={setDuration}
					onClear={() => setDuration(null)}
				/>
			)}
		</>
	);
}

interface TriggerProps extends RowProps {
	readonly trigger: TriggerTiming;
	onChange(trigger: TriggerTiming): string;
}

function TriggerFields({ trigger, onChange, ...props }: TriggerProps): ReactElement {
	const { condition, isRepeated } = trigger;
	const offers = new Map(
		offeredConditions(props.track.scenario.plan, serviceProfiles).map((offer) => [
			conditionKey(offer.condition),
			offer,
		]),
	);
	const key = conditionKey(condition);
	const form = readCheckForm(condition);
	const comparison = form?.comparison ?? null;
	const setForm = (next: CheckForm): string => {
		const text = formatCheckForm(next);
		return readCheckForm(text) === undefined ? strings.checkForm.notANumber : onChange({ ...trigger, condition: text });
	};
	return (
		<>
			<div className="fault-wide">
				<SelectField
					label={labels.condition}
					value={key}
					choices={[...new Set([...offers.keys(), key])]}
					nameOf={(choice) => offers.get(choice)?.label ?? choice}
					onChange={(choice) => onChange({ ...trigger, condition: offers.get(choice)?.condition ?? condition })}
				/>
			</div>
			{form !== undefined && comparison !== null && (
				<>
					<CommittedField
						label={capitalise(operatorWords[comparison.operator])}
						value={comparison.limit}
						onCommit={(input) =>
							setForm({ ...form, comparison: { ...comparison, limit: withUnitOf(input, comparison.limit) } })
						}
					/>
					<NodesField
						label={labels.watchedNodes}
						targets={form.nodes}
						onChange={(nodes) => setForm({ ...form, nodes })}
					/>
				</>
			)}
			<TimeField
				{...props}
				label={labels.delay}
				us={trigger.delayUs}
				placeholder={labels.delayDefault}
				onCommit={(delayUs) => onChange({ ...trigger, delayUs: delayUs || null })}
				onClear={() => onChange({ ...trigger, delayUs: null })}
			/>
			<label className="fault-buttons fault-check">
				<input
					type="checkbox"
					checked={isRepeated}
					onChange={() => onChange({ ...trigger, isRepeated: !isRepeated })}
				/>
				{labels.everyTime}
			</label>
		</>
	);
}
