/** The services' captions reach the window and exports through `all-profiles.ts`, and no run loads them. */
import { expect, test } from "vitest";
import { isTestFile, readTree, rootDirectory } from "./files.ts";
import { buildImportGraph, findChain } from "./import-graph.ts";
import { isUnder } from "./levels.ts";

const graph = buildImportGraph(readTree(rootDirectory, ["src/os", "src/main"], [".ts"]));
const isCaptions = (path: string): boolean => isUnder(path, "src/os/*/captions.ts");
const isForViews = (path: string): boolean => isCaptions(path) || isUnder(path, "src/os/*/view");

test("all-profiles.ts lists every file of captions", () => {
	const files = graph.files.filter(isCaptions);
	const isListed = (file: string): boolean =>
		graph.edgesOf.get("src/os/all-profiles.ts")?.some(({ to }) => to.kind === "file" && to.path === file) === true;
	expect(files).toContain("src/os/tickets/captions.ts");
	expect(files.filter((file) => !isListed(file))).toEqual([]);
});

test("the registry loads no captions or view models", () => {
	expect(findChain(graph, ["src/os/registry.ts"], isForViews, ({ typeOnly }) => !typeOnly)).toBeUndefined();
});

test("of the host, only exports, timelines and thumbnails import the window's tables; the rest uses src/os/registry.ts", () => {
	const hostFiles = graph.files.filter((file) => isUnder(file, "src/main") && !isTestFile(file));
	const importers = hostFiles.filter((file) =>
		graph.edgesOf
			.get(file)
			?.some(({ to }) => to.kind === "file" && (to.path === "src/os/profiles.ts" || isForViews(to.path))),
	);
	expect(importers).toEqual([
		"src/main/export/cluster-snapshots.ts",
		"src/main/log-queries/cluster-thumbnail.ts",
		"src/main/timeline/cluster-sampler.ts",
		"src/main/timeline/cluster-state.ts",
		"src/main/timeline/sample-schedule.ts",
		"src/main/timeline/sample-times.ts",
	]);
});
