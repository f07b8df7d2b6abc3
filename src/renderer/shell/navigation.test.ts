import { expect, test } from "vitest";
import { Store } from "../state/store.ts";
import { Navigation } from "./navigation.ts";
import { type Route, startRoute } from "./route.ts";

const labs: Route = { ...startRoute, page: "labs" };
const runRoute = (session: string, branch = 0): Route => ({ ...labs, run: { session, branch } });
const flush = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** A tab that loads at its last history entry. The session "deleted" cannot be opened. */
function openTab(entries: unknown[] = [null]) {
	let index = entries.length - 1;
	const store = new Store<{ readonly route: Route | null }>({ route: startRoute });
	const navigation = new Navigation({
		history: {
			get state(): unknown {
				return entries[index];
			},
			pushState: (state) => void entries.splice(++index, entries.length, state),
			replaceState: (state) => void entries.splice(index, 1, state),
		},
		screens: {
			route: () => store.get().route,
			subscribe: store.subscribe,
			async show(route) {
				store.set({ route: { ...route, run: null } });
				await Promise.resolve();
				if (route.run?.session !== "deleted") store.set({ route });
			},
		},
		fail: (error) => expect.unreachable(String(error)),
	});
	navigation.restore();
	return {
		entries,
		shown: () => flush().then(() => store.get().route),
		async visit(...routes: (Route | null)[]): Promise<void> {
			for (const route of routes) store.set({ route });
			await flush();
		},
		go(delta: number): void {
			index += delta;
			navigation.restore();
		},
	};
}

test("intermediate states and branch changes add no history entries", async () => {
	const tab = openTab();
	await tab.visit(labs, null);
	await tab.visit(runRoute("a"));
	await tab.visit(runRoute("a", 1));
	expect(tab.entries).toEqual([null, runRoute("a", 1)]);
});

test("a reload restores the entry, and ignores an unreadable one", async () => {
	expect(await openTab([runRoute("a")]).shown()).toEqual(runRoute("a"));
	expect(await openTab([{ page: "other" }]).shown()).toEqual(startRoute);
});

test("rapid Back presses end at the last target and keep the Forward entries", async () => {
	const entries = [labs, runRoute("a"), runRoute("b")];
	const tab = openTab([...entries]);
	tab.go(-1);
	tab.go(-1);
	expect(await tab.shown()).toEqual(labs);
	expect(tab.entries).toEqual(entries);
});

test("Back while a screen is opening takes effect after it has opened", async () => {
	const tab = openTab();
	await tab.visit(labs);
	await tab.visit(null);
	tab.go(-1);
	await tab.visit(runRoute("a"));
	expect(await tab.shown()).toEqual(startRoute);
});

test("an unreachable entry is replaced, so that Back can pass it", async () => {
	const tab = openTab([null, runRoute("deleted"), startRoute]);
	tab.go(-1);
	expect(await tab.shown()).toEqual(labs);
	expect(tab.entries).toEqual([null, labs, startRoute]);
});
