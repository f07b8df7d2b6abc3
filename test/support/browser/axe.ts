/** Runs the accessibility checker axe in a page. A run costs as much as a dozen clicks, so it does no needless work. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Page } from "playwright-core";

const axeSource = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

export interface AxeFinding {
	readonly rule: string;
	readonly html: readonly string[];
}

interface AxeOptions {
	/** Default: all rules. */
	readonly ruleIds: readonly string[] | undefined;
	/** Selects the part of the page to check. */
	readonly within: string;
}

interface Axe {
	/** `getRules` does not tell a rule's impact. */
	readonly _audit: { readonly rules: readonly { readonly id: string; readonly impact?: string }[] };
	run(
		within: string,
		options: object,
	): Promise<{
		readonly violations: readonly {
			readonly id: string;
			readonly impact: string;
			readonly nodes: readonly { readonly html: string }[];
		}[];
	}>;
}

/** @returns the serious and critical violations */
export async function runAxe(page: Page, options: AxeOptions): Promise<readonly AxeFinding[]> {
	// The page's CSP blocks script tags, but not evaluation through DevTools.
	if (await page.evaluate(() => !("axe" in globalThis))) await page.evaluate(axeSource);
	return page.evaluate(async ({ ruleIds, within }) => {
		const { axe } = globalThis as unknown as { readonly axe: Axe };
		const isLesser = ({ impact }: { readonly impact?: string }): boolean => impact === "minor" || impact === "moderate";
		const lesserRules = axe._audit.rules.filter(isLesser).map(({ id }) => [id, { enabled: false }]);
		const { violations } = await axe.run(within, {
			resultTypes: ["violations"],
			selectors: false,
			...(ruleIds === undefined ? { rules: Object.fromEntries(lesserRules) } : { runOnly: ruleIds }),
		});
		return violations
			.filter((violation) => !isLesser(violation))
			.map(({ id, nodes }) => ({ rule: id, html: nodes.slice(0, 3).map(({ html }) => html.slice(0, 200)) }));
	}, options);
}
