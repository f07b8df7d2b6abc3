/** Checks that the workflow runs every test, with actions that today's runners can start. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { rootDirectory } from "./files.ts";

interface Job {
	readonly needs?: string | readonly string[];
	readonly strategy?: { readonly matrix: { readonly shard?: readonly number[] } };
	readonly steps: readonly { readonly uses?: string; readonly run?: string }[];
}

const workflow = readFileSync(join(rootDirectory, ".github/workflows/ci.yml"), "utf8");
const { jobs } = parse(workflow) as { readonly jobs: { readonly [name in "deep" | "full" | "release"]: Job } };

/** The first major version whose action.yml has `runs.using: node24`. Runners no longer have Node 20. */
const firstVersionsOnNode24: { readonly [action: string]: number } = {
	"actions/checkout": 5,
	"actions/download-artifact": 7,
	"actions/setup-go": 6,
	"actions/setup-node": 5,
	"actions/upload-artifact": 6,
};

test("every action is known to run on Node 24", () => {
	const actions = Object.values(jobs).flatMap(({ steps }) => steps.flatMap(({ uses }) => uses ?? []));
	const outdated = actions.filter((uses) => {
		const [action = "", version] = uses.split("@v");
		const versionMin = firstVersionsOnNode24[action];
		return versionMin === undefined || Number(version) < versionMin;
	});
	expect(outdated).toEqual([]);
});

test("a release waits for every other job", () => {
	expect(new Set(jobs.release.needs)).toEqual(new Set(Object.keys(jobs).filter((name) => name !== "release")));
});

test("the shards are numbered from 1, so together they have every file", () => {
	const shards = jobs.full.strategy?.matrix.shard ?? [];
	expect(jobs.full.strategy?.matrix).toEqual({ shard: shards.map((_, index) => index + 1) });
});

test("the full and deep tiers run through the script that installs and requires their programs", () => {
	expect(jobs.full.steps.at(-1)?.run).toMatch(
		/^\.ci\/run --full --shard=\$\{\{ matrix\.shard \}\}\/\$\{\{ strategy\.job-total \}\}$/,
	);
	expect(jobs.deep.steps.at(-1)?.run).toBe(".ci/run --full --deep");
});
