// Also runs under Wine.
import { writeFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { runCli } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

test("lab check gives a warning's code in its text and in JSON, and exits with 0", async () => {
	const lab = folder.file("lab.yaml");
	writeFileSync(
		lab,
		`id: late-heal
title: Late heal
shows: The partition has ended before its repair.
duration: 10s
nodes: [{ name: "web-{n}", count: 2, services: [{ service: web-server }] }]
links: [{ between: [web-1, web-2], latency: 1ms }]
scenario:
  - 3s partition {web-1} {*} for 2.5s
  - 8s heal partition
`,
	);
	const text = await runCli(["lab", "check", lab]);
	expect(text).toMatchObject({ code: 0, out: expect.stringMatching(/:9:5: warning: .* \[nothing-to-repair\]$/m) });
	const { out } = await runCli(["lab", "check", lab, "--json"]);
	expect(JSON.parse(out)).toMatchObject({ ok: true, problems: [{ code: "nothing-to-repair", line: 9 }] });
});

test("lab check names the manual's page after errors, as run does", async () => {
	const lab = folder.file("broken.lab.yaml");
	writeFileSync(lab, "id: broken\nnodez: []\n");
	for (const command of [["lab", "check"], ["run"]])
		expect(await runCli([...command, lab])).toMatchObject({
			code: 2,
			err: expect.stringMatching(/See .*lab-format\.md/),
		});
});
