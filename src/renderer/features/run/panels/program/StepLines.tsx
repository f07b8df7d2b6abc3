/** What the lines of a step add to its parts: the function of a timer, the line that sent a message, and disk calls. */
import type { ReactElement } from "react";
import type { StepLinesReply } from "../../../../../contract/line-views.ts";
import type { StepMessage, StepView } from "../../../../../contract/step-views.ts";
import { useRun } from "../../../../parts/context.ts";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";

const labels = strings.programSteps;

/** Null until they have arrived, and if they may not be those of the real step. */
function useLinesOf(step: StepView): StepLinesReply | null {
	return useStore(useRun().stepLines.store, ({ step: traced, lines }) =>
		traced?.index === step.index && lines?.problem === null ? lines : null,
	);
}

export function TimerCause({ step }: { readonly step: StepView }): ReactElement {
	const first = useLinesOf(step)?.stops[0];
	if (first === undefined) return <p>{labels.causes.timer}</p>;
	const name = labels.functionName(first);
	return <p>{first.kind === "resume" ? labels.sleepEnded(name) : labels.timerRan(name)}</p>;
}

interface SendingLineProps {
	readonly step: StepView;
	readonly message: StepMessage;
	/** An editor shows the selected line. */
	readonly hasEditor: boolean;
}

export function SendingLine({ step, message, hasEditor }: SendingLineProps): ReactElement | null {
	// Both lists have the messages to one node in the same order.
	const ordinal = step.sent.filter(({ to }) => to === message.to).indexOf(message);
	const position = useLinesOf(step)?.sends.filter(({ to }) => to === message.to)[ordinal]?.position ?? null;
	return <LineLink step={step} position={position} title={labels.goToSendingLine} hasEditor={hasEditor} />;
}

/** The log has only the end of a disk operation, in a later step. A step that throws has no effects. */
export function DiskCalls({ step, hasEditor }: Omit<SendingLineProps, "message">): ReactElement | null {
	const lines = useLinesOf(step);
	if (lines === null || step.error !== null) return null;
	return (
		<>
			{lines.diskCalls.map(({ operation, key, position }, ordinal) => (
				// biome-ignore lint/suspicious/noArrayIndexKey: a step can repeat a call
				<p key={ordinal} className="step-message">
					<span className="program-fields">{labels.diskCall(operation, key)}</span>{" "}
					<LineLink step={step} position={position} title={labels.goToCallingLine} hasEditor={hasEditor} />
				</p>
			))}
		</>
	);
}

interface LineLinkProps extends Omit<SendingLineProps, "message"> {
	/** Among the stops of the step. */
	readonly position: number | null;
	readonly title: string;
}

function LineLink({ step, position, title, hasEditor }: LineLinkProps): ReactElement | null {
	const { plan, stepLines } = useRun();
	const stop = useLinesOf(step)?.stops[position ?? -1];
	if (position === null || stop === undefined) return null;
	const isOnlyFile = plan.programs?.some(({ modules }) => modules.length === 1 && modules[0]?.path === stop.path);
	const text = labels.sentAt(stop.line, isOnlyFile === true ? null : stop.path);
	if (!hasEditor) return <span className="soft step-sent-at">{text}</span>;
	return (
		<button type="button" className="step-link step-sent-at" title={title} onClick={() => stepLines.select(position)}>
			{text}
		</button>
	);
}
