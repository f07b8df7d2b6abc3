/** The terminal's input line, with tab completion and history. A pasted text can have several lines. */
import { type KeyboardEvent, type ReactElement, type RefObject, useId, useLayoutEffect, useState } from "react";
import { flushSync } from "react-dom";
import { complete } from "../../../os/shell/view/completion.ts";
import { placeAtEnd } from "../../../shared/text/unix-tokens.ts";
import type { TerminalInput } from "../../features/run/state/terminal-controller.ts";
import { type Store, useStore } from "../../state/store.ts";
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
	const unfinished = useStore(input, (state) => state.unfinished);
	const isContinuing = unfinished !== "" && inputPrompt === null;
	const [choices, setChoices] = useState<readonly string[]>([]);
	// Undo and a new branch create this field again while the user types, and a new field has its cursor at the start.
	useLayoutEffect(() => {
		const field = fieldRef.current;
		field?.setSelectionRange(field.value.length, field.value.length);
	}, [fieldRef]);
	const isSuggested = useStore(input, (state) => state.draft === state.suggestion);
	useLayoutEffect(() => {
		if (isSuggested) fieldRef.current?.setSelectionRange(0, draft.length);
	}, [fieldRef, isSuggested, draft]);
	const setDraft = (text: string): void => {
		input.set({ draft: text, suggestion: null, problem: "", note: "" });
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
		const typed = unfinished + draft.slice(0, cursor);
		// Through the browser's own editing, like any other character.
		if (placeAtEnd(typed) === "document") return void document.execCommand("insertText", false, "\t");
		const completion = complete({ ...transcript, commands: laptop.commands }, typed);
		// The word has begun in a line that is already entered.
		if (!completion.text.startsWith(unfinished)) return;
		const head = completion.text.slice(unfinished.length);
		flushSync(() => setDraft(head + draft.slice(cursor)));
		field.setSelectionRange(head.length, head.length);
		setChoices(completion.choices);
	};
	const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
		const { key, shiftKey, ctrlKey, metaKey, altKey, currentTarget: field } = event;
		if (isComposing(event) || ctrlKey || metaKey || altKey) return;
		// Within several lines, the arrows move the cursor, but a long script must not hold up the way through the history.
		const { recall } = input.get();
		const isJustRecalled = recall?.lines[recall.index] === draft && field.selectionStart === draft.length;
		const isInFirstLine = isJustRecalled || !draft.slice(0, field.selectionStart).includes("\n");
		const isInLastLine = !draft.slice(field.selectionEnd).includes("\n");
		if (key === "Enter") submit();
		else if (shiftKey) return;
		else if (key === "ArrowUp" && isInFirstLine) stepHistory(-1);
		else if (key === "ArrowDown" && isInLastLine) stepHistory(1);
		// At an empty prompt, and in a program's input, Tab moves the focus as everywhere.
		else if (key === "Tab" && unfinished + draft !== "" && inputPrompt === null) completeWord(field);
		else return;
		event.preventDefault();
	};
	const commandLabel = isContinuing ? labels.continuation(laptop.name) : labels.input(laptop.name);
	return (
		<>
			<div className={inputPrompt === null ? "terminal-entry" : "terminal-entry is-input"}>
				{inputPrompt !== null && <span className="terminal-answer">{inputPrompt}</span>}
				{isContinuing && <ContinuationSign />}
				{!isContinuing && !(laptop.isUnix && transcript.isBusy) && <PromptSign directory={transcript.directory} />}
				<div className="terminal-field" data-text={draft}>
					<textarea
						ref={fieldRef}
						value={draft}
						rows={1}
						aria-label={inputPrompt === null ? commandLabel : labels.programInput(inputPrompt)}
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
			<p className="terminal-note" aria-live="polite">
				{isContinuing && labels.unfinished}
			</p>
			<span id={keysId} hidden>
				{inputPrompt === null ? labels.keys : labels.inputKeys}
			</span>
		</>
	);
}

const ContinuationSign = (): ReactElement => (
	<span className="terminal-sign" aria-hidden="true">
		{labels.continuationPrompt}
	</span>
);

/** A pasted text can have thousands. */
const unfinishedLinesShownMax = 100;

interface UnfinishedLinesProps {
	readonly input: Store<TerminalInput>;
	readonly directory: string;
}

/** The lines that wait until the run has been repeated, such as one that was typed in the past. */
export function WaitingLines({ input, directory }: UnfinishedLinesProps): ReactElement | null {
	const lines = useStore(input, (state) => state.sending).flat();
	if (lines.length === 0) return null;
	return (
		<div className="terminal-entry terminal-unfinished">
			<PromptSign directory={directory} />
			<span>{lines.join("\n")}</span>
		</div>
	);
}

/** The entered lines of the command that the prompt continues: the first one, and the latest ones. */
export function UnfinishedLines({ input, directory }: UnfinishedLinesProps): ReactElement {
	const [first, ...others] = useStore(input, (state) => state.unfinished)
		.split("\n")
		.slice(0, -1);
	const latest = others.length > unfinishedLinesShownMax ? ["…", ...others.slice(-unfinishedLinesShownMax)] : others;
	return (
		<>
			{(first === undefined ? [] : [first, ...latest]).map((line, index) => (
				// biome-ignore lint/suspicious/noArrayIndexKey: a line has nothing but its position
				<div key={index} className="terminal-entry terminal-unfinished">
					{index === 0 ? <PromptSign directory={directory} /> : <ContinuationSign />}
					<span>{line}</span>
				</div>
			))}
		</>
	);
}
