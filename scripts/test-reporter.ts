/**
 * Vitest's JSON report, with two things that it omits: the errors outside any test, which fail a run, and the metadata
 * of each file. During the run, it sends lines of progress to scripts/check.ts.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { JsonReporter, type SerializedError, type TestModule, type TestSpecification } from "vitest/node";

const progressLinesMax = 10;
const progressStepMin = 20;

/** The first error in a hook of a `describe` block. */
function findSuiteError(module: TestModule | undefined): string {
	for (const suite of module?.children.allSuites() ?? []) {
		const [error] = suite.errors();
		if (error !== undefined) return `${suite.fullName}: ${error.stack ?? error.message}`;
	}
	return "";
}

// biome-ignore lint/style/noDefaultExport: Vitest loads a reporter from its default export.
export default class TestReporter extends JsonReporter {
	#fileCount = 0;
	#endedCount = 0;

	onTestRunStart(files: readonly TestSpecification[]): void {
		this.#fileCount = files.length;
		process.send?.(`Test files to run: ${this.#fileCount}`);
	}

	onTestModuleEnd(module: TestModule): void {
		this.#endedCount++;
		if (!module.ok()) process.send?.(`failing ${module.relativeModuleId}`);
		const step = Math.max(progressStepMin, Math.ceil(this.#fileCount / progressLinesMax));
		if (this.#endedCount % step === 0) process.send?.(`${this.#endedCount} of ${this.#fileCount} files done`);
	}

	override async onTestRunEnd(modules: readonly TestModule[], errors: readonly SerializedError[] = []): Promise<void> {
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
