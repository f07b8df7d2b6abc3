/**
 * Vitest global setup: unpacks the npm package's Chromium if no browser is installed. Parallel test files would race to
 * unpack it.
 */
import { findBrowser } from "../browser.ts";

export async function setup(): Promise<void> {
	await findBrowser().catch(() => {}); // Tests that need a browser report the error themselves.
}
