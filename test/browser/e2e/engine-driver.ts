/** Waits for elements and clicks them in any browser engine. */
import { expect, vi } from "vitest";
import type { BrowserSession } from "../../support/browser/browser-session.ts";
import { eventually } from "./window-driver.ts";

/** Page script that collects uncaught errors, unhandled rejections and CSP violations in `window.testErrors`. */
const collectErrorsScript = `(() => {
	window.testErrors = [];
	addEventListener("error", ({ error }) => error && testErrors.push(String(error)));
	addEventListener("unhandledrejection", ({ reason }) => testErrors.push(String(reason)));
	addEventListener("securitypolicyviolation", ({ violatedDirective }) => testErrors.push(violatedDirective));
})()`;

/** Builds a JavaScript expression for the elements whose ARIA label or text matches. */
function buildQuery(selector: string, text: string | RegExp): string {
	const matchCall = typeof text === "string" ? `includes(${JSON.stringify(text)})` : `match(${text})`;
	return `[...document.querySelectorAll(${JSON.stringify(selector)})].filter((element) =>
		[element.getAttribute("aria-label") ?? "", element.textContent.trim()].some((text) => text.${matchCall}))`;
}

export class EngineDriver {
	readonly session: BrowserSession;
	#clickCount = 0;

	constructor(session: BrowserSession) {
		this.session = session;
	}

	async open(url: string): Promise<void> {
		await this.session.goto(url);
		await this.waitFor("#root > *");
		await this.session.evaluate(collectErrorsScript);
	}

	/** Uncaught errors and policy violations since `open`. */
	errors(): Promise<unknown> {
		return this.session.evaluate("window.testErrors");
	}

	async text(selector: string): Promise<string> {
		return String(await this.session.evaluate(`${buildQuery(selector, "")}[0]?.innerText ?? ""`));
	}

	async count(selector: string, text: string | RegExp = ""): Promise<number> {
		return Number(await this.session.evaluate(`${buildQuery(selector, text)}.length`));
	}

	async waitFor(selector: string, text: string | RegExp = ""): Promise<void> {
		await vi.waitFor(async () => expect(await this.count(selector, text), `${selector} ${text}`).toBeGreaterThan(0), {
			...eventually,
			interval: 200,
		});
	}

	/** Waits until the element is enabled, because these engines' drivers click a disabled one without an error. */
	async click(selector: string, text: string | RegExp = ""): Promise<void> {
		const enabledSelector = `:is(${selector}):not(:disabled, [aria-disabled=true])`;
		await this.waitFor(enabledSelector, text);
		// CSS cannot select by text, so mark the element with a unique attribute.
		const marker = ++this.#clickCount;
		await this.session.evaluate(`${buildQuery(enabledSelector, text)}[0].setAttribute("data-click", ${marker})`);
		await this.session.click(`[data-click="${marker}"]`);
	}
}
