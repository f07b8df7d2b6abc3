/** Which files and checks each test command runs. */
import { describe, expect, test } from "vitest";
import { planTests } from "../../scripts/test-plan.ts";
import { failSkippedDesktopTests } from "../../scripts/test-report.ts";
import { listTestFiles, readTestTree, type TestFile, tierOf } from "../tiers/test-files.ts";
import { selectFiles } from "../tiers/tiers.ts";

const tree = readTestTree();
const files = listTestFiles(tree);
const needsOtherProgram = ({ loads }: TestFile): boolean => loads.has("test/support/other-programs.ts");

test("a file's suffix decides its tier, whatever its folder", () => {
	const paths = ["test/desktop/a.test.ts", "src/b.gate.test.tsx", "src/slow.gate/c.slow.test.ts"];
	const small = listTestFiles(new Map(paths.map((path) => [path, ""])));
	expect(["fast", "gate", "slow"].map((tier) => selectFiles(small, [tier]))).toEqual(paths.map((path) => [path]));
});

describe("the commands", () => {
	test.each([
		["fast", "fast", true],
		["fast --sequence.shuffle.tests -t raft", "fast", true],
		["fast src/core", "fast gate", false],
		["gate", "gate", false],
		["full", "fast gate slow", true],
		["full --timings src/core", "fast gate slow", false],
		["full --deep", "deep", false],
		["full --shard 1/8", "fast gate slow", true],
		["full --shard=2/8", "fast gate slow", false],
	])("check.ts %s runs the tiers %s; lint and types: %s", async (line, tiers, hasStaticChecks) => {
		const [mode = "", ...args] = line.split(" ");
		expect(await planTests(mode, args, {})).toMatchObject({ tiers: tiers.split(" "), hasStaticChecks });
	});

	test("keep their own options from Vitest", async () => {
		const plan = await planTests("full", ["--wine", "src", "--timings", "-t", "raft"], {});
		const vitestArguments = ["src", "-t", "raft"];
		expect(plan).toMatchObject({ startsWine: true, hasTimings: true, skipsByName: true, vitestArguments });
	});

	test("find an option that npm has taken, as in `npm run test:full --deep`", async () => {
		expect((await planTests("full", [], { npm_config_deep: "true" })).tiers).toEqual(["deep"]);
	});

	test("do not start Wine again inside Wine", async () => {
		expect((await planTests("wine", [], { npm_config_wine: "true" })).startsWine).toBe(false);
	});
});

describe("the gate", () => {
	test("has every test that starts Electron but the Debian package's", () => {
		const starters = files.filter(({ loads }) => loads.has("test/support/desktop/computer.ts")).map(({ path }) => path);
		expect(starters.filter((path) => tierOf(path) !== "gate")).toEqual([
			"test/hosts/install/debian-package.slow.test.ts",
		]);
	});

	test("fails if a desktop test is skipped", () => {
		const skipped = ["test/desktop/a.gate.test.ts > saves", "test/hosts/b.test.ts > waits"];
		expect(failSkippedDesktopTests({ passed: 1, failed: [], reasons: new Map(), skipped, files: [] })).toMatchObject({
			failed: ["test/desktop/a.gate.test.ts > saves (skipped)"],
			skipped: ["test/hosts/b.test.ts > waits"],
		});
	});

	test("needs no program but Chromium and those of the desktop tests", () => {
		const needy = files.filter(needsOtherProgram).map(({ path }) => path);
		expect(needy).toContain("test/browser/e2e/engines.slow.test.ts");
		expect(needy.filter((path) => tierOf(path) !== "slow")).toEqual([]);
	});
});

test("a slow test that starts an optional program finds it through other-programs.ts", () => {
	const startsProgram = /\b(spawn|execFile)(Sync)?\(\s*"(capinfos|firefox|go|soffice|tshark|xmllint|xvfb-run)"/;
	const starters = new Set([...tree].filter(([, text]) => startsProgram.test(text)).map(([path]) => path));
	const users = files.filter(({ path, loads }) => tierOf(path) === "slow" && !loads.isDisjointFrom(starters));
	expect(users.length).toBeGreaterThan(0);
	expect(users.filter((file) => !needsOtherProgram(file)).map(({ path }) => path)).toEqual([]);
});

test("Wine runs the fast tests that use files or processes, and the others that ask for it", () => {
	const small = new Map([
		["src/core/pure.test.ts", ""],
		["src/main/host.test.ts", ""],
		["src/main/host.gate.test.ts", ""],
		["src/main/marked.gate.test.ts", "// Also runs under Wine.\n"],
		["src/shared/reads.test.ts", 'import { readFileSync } from "node:fs";'],
		["test/folder.ts", 'import { tmpdir } from "node:os";'],
		["test/writes.test.ts", 'import { folder } from "./folder.ts";'],
	]);
	expect(selectFiles(listTestFiles(small), ["wine"])).toEqual([
		"src/main/host.test.ts",
		"src/main/marked.gate.test.ts",
		"src/shared/reads.test.ts",
		"test/writes.test.ts",
	]);
});

describe("the deep tier", () => {
	test("has the files that import depth.ts, directly or through a helper", () => {
		const small = new Map([
			["src/direct.test.ts", 'import { sample } from "../test/support/depth.ts";'],
			["test/helper.ts", 'import {\n\tisDeep,\n} from "./support/depth.ts";'],
			["test/indirect.slow.test.ts", 'import { run } from "./helper.ts";'],
			["test/other.slow.test.ts", 'import type { Run } from "./helper.ts";'],
		]);
		expect(selectFiles(listTestFiles(small), ["deep"])).toEqual(["src/direct.test.ts", "test/indirect.slow.test.ts"]);
	});

	test("has the task suite", () => {
		expect(selectFiles(files, ["deep"])).toContain("test/teaching/lessons/tasks.slow.test.ts");
	});

	test("misses no file, because only depth.ts reads the tier", () => {
		const readers = [...tree].filter(([, text]) => /\benv\.QUORATE_TIER\b/.test(text)).map(([path]) => path);
		expect(readers).toEqual(["test/support/depth.ts"]);
	});
});
