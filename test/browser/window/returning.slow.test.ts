/** The window's controllers on a real lab service: continuing a run, and returning to a comparison. */
import { beforeAll, expect, test, vi } from "vitest";
import type { LabClient } from "../../../src/contract/client.ts";
import { AppController } from "../../../src/renderer/app/app-controller.ts";
import type { RunController } from "../../../src/renderer/features/run/state/run-controller.ts";
import { untilState } from "../../support/browser/store-state.ts";
import { startRequest } from "../../support/hosts/lab-window.ts";
import { shareLab } from "../../support/hosts/shared-lab.ts";

vi.mock("../../../src/renderer/state/theme.ts", () => ({ savedTheme: () => "light", applyTheme() {} }));

let client: LabClient;
shareLab((shared) => {
	client = shared;
});
beforeAll(() => {
	vi.stubGlobal("cancelAnimationFrame", () => {});
	vi.stubGlobal("document", {});
	vi.stubGlobal("window", { addEventListener() {} });
	vi.stubGlobal("history", { state: null, pushState() {}, replaceState() {} });
});

const current = (app: AppController): RunController => app.state.current as RunController;
const request = startRequest("front-door", { speed: 0.01, startPaused: true });

async function start(): Promise<AppController> {
	const app = new AppController({ client });
	await untilState(app.store, ({ connection }) => connection === "open");
	await app.start(request);
	await current(app).goTo(100_000);
	await untilState(current(app).store, ({ runAhead }) => runAhead === null);
	return app;
}

test.each<[string, (run: RunController) => Promise<void> | void]>([
	["plays", (run) => run.play()],
	["steps", (run) => run.stepMessage()],
	["shows the past", (run) => run.seek(5)],
])("“Ready to continue” goes as soon as the run %s", async (_, move) => {
	const app = await start();
	await current(app).commands.end();
	await untilState(current(app).store, ({ run }) => run.kind !== "live");
	await current(app).commands.resume();
	const isOffered = (): boolean => app.state.notices.some(({ text }) => text.startsWith("Ready to continue"));
	expect(isOffered()).toBe(true);
	await move(current(app));
	await untilState(current(app).store, ({ run, cursorUs }) => cursorUs !== null || run.virtualUs > 100_001);
	expect(isOffered()).toBe(false);
	await client.call("runs.stop", { runId: current(app).id });
});

test("showing either run of a comparison that was left brings back both, but not once it was closed", async () => {
	const app = await start();
	const first = current(app).state.run;
	const second = (await client.call("runs.start", { ...request, seed: 8 })).run;
	await app.beside.open(second.session, 0);
	const names = app.state.beside?.names ?? [];
	const show = async (session: string): Promise<readonly string[] | undefined> => {
		app.goHome("labs");
		await app.openSession(session, 0);
		return app.state.beside?.runs.map(({ id }) => id);
	};
	expect(await show(first.session)).toEqual([first.id, second.id]);
	expect(current(app).state.tab).toBe("differences");
	expect(await show(second.session)).toEqual([second.id, first.id]);
	expect(app.state.beside?.names).toEqual(names.toReversed());
	app.beside.close();
	expect(await show(first.session)).toBeUndefined();
});

test("“What if?” comes back with its settings", async () => {
	const app = await start();
	const { session } = current(app).state.run;
	await app.beside.openWhatIf({ variant: "", parameters: { servers: "3" }, names: ["a", "b"] });
	const { nodes } = app.state.beside?.other.plan ?? {};
	expect(nodes?.length).toBeLessThan(current(app).plan.nodes.length);
	app.goHome("labs");
	await app.openSession(session, 0);
	expect(app.state.beside?.other.plan.nodes).toEqual(nodes);
	expect(app.state.beside?.other.canAdvance).toBe(true);
});
