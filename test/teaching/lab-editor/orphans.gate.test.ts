import { expect, test } from "vitest";
import { checkLab } from "../../../src/lab-editor/advice/check-lab.ts";
import { findOrphan } from "../../../src/lab-editor/advice/orphans.ts";
import type { LabEdit } from "../../../src/lab-editor/model.ts";
import { registry } from "../../../src/os/registry.ts";
import { catalogue, edit, outlineOf, readyParts, templateText } from "./editing.ts";

const withPart = (part: string): string => edit(templateText("empty"), { kind: "addReadyPart", part });

/** For each error in the section, its orphan or undefined. */
function orphansOf(text: string, section: string) {
	const outline = outlineOf(text);
	return checkLab({ text, services: registry.values() })
		.problems.map(({ from, cause }) => ({ path: outline.pathAt(from), cause }))
		.filter(({ path }) => path[0] === section)
		.map((problem) => findOrphan(outline, catalogue, problem));
}

test.each(readyParts)("every check that the removal of a member of $title breaks can be deleted", ({ id }) => {
	const whole = withPart(id);
	let count = 0;
	for (const { path } of outlineOf(whole).entries.filter(({ kind }) => kind === "node")) {
		const text = edit(whole, { kind: "remove", path });
		const orphans = orphansOf(text, "checks");
		expect(orphans).not.toContain(undefined);
		expect(orphansOf(edit(text, ...orphans.toReversed().flatMap((orphan) => orphan?.removal ?? [])), "checks")).toEqual(
			[],
		);
		count += orphans.length;
	}
	expect(count).toBeGreaterThan(0);
});

test.each<readonly [string, LabEdit]>([
	["3s crash raft-2", { kind: "removeVertex", name: "raft-2" }],
	["3s cut raft-1 raft-2", { kind: "removeVertex", name: "raft-2" }],
	["3s set link raft-2 client loss 50%", { kind: "removeVertex", name: "raft-2" }],
	["3s partition {raft-2} {raft-1 client}", { kind: "removeVertex", name: "raft-2" }],
	["3s crash raft-*", { kind: "remove", path: ["nodes", 1] }],
	["3s cut raft-1 raft-2", { kind: "disconnect", between: ["raft-1", "raft-2"] }],
	["3s crash @region-1", { kind: "remove", path: ["regions", 0] }],
	["3s crash @region-1", { kind: "setRegion", names: ["raft-3"], region: undefined }],
])("the command %s can be deleted after %j", (line, removal) => {
	const text = edit(
		withPart("raft-cluster"),
		{ kind: "addPart", part: "region" },
		{ kind: "setRegion", names: ["raft-3"], region: "region-1" },
		{ kind: "addScenario", lines: [line] },
		removal,
	);
	const [orphan] = orphansOf(text, "scenario");
	expect(orphan?.text).toBe(line);
	expect(edit(text, ...(orphan?.removal ?? []))).not.toContain(line);
});

test("a check with another mistake is no orphan", () => {
	const text = edit(withPart("web-tier"), { kind: "addCheck", expression: "crashes <= many" });
	expect(orphansOf(text, "checks")).toEqual([undefined]);
});
