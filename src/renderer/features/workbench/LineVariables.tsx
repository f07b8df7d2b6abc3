/** The variables at the selected stop, with those first that have changed since the function's previous stop. */
import { type ReactElement, useState } from "react";
import type { StepPlace } from "../../../contract/line-views.ts";
import type { PlainValue } from "../../../shared/codec.ts";
import { wholeText } from "../../../shared/events/preview.ts";
import { spellingOf } from "../../../shared/projection/program-nodes.ts";
import { formatNearestMs } from "../../../shared/time-text.ts";
import { useRun } from "../../parts/context.ts";
import { strings } from "../../strings.ts";
import { ChangeText } from "../run/panels/program/StepParts.tsx";
import { compareStates, type FieldChange } from "../run/state/programs/program-state-text.ts";
import type { LineInspectorState } from "./state/line-inspector.ts";

const labels = strings.workbench.lines;
/** A shorter value is always shown whole. */
const expandableCharsMin = 60;

/** A tracer writes what JSON cannot hold as the string "‹undefined›". The text may be cut within one. */
const unquote = (text: string): string =>
	text.replace(/"‹((?:[^"\\]|\\.)*?)(?:›"|$)/g, (_, inner: string) => inner.replace(/\\(["\\])/g, "$1"));

function withoutQuotes<Change extends FieldChange>(change: Change): Change {
	if (change.kind === "items") return { ...change, added: unquote(change.added), removed: unquote(change.removed) };
	return {
		...change,
		text: unquote(change.text),
		...(change.kind === "changed" && { before: unquote(change.before) }),
	};
}

interface LineVariablesProps {
	readonly inspected: LineInspectorState;
	readonly step: StepPlace;
}

export function LineVariables({
	inspected: { values: reply, isReading },
	step,
}: LineVariablesProps): ReactElement | null {
	const { plan, stepLines } = useRun();
	const [expanded, setExpanded] = useState<string | null>(null);
	if (reply === null) return null;
	const { values, previous, problem } = reply;
	if (values === null) return problem === null ? null : <p>{labels.problems[problem]}</p>;
	const spelling = spellingOf(plan.nodes[step.node]);
	const variables = Object.entries<PlainValue>(JSON.parse(values) ?? {});
	const whole = new Map(variables.map(([name, value]) => [name, wholeText(value, spelling)]));
	// A variable that has gone out of scope is no news.
	const changes = compareStates({ before: previous?.values ?? values, after: values }, spelling)
		.filter(({ kind, field }) => kind !== "removed" || whole.has(field))
		.map(withoutQuotes);
	const hasWaited = previous?.values != null && previous.step.index !== step.index;
	const hasChanged = changes.some(({ kind }) => kind !== "same");
	return (
		<div aria-busy={isReading}>
			{hasWaited && (
				<p>
					<button
						type="button"
						className="step-link"
						title={labels.backToAwait}
						onClick={({ currentTarget }) => {
							// This button disappears with its stop.
							currentTarget.closest("section")?.focus();
							stepLines.goTo({ step: previous.step, position: previous.position });
						}}
					>
						{labels.waitedSince(formatNearestMs(previous.step.atUs))}
					</button>{" "}
					{changes.length > 0 && (hasChanged ? labels.changedMeanwhile : labels.unchangedMeanwhile)}
				</p>
			)}
			{changes.length === 0 && <p className="soft">{labels.noVariables}</p>}
			<ul className="step-changes">
				{changes.map((change, position) => {
					const text = whole.get(change.field) ?? "";
					const isExpanded = expanded === change.name;
					return (
						// biome-ignore lint/suspicious/noArrayIndexKey: truncated names can be equal
						<li key={position} className={change.kind === "same" ? "program-fields" : "program-fields is-changed"}>
							{text.length < expandableCharsMin ? (
								<span className="soft">{change.name}</span>
							) : (
								<button
									type="button"
									className="step-link"
									title={labels.expand}
									aria-expanded={isExpanded}
									onClick={() => setExpanded(isExpanded ? null : change.name)}
								>
									{change.name}
								</button>
							)}{" "}
							{isExpanded ? unquote(text) : <ChangeText change={change} />}
						</li>
					);
				})}
			</ul>
		</div>
	);
}
