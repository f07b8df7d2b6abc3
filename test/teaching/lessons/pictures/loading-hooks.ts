/**
 * Replacements for the hooks through which drawings read a run. Static rendering runs no effects, so a first render
 * only starts the reads, and a later one gets their results.
 */
import { captionFactNames, type RunCaptions, readCaptions } from "../../../../src/drawing/run-captions.ts";
import { captionsByName } from "../../../../src/os/profiles.ts";
import type { RunController } from "../../../../src/renderer/features/run/state/run-controller.ts";
import { shownUs } from "../../../../src/renderer/features/run/state/run-state.ts";
import type { LogQuery } from "../../../../src/renderer/views/drawing/use-log-query.ts";
import type { FactEntry } from "../../../../src/shared/projection/latest-facts.ts";

export const noFacts: readonly FactEntry[] = [];

const results = new Map<string, unknown>();
const pending: Promise<unknown>[] = [];
/** How often each query has been used in this render. Queries of one kind differ only in their order. */
const useCounts = new Map<string, number>();

function load<Result>(run: RunController, subject: string, read: () => Promise<Result>): Result | undefined {
	const key = `${run.id} ${shownUs(run.state)} ${subject}`;
	if (!results.has(key)) {
		results.set(key, undefined);
		pending.push(read().then((result) => results.set(key, result)));
	}
	return results.get(key) as Result | undefined;
}

function loadFacts(run: RunController, names: readonly number[]) {
	const request = { runId: run.id, atUs: run.state.cursorUs, names: [...names], withTraffic: true };
	return load(run, `facts ${names}`, () => run.client.call("log.facts", request));
}

export function useRunFacts(run: RunController, factNames: readonly string[]): readonly FactEntry[] {
	const names = factNames.map((name) => run.plan.names.indexOf(name)).filter((name) => name >= 0);
	return (names.length === 0 ? undefined : loadFacts(run, names)?.entries) ?? noFacts;
}

export function useLogQuery<Result>(run: RunController, query: LogQuery<Result>): Result | undefined {
	const kind = String(query.read);
	const count = (useCounts.get(kind) ?? 0) + 1;
	useCounts.set(kind, count);
	const atUs = Math.floor((query.timeOf ?? shownUs)(run.state));
	return load(run, `${kind} ${count}`, () => query.read(run, atUs, new AbortController().signal));
}

export function captionFeedOf(run: RunController): { get(): RunCaptions; subscribe(): () => void } {
	const get = (): RunCaptions => {
		const { plan, shown } = run.state;
		const reply = loadFacts(run, captionFactNames(plan, captionsByName));
		if (reply === undefined || shown === null) return { byNode: new Map(), conclusion: undefined };
		const skewsUs = shown.clocks.map(({ skewUs }) => skewUs);
		const { entries: facts, traffic } = reply;
		return readCaptions({ plan, skewsUs, facts, traffic, cluster: shown.view }, captionsByName);
	};
	return { get, subscribe: () => () => {} };
}

/** With the results that have arrived so far. */
export function renderNow(render: () => string): string {
	useCounts.clear();
	return render();
}

/** Forgets earlier results, and renders until nothing more is read. */
export async function renderLoaded(render: () => string): Promise<string> {
	results.clear();
	for (;;) {
		const markup = renderNow(render);
		if (pending.length === 0) return markup;
		await Promise.all(pending.splice(0));
	}
}
