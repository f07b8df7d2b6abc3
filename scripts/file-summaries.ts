/**
 * Vite plugin that precomputes the lab and lesson summaries and emits them with the build. See
 * src/main/catalog/file-summaries.ts.
 */
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type { Plugin } from "vite";

type Labs = typeof import("../src/main/log-queries/labs.ts");
type Lessons = typeof import("../src/main/teaching/lesson-catalog/lesson-catalog.ts");
type Summaries = typeof import("../src/main/catalog/file-summaries.ts");
type Registry = typeof import("../src/os/registry.ts");

export function fileSummaries(root: string): Plugin {
	// Imported lazily, so that merely loading the Vite configuration stays cheap.
	const importSource = async <Module>(path: string): Promise<Module> =>
		(await import(pathToFileURL(resolve(root, "src", path)).href)) as Module;
	return {
		name: "quorate:file-summaries",
		apply: "build",
		async buildStart() {
			const { FileSummaries, summariesFile } = await importSource<Summaries>("main/catalog/file-summaries.ts");
			const { registry } = await importSource<Registry>("os/registry.ts");
			const { listLabs } = await importSource<Labs>("main/log-queries/labs.ts");
			const { lessonLanguages, listLessons } = await importSource<Lessons>(
				"main/teaching/lesson-catalog/lesson-catalog.ts",
			);
			const summaries = new FileSummaries();
			listLabs(registry, { summaries });
			for (const language of lessonLanguages()) listLessons(language, { summaries });
			this.emitFile({ type: "asset", fileName: summariesFile, source: JSON.stringify(summaries) });
		},
	};
}
