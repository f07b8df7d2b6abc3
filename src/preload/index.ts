/**
 * The only bridge between the page and the main process. Runs sandboxed, without Node, and relays opaque frames without
 * exposing `ipcRenderer`. Both ends validate the frames' content.
 */

import { contextBridge, type IpcRendererEvent, ipcRenderer, webUtils } from "electron";
import { channels } from "../contract/ipc-channels.ts";
import { labFrameBytesMax, windowFrameBytesMax } from "../contract/limits.ts";

contextBridge.exposeInMainWorld("quorate", {
	host: "electron",
	/** Drops frames that are not bytes or are too large. */
	send(frame: unknown): void {
		if (frame instanceof Uint8Array && frame.length <= windowFrameBytesMax) ipcRenderer.send(channels.frame, frame);
	},
	/** @returns false if the file is not on disk */
	openDroppedFile(file: File): boolean {
		const path = webUtils.getPathForFile(file);
		if (path !== "") ipcRenderer.send(channels.droppedFile, path);
		return path !== "";
	},
	nameUnsavedWork(names: unknown): void {
		ipcRenderer.sendSync(channels.unsavedWork, names);
	},
	/** @returns a function that unsubscribes */
	onFrame(handler: (frame: Uint8Array) => void): () => void {
		const listener = (_: IpcRendererEvent, frame: unknown): void => {
			if (!(frame instanceof Uint8Array) || frame.length > labFrameBytesMax) return;
			handler(frame);
			ipcRenderer.send(channels.ack, frame.length);
		};
		ipcRenderer.on(channels.frame, listener);
		return () => ipcRenderer.off(channels.frame, listener);
	},
});
