/** The size of the last window, stored in a small JSON file. Read and write errors are ignored. */
import { readFileSync } from "node:fs";
import type { BrowserWindow, Rectangle } from "electron";
import { type Infer, z } from "../../shared/encoding/schema.ts";
import { replaceFileSync } from "../files/atomic-file.ts";

export const minimumSize = { minWidth: 640, minHeight: 480 } as const;
const cascadePx = 32;
/** A window that is being maximised reports its new size before its new state. */
const resizeDebounceMs = 500;

const windowSize = z.object({ width: z.int().positive(), height: z.int().positive(), isMaximized: z.boolean() });
export type WindowSize = Infer<typeof windowSize>;
const defaultSize: WindowSize = { width: 1280, height: 800, isMaximized: false };

export function readWindowSize(path: string): WindowSize {
	try {
		return windowSize.parse(JSON.parse(readFileSync(path, "utf8")));
	} catch {
		return defaultSize; // missing or malformed
	}
}

function saveWindowSize(path: string, window: BrowserWindow): void {
	// Under X11, `getNormalBounds` can give the maximised size.
	const fillsScreen = window.isMaximized() || window.isFullScreen();
	const { width, height } = fillsScreen ? readWindowSize(path) : window.getNormalBounds();
	const size: WindowSize = { width, height, isMaximized: window.isMaximized() };
	try {
		replaceFileSync(path, JSON.stringify(size), { isDurable: false });
	} catch {
		// Not writable: the next window gets the earlier size.
	}
}

export function keepWindowSize(path: string, window: BrowserWindow): void {
	let timer: NodeJS.Timeout | undefined;
	const save = (): void => saveWindowSize(path, window);
	window.on("resize", () => {
		clearTimeout(timer);
		timer = setTimeout(save, resizeDebounceMs);
	});
	window.on("close", save);
	window.on("closed", () => clearTimeout(timer));
}

/** Centres the first window. A further one is offset from the previous, and wraps around at the edge of the screen. */
export function placeWindow(
	size: WindowSize,
	{ workArea, previous }: { readonly workArea: Rectangle; readonly previous: Rectangle | undefined },
): Rectangle {
	const width = Math.max(minimumSize.minWidth, Math.min((previous ?? size).width, workArea.width));
	const height = Math.max(minimumSize.minHeight, Math.min((previous ?? size).height, workArea.height));
	const place = (axis: "x" | "y", freePx: number): number => {
		const offsetPx = previous === undefined ? Math.floor(freePx / 2) : previous[axis] - workArea[axis] + cascadePx;
		return workArea[axis] + (offsetPx >= 0 && offsetPx <= freePx ? offsetPx : 0);
	};
	return { x: place("x", workArea.width - width), y: place("y", workArea.height - height), width, height };
}
