import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { catchQuorateError, record } from "../../../test/support/sessions/recorded-run.ts";
import { openSession } from "./reader.ts";
import { recoverSession } from "./recover-session.ts";
import { sidecarSuffixes } from "./sidecar-files.ts";
import { SessionWriter } from "./writer.ts";

test.each(sidecarSuffixes)("a user's file named NAME%s survives reading, reopening and recovery", (suffix) => {
	const folder = mkdtempSync(join(tmpdir(), "quorate-sidecars-"));
	onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
	const path = join(folder, "run.quorate");
	record(path, "full", 10);
	writeFileSync(path + suffix, "My diary");
	openSession(path).close();
	for (const write of [() => SessionWriter.open(path).close(), () => recoverSession(path)]) {
		expect(catchQuorateError(write)).toMatchObject({ code: "usage", message: expect.stringContaining(path + suffix) });
		expect(readFileSync(path + suffix, "utf8")).toBe("My diary");
	}
});
