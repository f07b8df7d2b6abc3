/** The three parts of a step: what came in, how the state changed, and what went out. */

import { CornerDownRight, CornerLeftUp, X } from "lucide-react";
import type { ReactElement, ReactNode } from "react";
import type { StepMessage, StepReply, StepView } from "../../../../../contract/step-views.ts";
import { dropText } from "../../../../../shared/projection/event-text.ts";
import { spellingOf } from "../../../../../shared/projection/program-nodes.ts";
import { useRun } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import { compareStates, type FieldChange } from "../../state/programs/program-state-text.ts";
import { Fields, fieldsMax } from "./Fields.tsx";
import { DiskCalls, SendingLine, TimerCause } from "./StepLines.tsx";

const labels = strings.programSteps;

export function StepIn({ step }: { readonly step: StepView }): ReactElement {
	const run = useRun();
	const { cause, node } = step;
	if (cause.kind === "timer") return <TimerCause step={step} />;
	if (cause.kind === "boot") return <p>{cause.isRestart ? labels.causes.restart : labels.causes.boot}</p>;
	if (cause.kind === "disk")
		return (
			<p>
				{labels.causes.disk} <span className="program-fields soft">{cause.text}</span>
			</p>
		);
	if (cause.kind === "timeout" && cause.call !== null) {
		const { to, type, body, sent } = cause.call;
		return (
			<p className="step-message">
				<button
					type="button"
					className="step-link"
					title={labels.goToCaller}
					onClick={() => run.stepper.goTo(sent, { node, messageType: type })}
				>
					<b>{type}</b> {labels.to(run.plan.nodes[to]?.name ?? "?")} <CornerLeftUp aria-hidden="true" />
				</button>{" "}
				<span className="chip warning">{labels.timedOut}</span> <Fields json={body} node={node} />
			</p>
		);
	}
	if (cause.kind !== "message") return <p>{labels.causes[cause.kind]}</p>;
	const { from, type, body, sent, isDuplicate } = cause;
	const title = (
		<>
			<b>{type}</b> {labels.from(run.plan.nodes[from]?.name ?? "?")}
		</>
	);
	return (
		<p className="step-message">
			{sent !== null && run.programNodes.includes(from) ? (
				<button
					type="button"
					className="step-link"
					title={labels.goToSender}
					onClick={() => run.stepper.goTo(sent, { node: from, messageType: type })}
				>
					{title} <CornerLeftUp aria-hidden="true" />
				</button>
			) : (
				<span>{title}</span>
			)}{" "}
			{isDuplicate && <span className="chip warning">{labels.duplicate}</span>} <Fields json={body} node={node} />
		</p>
	);
}

export function StepState({
	step,
	problem,
}: {
	readonly step: StepView;
	readonly problem: StepReply["stateProblem"];
}): ReactElement {
	const { plan, stepper } = useRun();
	if (problem !== null) return <p className="soft">{labels.stateProblems[problem]}</p>;
	if (step.after === null)
		return (
			<p>
				{labels.memoryLost}{" "}
				{step.lostWrites > 0 && <span className="tone-warning">{labels.lostWrites(step.lostWrites)}</span>}
			</p>
		);
	const changes = compareStates(step, spellingOf(plan.nodes[step.node]));
	if (changes.length === 0) return <p className="soft">{labels.noState}</p>;
	return (
		<ul className="step-changes">
			{changes[0]?.kind === "same" && <li className="soft">{labels.noChange}</li>}
			{changes.slice(0, fieldsMax).map((change, position) => (
				// biome-ignore lint/suspicious/noArrayIndexKey: truncated names can be equal
				<li key={position} className={change.kind === "same" ? "program-fields soft" : "program-fields is-changed"}>
					<button
						type="button"
						className="step-link"
						title={labels.goToChange(change.field)}
						onClick={() => void stepper.goToChange(change.field)}
					>
						{change.name || labels.wholeState}
					</button>{" "}
					<ChangeText change={change} />
				</li>
			))}
			{changes.length > fieldsMax && <li className="soft">{labels.moreFields(changes.length - fieldsMax)}</li>}
		</ul>
	);
}

export function ChangeText({ change }: { readonly change: FieldChange }): ReactElement {
	switch (change.kind) {
		case "same":
			return <>{change.text}</>;
		case "added":
			return <ins>{change.text}</ins>;
		case "removed":
			return (
				<>
					<del>{change.text}</del> {labels.removed}
				</>
			);
		case "changed":
			return (
				<>
					{change.before} → <ins>{change.text}</ins>
				</>
			);
		case "items":
			return (
				<>
					{change.added !== "" && <ins>+ {change.added}</ins>} {change.removed !== "" && <ins>− {change.removed}</ins>}{" "}
					<span className="soft">({labels.items(change.length)})</span>
				</>
			);
	}
}

export function StepOut({ step, hasEditor }: { readonly step: StepView; readonly hasEditor: boolean }): ReactElement {
	const { node, sent, sentOmitted, lines, linesOmitted } = step;
	return (
		<>
			{sent.length === 0 && <p className="soft">{labels.noMessages}</p>}
			{sent.map((message) => (
				<SentMessage key={message.index} message={message} node={node}>
					<SendingLine step={step} message={message} hasEditor={hasEditor} />
				</SentMessage>
			))}
			{sentOmitted > 0 && <p className="soft">{labels.moreMessages(sentOmitted)}</p>}
			<DiskCalls step={step} hasEditor={hasEditor} />
			{lines.length > 0 && (
				<div className="step-lines">
					<span className="soft">{labels.log}</span>
					<pre>{lines.join("\n")}</pre>
				</div>
			)}
			{linesOmitted > 0 && <p className="soft">{labels.moreLines(linesOmitted)}</p>}
		</>
	);
}

function SentMessage({
	message: { to, type, body, fate, reason, end },
	node,
	children,
}: {
	readonly node: number;
	readonly message: StepMessage;
	readonly children: ReactNode;
}): ReactElement {
	const run = useRun();
	const title = (
		<>
			<b>{type}</b> {labels.to(run.plan.nodes[to]?.name ?? "?")}
		</>
	);
	return (
		<p className="step-message">
			{fate === "delivered" && end !== null && run.programNodes.includes(to) ? (
				<button
					type="button"
					className="step-link"
					title={labels.goToReceiver}
					onClick={() => run.stepper.goTo(end, { node: to, messageType: type })}
				>
					{title} <CornerDownRight aria-hidden="true" />
				</button>
			) : (
				<span>{title}</span>
			)}{" "}
			{children}
			{fate === "lost" && (
				<span className="chip bad">
					<X aria-hidden="true" /> {labels.lost(dropText(reason ?? ""))}
				</span>
			)}
			{fate === "underWay" && <span className="chip">{labels.inTransit}</span>} <Fields json={body} node={node} />
		</p>
	);
}
