/**
 * Byte transport to the lab service: the bridge of Electron or of the one-file page if present, otherwise a WebSocket
 * to the page's origin. Does not parse frames.
 */
import type { ByteTransport } from "../../contract/client.ts";
import type { PlatformLaunch } from "../../teaching/platform/scorm.ts";
import { SocketTransport } from "./socket-transport.ts";

/** The API that the preload script or the page's loader exposes. */
interface DesktopBridge {
	readonly host: string;
	send(frame: Uint8Array): void;
	/** @returns a function that unsubscribes */
	onFrame(listener: (frame: Uint8Array) => void): () => void;
	/** Only in Electron, which then opens the file by its path. @returns false if the file is not on disk */
	openDroppedFile?(file: File): boolean;
	/** Only in Electron, whose question before the page is closed lists these names. */
	nameUnsavedWork?(names: readonly string[]): void;
	/** Only in the one-file page, which cannot fetch the window's files, such as `docs/manual.json`. */
	readFile?(path: string): Uint8Array | undefined;
	/** Only in the page of a course, which has a storage of its own. */
	readonly storageName?: string;
	/** Only in a SCORM package. */
	readonly platform?: PlatformLaunch;
}

declare global {
	interface Window {
		readonly quorate?: DesktopBridge;
	}
}

/** Only the desktop application learns whether a file was saved. A browser never confirms a download. */
export const isDesktop = (): boolean => window.quorate !== undefined && window.quorate.host !== "page";

/** The bridge lives as long as the page, so `onClose` never fires. */
function bridgeTransport(bridge: DesktopBridge): ByteTransport {
	let unsubscribe = (): void => {};
	return {
		send: (frame) => bridge.send(frame),
		onFrame: (listener) => {
			unsubscribe = bridge.onFrame(listener);
		},
		onClose: () => {},
		close: () => unsubscribe(),
	};
}

function socketUrl(): URL {
	const url = new URL("/lab", window.location.href);
	url.protocol = url.protocol === "https:" ? "wss:" : "ws:";
	return url;
}

export function connectToLab(): ByteTransport {
	const bridge = window.quorate;
	return typeof bridge?.onFrame === "function" ? bridgeTransport(bridge) : new SocketTransport(socketUrl());
}
