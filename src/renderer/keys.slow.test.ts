/** Presses every key and checks that the keys with an effect are exactly the listed shortcuts. */

import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { tinyPlan } from "../../test/support/kernel/tiny-plan.ts";
import { listKeys, windowActions } from "../contract/window-actions.ts";
import { Projection } from "../shared/projection/projection.ts";

const idleNode = { services: [] };
const plan = tinyPlan({ nodes: { a: idleNode, b: idleNode }, links: [{ a: "a", b: "b" }] }, new Map());
const starting = new Projection(plan).snapshot();
const shown = { view: { ...starting, nodes: starting.nodes.map((view) => ({ ...view, status: "up" })) } };

class Element {}

type Selected =
	{ readonly kind: "node"; readonly node: number } | { readonly kind: "link"; readonly link: number } | null;

/** The module needs DOM globals, so it is imported after they are stubbed. */
interface KeysModule {
	onWindowKey(app: unknown, event: unknown): void;
}

let keys: KeysModule;
beforeAll(async () => {
	const mediaQuery = { matches: false, addEventListener: () => {} };
	for (const [name, value] of Object.entries({
		HTMLElement: Element,
		HTMLInputElement: Element,
		HTMLTextAreaElement: Element,
		document: {
			querySelector: () => null,
			getElementById: () => null,
			activeElement: null,
			documentElement: { dataset: {} },
		},
		window: { addEventListener: () => {}, dispatchEvent: () => true },
		matchMedia: (): unknown => mediaQuery,
		devicePixelRatio: 1,
		requestAnimationFrame: (): number => 0,
	}))
		vi.stubGlobal(name, value);
	keys = (await import(/* @vite-ignore */ new URL("./keys.ts", import.meta.url).href)) as KeysModule;
});
afterAll(() => vi.unstubAllGlobals());

/** Returns a proxy of `target` that records calls of any other method in `calls`. */
function spyOn(calls: string[], target: object): unknown {
	return new Proxy(target, {
		get: (target, name) =>
			name in target
				? (target as { readonly [name: string | symbol]: unknown })[name]
				: async (...args: readonly unknown[]) => void calls.push(`${String(name)} ${JSON.stringify(args)}`),
	});
}

interface KeyResult {
	readonly isHandled: boolean;
	readonly calls: readonly string[];
}

interface PressOptions {
	readonly selection?: Selected;
	readonly isCtrl?: boolean;
	readonly isCmd?: boolean;
	readonly isRunOpen?: boolean;
	readonly isInWorkbench?: boolean;
	readonly mode?: string;
}

function press(
	key: string,
	{
		selection = null,
		isCtrl = false,
		isCmd = false,
		isRunOpen = true,
		isInWorkbench = false,
		mode = "working",
	}: PressOptions = {},
): KeyResult {
	const calls: string[] = [];
	const state = { plan, mode, selection, speed: 1, picked: new Set([0]), shown, cursorUs: null, run: { virtualUs: 5 } };
	const parts = {
		commands: spyOn(calls, {}),
		selection: spyOn(calls, {}),
		panels: spyOn(calls, {}),
		story: spyOn(calls, {}),
		causes: spyOn(calls, {}),
		turningPoints: spyOn(calls, {}),
	};
	const run = spyOn(calls, { state, plan, ...parts });
	const app = spyOn(calls, {
		beside: spyOn(calls, {}),
		state: {
			current: isRunOpen && !isInWorkbench ? run : null,
			workbenchRun: isInWorkbench ? run : null,
			dialog: null,
			beside: null,
		},
	});
	let isHandled = false;
	const event = {
		key: key.replace("⇧", ""),
		shiftKey: key.startsWith("⇧"),
		ctrlKey: isCtrl,
		altKey: false,
		metaKey: isCmd,
		defaultPrevented: false,
		composedPath: () => [],
		preventDefault: () => (isHandled = true),
	};
	keys.onWindowKey(app, event);
	return { isHandled, calls };
}

const node = { kind: "node", node: 0 } as const;
const link = { kind: "link", link: 0 } as const;

const browserKeyNames: { readonly [shown: string]: string } = {
	Space: " ",
	Esc: "Escape",
	PgDn: "PageDown",
	PgUp: "PageUp",
};

const listedShortcuts: readonly string[] = windowActions.flatMap((action) => ("keys" in action ? action.keys : []));

test("no key is listed twice", () => {
	// The drawing takes these over to step through the targets of a tool.
	const shared = ["PgDn", "PgUp"];
	const all = [...listedShortcuts, ...listKeys.flatMap(({ keys = [] }) => keys).filter((key) => !shared.includes(key))];
	expect(new Set(all).size).toBe(all.length);
});

describe("listed shortcuts", () => {
	test("each has an effect when a node is selected", () => {
		const withoutEffect = listedShortcuts.filter((name) => {
			const isCtrl = name.startsWith("Ctrl ");
			const { isHandled, calls } = press(isCtrl ? name.slice(5).toLowerCase() : (browserKeyNames[name] ?? name), {
				selection: node,
				isCtrl,
			});
			return !isHandled || calls.length === 0;
		});
		expect(withoutEffect).toEqual([]);
	});

	test("Cmd does what Ctrl does, and nothing with other keys or together with Ctrl", () => {
		for (const key of ["f", "k", "x", "q"])
			expect(press(key, { isCmd: true, selection: node })).toEqual(press(key, { isCtrl: true, selection: node }));
		expect(press("f", { isCmd: true, isCtrl: true }).isHandled).toBe(false);
	});

	test("no unlisted key has an effect", () => {
		const listedKeys = new Set(listedShortcuts.map((name) => browserKeyNames[name] ?? name));
		const printable = Array.from({ length: 95 }, (_, i) => String.fromCharCode(32 + i));
		const namedKeys = [
			"Escape",
			"Enter",
			"Tab",
			"Home",
			"End",
			"PageUp",
			"PageDown",
			"Delete",
			"Insert",
			"Backspace",
			"F1",
			"F2",
			"F5",
			"ArrowUp",
			"ArrowLeft",
		];
		for (const key of [...printable, ...namedKeys])
			for (const selection of [node, link, null])
				if (press(key, { selection }).isHandled) expect(listedKeys, `handled key: ${key}`).toContain(key);
		for (const key of [...printable, ...namedKeys])
			if (press(key, { isCtrl: true }).isHandled)
				expect(listedKeys, `handled key with Ctrl: ${key}`).toContain(`Ctrl ${key.toUpperCase()}`);
	});

	test("x runs the selection's primary action: crash a node or cut a link", () => {
		expect(press("x", { selection: node }).calls).toEqual([expect.stringContaining('command ["crash a"')]);
		expect(press("x", { selection: link }).calls).toEqual([expect.stringContaining('command ["cut a b"')]);
		// Without a selection it shows a note and sends no command.
		expect(press("x").calls).toEqual([expect.stringContaining('notify ["note","Select a node')]);
	});

	test("a comparison ignores the keys of the side column and the table", () => {
		const isHandled = (key: string): boolean => press(key, { selection: node, mode: "comparing" }).isHandled;
		expect([" ", "x", "u", "2", "n", "i", "o", "g", "w"].filter(isHandled)).toEqual([" ", "x", "u", "2"]);
	});

	test("the workbench's run has the keys for playback and faults, but not those for branches and views", () => {
		expect(
			[" ", "x", "f", "u", "Q", "1"].filter((key) => press(key, { selection: node, isInWorkbench: true }).isHandled),
		).toEqual([" ", "x"]);
	});

	test("run shortcuts do nothing when no run is open", () => {
		for (const key of [" ", ".", "m", "u", "f", "Q", "x", "1", "n", "/"])
			expect(press(key, { isRunOpen: false })).toEqual({ isHandled: false, calls: [] });
		expect(press("?", { isRunOpen: false }).calls).toEqual(['openDialog [{"kind":"keys"}]']);
	});
});
