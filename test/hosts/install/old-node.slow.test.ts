/** The scripts on a computer whose Node is too old. The tests' own Node pretends to be that one. */
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { rootDirectory } from "../../architecture/files.ts";

/** Without a PATH, no package manager can be started. */
function runQuorateWith(version: string): object {
	const pretend = `data:text/javascript,Object.defineProperty(process.versions,"node",{value:"${version}"})`;
	const args = ["--import", pretend, "scripts/quorate.mjs", "--version"];
	return spawnSync(process.execPath, args, { cwd: rootDirectory, env: { PATH: "" }, encoding: "utf8" });
}

test.each(["8.17.0", "24.21.0", "25.9.0"])("Node %s is refused in one sentence", (version) => {
	const stderr = `Quorate needs Node 26 or newer from https://nodejs.org, but this is Node ${version}.\n`;
	expect(runQuorateWith(version)).toMatchObject({ status: 70, stdout: "", stderr });
});

test.each(["26.0.0", "27.1.0"])("Node %s runs the command", (version) => {
	expect(runQuorateWith(version)).toMatchObject({ status: 0, stdout: expect.stringMatching(/\d+\.\d+\.\d+/) });
});
