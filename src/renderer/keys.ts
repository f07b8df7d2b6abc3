/**
 * Dispatches keyboard shortcuts to window actions. Shortcuts match the typed character; those without Ctrl are ignored
 * in text fields, and so are Undo and Redo. Cmd counts as Ctrl.
 */
import { type WindowActionId, windowActions } from "../contract/window-actions.ts";
import type { AppController } from "./app/app-controller.ts";
import { isWindowActionAvailable, runWindowAction } from "./features/run/actions/window-actions.ts";
import { pageDirections, pageStepOf } from "./parts/page-keys.ts";

/** Shortcut labels that differ from `KeyboardEvent.key`. */
const eventKeyByLabel: { readonly [shown: string]: string } = {
	Space: " ",
	Esc: "Escape",
	PgDn: "PageDown",
	PgUp: "PageUp",
};

const ctrlPrefix = "Ctrl ";

/** Actions by `KeyboardEvent.key`. */
const actionByKey = new Map<string, WindowActionId>();
/** By lower-case letter, after `⇧` with Shift. */
const actionByCtrlKey = new Map<string, WindowActionId>();
for (const action of windowActions)
	for (const key of "keys" in action ? action.keys : [])
		if (key.startsWith(ctrlPrefix)) actionByCtrlKey.set(key.slice(ctrlPrefix.length).toLowerCase(), action.id);
		else actionByKey.set(eventKeyByLabel[key] ?? key, action.id);

const inputsWithoutText = ["button", "checkbox", "color", "file", "radio", "range", "reset", "submit"];

export function isTextField(target: EventTarget | null): boolean {
	if (!(target instanceof HTMLElement)) return false;
	if (target.tagName === "INPUT") return !inputsWithoutText.includes((target as HTMLInputElement).type);
	return target.isContentEditable || target.tagName === "TEXTAREA";
}

function isTyping(target: EventTarget | null): boolean {
	return (
		target instanceof HTMLElement &&
		(target.isContentEditable || /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName)) &&
		(target as HTMLInputElement).type !== "range"
	);
}

/**
 * Space and Enter activate the focused button. List rows are the exception: focus already selects them, so Space
 * toggles playback.
 */
function pressesButton(target: EventTarget | null, key: string): boolean {
	if ((key !== " " && key !== "Enter") || !(target instanceof HTMLElement)) return false;
	const button = target.closest("button, [role=tab], a, summary");
	return button !== null && !(key === " " && button.classList.contains("row-name"));
}

const sliderKeys = ["Home", "End"];

function movesSlider(target: EventTarget | null, key: string): boolean {
	return target instanceof HTMLInputElement && target.type === "range" && sliderKeys.includes(key);
}

/** A clicker cannot move the focus, so its keys also work in fields, and in the lists that follow the time. */
function onPageKey(app: AppController, event: KeyboardEvent): void {
	const action = actionByKey.get(event.key);
	if (
		action === undefined ||
		event.repeat ||
		pageStepOf(event, ".overview, .overview *, .turning-points, .turning-points *, .watch-panel, .watch-stops") === null
	)
		return;
	if (runWindowAction(app, action)) event.preventDefault();
}

export function onWindowKey(app: AppController, event: KeyboardEvent): void {
	const { key } = event;
	if (key in pageDirections) {
		onPageKey(app, event);
		return;
	}
	// CodeMirror is in a shadow root, which hides the real target.
	const target = event.composedPath()[0] ?? null;
	// Help also opens from a dialog and from a text field.
	const isHelp = actionByKey.get(key) === "help";
	if ((app.state.dialog !== null && !isHelp) || event.defaultPrevented || event.altKey) return;
	// Both together are the system's: Ctrl+Cmd+F fills a Mac's screen.
	if (event.ctrlKey && event.metaKey) return;
	const hasCtrl = event.ctrlKey || event.metaKey;
	if (
		!hasCtrl &&
		!isHelp &&
		(isTyping(target) ||
			movesSlider(target, key) ||
			document.querySelector("[role=menu]") !== null ||
			pressesButton(target, key))
	)
		return;
	const action = hasCtrl
		? actionByCtrlKey.get(`${event.shiftKey ? "⇧" : ""}${key.toLowerCase()}`)
		: actionByKey.get(key);
	if (hasCtrl && (action === "undo" || action === "redo")) {
		if (isTextField(target)) return;
		// A held key would make a branch for each command.
		if (event.repeat && isWindowActionAvailable(app, action)) {
			event.preventDefault();
			return;
		}
	}
	if (action !== undefined && runWindowAction(app, action)) event.preventDefault();
}
