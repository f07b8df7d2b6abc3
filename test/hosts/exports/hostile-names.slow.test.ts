/** Other people's programs read the exports of a run with hostile names. */
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { exportBytes, exportText } from "../../support/exports/export-helpers.ts";
import { hasProgram } from "../../support/other-programs.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { buildSource, hostileSamples } from "./hostile-run.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

const hasXmllint = hasProgram("xmllint");

test.skipIf(!hasXmllint)("xmllint accepts SVG exports with hostile names (if installed)", async () => {
	for (let offset = 0; offset < hostileSamples.length; offset += 3) {
		const names = [0, 1, 2].map((i) => hostileSamples[(offset + i) % hostileSamples.length] as string);
		const source = buildSource({ names, texts: names, title: names[0] as string, word: names[1] as string });
		for (const format of ["svg-topology", "svg-timeline"] as const) {
			const { status, stderr } = spawnSync("xmllint", ["--noout", "-"], {
				input: await exportText(source, format),
				encoding: "utf8",
			});
			expect([names, status, stderr]).toEqual([names, 0, ""]);
		}
	}
});

const hasTshark = hasProgram("tshark");

test.skipIf(!hasTshark)("tshark accepts pcapng exports with hostile names (if installed)", async () => {
	for (let offset = 0; offset < hostileSamples.length; offset += 3) {
		const names = [0, 1, 2].map((i) => hostileSamples[(offset + i) % hostileSamples.length] as string);
		const capture = folder.file("hostile.pcapng");
		writeFileSync(
			capture,
			await exportBytes(
				buildSource({ names, texts: names, title: names[0] as string, word: names[1] as string }),
				"pcapng",
			),
		);
		const { status, stdout } = spawnSync(
			"tshark",
			["-r", capture, "-N", "n", "-T", "fields", "-e", "frame.number", "-e", "_ws.malformed"],
			{
				encoding: "utf8",
			},
		);
		expect([names, status, stdout.trim().split(/\s+/)]).toEqual([names, 0, ["1", "2", "3", "4", "5", "6"]]);
	}
});
