/**
 * Returns the focus to the prompt of an active terminal after the user has pointed at something else, so that the next
 * letters are text and no shortcuts. Focus that the keyboard has moved stays where it is.
 */
import { useEffect } from "react";
import { flushSync } from "react-dom";
import { isTextField } from "../../../keys.ts";
import { focusActivePrompt, isInHelp } from "../../../parts/focus.ts";
import { selectTool } from "../state/commands/tool.ts";
import type { RunController } from "../state/run-controller.ts";

const modifierKeys = ["Shift", "Control", "Alt", "Meta"];

const hasPopup = (): boolean => document.querySelector("[role=menu], [role=dialog]") !== null;

const isInTerminal = (target: EventTarget | null): boolean =>
	target instanceof Element && target.closest(".side-terminal") !== null;

function isTypingElsewhere(): boolean {
	// CodeMirror is in a shadow root.
	const focused = document.activeElement?.shadowRoot?.activeElement ?? document.activeElement;
	return hasPopup() || isTextField(focused) || focused instanceof HTMLSelectElement || isInHelp(focused);
}

/** Gives the side column back to the terminal. It is rendered on return, so that its prompt can take the focus. */
export function unfoldTerminal({ story, causes, selection, panels }: RunController): void {
	flushSync(() => {
		story.close();
		causes.release();
		if (selection.tool.kind === "clock") selection.arm(selectTool);
		panels.setSide("home");
	});
}

function watchInput(run: RunController, signal: AbortSignal): void {
	const { terminal, selection } = run;
	let isPointerDown = false;
	let isTabbing = false;
	const mayReclaim = (): boolean => !signal.aborted && terminal.store.get().isPointerLed && !isTypingElsewhere();
	const reclaim = (): void => {
		// Moving the focus would end a drag, or drop the text that the user has selected to copy.
		if (mayReclaim() && !isPointerDown && document.getSelection()?.isCollapsed !== false) focusActivePrompt();
	};
	/** After the event's own handlers, which may open a menu or move the focus. */
	const reclaimLater = (): void => void setTimeout(reclaim);
	const onPointerDown = (): void => {
		isPointerDown = true;
		isTabbing = false;
		terminal.store.set({ isPointerLed: true });
	};
	const onPointerUp = (): void => {
		isPointerDown = false;
		reclaimLater();
	};
	const onFocusIn = ({ target, relatedTarget }: FocusEvent): void => {
		if (isTabbing && isInTerminal(relatedTarget) && !isInTerminal(target)) terminal.setActive(false);
		reclaimLater();
	};
	/** No command begins with a space, so with a folded terminal that key still plays and pauses. */
	const takeKey = (key: string): boolean => {
		if (focusActivePrompt()) return true;
		if (key === " " || !terminal.store.get().isActive) return false;
		unfoldTerminal(run);
		return focusActivePrompt();
	};
	const onKeyDown = (event: KeyboardEvent): void => {
		const { key, ctrlKey, metaKey, target } = event;
		isTabbing = key === "Tab";
		if (hasPopup() || modifierKeys.includes(key)) return;
		const isEscaping = key === "Escape" && isInTerminal(target);
		// Otherwise a user who types on would crash, pause or slow the selected node with the shortcuts.
		if (isEscaping && selection.tool.kind === "select") void selection.select(null);
		if (isEscaping && selection.tool.kind !== "select") {
			// The tool's hint promises this. The next Esc leaves the terminal.
			selection.pick([]);
			selection.arm(selectTool);
			event.stopPropagation();
		} else if (key.length === 1 && !ctrlKey && !metaKey && mayReclaim() && takeKey(key)) event.stopPropagation();
		else terminal.store.set({ isPointerLed: false });
	};
	const capturing = { capture: true, signal };
	window.addEventListener("pointerdown", onPointerDown, capturing);
	window.addEventListener("pointerup", onPointerUp, capturing);
	window.addEventListener("pointercancel", onPointerUp, capturing);
	window.addEventListener("click", reclaim, { signal });
	window.addEventListener("focusin", onFocusIn, capturing);
	window.addEventListener("keydown", onKeyDown, capturing);
}

export function usePromptFocus(run: RunController): void {
	useEffect(() => {
		const listening = new AbortController();
		watchInput(run, listening.signal);
		return () => listening.abort();
	}, [run]);
}
