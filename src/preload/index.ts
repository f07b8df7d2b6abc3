/**
 * The only bridge between the page and the main process. Runs sandboxed, without Node, and relays opaque frames without
 * exposing `ipcRenderer`. Both ends validate the frames' content.
 */
import { contextBridge, type IpcRendererEvent, ipcRenderer } from "electron";
import { labFrameBytesMax, windowFrameBytesMax } from "../application/contract/limits.ts";

const frameChannel = "quorate:frame";
const ackChannel = "quorate:taken";

contextBridge.exposeInMainWorld("quorate", {
	host: "electron",
	/** Drops frames that are not bytes or are too large. */
	send(frame: unknown): void {
		if (frame instanceof Uint8Array && frame.length <= windowFrameBytesMax) ipcRenderer.send(frameChannel, frame);
	},
	/** @returns a function that unsubscribes */
	onFrame(handler: (frame: Uint8Array) => void): () => void {
		const listener = (_: IpcRendererEvent, frame: unknown): void => {
			if (!(frame instanceof Uint8Array) || frame.length > labFrameBytesMax) return;
			handler(frame);
			ipcRenderer.send(ackChannel, frame.length);
		};
		ipcRenderer.on(frameChannel, listener);
		return () => ipcRenderer.off(frameChannel, listener);
	},
});
