/** Labs and drafts of host processes that compete, are killed, or cannot write. */
import { readdirSync, readFileSync } from "node:fs";
import { afterEach, expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { type LabDocument, newLabDocument } from "../../src/contract/editor-calls.ts";
import { killHosts, startHost } from "../support/hosts/web-host-process.ts";
import { TempFolder } from "../support/temp-folder.ts";

const folders: TempFolder[] = [];
const newLibrary = (): TempFolder => folders[folders.push(new TempFolder()) - 1] as TempFolder;
const readCounter = async (client: LabClient): Promise<LabDocument> =>
	(await client.call("editor.read", { origin: { kind: "library", lab: "counter" } })).document;

afterEach(() => {
	killHosts();
	for (const folder of folders.splice(0)) folder.remove();
});

test("two processes lose no save, and a killed one leaves its draft whole and the library unlocked", async () => {
	const library = newLibrary().path;
	const [victim, survivor] = await Promise.all([startHost({ library }), startHost({ library })]);
	await victim.client.call("editor.save", { document: newLabDocument("0"), newName: "counter" });
	const incrementTenTimes = async (client: LabClient): Promise<void> => {
		for (let saves = 0; saves < 10;) {
			const document = await readCounter(client);
			// The writer's mark keeps two increments of one version from being the same bytes.
			const text = `${Number.parseInt(document.text, 10) + 1} ${client === victim.client}`;
			if ((await client.call("editor.save", { document: { ...document, text }, newName: null })).kind === "saved")
				saves++;
		}
	};
	await Promise.all([incrementTenTimes(victim.client), incrementTenTimes(survivor.client)]);
	expect((await readCounter(survivor.client)).text).toMatch(/^20 /);

	const texts = ["a", "b"].map((letter) => letter.repeat(500_000));
	const write = (client: LabClient, version: string | null, text = "") =>
		client.call("drafts.write", { draft: "interrupted", version, title: "", document: newLabDocument(text) });
	const { version } = await write(victim.client, null, texts[0]);
	write(victim.client, version, texts[1]).catch(() => {});
	await victim.client.call("runs.list", {}); // the host has received the second write
	victim.child.kill("SIGKILL");
	await victim.ended;
	const { found } = await survivor.client.call("drafts.read", { draft: "interrupted" });
	expect(texts.includes(found?.document.text ?? "")).toBe(true);
	expect((await write(survivor.client, found?.version ?? null)).draft).toBe("interrupted");
});

test("a save that does not fit on the disk leaves the lab as it was", async () => {
	const library = newLibrary();
	const { client } = await startHost({ library: library.path, setupScript: "ulimit -f 200" });
	await client.call("editor.save", { document: newLabDocument("0"), newName: "counter" });
	const document = { ...(await readCounter(client)), text: "1".repeat(500_000) };
	for (const newName of [null, "copy"])
		await expect(client.call("editor.save", { document, newName })).rejects.toMatchObject({ code: "disk-full" });
	expect(readFileSync(library.file("labs/counter/lab.yaml"), "utf8")).toBe("0");
	expect(readdirSync(library.file("labs"), { recursive: true })).toEqual(["counter", "counter/lab.yaml"]);
});
