import { expect, test } from "vitest";
import type { LabEdit } from "../../../src/lab-editor/model.ts";
import { newLabText } from "../../../src/lab-editor/palette/templates.ts";
import { labIdentity } from "../../../src/shared/plan/lab-identity.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { edit, templateText } from "./editing.ts";

function identityOf(template: string, id: string, ...edits: readonly LabEdit[]): string {
	return labIdentity(labPlan(id, {}, edit(newLabText(templateText(template), { id, title: "My lab" }), ...edits)));
}

const retitle: LabEdit = { kind: "set", path: ["title"], value: "Week 3" };

test("labs that were saved as my-lab differ if their nodes or their titles do", () => {
	const identities = [
		identityOf("election", "my-lab"),
		identityOf("election", "my-lab", retitle),
		identityOf("replicated-store", "my-lab"),
		identityOf("election", "my-lab-2"),
		identityOf("replicated-store", "my-lab-2"),
	];
	expect(new Set(identities).size).toBe(5);
});

test("a lab that was saved as my-lab stays the same with more nodes and other faults", () => {
	const edits: readonly LabEdit[] = [
		{ kind: "setCount", path: ["nodes", 0], count: 6 },
		{ kind: "addScenario", lines: ["1s crash node-1"] },
	];
	expect(identityOf("election", "my-lab", ...edits)).toBe(identityOf("election", "my-lab"));
});

test("a lab with an id of its own stays the same whatever changes", () => {
	expect(identityOf("election", "my-lab-3f9a2c")).toBe(identityOf("replicated-store", "my-lab-3f9a2c", retitle));
	expect(identityOf("election", "my-lab-3f9a2c")).not.toBe(identityOf("election", "my-lab-77b0e1"));
});
