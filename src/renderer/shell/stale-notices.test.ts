import { expect, test } from "vitest";
import type { JobView } from "../state/contract-types.ts";
import type { Notice } from "../state/notices.ts";
import { Store } from "../state/store.ts";
import type { AppState } from "./app-state.ts";
import { removeStaleNotices } from "./stale-notices.ts";

const error = (id: number): Notice => ({ id, tone: "fault", text: `error ${id}`, kept: "", advice: "" });
const job = (kind: JobView["kind"], state: JobView["state"]): JobView =>
	({ id: `${kind} ${state}`, kind, state }) as JobView;

test("leaving a screen removes the errors and finished jobs that it showed, but not those that the navigation caused", () => {
	const jobs = [job("export", "done"), job("verify", "failed"), job("export", "running"), job("coupling", "done")];
	const store = new Store({
		page: "labs",
		lesson: null,
		current: null,
		notices: [error(1)],
		jobs,
	} as unknown as AppState);
	const input = new EventTarget();
	removeStaleNotices(store, input);
	input.dispatchEvent(new Event("pointerdown"));
	store.set({ notices: [...store.get().notices, error(2)] });
	expect(store.get()).toMatchObject({ notices: [error(1), error(2)], jobs });
	store.set({ page: "start" });
	expect(store.get()).toMatchObject({ notices: [error(2)], jobs: jobs.slice(2) });
	input.dispatchEvent(new Event("popstate"));
	store.set({ page: "labs" });
	expect(store.get().notices).toEqual([]);
});

test("opening another file removes the error about the previous one", () => {
	const store = new Store({
		lesson: null,
		current: null,
		fileAttempts: 1,
		notices: [],
		jobs: [],
	} as unknown as AppState);
	const input = new EventTarget();
	removeStaleNotices(store, input);
	store.set({ notices: [error(1)] });
	input.dispatchEvent(new Event("change"));
	store.set({ fileAttempts: 2 });
	expect(store.get().notices).toEqual([]);
});
