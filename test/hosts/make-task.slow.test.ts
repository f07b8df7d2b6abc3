/** Making a design task from a lab, through the lab service. */

import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { CallRequest } from "../../src/contract/calls.ts";
import { checkExercises } from "../../src/engine/program-test/program-tests.ts";
import { labTemplates } from "../../src/lab-editor/palette/templates.ts";
import { engineContext } from "../../src/main/run/engine-context.ts";
import { readLesson } from "../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { assert, required } from "../../src/shared/errors.ts";
import { programBlocksOf } from "../../src/teaching/lesson/exercise.ts";
import { testLab } from "../support/hosts/lab-window.ts";
import { designs, designWith } from "../support/teaching/design-task.ts";

const webService = required(
	labTemplates.find(({ id }) => id === "web-service"),
	"the template",
);
const request: CallRequest<"editor.makeTask"> = {
	name: "My shop",
	labText: webService.text.replace("ratePerSecond: 100", "ratePerSecond: 5"),
	edits: { title: "My shop", "given balancer": true },
	ifTaken: "ask",
};

function openLibrary() {
	const lab = testLab();
	onTestFinished(() => lab.close());
	return { ...lab, client: lab.connectClient(), lessons: join(lab.folder, "lessons") };
}

test("a saved task is listed, passes the check of lessons, and gives no points for its start", async () => {
	const { client, folder } = openLibrary();
	expect(await client.call("editor.makeTask", request)).toEqual({
		kind: "saved",
		lesson: "my-shop",
		startLevelCount: 1,
		edits: request.edits,
	});
	const { lessons } = await client.call("lessons.list", { language: "en" });
	expect(lessons.filter(({ isOwn }) => isOwn)).toMatchObject([{ id: "my-shop", title: "My shop" }]);
	const parsed = readLesson("my-shop", "en", { library: folder });
	expect(programBlocksOf(parsed.lesson.steps)[0]?.levels?.map(({ weight }) => weight)).toEqual([0, 1, 1, 1]);
	expect(checkExercises(engineContext, parsed)).toEqual([]);
});

test("another lesson is replaced only on request, and then moves to the trash", async () => {
	const { client, service, lessons } = openLibrary();
	mkdirSync(join(lessons, "my-shop"), { recursive: true });
	writeFileSync(join(lessons, "my-shop", "lesson.md"), "earlier");
	expect(await client.call("editor.makeTask", request)).toEqual({ kind: "taken", lesson: "my-shop" });
	await client.call("editor.makeTask", { ...request, ifTaken: "keepBoth" });
	await client.call("editor.makeTask", { ...request, ifTaken: "replace" });
	expect(readdirSync(lessons).sort()).toEqual(["my-shop", "my-shop-2"]);
	const trash = join(service.library.trashFolder, "lessons");
	expect(readdirSync(trash).map((name) => readFileSync(join(trash, name, "lesson.md"), "utf8"))).toEqual(["earlier"]);
});

test("nothing is saved if the lab fails, the start passes, or the teacher cancels", async () => {
	const { client, service, lessons } = openLibrary();
	await expect(
		client.call("editor.makeTask", { ...request, edits: { "given balancer": false } }),
	).rejects.toMatchObject({
		message: expect.stringContaining("balancer is a single point of failure"),
		advice: expect.stringContaining("make it given"),
	});
	const edits = { ...request.edits, "start web": "3" };
	await expect(client.call("editor.makeTask", { ...request, edits })).rejects.toThrow("already passes");
	const controller = new AbortController();
	client.on("taskProgress", () => controller.abort());
	await expect(client.call("editor.makeTask", request, { signal: controller.signal })).rejects.toMatchObject({
		code: "cancelled",
	});
	await expect.poll(() => service.resourceUsage.transient.calls).toBe(0);
	expect(existsSync(join(lessons, "my-shop"))).toBe(false);
});

test.each([
	["pause", designs.right],
	["cut", designs.right],
	["region", designs.right],
	["region-and-machine", designWith("east", "east", "west", "west")],
])("the fault %s alone breaks the starting design, but not the lab", async (fault, labText) => {
	const edits = { "given door": true, "fault crash": false, "fault restart": false, [`fault ${fault}`]: true };
	const reply = await openLibrary().client.call("editor.makeTask", { ...request, labText, edits });
	expect(reply).toMatchObject({ kind: "saved", startLevelCount: 1 });
});

test("a reopened task is saved in place, and keeps what the teacher has added to its lesson", async () => {
	const { client, lessons } = openLibrary();
	await client.call("editor.makeTask", request);
	const pathOf = (name: string): string => join(lessons, "my-shop", name);
	const read = (name: string): string => readFileSync(pathOf(name), "utf8");
	const written = read("lesson.md")
		.replace('"0 1 1 1"', '"0 2 1 5"')
		.replace(/:::\n$/, "\n- A hint.\n:::\n");
	writeFileSync(pathOf("lesson.md"), written);
	writeFileSync(pathOf("notes.txt"), "mine");
	const { labText, edits } = await client.call("editor.readTask", { lesson: "my-shop" });
	const changed = { ...request, name: "A shop", labText, edits: { ...edits, title: "A shop", budget: "7" } };
	const saved = await client.call("editor.makeTask", changed);
	expect(readdirSync(lessons)).toEqual(["my-shop"]);
	expect(read("lesson.md")).toBe(written.replace("title: My shop", "title: A shop"));
	expect(read("task.yaml")).toContain("budget: 7");
	expect(read("notes.txt")).toBe("mine");

	assert(saved.kind === "saved", "the task is saved");
	const again = { ...changed, edits: saved.edits };
	expect(await client.call("editor.makeTask", again)).toMatchObject({ kind: "saved", lesson: "my-shop" });
	writeFileSync(pathOf("task.yaml"), read("task.yaml").replace("budget: 7", "budget: 8"));
	await expect(client.call("editor.makeTask", again)).rejects.toThrow("changed since you opened it");
	expect(read("task.yaml")).toContain("budget: 8");
});

test("a search that finds no fault says how many it tried, and can be cancelled", async () => {
	const { client } = openLibrary();
	const labText = request.labText.replace(/^duration: .*/m, "duration: 5s");
	const source = { labText, edits: { "setting balancer.retries": true }, neighbour: "value balancer.retries 3" };
	const reply = await client.call("editor.findTaskFault", source);
	expect(reply.found).toBeNull();
	expect(reply.triedCount).toBeGreaterThan(20);
	const controller = new AbortController();
	client.on("taskProgress", () => controller.abort());
	await expect(client.call("editor.findTaskFault", source, controller)).rejects.toMatchObject({ code: "cancelled" });
});
