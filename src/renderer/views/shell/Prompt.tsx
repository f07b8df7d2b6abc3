/** The terminal's input line, with tab completion and history. A pasted text can have several lines. */
import { type KeyboardEvent, type ReactElement, type RefObject, useId, useLayoutEffect, useState } from "react";
import { flushSync } from "react-dom";
import { complete } from "../../../os/shell/view/completion.ts";
import { useStore } from "../../state/store.ts";
import { historyOf, type PromptTarget, submitDraft } from "./prompt-actions.ts";
import { terminalStrings as labels } from "./strings.ts";
import { PromptSign } from "./TranscriptRows.tsx";
import { isComposing } from "./terminal-keys.ts";

interface PromptProps {
	readonly target: PromptTarget;
	readonly fieldRef: RefObject<HTMLTextAreaElement | null>;
	/** The user types, and wants to see the end of the transcript. */
	onType(): void;
}

export function Prompt({ target, fieldRef, onType }: PromptProps): ReactElement {
	const { laptop, transcript, input } = target;
	const { inputPrompt } = transcript;
	const keysId = useId();
	const draft = useStore(input, (state) => state.draft);
	const [choices, setChoices] = useState<readonly string[]>([]);
	// Undo and a new branch create this field again while the user types, and a new field has its cursor at the start.
	useLayoutEffect(() => {
		const field = fieldRef.current;
		field?.setSelectionRange(field.value.length, field.value.length);
	}, [fieldRef]);
	const setDraft = (text: string): void => {
		input.set({ draft: text, problem: "", note: "" });
		setChoices([]);
		onType();
	};
	const submit = (): void => {
		setChoices([]);
		onType();
		void submitDraft(target);
	};
	const stepHistory = (step: 1 | -1): void => {
		const history = historyOf(target);
		const from = input.get().recall ?? { lines: [...history, ""], index: history.length };
		const text = from.lines[from.index + step];
		if (text === undefined) return;
		input.set({ recall: { lines: from.lines.with(from.index, draft), index: from.index + step } });
		setDraft(text);
	};
	const completeWord = (field: HTMLTextAreaElement): void => {
		const cursor = field.selectionEnd;
		const lineStart = draft.slice(0, cursor).lastIndexOf("\n") + 1;
		const completion = complete({ ...transcript, commands: laptop.commands }, draft.slice(lineStart, cursor));
		const head = draft.slice(0, lineStart) + completion.text;
		flushSync(() => setDraft(head + draft.slice(cursor)));
		field.setSelectionRange(head.length, head.length);
		setChoices(completion.choices);
	};
	const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
		const { key, shiftKey, ctrlKey, metaKey, altKey, currentTarget: field } = event;
		if (isComposing(event) || ctrlKey || metaKey || altKey) return;
		// Within several lines, the arrows move the cursor.
		const isInFirstLine = !draft.slice(0, field.selectionStart).includes("\n");
		const isInLastLine = !draft.slice(field.selectionEnd).includes("\n");
		if (key === "Enter") submit();
		else if (shiftKey) return;
		else if (key === "ArrowUp" && isInFirstLine) stepHistory(-1);
		else if (key === "ArrowDown" && isInLastLine) stepHistory(1);
		// At an empty prompt, and in a program's input, Tab moves the focus as everywhere.
		else if (key === "Tab" && draft !== "" && inputPrompt === null) completeWord(field);
		else return;
		event.preventDefault();
	};
	return (
		<>
			<div className={inputPrompt === null ? "terminal-entry" : "terminal-entry is-input"}>
				{inputPrompt !== null && <span className="terminal-answer">{inputPrompt}</span>}
				{!(laptop.isUnix && transcript.isBusy) && <PromptSign directory={transcript.directory} />}
				<div className="terminal-field" data-text={draft}>
					<textarea
						ref={fieldRef}
						value={draft}
						rows={1}
						aria-label={inputPrompt === null ? labels.input(laptop.name) : labels.programInput(inputPrompt)}
						aria-describedby={keysId}
						spellCheck={false}
						autoCapitalize="none"
						autoCorrect="off"
						autoComplete="off"
						enterKeyHint="send"
						onChange={(event) => setDraft(event.target.value)}
						onKeyDown={onKeyDown}
					/>
				</div>
			</div>
			<p className="terminal-choices" aria-live="polite">
				{choices.join("  ")}
			</p>
			<span id={keysId} hidden>
				{inputPrompt === null ? labels.keys : labels.inputKeys}
			</span>
		</>
	);
}
