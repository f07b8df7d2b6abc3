/** The scrolling part of a terminal: its lines, its prompt, and the keys that work anywhere in it. */
import { type KeyboardEvent, type MouseEvent, type ReactElement, type Ref, useImperativeHandle, useRef } from "react";
import type { HistoryEntry } from "../../../os/shell/view/model.ts";
import type { RunController } from "../../features/run/state/run-controller.ts";
import type { TerminalInput } from "../../features/run/state/terminal-controller.ts";
import { focusStage } from "../../parts/focus.ts";
import { type Store, useStore } from "../../state/store.ts";
import { lineEdits } from "./line-editing.ts";
import { Prompt, UnfinishedLines, WaitingLines } from "./Prompt.tsx";
import { clearScreen, endInput, interrupt, type PromptTarget } from "./prompt-actions.ts";
import { terminalStrings as labels } from "./strings.ts";
import { TranscriptRows } from "./TranscriptRows.tsx";
import { ctrlLetterOf, isComposing } from "./terminal-keys.ts";
import { useEndFollowing } from "./use-end-following.ts";
import type { LaptopTerminal } from "./use-transcript.ts";

export interface ScreenOptions {
	readonly run: RunController;
	readonly input: Store<TerminalInput>;
	/** Explains a command that is still running, where the run pauses between the user's actions. */
	readonly heldUpNote?: string;
	/** The user has entered the terminal, or has left it with Esc. */
	onActiveChange?(isActive: boolean): void;
	/** The user has clicked the duration of a line. */
	onExplain?(line: HistoryEntry): void;
	/** Offers Measure on the lines that have run tasks. */
	onMeasure?(line: HistoryEntry): void;
}

export interface ScreenHandle {
	/** Scrolls to the end, and puts the focus at the prompt. */
	showPrompt(): void;
}

interface ScreenProps extends ScreenOptions {
	readonly terminal: LaptopTerminal;
	/** Null while the user cannot type. */
	readonly target: PromptTarget | null;
	readonly ref: Ref<ScreenHandle>;
}

const hasSelectedText = (field: HTMLTextAreaElement | null): boolean =>
	document.getSelection()?.isCollapsed === false || field?.selectionStart !== field?.selectionEnd;

export function Screen(props: ScreenProps): ReactElement {
	const { run, input, target, onActiveChange, onExplain, onMeasure } = props;
	const { laptop, status, transcript } = props.terminal;
	const problem = useStore(input, (state) => state.problem);
	const note = useStore(input, (state) => state.note);
	const fieldRef = useRef<HTMLTextAreaElement>(null);
	const { scrollerRef, contentRef, showEnd } = useEndFollowing();
	const focusPrompt = (): void => fieldRef.current?.focus({ preventScroll: true });
	useImperativeHandle(props.ref, () => ({
		showPrompt() {
			showEnd();
			focusPrompt();
		},
	}));
	const onKeyDown = (event: KeyboardEvent): void => {
		if (isComposing(event)) return;
		const ctrlLetter = ctrlLetterOf(event);
		const editLine = lineEdits[ctrlLetter];
		if (event.key === "Escape") {
			onActiveChange?.(false);
			fieldRef.current?.blur();
			focusStage();
		} else if (target === null) return;
		else if (editLine !== undefined && fieldRef.current !== null) {
			// This also keeps the key from the desktop's menu, where Ctrl+W closes the window and Ctrl+K opens the palette.
			event.preventDefault();
			focusPrompt();
			editLine(fieldRef.current);
		} else if (ctrlLetter === "l" && laptop.isUnix) {
			event.preventDefault();
			if (!event.repeat && !transcript.isBusy && run.state.cursorUs === null) void clearScreen(target);
		} else if (ctrlLetter === "d" && laptop.isUnix) {
			event.preventDefault();
			if (!event.repeat && transcript.isBusy) void endInput(target);
		} else if (ctrlLetter === "c" && laptop.isUnix && !hasSelectedText(fieldRef.current)) {
			event.preventDefault();
			showEnd();
			if (!event.repeat) void interrupt(target);
		} else if (event.target === event.currentTarget && event.key.length === 1 && !event.ctrlKey && !event.metaKey)
			// After the user has selected text, the next character belongs to the prompt and is no shortcut.
			focusPrompt();
		else return;
		event.stopPropagation();
	};
	const onClick = ({ target: clicked }: MouseEvent): void => {
		const isButton = clicked instanceof Element && clicked.closest("button") !== null;
		if (!isButton && document.getSelection()?.isCollapsed !== false) focusPrompt();
	};
	const isPaused = useStore(run.store, (state) => state.run.mode !== "running" && state.cursorUs === null);
	const isHeldUp = target !== null && laptop.isUnix && transcript.isBusy && transcript.inputPrompt === null && isPaused;
	const isRepeating = useStore(run.store, ({ busy }) => busy !== null && busy !== "reading");
	const isFailed = problem !== "" || status === "down";
	return (
		<section
			ref={scrollerRef}
			className="terminal-screen scroll"
			aria-label={labels.label(laptop.name)}
			// biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable regions must be focusable
			tabIndex={0}
			onKeyDown={onKeyDown}
			onClick={onClick}
			onFocus={() => onActiveChange?.(true)}
			onPaste={focusPrompt}
		>
			<div ref={contentRef}>
				{transcript.lines.length === 0 && <p className="terminal-note">{target ? labels.hint : labels.empty}</p>}
				<div role="log" aria-label={labels.log}>
					<TranscriptRows
						rows={transcript.rows}
						run={run}
						laptop={{ node: laptop.node, name: laptop.name }}
						hasPrompt={target !== null}
						onExplain={onExplain}
						onMeasure={onMeasure}
					/>
				</div>
				{isRepeating && <WaitingLines input={input} directory={transcript.directory} />}
				{target !== null && <UnfinishedLines input={input} directory={transcript.directory} />}
				<div className="terminal-foot">
					<p className={isFailed ? "terminal-note is-failed" : "terminal-note"} role="status">
						{problem || labels.statuses[status](laptop.name) || (isHeldUp && props.heldUpNote) || note}
					</p>
					{target !== null && <Prompt target={target} fieldRef={fieldRef} onType={showEnd} />}
				</div>
			</div>
		</section>
	);
}
