/**
 * Preloaded into Electron's main process, before the application. Evaluates the test's functions, and replaces the
 * calls that would wait for a person or start another program. Its counterpart is desktop-app.ts.
 */
const { runInThisContext } = require("node:vm");
const electron = require("electron");

const { dialog, shell } = electron;

/** @type {{ open: string[][], save: string[], message: string[] }} */
const answers = { open: [], save: [], message: [] };

/** @param {import("./desktop-app.ts").AgentMessage} message */
function send(message) {
	process.send(message);
}

/**
 * @param {import("./desktop-app.ts").ShownDialog["kind"]} kind
 * @param {readonly object[]} args an optional parent window, and the options
 */
function recordDialog(kind, args) {
	send({ kind: "dialog", dialog: { kind, options: args.at(-1) } });
}

/** @param {...Electron.MessageBoxOptions} args */
function answerMessageBox(...args) {
	recordDialog("message", args);
	const { buttons = [], cancelId = 0 } = args.at(-1);
	const label = answers.message.shift();
	if (label === undefined) return cancelId;
	if (!buttons.includes(label)) throw new Error(`the test answers "${label}", but the buttons are ${buttons}`);
	return buttons.indexOf(label);
}

function replaceDialogs() {
	dialog.showOpenDialog = async (...args) => {
		recordDialog("open", args);
		const filePaths = answers.open.shift() ?? [];
		return { canceled: filePaths.length === 0, filePaths };
	};
	dialog.showSaveDialog = async (...args) => {
		recordDialog("save", args);
		const filePath = answers.save.shift() ?? "";
		return { canceled: filePath === "", filePath };
	};
	dialog.showMessageBoxSync = answerMessageBox;
	dialog.showMessageBox = async (...args) => ({ response: answerMessageBox(...args), checkboxChecked: false });
	dialog.showErrorBox = (message, detail) => recordDialog("error", [{ message, detail }]);
}

/** @param {import("./desktop-app.ts").AgentRequest} request */
function perform(request) {
	if (request.kind === "answer") return answers[request.dialog].push(request.answer);
	return runInThisContext(`(${request.source})`)(electron, request.argument);
}

/** @type {{ hasNativeDialogs?: boolean, beforeStart?: string }} */
const settings = JSON.parse(process.env.QUORATE_TEST_AGENT);
if (!settings.hasNativeDialogs) replaceDialogs();
shell.openExternal = async (url) => send({ kind: "openExternal", url });
shell.showItemInFolder = (path) => send({ kind: "showItemInFolder", path });
if (settings.beforeStart !== undefined) perform({ kind: "evaluate", source: settings.beforeStart });

process.on("message", async ({ id, request }) => {
	try {
		send({ kind: "reply", id, value: await perform(request) });
	} catch (error) {
		send({ kind: "reply", id, error: error.stack });
	}
});
// The test runner was killed.
process.on("disconnect", () => electron.app.exit(1));
