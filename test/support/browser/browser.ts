/** Launches the installed Chromium for tests. Pages see the locale of a system with none configured, as in containers. */
import { type Browser, type BrowserContext, chromium, type Page } from "playwright-core";
import { findBrowser, installBrowserAdvice } from "../../../scripts/find-browser.ts";

const executablePath = findBrowser();

/** Null if a browser is installed. Only the fast tier skips; slow tests fail without a browser. */
export const browserSkipReason = executablePath === undefined ? installBrowserAdvice : null;

/** Chromium's sandbox does not work as root. */
const sandboxArgs: readonly string[] = process.getuid?.() === 0 ? ["--no-sandbox"] : [];

/** Matches Quorate's page before it has rendered. Other pages have no such element. */
const emptyRoot = "#root:empty";

/** Closes a page that failed to render, so that pending waits fail at once with the reason instead of timing out. */
async function closeIfBlank(page: Page | null, reason: string): Promise<void> {
	if (page === null || page.isClosed()) return;
	const isEmpty = await page.locator(emptyRoot).count();
	if (isEmpty > 0) await page.close({ reason: `The window cannot start: ${reason}` });
}

/** Sets the language that some builds of Chromium report on a system without a locale. `Intl` rejects this tag. */
const posixLanguageScript = `Object.defineProperty(Navigator.prototype, "language", { configurable: true, get: () => "en-US@posix" })`;

function failFastOnStartupError(context: BrowserContext): void {
	const ignore = (): void => {}; // The page has closed or navigated in the meantime.
	context.on(
		"weberror",
		(error) => void closeIfBlank(error.page(), error.error().stack ?? String(error.error())).catch(ignore),
	);
	context.on("response", (response) => {
		const isScript = response.request().resourceType() === "script";
		if (isScript && response.status() >= 400)
			void closeIfBlank(response.frame().page(), `${response.status()} for ${response.url()}`).catch(ignore);
	});
}

/** Resolver rules that block every host except localhost. */
const localOnlyRules = ["MAP * ~NOTFOUND", "EXCLUDE 127.0.0.1", "EXCLUDE localhost"];

/**
 * A page of a test lives for seconds, too briefly for V8's costliest compiler to pay off. Larger initial heaps spare it
 * most garbage collections.
 */
const shortLivedPageFlags = [
	"--max-optimized-bytecode-size=0",
	"--single-threaded-gc",
	"--min-semi-space-size=32",
	"--initial-old-space-size=256",
	"--no-flush-bytecode",
];

/**
 * @param hostRules extra resolver rules that map names to localhost, such as `MAP evil.example 127.0.0.1`
 * @param v8Flags benchmarks pass none, to measure the browser that users have
 * @throws Error if no browser is installed
 */
export async function openBrowser(
	hostRules: readonly string[] = [],
	v8Flags: readonly string[] = shortLivedPageFlags,
): Promise<Browser> {
	if (executablePath === undefined) throw new Error(`No browser found: ${installBrowserAdvice}.`);
	const rules = `--host-resolver-rules=${[...hostRules, ...localOnlyRules].join(", ")}`;
	const { LC_ALL: _, LC_MESSAGES: __, LANGUAGE: ___, ...env } = process.env;
	const browser = await chromium.launch({
		executablePath,
		args: ["--disable-gpu", ...sandboxArgs, rules, `--js-flags=${v8Flags.join(" ")}`],
		env: { ...env, LANG: "C.UTF-8" },
		// A worker keeps its browser while it runs other files, whose tests emit this signal. Chromium exits with its pipe.
		handleSIGINT: false,
	});
	browser.on("context", (context) => {
		failFastOnStartupError(context);
		void context.addInitScript(posixLanguageScript);
	});
	return browser;
}
