// Also runs under Wine.
/** Derives design tasks from labs. test/hosts/make-task.slow.test.ts saves some. */

import { readFileSync } from "node:fs";
import { lexer, walkTokens } from "marked";
import { expect, test } from "vitest";
import { buildDesignLab } from "../../../src/engine/design-test/design-lab.ts";
import { testInline } from "../../../src/engine/program-test/inline-test.ts";
import { prepareSearch } from "../../../src/engine/search/search-setup.ts";
import { applyEdit } from "../../../src/lab-editor/edits/apply-edit.ts";
import { labTemplates } from "../../../src/lab-editor/palette/templates.ts";
import { readyPartsOf } from "../../../src/lab-editor/recipes/ready-parts.ts";
import { labIds, readLab } from "../../../src/main/catalog/lab-catalog.ts";
import { prepareTask } from "../../../src/main/log-queries/prepare-task.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { parseWithLabs } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { registry, serviceTables } from "../../../src/os/registry.ts";
import { testSpec } from "../../../src/shared/batch/test-spec.ts";
import { readTask, startingDesign } from "../../../src/shared/design/task.ts";
import { assert, required } from "../../../src/shared/errors.ts";
import { catalogueOf, deriveTask } from "../../../src/teaching/design-task/derive-task.ts";
import { describeWidenings, readModelLab } from "../../../src/teaching/design-task/model-lab.ts";
import { reopenTask, type TaskFiles } from "../../../src/teaching/design-task/saved-task.ts";
import type { TaskEdits } from "../../../src/teaching/design-task/task-edits.ts";
import { fillTaskForm, testInputsOf } from "../../../src/teaching/design-task/task-form.ts";
import { taskLessonFiles, updatedLessonText } from "../../../src/teaching/design-task/task-lesson.ts";
import { programBlocksOf } from "../../../src/teaching/lesson/exercise.ts";
import { sample } from "../../support/depth.ts";

const services = [...registry.values()];
const catalogue = catalogueOf(services);
const template = (name: string): string =>
	required(
		labTemplates.find(({ id }) => id === name),
		name,
	).text;
/** With a balancer that students design too. */
const derive = (labText: string, edits: TaskEdits = {}) =>
	deriveTask({ id: "task", labText, edits: { "given balancer": false, ...edits } }, services);
const webService = template("web-service");

function labWithPart(part: string): string {
	const result = applyEdit(template("empty"), { kind: "addReadyPart", part }, catalogue);
	assert(result.isApplied, `${part} can be added`);
	return result.text;
}

/** One built-in lab for each reason below, and some that give a task. */
const sampledLabs = ["budget-pdf", "fifty-servers", "gossip", "misbehaving", "ping", "front-door", "split-brain"];

const labs = [
	...labTemplates.map(({ id, text }) => [id, text] as const),
	...readyPartsOf(catalogue).map(({ id }) => [id, labWithPart(id)] as const),
	...sample(labIds(), sampledLabs).map((id) => [id, readLab(id).text] as const),
];

const labsByReason = {
	"expected at least one node": ["empty"],
	"runs a program of your own": ["program", "python-program"],
	"No given node sends requests": [
		"election",
		"gossip-group",
		"bank-snapshot",
		"causal-broadcast",
		"clock-sync",
		"deadlock",
		"elections",
		"failure-detectors",
		"gossip",
		"mutual-exclusion",
		"one-box-or-many",
		"paxos",
		"ten-thousand-drives",
		"two-phase-commit",
		"which-came-first",
	],
	"a design can have at most 24": ["fifty-servers", "one-computer-500", "slowest-answer"],
	"Give them the same settings": ["budget-pdf"],
	"which a student could remove": ["misbehaving"],
	"nothing left to design": ["ping", "tickets", "cached-database", "launchnotes-2024", "posthog-2025", "slack-2022"],
};

const everyFault = Object.fromEntries(
	["pause", "cut", "contact", "region", "region-and-machine"].map((id) => [`fault ${id}`, true]),
);

test.each(labs)("%s gives a task that can be placed and reopened, or the reason why not", (id, labText) => {
	const prepare = () => prepareTask({ id: "task", labText, edits: everyFault });
	const [reason] = Object.entries(labsByReason).find(([, ids]) => ids.includes(id)) ?? [];
	if (reason !== undefined) return expect(prepare).toThrow(reason);
	const prepared = prepare();
	const model = prepareSearch(engineContext, prepared.model, testSpec());
	const start = prepareSearch(engineContext, prepared.start, testSpec());
	expect(() => reopenTask(prepared.derived, services)).not.toThrow();
	// A pair needs all its machines.
	if (labText.includes("pair-database"))
		return expect(
			start.plan.nodes.filter(({ services }) => services.some(({ service }) => service === "pair")),
		).toHaveLength(2);
	expect(model.plan.nodes.length).toBeGreaterThan(start.plan.nodes.length);
	expect(model.spec.seeds).toBeGreaterThan(start.spec.seeds);
});

test("a task has the lab's kinds, links and cost, and one machine of each kind", () => {
	const { rules, topology, data } = readTask(derive(webService, { "cost balancer": "2" }).task);
	expect(rules).toMatchObject({
		budget: 5,
		given: ["crowd"],
		parts: [
			{ id: "balancer", cost: 2 },
			{ id: "web", cost: 1 },
		],
		links: [
			{ between: ["crowd", "balancer"], latency: 20_000 },
			{ between: ["balancer", "web"], latency: 1_000 },
		],
	});
	expect(topology.nodes.map(({ plan }) => plan.name)).toEqual(["crowd", "balancer", "web-1"]);
	expect(data).toHaveProperty("nodes.0.services.0.config.target", ["role:balancer"]);
});

test("the form lists each setting that becomes a role, and the machines that this adds", () => {
	const widenings = (text: string, edits: TaskEdits = {}) =>
		describeWidenings(fillTaskForm(readModelLab(text, catalogue), { "given balancer": false, ...edits }).lab).join();
	expect(widenings(webService)).toMatch(/^“[^”]+” of crowd changes from balancer to role:balancer\.$/);
	expect(widenings(webService.replace("target: balancer", "target: web-1"))).toContain(
		"from web-1 to role:web, which adds web-2 and web-3.",
	);
	expect(widenings(webService, { "given balancer": true })).toBe("");
});

test("the scenario keeps its requests and loses its faults", () => {
	const { text } = readLab("three-copies");
	const lines = readTask(derive(text).task).sections.story.map(({ value }) => value);
	expect(new Set(lines.map((line) => line.split(" ")[1]))).toEqual(new Set(["ask"]));
});

test.each([
	["maxUtilisation of web-* <= 80%", "maxUtilisation of role:web <= 80%"],
	["delivered to web-* from crowd == 0", "delivered to role:web from crowd == 0"],
	["maxUtilisation of web-1 web-2 web-3 <= 80%", "maxUtilisation of role:web role:web role:web <= 80%"],
	["delivered to web-1 from web-* == 0", undefined],
	["errors of visit == 0 after crash web-*", undefined],
])("the check %s becomes %s", (written, expected) => {
	const { task } = derive(webService.replace("errors of visit == 0", written), { "check served": true });
	expect(readTask(task).sections.checks.entries[1]?.value.expression).toBe(expected);
});

test("only the model has the teacher's value of an open setting", () => {
	const { task, model } = derive(webService, { "setting balancer.retries": true });
	expect(model).toContain("retries: 2");
	expect(task).not.toContain("retries: 2");
	expect(readTask(task).rules.settings).toEqual(["balancer.retries"]);
});

test("the starting nodes and new machines have the starting value of an open setting", () => {
	const { data } = readTask(
		derive(webService, { "setting balancer.retries": true, "value balancer.retries": "5" }).task,
	);
	expect(data).toHaveProperty("nodes.1.services.0.config.retries", 5);
	expect(data).toHaveProperty("design.parts.0.node.services.0.config.retries", 5);
});

test("by default, only safety rules count, and the only node with a service is given", () => {
	const tickedIn = (text: string, list: "checks" | "given") =>
		fillTaskForm(readModelLab(text, catalogue), {})[list].flatMap(({ id, isTicked }) => (isTicked ? [id] : []));
	expect(tickedIn(readLab("leaderless").text, "checks")).toEqual(["reads-see-writes", "nothing-lost"]);
	expect(tickedIn(webService, "given")).toEqual(["crowd", "balancer"]);
});

test("every fault that a search may try is a valid fault of a task", () => {
	const { text } = readLab("leaderless");
	const rare = derive(text).form.faults.filter(({ origin }) => origin === "rare");
	for (let from = 0; from < rare.length; from += 4) {
		const edits = Object.fromEntries(rare.slice(from, from + 4).map(({ key }) => [key, true]));
		expect(() => prepareTask({ id: "task", labText: text, edits })).not.toThrow();
	}
});

test("the inputs of a test change with the runs, but not with wording, costs or the starting design", () => {
	const inputs = (edits: TaskEdits, text = webService) =>
		testInputsOf(fillTaskForm(readModelLab(text, catalogue), edits));
	const wording = { title: "A", goal: "B", "title web": "C", "sentence crash": "D", "cost web": "2", "start web": "2" };
	expect(inputs(wording, webService.replace(/^title: .*/m, "title: E"))).toBe(inputs({}));
	const ticks = ["fault pause", "check served", "setting balancer.retries"].map((key) => ({ [key]: true }));
	for (const edits of [...ticks, { "given balancer": false }, { served: "90" }, { limit: "1s" }])
		expect(inputs(edits), JSON.stringify(edits)).not.toBe(inputs({}));
	expect(inputs({}, webService.replace("ratePerSecond: 100", "ratePerSecond: 5"))).not.toBe(inputs({}));
});

test("the design with empty settings is a neighbour, unless it is the model", () => {
	const edits = { "setting balancer.retries": true };
	const labText = webService.replace("retries: 2", "retries: 3");
	const [emptied] = prepareTask({ id: "task", labText, edits }).neighbours;
	expect(emptied?.label).toBe("All open settings left empty");
	expect(emptied?.design).not.toContain("retries");
	expect(prepareTask({ id: "task", labText: webService, edits }).neighbours[0]?.id).toBe("web");
	const tasks = [derive(webService, edits), derive(labText, edits), derive(webService)];
	expect(tasks.map(({ form }) => form.hasDefaults)).toEqual([true, false, false]);
});

const labFaultsOf = (labText: string, edits: TaskEdits = {}) =>
	fillTaskForm(readModelLab(labText, catalogue), edits).faults.filter(({ origin }) => origin === "lab");
const replicas = readLab("primary-replicas").text;
const replicasWith = (lines: readonly string[]): string =>
	`${replicas.slice(0, replicas.indexOf("\nstory:"))}\nstory: ${JSON.stringify(lines)}\n`;

test("the faults of the scenario and of the breaking variants are offered first, once each, and selected", () => {
	const { faults } = derive(replicas).form;
	expect(faults.slice(0, 5).map(({ id, isTicked }) => isTicked && id)).toEqual([
		"scenario 1",
		"variant one-replica 1",
		"variant not-in-sync 1",
		"variant unconfirmed-reads 1",
		"crash",
	]);
	expect(faults[2]?.commands).toEqual(["3s cut <db> role:database for 6s", "7s crash <db> for 2s"]);
	expect(faults.map(({ label }) => label).join()).not.toMatch(/db-\d/);
});

test.each([
	[
		["1s crash db-2", "2s restart db-2", "9s pause db-1 for 1s"],
		["1s crash <db> for 1s", "3.2s pause <db> for 1s"],
	],
	[["1s partition {db-1 db-2 ann monitor} {db-3 shop}", "3s heal all"], ["1s partition {shop <db>} {*} for 2s"]],
	[["1s crash db-1 for 3s", "2s crash db-3"], ["1s crash <db> for 3s; 2s crash <other db>"]],
	[["1s crash db-* monitor for 1s"], ["1s crash role:database for 1s"]],
	[["1s cut db-2 -> monitor for 1s"], ["1s cut <db> -> monitor for 1s"]],
	[["1s pause leader of db-* for 1s"], ["1s pause <db> for 1s"]],
	[["1s crash monitor for 1s", "every 2s 3 times pause db-1 for 1s"], []],
	[["1s crash db-1", "2s pause db-2", "3s slow db-3 2x"], []],
])("the scenario %j gives the faults %j", (lines, expected) => {
	expect(labFaultsOf(replicasWith(lines)).map(({ commands }) => commands.join("; "))).toEqual(expected);
});

test("only the crash of a single machine is left to the standard faults", () => {
	const isSelected = (labText: string) => labFaultsOf(labText)[0]?.isTicked;
	const lines = [
		"1s crash db-1",
		"1s crash db-1 for 1s",
		"1s crash db-1 db-2",
		"1s crash db-*",
		"1s pause db-1 for 1s",
	];
	expect(lines.map((line) => isSelected(replicasWith([line])))).toEqual([false, false, true, true, true]);
	expect(isSelected(readLab("movie-night").text), "the crash of a region").toBe(true);
});

test("the lab's faults are over before the time limit applies, and the standard faults move back with it", () => {
	const { rules, data, sections } = readTask(derive(replicas).task);
	expect(rules.faults[0]?.commands).toEqual(["10.6s crash <machine>"]);
	expect(sections.checks.entries[0]?.value.expression).toMatch(/within 3.2s after 12.2s$/);
	expect(data.duration).toBe("23.4s");
	const cleared = Object.fromEntries(labFaultsOf(replicas).map(({ key }) => [key, false]));
	const plain = readTask(derive(replicas, cleared).task);
	expect([plain.data.duration, plain.rules.faults[0]?.commands]).toEqual(["16s", ["3.2s crash <machine>"]]);
});

test("students start with two machines of a kind whose links to each other are cut", () => {
	expect(derive(replicas).form.kinds[0]?.startCount.value).toBe("2");
	expect(() => derive(replicas, { "start db": "1" })).toThrow("Start with at least two");
});

test("a reopened task keeps the faults of its lab, and one of them can be cleared", () => {
	const saved = derive(replicas);
	const { labText, edits } = reopenTask(saved, services);
	const { rules } = readTask(derive(labText, { ...edits, "fault saved 1": false }).task);
	expect(rules.faults).toEqual(readTask(saved.task).rules.faults.toSpliced(2, 1));
});

const releasedTasks: { readonly [lab: string]: TaskFiles } = JSON.parse(
	readFileSync(new URL("../../fixtures/releases/7043e85d-tasks.json", import.meta.url), "utf8"),
);

test.each(Object.entries(releasedTasks))(
	"the task that a release made from %s is saved again unchanged",
	(_, files) => {
		expect(deriveTask(reopenTask(files, services), services).task).toBe(files.task);
	},
);

const fullEdits = {
	title: `Shop \${name}`,
	goal: "Stay open.\nBe cheap.",
	"setting balancer.retries": true,
	"value balancer.retries": "5",
	"title web": "Web",
	"cost web": "3",
	"start web": "2",
	budget: "12",
	"fault restart": false,
	"fault early wipe": true,
	"sentence early wipe": "A disk is lost.",
	"check served": true,
	served: "99.5",
	limit: "900ms",
};

test("a reopened task has the entries that made it", () => {
	expect(reopenTask(derive(webService, fullEdits), services).edits).toMatchObject(fullEdits);
});

test.each([
	["budget: 12", "budget: 12 # generous", "the comments in task.yaml"],
	["budget: 12", "budget: 12\n  randomRuns: 3", "“randomRuns” in task.yaml"],
	["title: Web\n", "title: Web\n      max: 5\n", "“parts” in task.yaml"],
	["wipe <machine>", "pause <machine>", "a fault that the form does not offer"],
])("a task in which %j became %j is not reopened", (before, after, reason) => {
	const { task, model } = derive(webService, fullEdits);
	expect(() => reopenTask({ task: task.replace(before, after), model }, services)).toThrow(reason);
});

test("a goal that was changed in the lesson stays, and is not overwritten from the form", () => {
	const before = derive(webService, { goal: "Stay open." });
	const written = taskLessonFiles(before, 1)["lesson.md"].replace("\nStay open.", "\nStay *open*.");
	expect(updatedLessonText(written, { before, after: before }, 2)).toBe(written.replace("0 1 1 1", "0 0 1 1"));
	const after = { ...before, goal: "Close." };
	expect(() => updatedLessonText(written, { before, after }, 1)).toThrow("both here and in lesson.md");
});

test.each([
	[{ budget: "3" }, "Your lab costs 4"],
	[{ goal: " " }, "Fill in the goal"],
	[{ limit: "7s" }, "less than 7"],
	[{ "fault crash": false, "fault restart": false }, "at least one fault"],
	[{ "start balancer": "0" }, "this number of machines"],
	[{ "setting balancer.retries": true, "value balancer.retries": "banana" }, /\n“Retries[^”]*” must be a whole number/],
	[{ "given balancer": true, "given web-{n}": true }, "nothing left to design"],
])("%j is refused", (edits, reason) => {
	expect(() => derive(webService, edits)).toThrow(reason);
});

test("the teacher's texts stay text in the lesson and in the labs", () => {
	const title = `"Shop": #1 \${servers} {n}`;
	const lines = [
		"*Cheap* <b> `x` {errors} \\{a} [a](b)",
		":::",
		"::run[Go]",
		"## Step",
		"> quote",
		"- item",
		"1. item",
		"---",
		title,
	];
	const derived = derive(webService, {
		title,
		goal: lines.join("\n    "),
		"title web": title,
		"fault crash web": true,
	});
	const { "lesson.md": text, ...labFiles } = taskLessonFiles(derived, 1);
	const { lesson } = parseWithLabs({ text, labFiles, id: "task", fileName: "lesson.md", language: "en" });
	expect(lesson.title).toBe(title);
	expect(readTask(derived.task).rules.parts[1]?.title.replace("$ {", "${")).toBe(title);
	let shown = "";
	void walkTokens(lexer(required(programBlocksOf(lesson.steps)[0], "the design").text), (token) => {
		if (token.type === "text" || token.type === "escape") shown += token.text;
	});
	expect(shown).toBe(lines.join(""));
});

test("the starting design of a failover pair works until its servers lose contact", () => {
	const edits = { "given witness": false, "setting pair.guard": true, "start witness": "0", "fault contact": true };
	const { task } = derive(labWithPart("failover-pair"), edits);
	const lab = buildDesignLab(serviceTables, {
		task: { text: task, fileName: "task.yaml", guide: "" },
		design: startingDesign(task),
	});
	expect(testInline(engineContext, lab)).toMatchObject({
		commands: [expect.stringContaining("partition")],
		design: { levelsPassed: 2 },
	});
});
