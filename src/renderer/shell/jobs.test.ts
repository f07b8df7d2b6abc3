import { expect, test } from "vitest";
import type { LabClient } from "../../contract/client.ts";
import type { JobView } from "../state/contract-types.ts";
import { Store } from "../state/store.ts";
import type { AppState } from "./app-state.ts";
import { Jobs } from "./jobs.ts";
import { Messages } from "./messages.ts";

const verification = (id: string, state: JobView["state"]): JobView => ({ id, kind: "verify", state }) as JobView;

/** A window whose own verification gets the id "own". */
function setUp() {
	const listeners = new Set<(push: { job: JobView }) => void>();
	const client = {
		call: async () => ({ job: verification("own", "running") }),
		on(_: string, listener: (push: { job: JobView }) => void) {
			listeners.add(listener);
			return () => listeners.delete(listener);
		},
	} as unknown as LabClient;
	const store = new Store({ jobs: [] } as unknown as AppState);
	const push = (job: JobView): void => {
		for (const listener of listeners) listener({ job });
	};
	return { store, push, jobs: new Jobs({ store, client, messages: new Messages(store, client) }) };
}

test.each(["before", "after"])("a window shows only its own verdict, which arrives %s the reply", async (order) => {
	const { store, push, jobs } = setUp();
	const started = jobs.verify("monday");
	if (order === "after") await started;
	push(verification("other", "done"));
	push(verification("own", "done"));
	await started;
	expect(store.get().jobs).toEqual([verification("own", "done")]);
});
