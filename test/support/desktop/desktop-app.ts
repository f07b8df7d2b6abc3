/** The built application in real Electron, with access to its main process through main-agent.cjs. */

import type { Page } from "playwright-core";
import { WindowDriver } from "../../browser/e2e/window-driver.ts";
import { ElectronProcess, type ProcessOptions } from "./electron-process.ts";
import { clickMenuItem, listMenuItems, type MenuItemState } from "./menu.ts";
import { waitUntil } from "./wait-until.ts";

export type ElectronApi = typeof import("electron");

export interface ShownDialog {
	readonly kind: "open" | "save" | "message" | "error";
	readonly options: Partial<Electron.MessageBoxOptions> & (Electron.OpenDialogOptions | Electron.SaveDialogOptions);
}

export type AgentRequest =
	| { readonly kind: "evaluate"; readonly source: string; readonly argument?: unknown }
	| { readonly kind: "answer"; readonly dialog: "open" | "save" | "message"; readonly answer: unknown };

export type AgentMessage =
	| { readonly kind: "reply"; readonly id: number; readonly value?: unknown; readonly error?: string }
	| { readonly kind: "dialog"; readonly dialog: ShownDialog }
	| { readonly kind: "openExternal"; readonly url: string }
	| { readonly kind: "showItemInFolder"; readonly path: string };

function findLoadedContentsId({ BrowserWindow }: ElectronApi, index: number): number | null {
	const window = BrowserWindow.getAllWindows().toSorted((a, b) => a.id - b.id)[index];
	if (window === undefined || !window.isVisible()) return null;
	const { webContents } = window;
	return webContents.isLoading() || webContents.isCrashed() ? null : webContents.id;
}

export class DesktopApp extends ElectronProcess {
	/** Drives the first window. */
	readonly driver = new WindowDriver();
	/** The native dialogs so far. One without a queued answer is cancelled. */
	readonly dialogs: ShownDialog[] = [];
	/** The arguments of `shell.openExternal`. */
	readonly openedUrls: string[] = [];
	/** The arguments of `shell.showItemInFolder`. */
	readonly revealedPaths: string[] = [];
	readonly #replies: PromiseWithResolvers<unknown>[] = [];

	constructor(options: ProcessOptions) {
		super({ ...options, stdio: ["ignore", "pipe", "pipe", "ipc"] });
		this.child.on("message", (message) => this.#receive(message as AgentMessage));
	}

	get page(): Page {
		return this.driver.page;
	}

	/** Runs a function in the main process. It cannot use outer variables; its argument and result travel as JSON. */
	async evaluate<Result, Argument = undefined>(
		run: (electron: ElectronApi, argument: Argument) => Result | Promise<Result>,
		argument?: Argument,
	): Promise<Result> {
		return (await this.#request({ kind: "evaluate", source: String(run), argument })) as Result;
	}

	/** Waits until a window has loaded, and returns its page. Call it again after a crash. @param index by age */
	async windowPage(index: number): Promise<Page> {
		const contentsId = await waitUntil(() => this.evaluate(findLoadedContentsId, index));
		for (const page of await this.connect()) {
			if ((await this.#contentsIdOf(page)) === contentsId) return page;
		}
		throw new Error(`window ${index} has no page`);
	}

	/** Queues the selection for an open dialog. */
	async answerOpen(...paths: readonly string[]): Promise<void> {
		await this.#request({ kind: "answer", dialog: "open", answer: paths });
	}

	/** Queues the path for a save dialog. */
	async answerSave(path: string): Promise<void> {
		await this.#request({ kind: "answer", dialog: "save", answer: path });
	}

	/** Queues the button for a message box. */
	async answerMessage(label: string): Promise<void> {
		await this.#request({ kind: "answer", dialog: "message", answer: label });
	}

	menu(): Promise<readonly MenuItemState[]> {
		return this.evaluate(listMenuItems);
	}

	/** @param labels from the menu bar to the item */
	async menuItem(...labels: readonly string[]): Promise<MenuItemState | undefined> {
		return (await this.menu()).find(({ path }) => path === labels.join(" > "));
	}

	/** Waits until the item is enabled, and clicks it. */
	async clickMenu(...labels: readonly string[]): Promise<void> {
		const findEnabled = async (): Promise<readonly number[] | false> => {
			const item = await this.menuItem(...labels);
			return item?.isEnabled === true && item.indexes;
		};
		const indexes = await waitUntil(findEnabled, () => `${labels.join(" > ")} to be enabled`);
		await this.evaluate(clickMenuItem, indexes);
	}

	/** Starts to close the newest window, as its close button does. */
	closeWindow(): Promise<void> {
		return this.evaluate(({ BrowserWindow }) => {
			const [window] = BrowserWindow.getAllWindows().toSorted((a, b) => b.id - a.id);
			setImmediate(() => window?.close());
		});
	}

	/** Starts to quit, which a question may cancel. */
	requestQuit(): Promise<void> {
		return this.evaluate(({ app }) => void setImmediate(() => app.quit()));
	}

	/** With unsaved work, queue an answer first. @returns the exit code */
	async quit(): Promise<number | null> {
		await this.requestQuit();
		await waitUntil(
			() => this.hasExited,
			() => `the exit; the last dialog: ${JSON.stringify(this.dialogs.at(-1))}`,
		);
		return this.ended;
	}

	async #contentsIdOf(page: Page): Promise<number | undefined> {
		const session = await page.context().newCDPSession(page);
		const { targetInfo } = await session.send("Target.getTargetInfo");
		await session.detach();
		return this.evaluate(({ webContents }, id) => webContents.fromDevToolsTargetId(id)?.id, targetInfo.targetId);
	}

	#request(request: AgentRequest): Promise<unknown> {
		const reply = Promise.withResolvers<unknown>();
		const id = this.#replies.length;
		this.#replies.push(reply);
		this.child.send({ id, request });
		void this.ended.then((code) => reply.reject(new Error(`Electron exited with ${code}:\n${this.stderr}`)));
		return reply.promise;
	}

	#receive(message: AgentMessage): void {
		switch (message.kind) {
			case "reply":
				if (message.error === undefined) this.#replies[message.id]?.resolve(message.value);
				else this.#replies[message.id]?.reject(new Error(message.error));
				return;
			case "dialog":
				this.dialogs.push(message.dialog);
				return;
			case "openExternal":
				this.openedUrls.push(message.url);
				return;
			case "showItemInFolder":
				this.revealedPaths.push(message.path);
				return;
		}
	}
}
