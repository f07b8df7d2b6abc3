/** How long the browser keeps the storage of the one-file page. */
import { strings } from "../strings.ts";
import type { AppController } from "./app-controller.ts";

/** Firefox prompts for this, so the request waits for a click by a learner, who has work to lose. */
export function requestPersistentStorage(app: AppController): void {
	const request = (): void => {
		if (app.learners.current === null || app.state.lacks.includes("storage")) return;
		window.removeEventListener("click", request);
		// Missing over plain HTTP, and rejects in a sandbox without `allow-same-origin`.
		navigator.storage?.persist?.().catch(() => false);
	};
	window.addEventListener("click", request);
}

/**
 * The seven-day cap of WebKit's tracking prevention, which covers the other browsers on iOS too. Installed web apps are
 * exempt, and `persist()` exempts no other site. Returns null where the rule does not apply.
 */
export function describeSafariRule(): string | null {
	const applies = navigator.vendor.startsWith("Apple") && !matchMedia("(display-mode: standalone)").matches;
	return applies ? strings.host.safariRule : null;
}
