import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Command } from "commander";
import { afterAll, expect, test } from "vitest";
import { detachFiles } from "../../../shared/program/attached-files.ts";
import { readLab } from "../../catalog/lab-catalog.ts";
import { StandbyPool } from "../standby-pool.ts";
import type { Terminal } from "../terminal.ts";
import { addLabCommands } from "./lab-program.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-lab-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function lab(
	...args: readonly string[]
): Promise<{ readonly code: number | undefined; readonly lines: readonly string[] }> {
	const lines: string[] = [];
	let code: number | undefined;
	const program = new Command().exitOverride().configureOutput({ writeErr: () => {} });
	addLabCommands({
		program,
		terminal: { line: (text: string) => lines.push(text), note: () => {} } as unknown as Terminal,
		standbyPool: new StandbyPool(null),
		finish: (exitCode) => {
			code = exitCode;
		},
	});
	await program.parseAsync(["lab", ...args, "--library", folder], { from: "user" });
	return { code, lines };
}

test("a new lab is named after its folder and passes the check", async () => {
	const path = join(folder, "course", "3 Servers");
	expect((await lab("new", path)).code).toBe(0);
	expect(readLab(path).text).toContain("id: lab-3-servers\n");
	expect(await lab("check", path)).toEqual({ code: 0, lines: [`${join(path, "lab.yaml")}: 0 errors, 0 warnings`] });
});

test("an existing lab is never overwritten", async () => {
	const path = join(folder, "twice");
	await lab("new", path, "--template", "election");
	await expect(lab("new", path)).rejects.toThrow("already exists");
	expect(readLab(path).text).toContain("service: elections");
});

test("a copy differs from a shipped lab only in its id and schema line", async () => {
	await lab("new", join(folder, "copy"), "--from", "ping");
	expect(readFileSync(join(folder, "copy", "lab.yaml"), "utf8")).toBe(
		readLab("ping")
			.text.replace(/^#.*\n/, "")
			.replace("id: ping", "id: copy"),
	);
});

test("unknown templates and two sources are refused", async () => {
	await expect(lab("new", join(folder, "no"), "--template", "elektion")).rejects.toThrow("did you mean election?");
	await expect(lab("new", join(folder, "no"), "--template", "empty", "--from", "ping")).rejects.toThrow(
		"cannot be used with",
	);
});

test("errors give exit code 2, and warnings 0", async () => {
	const file = join(folder, "changed.yaml");
	const { text } = readLab("front-door");
	writeFileSync(file, text.replace("retries: 0", "retries: none"));
	expect(await lab("check", file)).toMatchObject({
		code: 2,
		lines: [expect.stringMatching(/changed\.yaml:\d+:\d+: error: in the variant no-retries: /), expect.any(String)],
	});
	writeFileSync(file, text.replace("6s crash", "60s crash"));
	const { code, lines } = await lab("check", file, "--json");
	expect([code, JSON.parse(lines.join(""))]).toMatchObject([
		0,
		{ file, ok: true, problems: [{ severity: "warning", column: 5, variant: "" }] },
	]);
});

test("a slip in a program is a warning at its file and line", async () => {
	const path = join(folder, "slip");
	await lab("new", path, "--template", "program");
	const [program = ""] = detachFiles(readLab(path).text).files.keys();
	writeFileSync(join(path, program), "export default (node) => {\n  node.sned();\n};");
	expect(await lab("check", path)).toEqual({
		code: 0,
		lines: [
			`${join(path, program)}:2:8: warning: The node has no “sned”. Did you mean node.send?`,
			`${join(path, "lab.yaml")}: 0 errors, 1 warning`,
		],
	});
});
