/** Reads the Cytoscape graph of a page. */
import type { Core } from "cytoscape";
import type { Locator } from "playwright-core";

/** @param read runs in the page, so it cannot use the test's variables */
export async function evaluateGraph<T>(container: Locator, read: (cy: Core) => T): Promise<T> {
	// Cytoscape stores its instance on the container element.
	const cy = await container.evaluateHandle((element) => (element as unknown as { _cyreg: { cy: Core } })._cyreg.cy);
	try {
		return await cy.evaluate(read);
	} finally {
		await cy.dispose();
	}
}
