/** The terminal's input line, with tab completion and history. */
import { type KeyboardEvent, type ReactElement, type SyntheticEvent, useId, useState } from "react";
import { commonPrefix, completions, type ShellCommand } from "../../../os/shell/view/model.ts";
import { shellStrings as labels } from "../../../os/shell/view/strings.ts";
import "./shell.css";

/** Marks a key that an input method handled. Safari clears `isComposing` before the Enter that confirms the text. */
const imeKeyCode = 229;

interface PromptProps {
	readonly laptop: string;
	readonly commands: readonly ShellCommand[];
	/** Previous commands, oldest first; browsed with the arrow keys. */
	readonly history: readonly string[];
	onSubmit(line: string): void;
}

export function Prompt({ laptop, commands, history, onSubmit }: PromptProps): ReactElement {
	const listId = useId();
	const [text, setText] = useState("");
	const [historyOffset, setHistoryOffset] = useState(0);
	const suggestions = completions({ commands, history }, text);
	const submit = (event: SyntheticEvent): void => {
		event.preventDefault();
		if (text.trim() === "") return;
		onSubmit(text.trim());
		setText("");
		setHistoryOffset(0);
	};
	const onKey = (event: KeyboardEvent): void => {
		if (event.key === "Enter" && !event.nativeEvent.isComposing && event.keyCode !== imeKeyCode) {
			// While the datalist is open, WebKit uses Enter to close it and does not submit the form.
			submit(event);
		} else if (event.key === "ArrowUp" || event.key === "ArrowDown") {
			const next = Math.max(0, Math.min(history.length, historyOffset + (event.key === "ArrowUp" ? 1 : -1)));
			setHistoryOffset(next);
			setText(next === 0 ? "" : (history[history.length - next] ?? ""));
			event.preventDefault();
		} else if (event.key === "Tab" && !event.shiftKey && text !== "") {
			const prefix = commonPrefix(suggestions);
			if (prefix.length <= text.length && !(suggestions.length === 1 && prefix === text)) return;
			setText(suggestions.length === 1 ? `${prefix} ` : prefix);
			event.preventDefault();
		}
		event.stopPropagation();
	};
	return (
		<form className="shell-form" onSubmit={submit}>
			<span className="shell-prompt" aria-hidden="true">
				{labels.prompt}
			</span>
			<input
				value={text}
				list={listId}
				placeholder={labels.placeholder}
				aria-label={`${labels.inputLabel}, ${laptop}`}
				spellCheck={false}
				autoCapitalize="none"
				autoCorrect="off"
				autoComplete="off"
				maxLength={4_096}
				onChange={(event) => setText(event.target.value)}
				onKeyDown={onKey}
			/>
			<datalist id={listId} aria-label={labels.suggestions}>
				{suggestions.map((line) => (
					<option key={line} value={line} />
				))}
			</datalist>
			<button type="submit" className="button">
				{labels.submit}
			</button>
		</form>
	);
}
