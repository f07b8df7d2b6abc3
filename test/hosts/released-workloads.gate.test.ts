// Also runs under Wine.
/** The requests of Maelstrom's workloads have changed since release 005b8fab. What it saved still opens and runs. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { unzipSync } from "fflate/browser";
import { beforeEach, expect, test, vi } from "vitest";
import { enterFolder, parseLastJson, runCli } from "../support/hosts/command-line.ts";
import { TempFolder } from "../support/temp-folder.ts";

const files = unzipSync(readFileSync(new URL("../fixtures/releases/005b8fab-workloads.zip", import.meta.url)));

beforeEach(() => {
	const folder = new TempFolder();
	const leaveFolder = enterFolder(folder.path);
	vi.stubEnv("QUORATE_LIBRARY", folder.file("library"));
	for (const [path, content] of Object.entries(files)) {
		mkdirSync(dirname(path), { recursive: true });
		writeFileSync(path, content);
	}
	return () => {
		leaveFolder();
		folder.remove();
	};
});

const workloads = ["kafka", "txn-rw-register"];

test.each(workloads)("a session of %s is partly verified, because its clients have changed", async (workload) => {
	const verified = parseLastJson(await runCli(["verify", `${workload}.quorate`, "--json"]));
	expect(verified).toMatchObject({ result: "partly", changed: [{ part: "sandbox" }, { part: "maelstrom-client" }] });
});

test("a user's lab of that release still runs", async () => {
	expect(await runCli(["run", "./lab.yaml", "--executor", "inline"])).toMatchObject({ code: 0 });
});
