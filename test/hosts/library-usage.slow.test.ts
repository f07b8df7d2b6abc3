/** The library's size and its trash. */
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { testLab } from "../support/hosts/lab-window.ts";

test("emptying the trash frees its bytes and deletes nothing else", async () => {
	const lab = testLab();
	onTestFinished(() => lab.close());
	const client = lab.connectClient();
	await client.welcome;
	await client.call("sessions.emptyTrash", {});
	expect(await client.call("sessions.usage", {})).toEqual({
		sessionBytes: 0,
		markingBytes: 0,
		trashBytes: 0,
		trashedSessions: 0,
	});

	const sizes = {
		"a.quorate": 100,
		"b.quorate": 20,
		"b.quorate-journal": 3,
		"essay.txt": 5_000,
		".trash/essay.txt": 5_000,
		".marking/x/y.quorate": 7,
	};
	for (const [name, bytes] of Object.entries(sizes)) {
		const path = join(lab.folder, name);
		mkdirSync(dirname(path), { recursive: true });
		writeFileSync(path, Buffer.alloc(bytes));
	}
	await client.call("sessions.trash", { session: "b" });
	expect(await client.call("sessions.usage", {})).toEqual({
		sessionBytes: 100,
		markingBytes: 7,
		trashBytes: 23,
		trashedSessions: 1,
	});
	await client.call("sessions.emptyTrash", {});
	expect(await client.call("sessions.usage", {})).toEqual({
		sessionBytes: 100,
		markingBytes: 7,
		trashBytes: 0,
		trashedSessions: 0,
	});
	expect(readdirSync(lab.service.library.trashFolder)).toEqual(["essay.txt"]);
});
