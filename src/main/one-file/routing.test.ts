import { expect, test } from "vitest";
import { type ToWorker, warmUpTask } from "../threads/worker-protocol.ts";
import type { Place, Route } from "./node/worker-threads.ts";
import { type PageThread, routers } from "./routing.ts";

const route = (thread: PageThread, message: object): Route | null => routers[thread](message as never);
const request = (name: string, params: unknown = {}): ToWorker => ({ kind: "request", id: 7, name, params });

test.each<[thread: PageThread, task: string, place: Place]>([
	["batch", "sweepRuns", "ownWorker"],
	["batch", warmUpTask, "ownWorker"],
	["work", "simulate", "ownWorker"],
	["work", "testLesson", "ownWorker"],
	["work", "recordHandIn", "ownWorker"],
	["work", "writeHandIn", "thisWorker"],
	["work", "checkDocument", "thisWorker"],
	["work", "markHandIn", "thisWorker"],
	["reader", "causes", "ownWorker"],
	["reader", "log.view", "thisWorker"],
	["reader", "prepareSearch", "thisWorker"],
	["progress", "append", "thisWorker"],
])("the %s thread runs %s on %s", (thread, task, place) => {
	expect(route(thread, request(task))).toEqual({ place });
});

test("the check of a lab stays with the files only if the lab has a folder", () => {
	expect(route("reader", request("checkLab", { text: "" }))).toEqual({ place: "ownWorker" });
	expect(route("reader", request("checkLab", { text: "", folder: "/library/labs/a" }))).toEqual({
		place: "thisWorker",
	});
});

test.each(["searchSeeds", "searchTrials", "observeRuns"])("%s is cancelled by the caller's own flag", (task) => {
	const cancelFlag = new Int32Array(1);
	const found = route("batch", request(task, { setup: { cancelFlag }, indices: [0] }));
	expect(found).toMatchObject({ place: "ownWorker", cancellation: { requestId: 7 } });
	expect(found?.cancellation?.flag).toBe(cancelFlag);
});

test("fields of the input that the declaration does not name have no effect", () => {
	const input = { folder: "/library", setup: { cancelFlag: new Int32Array(1) } };
	expect(route("batch", request("sweepRuns", input))).toEqual({ place: "ownWorker" });
});

test("a run stays with the file that it records, and a verification gets its own worker", () => {
	expect(route("cluster", { job: { kind: "run" } })).toEqual({ place: "thisWorker" });
	expect(route("cluster", { job: { kind: "verify" } })).toEqual({ place: "ownWorker" });
});

test("cancellations and a run's controls follow the work that they concern", () => {
	expect(route("reader", { kind: "cancel", id: 7 })).toBeNull();
	expect(route("cluster", { kind: "stop" })).toBeNull();
});

test("a task without a declaration is a bug, and gets no default place", () => {
	expect(() => route("work", request("undeclared"))).toThrow("the declaration of the task undeclared");
});
