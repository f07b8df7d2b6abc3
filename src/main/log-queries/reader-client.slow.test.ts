import { afterAll, afterEach, beforeEach, expect, it } from "vitest";
import { record } from "../../../test/support/sessions/recorded-run.ts";
import { TempFolder } from "../../../test/support/temp-folder.ts";
import { ReaderClient } from "./reader-client.ts";

const folder = new TempFolder();
let reader: ReaderClient;
beforeEach(() => {
	reader = new ReaderClient();
});
afterEach(() => reader.close());
afterAll(() => folder.remove());

it("cancels queued queries, and a running one at its next yield", async () => {
	const path = folder.file("long.quorate");
	record(path, "full", 70_000);
	const location = { path, branch: 0, salvage: false, committedEvents: 0 };
	const range = { fromUs: 0, toUs: 12_000_000 };
	const controllers = Array.from({ length: 12 }, () => new AbortController());
	const results = controllers.map(({ signal }, i) =>
		reader.query("log.series", { location, request: { ...range, points: 100 + i, nodes: null } }, { signal }).then(
			(result) => result.points,
			(error: { readonly code: string }) => error.code,
		),
	);
	for (const controller of controllers.slice(0, -1)) controller.abort();
	// A later query and the one that was not cancelled are still answered.
	const { past } = await reader.query("log.causality", { location, request: { index: 0, limit: 10 } });
	expect(past).toEqual([]);
	expect(await Promise.all(results)).toEqual([...controllers.slice(0, -1).map(() => "cancelled"), 111]);
	const aborted = new AbortController();
	aborted.abort();
	await expect(reader.query("labs", { library: folder.path }, { signal: aborted.signal })).rejects.toMatchObject({
		code: "cancelled",
	});
});

it("defers queries about a file during exclusive access and resumes them afterwards", async () => {
	const path = folder.file("whole.quorate");
	record(path, "full", 100);
	const order: string[] = [];
	let deferredQuery: Promise<unknown> = Promise.resolve();
	const earlierQuery = reader.query("summary", { path }).then(() => order.push("earlier query"));
	const exclusive = reader.withExclusiveAccess(path, async () => {
		deferredQuery = reader.query("summary", { path }).then(() => order.push("deferred query"));
		// The reader responds in order, so the deferred query would finish first if it had been sent.
		await reader.query("labs", { library: folder.path });
		order.push("exclusive work");
	});
	await Promise.all([earlierQuery, exclusive]);
	await deferredQuery;
	expect(order).toEqual(["earlier query", "exclusive work", "deferred query"]);
});
