/** Single-field prompt dialogs: "run until" and "rename session". */
import { type ReactElement, useState } from "react";
import { sessionId } from "../../../shared/encoding/schema.ts";
import { tryParseDurationUs } from "../../../shared/units.ts";
import { useApp, useRun } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { strings } from "../../strings.ts";

interface PromptProps {
	readonly title: string;
	readonly submitLabel: string;
	readonly label: string;
	readonly initial: string;
	/** Describes the valid input. */
	readonly hint: string;
	readonly isValid: (text: string) => boolean;
	/** The input is valid, but submitting it would change nothing. */
	readonly isUnchanged?: (text: string) => boolean;
	readonly onSubmit: (text: string) => void;
}

function PromptDialog({
	title,
	submitLabel,
	label,
	initial,
	hint,
	isValid,
	isUnchanged,
	onSubmit,
}: PromptProps): ReactElement {
	const app = useApp();
	const [text, setText] = useState(initial);
	const canSubmit = isValid(text) && isUnchanged?.(text) !== true;
	return (
		<Dialog title={title} onClose={() => app.openDialog(null)}>
			<form
				className="question"
				onSubmit={(event) => {
					event.preventDefault();
					if (canSubmit) onSubmit(text);
				}}
			>
				<label className="field">
					<span>{label}</span>
					<input
						className="input mono"
						value={text}
						onChange={(event) => setText(event.target.value)}
						aria-invalid={!isValid(text)}
						aria-describedby="question-hint"
					/>
				</label>
				<small id="question-hint" className={isValid(text) ? "soft" : "tone-bad"}>
					{hint}
				</small>
				<div className="dialog-foot">
					<button type="submit" className="button primary" disabled={!canSubmit}>
						{submitLabel}
					</button>
				</div>
			</form>
		</Dialog>
	);
}

export function RunUntilDialog(): ReactElement {
	const app = useApp();
	const run = useRun();
	return (
		<PromptDialog
			title={strings.transport.runUntil}
			submitLabel={strings.transport.run}
			label={strings.transport.untilTime}
			hint={strings.transport.untilTimeHint}
			initial="6s"
			isValid={(text) => (tryParseDurationUs(text) ?? -1) >= 0}
			onSubmit={(text) => {
				app.openDialog(null);
				void run.runUntil({ untilUs: tryParseDurationUs(text) ?? 0, waitFor: null });
			}}
		/>
	);
}

export function RenameSessionDialog({ session }: { readonly session: string }): ReactElement {
	const app = useApp();
	return (
		<PromptDialog
			title={strings.start.renameTitle}
			submitLabel={strings.start.renameTitle}
			label={strings.start.renameTo}
			initial={session}
			hint={strings.start.renameHint}
			isValid={(text) => sessionId.safeParse(text.trim()).success}
			isUnchanged={(text) => text.trim() === session}
			onSubmit={(text) => {
				app.openDialog(null);
				void app
					.attempt(app.client.call("sessions.rename", { session, to: text.trim() }))
					.then(() => app.listings.refreshSessions());
			}}
		/>
	);
}
