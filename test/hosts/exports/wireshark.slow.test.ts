/** Wireshark's programs read pcapng exports. Each test is skipped if its program is not installed. */
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import {
	exportBytes,
	exportEvents,
	type JsonlEvent,
	recordFaultySession,
	withSession,
} from "../../support/exports/export-helpers.ts";
import { hasProgram } from "../../support/other-programs.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());
const capturePath = folder.file("run.pcapng");
let path = "";
let jsonlEvents: readonly JsonlEvent[] = [];

beforeAll(async () => {
	path = await recordFaultySession(folder, "Ada's trouble.quorate");
	await withSession(path, async (session) => {
		writeFileSync(capturePath, await exportBytes(session, "pcapng"));
		jsonlEvents = await exportEvents(session);
	});
});

function tshark(...args: readonly string[]): readonly string[] {
	const { stdout, stderr, status } = spawnSync("tshark", ["-r", capturePath, "-N", "n", ...args], {
		encoding: "utf8",
		maxBuffer: 1 << 28,
	});
	if (status !== 0) throw new Error(stderr);
	return stdout.trimEnd().split("\n");
}

const hasTshark = hasProgram("tshark");

describe("pcapng packets in tshark (if installed)", () => {
	test.skipIf(!hasTshark)("are all present, with names, interfaces and simulation times", () => {
		const rows = tshark(
			"-T",
			"fields",
			"-e",
			"frame.time_epoch",
			"-e",
			"frame.interface_name",
			"-e",
			"ip.src_host",
			"-e",
			"ip.dst_host",
			"-e",
			"frame.comment",
		);
		const messageEvents = jsonlEvents.filter(({ kind }) =>
			/^message(Sent|Delivered|Dropped|Duplicated|Held)$/.test(kind),
		);
		expect(rows.length).toBe(messageEvents.length);
		rows.forEach((row, i) => {
			const [time = "", interfaceName, from, to, comment = ""] = row.split("\t");
			const { kind, atUs, node, fields } = messageEvents[i] as JsonlEvent;
			expect(Math.round(Number(time) * 1e6)).toBe(atUs);
			if (kind === "messageSent")
				expect([interfaceName, from, to, comment]).toEqual([
					node,
					node,
					fields.to,
					`${fields.name} ${node} -> ${fields.to}`,
				]);
			if (kind === "messageDelivered") expect([interfaceName, from, to]).toEqual([node, fields.from, node]);
			if (kind === "messageDropped")
				expect([interfaceName, from, to, comment]).toEqual([
					"network",
					node,
					fields.to,
					`${fields.name} ${node} -> ${fields.to}, lost: ${fields.reason}`,
				]);
		});
	});

	test.skipIf(!hasTshark)("are well-formed, and their bodies decode as JSON", () => {
		expect(tshark("-Y", "_ws.malformed || ip.checksum.status == 0", "-o", "ip.check_checksum:TRUE")).toEqual([""]);
		const kinds = tshark(
			"-d",
			"udp.port==47001,json",
			"-T",
			"fields",
			"-e",
			"json.value.string",
			"-Y",
			'frame.comment contains "lost"',
		);
		expect(kinds.length).toBe(jsonlEvents.filter(({ kind }) => kind === "messageDropped").length);
		for (const row of kinds) expect(row).toMatch(/http\.|health/);
	});
});

const hasCapinfos = hasProgram("capinfos");

test.skipIf(!hasCapinfos)("capinfos shows the metadata of a pcapng file (if installed)", async () => {
	const capture = folder.file("held.pcapng");
	writeFileSync(
		capture,
		await withSession(path, (session) => exportBytes(session, "pcapng", { filter: { fromUs: 400_000 } })),
	);
	const { stdout } = spawnSync("capinfos", ["-A", capture], { encoding: "utf8" });
	expect(stdout).toContain(
		"front-door, seed 1, session Ada's trouble, 1.000000s long; content: from 0.400000s to 1.000000s",
	);
	expect(stdout).toContain('{"quorate":{"program":"Quorate","format":"pcapng"');
});
