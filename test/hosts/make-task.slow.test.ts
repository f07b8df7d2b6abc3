/** Making a design task from a lab, through the lab service. */

import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { CallRequest } from "../../src/application/contract/calls.ts";
import { labTemplates } from "../../src/application/lab-editor/palette/templates.ts";
import { programBlocksOf } from "../../src/application/lesson/exercise.ts";
import { checkExercises } from "../../src/engine/program-test/program-tests.ts";
import { engineContext } from "../../src/main/run/engine-context.ts";
import { readLesson } from "../../src/main/run/lesson-catalog.ts";
import { required } from "../../src/shared/errors.ts";
import { designs, designWith } from "../support/design-task.ts";
import { testLab } from "../support/lab-window.ts";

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
	await expect(client.call("editor.makeTask", { ...request, edits: {} })).rejects.toMatchObject({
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
