import { expect, test } from "vitest";
import { editorCalls } from "../../../src/contract/editor-calls.ts";
import { checkLab } from "../../../src/lab-editor/advice/check-lab.ts";
import { findNextSteps } from "../../../src/lab-editor/advice/next-steps.ts";
import { applyEdit } from "../../../src/lab-editor/edits/apply-edit.ts";
import { registry } from "../../../src/os/registry.ts";
import { compileLab } from "../../../src/shared/lab/compile.ts";
import { everyNode, type ServiceNeeds } from "../../../src/shared/lab/service-needs.ts";
import type { ServiceInfo } from "../../../src/shared/lab/services.ts";
import { catalogue, outlineOf } from "./editing.ts";

test("every declared need names a service of the registry", () => {
	const named = catalogue.flatMap(({ needs: { requires = [], sendsTo = [], linksTo = [] } = {} }) => [
		...[...requires, ...sendsTo].flatMap(({ service, orElse }) => [service, orElse ?? service]),
		...sendsTo.flatMap(({ service, onlyBeside }) => [service, onlyBeside ?? service]),
		...linksTo.map(({ to }) => to),
	]);
	expect(named.filter((name) => !registry.has(name) && name !== everyNode && !name.startsWith("role:"))).toEqual([]);
});

test("every condition of a need names choices of the service's own settings", () => {
	for (const { settings = [], needs: { requires = [], sendsTo = [] } = {} } of catalogue) {
		const conditions = [...requires, ...sendsTo].flatMap(({ onlyWith, unless }) =>
			[onlyWith ?? [], unless ?? []].flat(),
		);
		for (const { key, choices } of conditions)
			expect(settings.find((setting) => setting.key === key)?.type).toMatchObject({
				choices: expect.arrayContaining([...choices]),
			});
	}
});

test("the declarations reach the window unchanged", () => {
	const schema = editorCalls["editor.services"].reply.shape.services.element.shape.needs;
	for (const { needs = {} } of catalogue) expect(schema.parse(JSON.parse(JSON.stringify(needs)))).toEqual(needs);
});

const needs: ServiceNeeds = {
	requires: [{ service: "archive", atBoot: "anyNode" }],
	sendsTo: [{ service: "archive" }],
	linksTo: [{ to: "archive", latency: "7ms" }],
};
const plainServices: readonly ServiceInfo[] = [
	{ name: "reader", names: [], configure: () => null },
	{ name: "archive", names: [], configure: () => null },
];
const services = plainServices.map((service) => (service.name === "reader" ? { ...service, needs } : service));
const declarations = services.map(({ name, needs }) => ({ name, needs }));

/** A chain a - b - c with the reader on a. */
const labWith = (servicesOfC: string): string => `id: a
title: A
shows: A.
duration: 1s
nodes:
  - { name: a, services: [{ service: reader }] }
  - { name: b }
  - { name: c, services: [${servicesOfC}] }
links:
  - { between: [a, b], latency: 1ms }
  - { between: [b, c], latency: 1ms }
`;

test("a new service's requirement gives a warning and a next step", () => {
	const text = labWith("");
	expect(checkLab({ text, services }).problems).toMatchObject([
		{ message: "reader needs a node with the service archive; otherwise it stops its node with a program error" },
	]);
	expect(findNextSteps(outlineOf(text), declarations)).toMatchObject([{ kind: "addProvider", provider: "archive" }]);
});

test("a new service's unreachable receiver gives a warning and a next step", () => {
	const text = labWith("{ service: archive }");
	expect(checkLab({ text, services }).problems).toMatchObject([{ cause: { code: "receiver-unreachable", node: "a" } }]);
	expect(findNextSteps(outlineOf(text), declarations)).toMatchObject([{ kind: "link", node: "a", to: ["c"] }]);
});

test("a new service's link is added with its other end", () => {
	const result = applyEdit(labWith(""), { kind: "addService", path: ["nodes", 2], service: "archive" }, declarations);
	expect(result).toMatchObject({ text: expect.stringContaining("{ between: [a, c], latency: 7ms }") });
});

test("the declaration does not change the plan", () => {
	const input = { text: labWith("{ service: archive }"), fileName: "" };
	expect(compileLab({ ...input, services }).plan).toEqual(compileLab({ ...input, services: plainServices }).plan);
});
