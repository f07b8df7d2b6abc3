/** Checks the guides for students and teachers against the UI: their bold text must match its labels. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { menuEntries, windowActions } from "../../src/contract/window-actions.ts";
import { fieldGroups } from "../../src/lab-editor/forms/fields.ts";
import { readOutline } from "../../src/lab-editor/outline.ts";
import { paletteEntries } from "../../src/lab-editor/palette/palette-entries.ts";
import { labTemplates } from "../../src/lab-editor/palette/templates.ts";
import {
	groupActions,
	linkActions,
	messageActions,
	nodeActions,
} from "../../src/renderer/features/run/actions/menus.ts";
import { strings } from "../../src/renderer/strings.ts";
import { fileStrings, terminalStrings } from "../../src/renderer/views/shell/strings.ts";
import { noNodeFaults } from "../../src/shared/events/node-faults.ts";
import { type LinkView, type NodeView, unchangedHardware } from "../../src/shared/events/snapshot.ts";
import { listActiveFaults } from "../../src/shared/health/active-faults.ts";
import { languageNames } from "../../src/teaching/lesson/exercise.ts";
import { tinyPlan } from "../support/kernel/tiny-plan.ts";
import { catalogue } from "../teaching/lab-editor/editing.ts";
import { isTestFile, readTree, rootDirectory } from "./files.ts";

const referencePages = ["window", "marking", "lab-editor", "exercises"].map((name) => `docs/reference/${name}.md`);
const pages = new Map([
	...readTree(rootDirectory, ["docs/students", "docs/teachers"], [".md"]),
	...referencePages.map((path) => [path, readFileSync(join(rootDirectory, path), "utf8")] as const),
]);

/** Collects all UI strings, and also the part of each before a colon (an export format's label is "name: purpose"). */
function collectLabels(value: unknown): readonly string[] {
	if (typeof value === "string") return [value, value.split(":")[0] ?? ""];
	return typeof value === "object" && value !== null ? Object.values(value).flatMap(collectLabels) : [];
}

/** Labels that come from data: the editor's palette, templates and fields, and the buttons of the first lesson. */
function collectDataLabels(): readonly string[] {
	const firstLesson = readFileSync(join(rootDirectory, "resources/lessons/many-machines/lesson.md"), "utf8");
	const outline = readOutline("nodes: [{ name: a }]");
	const forms = outline ? [undefined, ...outline.entries].flatMap((entry) => fieldGroups(outline, entry, [])) : [];
	return [
		...forms.flatMap(({ fields }) => fields.map(({ label }) => label)),
		...paletteEntries(catalogue).map(({ title }) => title),
		...labTemplates.map(({ title }) => title),
		...[...firstLesson.matchAll(/^::(?:run|continue)\[(.+?)\]/gm)].map(([, label = ""]) => label),
	];
}

const withoutCode = (page: string): string => page.replaceAll(/```.*?```|`[^`]*`/gs, "");
const findBold = (page: string): readonly string[] =>
	[...withoutCode(page).matchAll(/\*\*([^*]+)\*\*/g)].map(([, name = ""]) => name.replaceAll(/\s+/g, " "));
/** Italics mark terms and emphasis, never UI labels. */
const findItalics = (page: string): readonly string[] =>
	[...withoutCode(page).matchAll(/(?<!\*)\*([^*\n]+)\*(?!\*)/g)].map(([, name = ""]) => name);

/** A plan with which to build the context menus in every state that changes their items. */
const plan = tinyPlan({ nodes: { a: { services: [] }, b: { services: [] } }, links: [{ a: "a", b: "b" }] }, new Map());
const upNode = { status: "up", factorMilli: 1_000 } as NodeView;
const menuItems = [
	...[
		upNode,
		{ ...upNode, status: "down" } as const,
		{ ...upNode, status: "paused" } as const,
		{ ...upNode, factorMilli: 2_000 },
	].flatMap((view) => nodeActions(plan, 0, view)),
	...linkActions(plan, 0, undefined),
	...linkActions(plan, 0, { name: "", forward: "cut", backward: "cut", dropped: 0, changes: [] } as LinkView),
	...messageActions(plan, { from: 0, sequence: 1, lostUs: null }),
];

const degradedNode = { ...upNode, faults: { ...noNodeFaults, diskFactor: 2, isDiskFull: true, errorPpm: 1 } };
const webServers = plan.nodes.map((node) => ({ ...node, services: [{ service: "web-server", config: null }] }));
const menuLabels = [
	...menuItems,
	...nodeActions({ ...plan, nodes: webServers, names: ["http.request"] }, 0, upNode),
	...nodeActions(plan, 0, degradedNode),
	...groupActions(plan, [0], {}),
].flatMap(({ label, items = [] }) => [label, ...items.map((item) => item.label)]);
const brokenNode = { ...upNode, hardware: { ...unchangedHardware, clockStepUs: 1 } };
const repairLabels = listActiveFaults({ nodes: [brokenNode], links: [], partition: [[0], [1]] }, plan).map(
	({ repair }) => repair?.label,
);
const uiLabels = new Set([
	...collectLabels([strings, terminalStrings, fileStrings, languageNames, windowActions.map(({ text }) => text)]),
	...menuEntries.map(({ menu }) => menu.title),
	...menuLabels,
	...repairLabels,
	...collectDataLabels(),
]);

test.each([...pages])("bold text in %s matches UI labels, and no label is in italics", (_, page) => {
	expect(findBold(page).filter((name) => !uiLabels.has(name))).toEqual([]);
	expect(findItalics(page).filter((name) => uiLabels.has(name))).toEqual([]);
});

test.each(["docs/students/first-experiment.md", "docs/teachers/first-class.md"])(
	"%s takes at most five minutes to read",
	(path) => {
		const wordCount = pages.get(path)?.match(/\S+/g)?.length;
		expect(wordCount).toBeLessThanOrEqual(900);
	},
);

test("error messages quoted on the troubleshooting page exist in the source", () => {
	const table = pages.get("docs/students/troubleshooting.md") ?? "";
	const quotedMessages = [...table.matchAll(/^\| .*?"([^"]+?)(?:: \.\.\.)?".*? \| /gm)].map(
		([, message = ""]) => message,
	);
	expect(quotedMessages.length).toBeGreaterThan(3);
	const sources = [
		...readTree(
			rootDirectory,
			["src/main", "src/shared", "src/drawing", "src/lab-editor", "src/teaching", "src/contract"],
			[".ts"],
		),
	]
		.filter(([path]) => !isTestFile(path))
		.map(([, text]) => text);
	expect(quotedMessages.filter((message) => !sources.some((text) => text.includes(message)))).toEqual([]);
});
