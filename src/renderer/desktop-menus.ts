/** Tells the desktop application which menu items work on this screen, and performs the selected ones. */
import type { PageState } from "../contract/desktop-calls.ts";
import { type MenuActionId, menuActions } from "../contract/window-actions.ts";
import type { AppController } from "./app/app-controller.ts";
import { isWindowActionAvailable, runWindowAction } from "./features/run/actions/window-actions.ts";
import { isTextField } from "./keys.ts";
import { editorKeys } from "./state/editor-keys.ts";
import { LatestRequest } from "./state/latest-request.ts";
import { until } from "./state/store.ts";
import { savedTheme } from "./state/theme.ts";
import { isMac } from "./strings/key-names.ts";

type EditorAction = "save" | "undo" | "redo";

/** The others would replace the dialog, with what was typed into it. */
const actionsInDialog: readonly MenuActionId[] = ["help", "toggleTheme", "about"];

/** CodeMirror is in a shadow root. */
function focusedElement(): Element {
	const focused = document.activeElement ?? document.body;
	return focused.shadowRoot?.activeElement ?? focused;
}

/** @returns the action if it belongs to a text or an editor, and so must not reach the run */
function asEditorAction(app: AppController, id: MenuActionId): EditorAction | null {
	if (id !== "save" && id !== "undo" && id !== "redo") return null;
	if (id !== "save" && isTextField(focusedElement())) return id;
	const editorCount = editorKeys.get()[id === "save" ? "save" : "undo"];
	return editorCount > 0 && app.state.dialog === null ? id : null;
}

function isEnabled(app: AppController, id: MenuActionId): boolean {
	if (app.state.connection !== "open") return false;
	if (asEditorAction(app, id) !== null) return true;
	if (app.state.dialog !== null) return actionsInDialog.includes(id);
	if (id === "redo" && app.state.current?.state.undone.length === 0) return false;
	return isWindowActionAvailable(app, id);
}

/** Sends the action's key, so that it passes the same fields and editors as one from the keyboard. */
function pressKeyOf(action: EditorAction): void {
	const letter = { save: "s", undo: "z", redo: isMac() ? "Z" : "y" }[action];
	const event = new KeyboardEvent("keydown", {
		key: letter,
		// CodeMirror finds a shifted letter by its code.
		keyCode: letter.toUpperCase().charCodeAt(0),
		shiftKey: letter === "Z",
		ctrlKey: !isMac(),
		metaKey: isMac(),
		bubbles: true,
		cancelable: true,
		composed: true,
	});
	const isUnhandled = focusedElement().dispatchEvent(event);
	// The browser's own fields ignore a key from a script.
	if (isUnhandled && action !== "save") document.execCommand(action);
}

async function perform(app: AppController, id: MenuActionId): Promise<void> {
	// The item may have opened this window.
	await until([app.store], () => app.state.connection !== "connecting");
	const editorAction = asEditorAction(app, id);
	if (editorAction !== null) pressKeyOf(editorAction);
	else if (isEnabled(app, id)) runWindowAction(app, id);
}

function readPageState(app: AppController): PageState {
	return {
		enabledActions: menuActions.filter((id) => isEnabled(app, id)),
		isEditingText: isTextField(focusedElement()),
		hasSelectedText: document.getSelection()?.type === "Range",
		theme: app.state.theme,
	};
}

export function connectDesktopMenus(app: AppController): void {
	let sentJson = "";
	const updates = new LatestRequest({
		async run() {
			if (app.state.connection !== "open") return;
			const state = readPageState(app);
			const json = JSON.stringify(state);
			if (json === sentJson) return;
			await app.client.call("desktop.setPageState", state);
			sentJson = json;
		},
	});
	const update = (): void => updates.request();
	let unsubscribeRun: (() => void) | undefined;
	app.store.subscribe(() => {
		const { current } = app.state;
		let undone = current?.state.undone;
		unsubscribeRun?.();
		unsubscribeRun = current?.store.subscribe(() => {
			if (current.state.undone !== undone) update();
			undone = current.state.undone;
		});
		update();
	});
	editorKeys.subscribe(update);
	for (const type of ["focusin", "focusout", "selectionchange"]) document.addEventListener(type, update);
	// The native parts of all windows have one theme, so their pages need the same.
	window.addEventListener("storage", () => {
		if (savedTheme() !== app.state.theme) app.setTheme(savedTheme());
	});
	app.client.on("menu", ({ action }) => void perform(app, action));
}
