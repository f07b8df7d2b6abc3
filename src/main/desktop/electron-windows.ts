/**
 * IPC transport for Electron: one connection per page, replaced on reload. Accepts messages only from the main frame of
 * our own windows while it shows our page.
 */

import { type IpcMainEvent, ipcMain, type WebContents } from "electron";
import type { PageState } from "../../contract/desktop-calls.ts";
import { channels } from "../../contract/ipc-channels.ts";
import { labFrameBytesMax } from "../../contract/limits.ts";
import type { Push, PushName } from "../../contract/pushes.ts";
import type { Connection, Owner } from "../lab-service/connection/connection.ts";
import type { LabService } from "../lab-service/lab-service.ts";

const workNameCharsMax = 200;

export interface PageListener {
	onFileDropped(contents: WebContents, path: string): void;
	onStateChange(): void;
}

interface Page {
	readonly contents: WebContents;
	readonly onGreeted: () => void;
	connection: Connection;
	/** Bytes sent that the page has not acknowledged. */
	backlogBytes: number;
	/** Null until the page has reported it. */
	state: PageState | null;
	/** As of the last attempt to close the page. */
	unsavedWork: readonly string[];
}

export class ElectronWindows {
	readonly #service: LabService;
	readonly #isOurPage: (url: string) => boolean;
	readonly #listener: PageListener;
	readonly #pages = new Map<number, Page>();

	constructor(service: LabService, isOurPage: (url: string) => boolean, listener: PageListener) {
		this.#listener = listener;
		this.#service = service;
		this.#isOurPage = isOurPage;
		ipcMain.on(channels.frame, (event, frame: unknown) => {
			const page = this.#trustedPage(event);
			if (page !== null && frame instanceof Uint8Array) page.connection.receive(frame);
		});
		ipcMain.on(channels.ack, (event, length: unknown) => {
			const page = this.#trustedPage(event);
			if (page === null || typeof length !== "number" || !(length >= 0 && length <= labFrameBytesMax)) return;
			page.backlogBytes = Math.max(0, page.backlogBytes - length);
		});
		ipcMain.on(channels.droppedFile, (event, path: unknown) => {
			if (this.#trustedPage(event) !== null && typeof path === "string") listener.onFileDropped(event.sender, path);
		});
		ipcMain.on(channels.unsavedWork, (event, names: unknown) => {
			const page = this.#trustedPage(event);
			if (page !== null && Array.isArray(names))
				page.unsavedWork = names
					.filter((name) => typeof name === "string")
					.map((name) => name.slice(0, workNameCharsMax));
			// The page is blocked until it has a reply.
			event.returnValue = null;
		});
	}

	/** Registers a new window. Resolves at the first handshake of its page; never if the page does not start. */
	add(contents: WebContents): Promise<void> {
		const { promise: greeted, resolve: onGreeted } = Promise.withResolvers<void>();
		const page: Page = {
			contents,
			onGreeted,
			connection: this.#connect(contents),
			backlogBytes: 0,
			state: null,
			unsavedWork: [],
		};
		this.#pages.set(contents.id, page);
		// Not `did-start-navigation`, which also precedes a navigation that is then blocked.
		contents.on("did-navigate", () => this.#reconnect(page));
		contents.on("render-process-gone", () => this.#reconnect(page));
		contents.once("destroyed", () => {
			this.#pages.delete(contents.id);
			this.#service.disconnect(page.connection);
		});
		return greeted;
	}

	/** Pushes to one window. @returns false if it has not completed the handshake */
	push<Name extends PushName>(contents: WebContents, push: Name, content: Push<Name>): boolean {
		const connection = this.#pages.get(contents.id)?.connection;
		if (connection?.isGreeted !== true) return false;
		connection.push(push, content);
		return true;
	}

	setState(connection: Connection, state: PageState): void {
		for (const page of this.#pages.values()) if (page.connection === connection) page.state = state;
		this.#listener.onStateChange();
	}

	stateOf(contents: WebContents): PageState | null {
		return this.#pages.get(contents.id)?.state ?? null;
	}

	ownerOf(contents: WebContents): Owner {
		return this.#pages.get(contents.id)?.connection.owner ?? null;
	}

	unsavedWorkOf(contents: WebContents): readonly string[] {
		return this.#pages.get(contents.id)?.unsavedWork ?? [];
	}

	#trustedPage({ sender, senderFrame }: IpcMainEvent): Page | null {
		const page = this.#pages.get(sender.id);
		if (page === undefined || senderFrame === null || senderFrame !== sender.mainFrame) return null;
		return this.#isOurPage(senderFrame.url) ? page : null;
	}

	/** Replaces the connection after a reload or crash, because the new page has none of the old one's state. */
	#reconnect(page: Page): void {
		this.#service.disconnect(page.connection);
		page.backlogBytes = 0;
		page.connection = this.#connect(page.contents);
		page.state = null;
		this.#listener.onStateChange();
	}

	#connect(contents: WebContents): Connection {
		return this.#service.connect({
			send: (frame) => {
				const page = this.#pages.get(contents.id);
				if (page === undefined || contents.isDestroyed()) return;
				page.backlogBytes += frame.length;
				contents.send(channels.frame, frame);
			},
			backlogBytes: () => this.#pages.get(contents.id)?.backlogBytes ?? 0,
			close: () => contents.reload(),
			onGreeted: () => this.#pages.get(contents.id)?.onGreeted(),
		});
	}
}
