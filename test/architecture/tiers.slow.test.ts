/** Vitest's configuration selects the same files as test/tiers, and `npm test` reports on them briefly. */
import { execFileSync, spawnSync } from "node:child_process";
import { join, relative } from "node:path";
import { expect, test } from "vitest";
import { listTestFiles } from "../tiers/test-files.ts";
import { selectFiles } from "../tiers/tiers.ts";
import { rootDirectory } from "./files.ts";

const files = listTestFiles();

function listWithVitest(tiers: string | undefined): readonly string[] {
	const vitest = join(rootDirectory, "node_modules/vitest/vitest.mjs");
	const json = execFileSync(process.execPath, [vitest, "list", "--filesOnly", "--json"], {
		cwd: rootDirectory,
		env: { ...process.env, QUORATE_TIER: tiers },
		encoding: "utf8",
	});
	const listed = JSON.parse(json) as readonly { readonly file: string }[];
	return listed.map(({ file }) => relative(rootDirectory, file).replaceAll("\\", "/")).sort();
}

test.each([undefined, "fast,gate,slow"])("QUORATE_TIER=%s runs every file once", (tiers) => {
	expect(listWithVitest(tiers)).toEqual(files.map(({ path }) => path).toSorted());
});

test.each(["fast", "gate", "deep"])("the tier %s runs each of its files once", (tier) => {
	expect(listWithVitest(tier)).toEqual(selectFiles(files, [tier]).toSorted());
});

function npmTest(...paths: readonly string[]): { readonly status: number | null; readonly output: string } {
	const { status, stdout, stderr } = spawnSync(
		process.execPath,
		[join(rootDirectory, "scripts/check.ts"), "fast", ...paths],
		{
			env: {
				...process.env,
				INIT_CWD: rootDirectory,
				QUORATE_IS_BUILT: undefined,
				npm_config_deep: undefined,
				npm_config_timings: undefined,
			},
			encoding: "utf8",
		},
	);
	return { status, output: stdout + stderr };
}

test("a passing run of pure tests builds nothing, and prints a few lines and one total", () => {
	const { status, output } = npmTest("src/core/network");
	expect(output).toMatch(/^Test files to run: \d+\n\n.* s in all\n\d+ passed, 0 failed, 0 skipped\n$/);
	expect(status).toBe(0);
});

test("a path without tests fails, even beside one with tests, and names the command for slow files", () => {
	const { status, output } = npmTest("src/core/network", "lint-bans.slow");
	expect(output).toContain("lint-bans.slow");
	expect(output).toContain("npm run test:full");
	expect(output.length).toBeLessThan(500);
	expect(status).toBe(1);
});
