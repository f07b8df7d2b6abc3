/** Brings a run to the state that a test declares, and shows it, without the clicks that a user needs for this. */
import type { Page } from "playwright-core";
import type { LabClient } from "../../../src/contract/client.ts";
import { defaultRunRequest, defaultSeed } from "../../../src/renderer/features/start/state/default-run.ts";
import { type Route, startRoute } from "../../../src/renderer/shell/route.ts";
import { parseDurationUs } from "../../../src/shared/units.ts";

export interface DeclaredRun {
	/** The id of a bundled lab, or of one in the library. */
	readonly lab: string;
	readonly variant?: string;
	readonly freePlay?: boolean;
	/** Default: the seed that the window proposes. */
	readonly seed?: number;
	/** Values as typed, such as `servers: "7"`. */
	readonly parameters?: { readonly [name: string]: string };
	/** Further lines of the lab's scenario. */
	readonly story?: readonly string[];
	/** The user's commands in order, each with the time at which it is given: `1s crash web-3`. */
	readonly commands?: readonly string[];
	/** The time at which the run is paused: `300ms`. Default: that of the last command, or the start. */
	readonly time?: string;
}

/** Runs at full speed to a time, and pauses there. */
async function advance(client: LabClient, runId: string, untilUs: number): Promise<void> {
	const { promise, resolve, reject } = Promise.withResolvers<void>();
	const subscriptions = [
		client.on("paused", (paused) => {
			if (paused.runId === runId && paused.reason === "until") resolve();
		}),
		client.on("run", ({ run }) => {
			if (run.id === runId && run.kind !== "live") reject(new Error(`the run ended before ${untilUs} µs`));
		}),
	];
	try {
		await Promise.all([promise, client.call("runs.runUntil", { runId, untilUs, waitFor: null, isFullSpeed: true })]);
	} finally {
		for (const unsubscribe of subscriptions) unsubscribe();
	}
}

/**
 * Starts a live run as "Start paused" does, and gives it the commands.
 * @returns the name of its session
 * @throws if a command is rejected, or if the run ends before the declared time
 */
export async function startDeclaredRun(client: LabClient, declared: DeclaredRun): Promise<string> {
	const { lab, variant = null, freePlay = false, seed = defaultSeed, parameters = {}, commands = [], time } = declared;
	const summary = (await client.call("labs.list", {})).labs.find(({ id }) => id === lab);
	if (summary === undefined) throw new Error(`no lab has the id ${lab}`);
	const request = { ...defaultRunRequest(summary), variant, freePlay, seed, parameters, startPaused: true };
	const { id: runId, session } = (await client.call("runs.start", { ...request, story: declared.story ?? [] })).run;
	let nowUs = 0;
	const advanceTo = async (text: string): Promise<void> => {
		const untilUs = parseDurationUs(text);
		if (untilUs < nowUs) throw new Error(`${text} is before the previous command`);
		if (untilUs > nowUs) await advance(client, runId, untilUs);
		nowUs = untilUs;
	};
	await client.call("runs.watch", { runId });
	for (const command of commands) {
		const [commandTime = "", ...words] = command.split(" ");
		await advanceTo(commandTime);
		const { refusal } = await client.call("runs.command", { runId, line: words.join(" "), atUs: null });
		if (refusal !== "") throw new Error(`${command} was rejected: ${refusal}`);
	}
	if (time !== undefined) await advanceTo(time);
	await client.call("runs.unwatch", { runId });
	return session;
}

/** Shows the main branch of a session, as the browser's Forward button would. */
export async function showSession(page: Page, session: string): Promise<void> {
	const route: Route = { ...startRoute, run: { session, branch: 0 } };
	await page.evaluate(`
		history.pushState(${JSON.stringify(route)}, "");
		dispatchEvent(new PopStateEvent("popstate"));
	`);
	await page.locator(".lab").waitFor();
}
