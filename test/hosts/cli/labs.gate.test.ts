// Also runs under Wine.
import { describe, expect, test } from "vitest";
import { labTopics } from "../../../src/shared/lab/topics.ts";
import { parseLastJson, runCli } from "../../support/hosts/command-line.ts";

interface LabsJson {
	readonly labs: readonly {
		readonly id: string;
		readonly title: string;
		readonly shows: string;
		readonly parameters: readonly { readonly name: string }[];
		readonly topic: string | null;
		readonly checks: readonly { readonly id: string }[];
		readonly variants: readonly { readonly id: string; readonly breaks: string }[];
	}[];
}

describe("quorate labs", () => {
	test("--json lists every lab with its parameters and variants, each with the check it breaks", async () => {
		const finished = await runCli(["labs", "--json"]);
		expect(finished.code).toBe(0);
		const { labs } = parseLastJson<LabsJson>(finished);
		expect(labs.map(({ id }) => id)).toEqual([...labs.map(({ id }) => id)].sort());
		expect(labs.map(({ id }) => id)).toEqual(expect.arrayContaining(["front-door", "misbehaving", "ping"]));
		for (const { id, title, shows, topic, checks, variants } of labs) {
			expect(title, id).not.toBe("");
			expect(shows, id).not.toBe("");
			expect(labTopics, id).toContain(topic);
			const checkIds = checks.map((check) => check.id);
			for (const variant of variants.filter(({ breaks }) => breaks !== ""))
				expect(checkIds, `${id}, variant ${variant.id}`).toContain(variant.breaks);
		}
		const frontDoor = labs.find(({ id }) => id === "front-door");
		expect(frontDoor?.parameters.map(({ name }) => name)).toEqual(expect.arrayContaining(["servers", "visitors"]));
	});

	test("prints the list as text", async () => {
		const { code, out } = await runCli(["labs"]);
		expect(code).toBe(0);
		expect(out).toMatch(/^front-door {2}Load balancing \(20s\)$/m);
		expect(out).toMatch(/--set servers=5/);
	});
});
