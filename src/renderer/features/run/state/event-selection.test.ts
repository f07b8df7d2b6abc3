/** Tests the requests that `RunSelection.select` sends and cancels. */
import { beforeAll, expect, test } from "vitest";

const plan = { nodes: [{ name: "a", services: [] }], links: [], switches: [], names: [] };
const run = { id: "r1", kind: "recording", mode: "ended", virtualUs: 100, untilUs: 100 };

interface Controller {
	readonly selection: { select(selection: { readonly kind: "event"; readonly index: number }): Promise<void> };
	readonly state: { readonly selection: unknown; readonly detail: unknown; readonly causality: unknown };
}

/** Imported dynamically, because the module needs DOM types that the tests are compiled without. */
let RunController: new (host: object, run: object, plan: object) => Controller;
beforeAll(async () => {
	const loaded: { readonly RunController: typeof RunController } = await import(
		/* @vite-ignore */ new URL("./run-controller.ts", import.meta.url).href
	);
	({ RunController } = loaded);
});

interface PendingRequest {
	readonly name: string;
	readonly index: number;
	readonly signal: AbortSignal;
	reject(error: Error): void;
}

function setUp() {
	const requests: PendingRequest[] = [];
	const failures: unknown[] = [];
	const call = (
		name: string,
		{ index }: { readonly index: number },
		{ signal }: { readonly signal: AbortSignal },
	): Promise<never> =>
		new Promise((_, reject) => {
			requests.push({ name, index, signal, reject });
			signal.addEventListener("abort", () => reject(new Error("cancelled")));
		});
	const host = { client: { call }, fail: (error: unknown) => failures.push(error) };
	return { requests, failures, controller: new RunController(host, run, plan) };
}

test("selecting another event cancels the previous requests without an error", async () => {
	const { requests, failures, controller } = setUp();
	const first = controller.selection.select({ kind: "event", index: 5 });
	expect(requests.map(({ name, index, signal }) => [name, index, signal.aborted])).toEqual([
		["log.event", 5, false],
		["log.causality", 5, false],
	]);
	void controller.selection.select({ kind: "event", index: 7 });
	await first;
	expect(requests.map(({ index, signal }) => [index, signal.aborted])).toEqual([
		[5, true],
		[5, true],
		[7, false],
		[7, false],
	]);
	expect(failures).toEqual([]);
	expect(controller.state.selection).toEqual({ kind: "event", index: 7 });
});

test("a failed request for the selected event is reported and highlights nothing", async () => {
	const { requests, failures, controller } = setUp();
	const selecting = controller.selection.select({ kind: "event", index: 5 });
	for (const { reject } of requests) reject(new Error("the file has gone"));
	await selecting;
	expect(failures).toEqual([new Error("the file has gone")]);
	expect([controller.state.detail, controller.state.causality]).toEqual([null, null]);
});
