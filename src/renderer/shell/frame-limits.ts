/** Finds out what the frames around the page forbid, and tells the user. Browsers block such actions silently. */
import { strings } from "../strings.ts";
import type { Messages } from "./messages.ts";

const labels = strings.frame;
const actionFlags = { download: "allow-downloads", print: "allow-modals" } as const;

/** A frame inherits the restrictions of its ancestors. A parent of another origin hides its frame element. */
export function readSandboxFlag(flag: `allow-${string}`): "allowed" | "forbidden" | "unknown" {
	for (let view: Window = window; view !== view.parent; view = view.parent) {
		const frame = view.frameElement;
		if (frame === null) return "unknown";
		const flags = frame.getAttribute("sandbox")?.toLowerCase().split(/\s+/);
		if (flags?.includes(flag) === false) return "forbidden";
	}
	return "allowed";
}

/** A SCORM package needs its platform, and a frame's `blob:` or `about:srcdoc` address opens in no other tab. */
export function adviseLeavingFrame(): string {
	const hasOwnTab = window.quorate?.platform === undefined && /^(https?|file):/.test(location.href);
	return hasOwnTab ? labels.openTab(location.href) : labels.askTeacher;
}

/** Warns if a frame forbids the action, or may do so. @returns false if it is known to be forbidden */
export function checkFrameAllows(action: keyof typeof actionFlags, messages: Messages): boolean {
	const permission = readSandboxFlag(actionFlags[action]);
	const advice = adviseLeavingFrame();
	if (permission === "forbidden") messages.notify("fault", labels[action].forbidden, { advice });
	if (permission === "unknown")
		messages.notify("warning", labels[action].unknown, { advice: labels.ifBlocked(advice) });
	return permission !== "forbidden";
}
