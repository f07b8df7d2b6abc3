/** Switches a page in a frame to full screen and back. A page with its own window has the browser's command for that. */
import { Maximize, Minimize } from "lucide-react";
import { type ReactElement, useSyncExternalStore } from "react";
import { isFramed } from "../state/frame.ts";
import { strings } from "../strings.ts";
import { useApp } from "./context.ts";

const labels = strings.fullScreen;

function subscribe(onChange: () => void): () => void {
	document.addEventListener("fullscreenchange", onChange);
	return () => document.removeEventListener("fullscreenchange", onChange);
}

export function FullScreenButton(): ReactElement | null {
	const app = useApp();
	const isFullScreen = useSyncExternalStore(subscribe, () => document.fullscreenElement != null);
	if (!isFramed()) return null;
	const explain = (cause: string): void => {
		// A SCORM package does not work in a tab without its platform.
		const advice = window.quorate?.platform === undefined ? labels.askForLink : labels.askForWindow;
		app.messages.notify("warning", cause, { advice });
	};
	const toggle = (): void => {
		if (isFullScreen) void document.exitFullscreen();
		// Safari on an iPhone has no such API.
		else if (document.fullscreenEnabled === undefined) explain(labels.unsupported);
		else if (!document.fullscreenEnabled) explain(labels.forbidden);
		// The root element, because menus, dialogs and Help are rendered outside the app's own.
		else document.documentElement.requestFullscreen().catch(() => explain(labels.refused));
	};
	const Icon = isFullScreen ? Minimize : Maximize;
	const label = isFullScreen ? labels.exit : labels.enter;
	return (
		<button type="button" className="button full-screen" title={label} onClick={toggle}>
			<Icon aria-hidden="true" /> {label}
		</button>
	);
}
