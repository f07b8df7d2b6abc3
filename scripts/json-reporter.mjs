/**
 * Vitest's JSON report, with two things that it omits: the errors outside any test, which fail a run, and the metadata
 * of each file.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { JsonReporter } from "vitest/node";

/**
 * The first error in a hook of a `describe` block.
 * @param {import("vitest/node").TestModule | undefined} module
 */
function findSuiteError(module) {
	for (const suite of module?.children.allSuites() ?? []) {
		const [error] = suite.errors();
		if (error !== undefined) return `${suite.fullName}: ${error.stack ?? error.message}`;
	}
	return "";
}

// biome-ignore lint/style/noDefaultExport: Vitest loads a reporter from its default export.
export default class JsonReporterWithErrors extends JsonReporter {
	/**
	 * @override
	 * @param {readonly import("vitest/node").TestModule[]} modules
	 * @param {readonly import("vitest/node").SerializedError[]} errors
	 */
	async onTestRunEnd(modules, errors = []) {
		await super.onTestRunEnd(modules);
		const path = String(this.ctx.config.outputFile);
		const unhandledErrors = errors.map(({ message, stack, VITEST_TEST_PATH }) => ({
			stack: stack ?? message,
			file: VITEST_TEST_PATH,
		}));
		const report = JSON.parse(readFileSync(path, "utf8"));
		for (const file of report.testResults) {
			const module = modules.find(({ moduleId }) => moduleId === file.name);
			file.message ||= findSuiteError(module);
			file.meta = module?.meta();
		}
		writeFileSync(path, JSON.stringify({ ...report, unhandledErrors }));
	}
}
