import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Command } from "commander";
import { afterAll, expect, test } from "vitest";
import { readLab } from "../run/lab-catalog.ts";
import { addLabCommands } from "./lab-program.ts";
import type { Terminal } from "./terminal.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-lab-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function lab(...args: readonly string[]): { readonly code: number | undefined; readonly lines: readonly string[] } {
	const lines: string[] = [];
	let code: number | undefined;
	const program = new Command().exitOverride().configureOutput({ writeErr: () => {} });
	addLabCommands(program, { line: (text: string) => lines.push(text) } as unknown as Terminal, (exitCode) => {
		code = exitCode;
	});
	program.parse(["lab", ...args, "--library", folder], { from: "user" });
	return { code, lines };
}

test("a new lab is named after its folder and passes the check", () => {
	const path = join(folder, "course", "3 Servers");
	expect(lab("new", path).code).toBe(0);
	expect(readLab(path).text).toContain("id: lab-3-servers\n");
	expect(lab("check", path)).toEqual({ code: 0, lines: [`${join(path, "lab.yaml")}: 0 errors, 0 warnings`] });
});

test("an existing lab is never overwritten", () => {
	const path = join(folder, "twice");
	lab("new", path, "--template", "election");
	expect(() => lab("new", path)).toThrow("already exists");
	expect(readLab(path).text).toContain("service: elections");
});

test("a copy differs from a shipped lab only in its id and schema line", () => {
	lab("new", join(folder, "copy"), "--from", "ping");
	expect(readFileSync(join(folder, "copy", "lab.yaml"), "utf8")).toBe(
		readLab("ping")
			.text.replace(/^#.*\n/, "")
			.replace("id: ping", "id: copy"),
	);
});

test("unknown templates and two sources are refused", () => {
	expect(() => lab("new", join(folder, "no"), "--template", "elektion")).toThrow("did you mean election?");
	expect(() => lab("new", join(folder, "no"), "--template", "empty", "--from", "ping")).toThrow("cannot be used with");
});

test("errors give exit code 2, and warnings 0", () => {
	const file = join(folder, "changed.yaml");
	const { text } = readLab("front-door");
	writeFileSync(file, text.replace("retries: 0", "retries: none"));
	expect(lab("check", file)).toMatchObject({
		code: 2,
		lines: [expect.stringMatching(/changed\.yaml:\d+:\d+: error: in the variant no-retries: /), expect.any(String)],
	});
	writeFileSync(file, text.replace("6s crash", "60s crash"));
	const { code, lines } = lab("check", file, "--json");
	expect([code, JSON.parse(lines.join(""))]).toMatchObject([
		0,
		{ file, ok: true, problems: [{ severity: "warning", column: 5, variant: "" }] },
	]);
});
