/**
 * The operations common to the drivers of Firefox and WebKit. Playwright cannot drive an installed copy of either.
 */
export interface BrowserSession {
	goto(url: string): Promise<unknown>;
	evaluate(expression: string): Promise<unknown>;
	/** Clicks with real input events. */
	click(selector: string): Promise<void>;
	/** Types into the focused element; `\n` presses Enter. */
	type(text: string): Promise<void>;
	close(): Promise<void>;
}
