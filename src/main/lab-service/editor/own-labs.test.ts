import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { OwnLabView } from "../../../contract/own-lab-calls.ts";
import { OwnLabs } from "./own-labs.ts";

test("a file that changes while it is opened is read again", async () => {
	const folder = mkdtempSync(join(tmpdir(), "quorate-own-labs-"));
	const path = join(folder, "mine.yaml");
	writeFileSync(path, "first");
	const { promise: changed, resolve, reject } = Promise.withResolvers<OwnLabView>();
	let reads = 0;
	const labs = new OwnLabs({
		read: async () => {
			const text = readFileSync(path, "utf8");
			// An editor saves the file after the read and before the watch starts.
			if (reads++ === 0) writeFileSync(path, "second version");
			return { stored: null, lab: null, problem: text };
		},
		onChange: resolve,
		onError: reject,
	});
	expect((await labs.openPath(path)).problem).toBe("first");
	expect((await changed).problem).toBe("second version");
	labs.close();
	rmSync(folder, { recursive: true });
});
