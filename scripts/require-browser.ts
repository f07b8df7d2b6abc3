/** Fails unless a browser is installed. CI runs it first, because `npm test` would skip its browser test. */
import { findBrowser, installBrowserAdvice } from "./find-browser.ts";

const browser = findBrowser();
if (browser === undefined) {
	process.stderr.write(`No browser found: ${installBrowserAdvice}.\n`);
	process.exitCode = 1;
} else {
	process.stdout.write(`Browser tests use ${browser}\n`);
}
