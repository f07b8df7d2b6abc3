/** Vitest's configuration selects the same files as test/tiers. */
import { execFileSync, spawnSync } from "node:child_process";
import { join, relative } from "node:path";
import { expect, test } from "vitest";
import { gateFiles } from "../tiers/gate.ts";
import { selectFiles, shardNames } from "../tiers/shards.ts";
import { listTestFiles } from "../tiers/test-files.ts";
import { rootDirectory } from "./files.ts";

const files = listTestFiles();

function listWithVitest(tier: string, shards: readonly string[]): readonly string[] {
	const vitest = join(rootDirectory, "node_modules/vitest/vitest.mjs");
	const json = execFileSync(process.execPath, [vitest, "list", "--filesOnly", "--json"], {
		cwd: rootDirectory,
		env: { ...process.env, QUORATE_TIER: tier, QUORATE_SHARDS: shards.join(",") },
		encoding: "utf8",
	});
	const listed = JSON.parse(json) as readonly { readonly file: string }[];
	return listed.map(({ file }) => relative(rootDirectory, file).replaceAll("\\", "/")).sort();
}

test.each<[tier: string, shards: readonly string[], expected: readonly string[]]>([
	["all", [], files.map(({ path }) => path)],
	["all", ["hosts"], selectFiles(files, { isDeep: false, shards: ["hosts"] })],
	["fast", [], selectFiles(files, { isDeep: false, shards: ["fast", "gate-fast"] })],
	["slow", ["gate-browser", "gate-node"], gateFiles],
	["deep", [], selectFiles(files, { isDeep: true, shards: [] })],
])("the tier %s with the shards %j runs each of its files once", (tier, shards, expected) => {
	expect(listWithVitest(tier, shards)).toEqual(expected.toSorted());
});

test("an unknown shard is refused with the names of all shards", () => {
	const args = [join(rootDirectory, "scripts/check.mjs"), "full", "--shard", "host"];
	const { status, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
	expect(stderr).toBe(`There is no shard "host". The shards are: ${shardNames.join(", ")}.\n`);
	expect(status).toBe(1);
});
