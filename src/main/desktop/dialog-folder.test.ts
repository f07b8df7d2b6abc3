import { mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { TempFolder } from "../../../test/support/temp-folder.ts";
import { DialogFolder } from "./dialog-folder.ts";

test("a dialog starts in the last used folder that still exists, also after a restart", async () => {
	const root = new TempFolder();
	onTestFinished(() => root.remove());
	const start = (): DialogFolder =>
		new DialogFolder({ listPath: join(root.path, "folders.json"), fallback: () => "Downloads" });
	const [course, stick] = [join(root.path, "course"), join(root.path, "stick")] as const;
	const folder = start();
	expect(await folder.find()).toBe("Downloads");
	for (const used of [course, stick]) {
		mkdirSync(used);
		folder.rememberFile(join(used, "run.quorate"));
	}
	expect(await start().find()).toBe(stick);
	rmSync(stick, { recursive: true });
	expect(await start().find()).toBe(course);
});
