/** A dialog that asks for one line of text. */
import { type ReactElement, useState } from "react";
import { useApp } from "./context.ts";
import { Dialog } from "./Dialog.tsx";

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

export function PromptDialog({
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
