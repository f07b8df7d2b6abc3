/**
 * The operations common to all three browser drivers. Needed because Playwright cannot drive an installed Firefox or
 * WebKit.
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
