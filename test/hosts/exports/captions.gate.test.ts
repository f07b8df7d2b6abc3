// Also runs under Wine.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { record, runCli } from "../../support/hosts/command-line.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-captions-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test.each(["svg-topology", "html"])("%s labels the four followers of a healthy Raft cluster", async (format) => {
	const path = join(folder, `${format}.quorate`);
	await record(path, ["leader-election", "--free-play", "--until", "3s"]);
	const { out } = await runCli(["export", path, "--format", format]);
	const cluster = out.split("<svg ").find((svg) => /id="(topology|moment-1)-title"/.test(svg));
	expect(cluster?.match(/>follower<\/text>/g)).toHaveLength(4);
});
