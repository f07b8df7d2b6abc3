// Also runs under Wine.
/** Sessions of WebAssembly programs: the module is stored once, and the file needs nothing beside it. */
import { createHash } from "node:crypto";
import { copyFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { deflateRawSync } from "node:zlib";
import { afterAll, beforeAll, expect, test } from "vitest";
import { readLab } from "../../../src/main/catalog/lab-catalog.ts";
import { Database } from "../../../src/main/database/database.ts";
import { exportFormats, exportSession } from "../../../src/main/export/export.ts";
import { sha256Hex } from "../../../src/main/files/hash.ts";
import { unpackModule } from "../../../src/main/sandbox/packed-module.ts";
import { openSession, type Session } from "../../../src/main/session-store/reader.ts";
import { SessionWriter } from "../../../src/main/session-store/writer.ts";
import { required } from "../../../src/shared/errors.ts";
import { record, runCli } from "../../support/hosts/command-line.ts";
import { moduleLab, moduleVersion } from "../../support/programs/module-lab.ts";
import { TempFolder } from "../../support/temp-folder.ts";

/** Incompressible, and beyond the limits of a lab's text and source files. */
const padding = createHash("shake256", { outputLength: 2_500_000 }).digest();
const module = moduleVersion(1, padding);
const folder = new TempFolder();
const original = folder.file("original.quorate");
let labText = "";

beforeAll(async () => {
	writeFileSync(folder.file("lab.yaml"), moduleLab());
	writeFileSync(folder.file("node.wasm"), module);
	labText = readLab(folder.file("lab.yaml")).text;
	await record(original, [folder.file("lab.yaml")]);
	rmSync(folder.file("lab.yaml"));
	rmSync(folder.file("node.wasm"));
});
afterAll(() => folder.remove());

function copyOfOriginal(name: string): string {
	copyFileSync(original, folder.file(name));
	return folder.file(name);
}

function withSession<Result>(path: string, read: (session: Session) => Result, run = 0): Result {
	const session = openSession(path, { run });
	try {
		return read(session);
	} finally {
		session.close();
	}
}

/** The field of SQLite's header by which older releases refuse a file. */
const moduleHashOf = ({ plan }: Session): string =>
	sha256Hex(unpackModule(required(plan.programs?.[0]?.wasm, "the module")));

test("a session gives back its lab's text and the original module", () => {
	expect(withSession(original, moduleHashOf)).toBe(sha256Hex(module));
	expect(withSession(original, (session) => sha256Hex(session.labText))).toBe(sha256Hex(labText));
});

test("a session branches and verifies without the module's file, and stores the module once", async () => {
	const path = copyOfOriginal("branched.quorate");
	for (const node of ["n1", "n2"])
		await runCli(["run", "--fork", path, "--from", "1s", "--at", `1s crash ${node}`, "--executor", "inline"]);
	expect(withSession(path, ({ branches }) => branches.length)).toBe(3);
	expect(await runCli(["verify", path])).toMatchObject({ code: 0, err: "" });
	withSession(original, (source) => SessionWriter.copyRun(path, source));
	expect(withSession(path, moduleHashOf, 1)).toBe(sha256Hex(module));
	expect(statSync(path).size / module.length).toBeLessThan(1.2);
});

test("a session runs again from its own module", async () => {
	await record(folder.file("again.quorate"), ["--again", original]);
	const digestOf = (path: string) => withSession(path, (session) => session.head().digest);
	expect(digestOf(folder.file("again.quorate"))).toEqual(digestOf(original));
});

test("a run that is copied into another file takes its module along", async () => {
	const path = folder.file("ping.quorate");
	await record(path, ["ping", "--until", "1s"]);
	withSession(original, (source) => SessionWriter.copyRun(path, source));
	expect(withSession(path, ({ header }) => header.labId)).toBe("ping");
	expect(withSession(path, moduleHashOf, 1)).toBe(sha256Hex(module));
});

const otherModule = deflateRawSync(moduleVersion(2)).toString("hex");

test.each([
	["missing", "DELETE FROM files"],
	["cut off", "UPDATE files SET content = substr(content, 1, 1000)"],
	[
		"another one",
		`UPDATE files SET content = x'${otherModule}', checksum = x'${sha256Hex(Buffer.from(otherModule, "hex"))}'`,
	],
])("a session whose module is %s is refused, and its events can be salvaged", async (name, sql) => {
	const path = copyOfOriginal(`${name}.quorate`);
	const database = Database.open(path, "write");
	database.execute(sql);
	database.close();
	const message = "is damaged: the WebAssembly module of its program is missing or does not match its checksum";
	expect(() => openSession(path, { depth: "structure" })).toThrow(message);
	const { code, out, err } = await runCli(["verify", path]);
	expect([code === 0, out + err]).toEqual([false, expect.stringContaining(message)]);
	const salvaged = openSession(path, { damaged: "prefix" });
	expect([...salvaged.events()]).toHaveLength(withSession(original, (session) => session.head().eventCount));
	salvaged.close();
});

test("no export contains the module", async () => {
	const session = openSession(original);
	try {
		for (const format of exportFormats) {
			let bytes = 0;
			const countBytes = (chunk: Uint8Array): void => {
				bytes += chunk.length;
			};
			await exportSession(session, format, { write: countBytes }, {});
			expect(bytes, format).toBeGreaterThan(0);
			expect(bytes, format).toBeLessThan(module.length / 4);
		}
	} finally {
		session.close();
	}
	expect((await runCli(["info", original, "--json"])).out.length).toBeLessThan(10_000);
});
