/**
 * The layout of both dialogs: the form with its start and cancel button at the side of the results and the equivalent
 * command.
 */

import { Copy, Play, Square } from "lucide-react";
import { Fragment, type ReactElement, type ReactNode, useEffect, useRef, useState } from "react";
import type { SweepView } from "../../../contract/batch-calls.ts";
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { joinShellWords, type ShellFamily } from "../../../shared/text/shell-words.ts";
import { useCapability } from "../../parts/capabilities.ts";
import { useApp, useRun } from "../../parts/context.ts";
import { IconButton } from "../../parts/IconButton.tsx";
import { Scroll } from "../../parts/Scroll.tsx";
import { strings } from "../../strings.ts";
import { attachArguments, errorText, type FormReading } from "./state/batch-form.ts";
import type { BatchKind } from "./state/batches.ts";
import type { BatchLab } from "./use-batch-lab.ts";
import "./batch.css";

const labels = strings.batch;

interface FrameProps<Spec> {
	readonly kind: BatchKind;
	readonly lab: BatchLab;
	readonly reading: FormReading<Spec>;
	/** The batch whose results are shown. */
	readonly batch: (Pick<SweepView, "job" | "warnings"> & { readonly spec: Spec }) | null;
	/** Replaces the usual label of the start button. */
	readonly startLabel?: string | undefined;
	readonly fields: ReactNode;
	readonly children: ReactNode;
	/** @throws QuorateError if the batch is refused */
	onStart(spec: Spec): Promise<void>;
	/** Fills the form from a specification. */
	onRestore(spec: Spec): void;
}

export function BatchFrame<Spec>({
	kind,
	lab,
	reading,
	batch,
	startLabel,
	fields,
	children,
	onStart,
	onRestore,
}: FrameProps<Spec>): ReactElement {
	const app = useApp();
	const specKey = canonicalJson(reading.spec);
	const [refusal, setRefusal] = useState({ specKey: "", text: "" });
	const isRunning = batch?.job.state === "running";
	const isSame = batch !== null && canonicalJson(batch.spec) === specKey;
	const problem = reading.problem || (refusal.specKey === specKey ? refusal.text : "");
	const canStart = reading.spec !== null && reading.problem === "";
	const start = async (): Promise<void> => {
		if (reading.spec === null || !canStart || isRunning) return;
		setRefusal({ specKey, text: "" });
		await onStart(reading.spec).catch((error: unknown) => {
			if (error instanceof QuorateError && error.code !== "internal") setRefusal({ specKey, text: errorText(error) });
			else app.fail(error, { isOfDialog: true });
		});
	};
	const cancel = (): void => {
		if (isRunning && batch.job.jobId !== null)
			void app.attempt(app.client.call("jobs.cancel", { jobId: batch.job.jobId }));
	};
	// The dialog opened before its content was loaded. A user who returns from a run continues in the plot.
	const frameRef = useRef<HTMLDivElement>(null);
	useEffect(() => {
		const find = (selector: string) => frameRef.current?.querySelector<HTMLElement>(selector);
		((app.batches.store.get().selected >= 0 && find(".sweep-plot")) || find("input, select, [aria-haspopup]"))?.focus();
	}, [app]);
	return (
		<div className="batch" ref={frameRef}>
			<form
				className="batch-form"
				aria-label={labels.settings}
				onSubmit={(event) => {
					event.preventDefault();
					void start();
				}}
			>
				<div className="batch-fields scroll">
					{lab.setup.freePlay === true && <p className="soft">{strings.freePlay.batchesUseScenario}</p>}
					{fields}
				</div>
				<p className={problem === "" ? "batch-size" : "batch-size tone-bad"} role="status">
					{problem || reading.size}
				</p>
				<div className="batch-row">
					{/* Not `disabled`, which would drop the focus. Cancel is a second button, so that a double click cannot cancel. */}
					<button type="submit" className="button primary" aria-disabled={!canStart || isRunning}>
						<Play aria-hidden="true" />{" "}
						{startLabel ?? (isSame && batch.job.state === "cancelled" ? strings[kind].continue : strings[kind].start)}
					</button>
					<button type="button" className="button" aria-disabled={!isRunning} onClick={cancel}>
						<Square aria-hidden="true" /> {strings.app.cancel}
					</button>
				</div>
			</form>
			<section className="batch-results" aria-label={labels.results}>
				{batch === null ? (
					<p className="empty">{strings[kind].empty}</p>
				) : (
					<>
						{!isSame && (
							<p className="batch-row soft">
								{labels.changed}
								<button type="button" className="button quiet" onClick={() => onRestore(batch.spec)}>
									{labels.restore}
								</button>
							</p>
						)}
						{batch.job.error !== null && (
							<p className="tone-bad" role="alert">
								{errorText(batch.job.error)}
							</p>
						)}
						{batch.warnings.length > 0 && (
							<Scroll className="batch-warnings scroll tone-warning" label={strings.parameters.warningsHeading}>
								{batch.warnings.map((warning) => (
									<p key={warning}>{warning}</p>
								))}
							</Scroll>
						)}
						{children}
					</>
				)}
				{reading.commandArguments.length > 0 && (
					<CommandLine kind={kind} lab={lab} commandArguments={reading.commandArguments} />
				)}
			</section>
		</div>
	);
}

export const localShellFamily = (): ShellFamily => (navigator.platform.startsWith("Win") ? "windows" : "posix");

function CommandLine({
	kind,
	lab,
	commandArguments,
}: Pick<FrameProps<unknown>, "kind" | "lab"> & Pick<FormReading<unknown>, "commandArguments">): ReactElement | null {
	const app = useApp();
	const { plan } = useRun();
	if (!useCapability("commandLine")) return null;
	const name = lab.isInstalled ? lab.description.id : `${lab.description.id}.yaml`;
	const command = joinShellWords(
		["quorate", kind, name, ...commandArguments, ...attachArguments(commandArguments, plan)],
		localShellFamily(),
	);
	const copy = (): void => void app.messages.copy(command, { confirmation: labels.commandCopied });
	return (
		<div className="batch-command">
			<Scroll label={labels.command}>
				<code>
					{[...command.split(" ").entries()].map(([position, word]) => (
						<Fragment key={position}>
							<span>{word}</span>{" "}
						</Fragment>
					))}
				</code>
				{!lab.isInstalled && <small className="soft"> {labels.ownFile(name)}</small>}
			</Scroll>
			<IconButton icon={Copy} label={labels.copyCommand} hasTooltip onClick={copy} />
		</div>
	);
}

export function BatchProgress({
	text,
	done,
	total,
}: {
	readonly text: string;
	readonly done: number;
	readonly total: number;
}): ReactElement {
	return (
		<label className="batch-progress number">
			{text}
			<progress max={Math.max(1, total)} value={done} />
		</label>
	);
}
