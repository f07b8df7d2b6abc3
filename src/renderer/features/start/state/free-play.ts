/** Opens labs in free play, and switches between a lab's free play and its scenario. No rendering. */
import type { CallRequest } from "../../../../contract/calls.ts";
import { timeScaleUs } from "../../../../shared/plan/free-play.ts";
import type { LabSummary, RunView } from "../../../state/contract-types.ts";
import { ignoreEndedRun } from "../../../state/ignore-rejection.ts";
import { strings } from "../../../strings.ts";
import { hasUserCommands } from "../../run/state/commands/user-commands.ts";
import type { RunController } from "../../run/state/run-controller.ts";
import type { RunHost } from "../../run/state/run-host.ts";
import { defaultRunRequest } from "./default-run.ts";
import { type ParameterChanges, withoutCardValues } from "./parameter-values.ts";

type StartRequest = CallRequest<"runs.start">;

/** `lab` is an id. With `labText` or `sourceId`, the lab need not be installed. */
export type FreePlayOptions = Pick<StartRequest, "lab"> & Partial<StartRequest>;

export interface FreePlayHost extends Pick<RunHost, "client" | "attempt" | "notify"> {
	readonly state: { readonly labs: readonly LabSummary[]; readonly current: RunController | null };
	readonly noteDrafts: { hasUnsaved(session: string): boolean };
	start(request: StartRequest): Promise<RunView | undefined>;
	/** The screen that `change` opens takes the place of the present one in the browser's history. */
	replaceScreen<Result>(change: () => Promise<Result>): Promise<Result>;
}

export class FreePlay {
	readonly #host: FreePlayHost;
	/** Sessions that one click has started, and that one click would therefore bring back. */
	readonly #repeatableSessions = new Set<string>();
	/** Sessions whose parameters are known not to come from a card, even if they equal its values. */
	readonly #sessionsWithoutCard = new Set<string>();
	#isSwitching = false;

	constructor(host: FreePlayHost) {
		this.#host = host;
	}

	/** Starts a lab in free play, at the lab's own speed, and shows it. */
	async open(options: FreePlayOptions): Promise<RunView | undefined> {
		const run = await this.#open(options);
		if (run !== undefined) this.#sessionsWithoutCard.add(run.session);
		return run;
	}

	/** Like `open`, with the starting values of the lab's card. */
	async openCard(lab: string): Promise<RunView | undefined> {
		const host = this.#host;
		// The labs of courses are not listed.
		const listed = host.state.labs.find(({ id }) => id === lab);
		const found = listed ?? (await host.attempt(host.client.call("labs.describe", { lab })))?.lab;
		return found && this.#open({ lab, parameters: found.cardValues ?? {} });
	}

	async #open(options: FreePlayOptions): Promise<RunView | undefined> {
		const { lab: id } = options;
		const { freePlaySpeed: speed = 1 } = this.#host.state.labs.find((lab) => lab.id === id) ?? {};
		const run = await this.#start({ ...defaultRunRequest({ id, durationUs: 0 }), speed, ...options, freePlay: true });
		// A lab's text can differ from the installed lab with that id.
		const { current } = this.#host.state;
		const ownSpeed = current?.id === run?.id ? current?.plan.freePlay?.speed : undefined;
		if (ownSpeed !== undefined && ownSpeed !== speed) await current?.setSpeed(ownSpeed);
		return run;
	}

	/** Replaces a run by a new one of the same lab, variant, parameters and seed, but without its card's values. */
	async switchTo(mode: "freePlay" | "scenario", previous: RunController): Promise<void> {
		if (this.#isSwitching) return;
		this.#isSwitching = true;
		await this.#host.attempt(this.#switch(mode, previous));
		this.#isSwitching = false;
	}

	/** Those of a run's changed parameters that its card has not set. They also apply to the scenario. */
	async userParameters({ plan, state: { run } }: RunController, changes: ParameterChanges): Promise<ParameterChanges> {
		if (plan.freePlay === undefined || this.#sessionsWithoutCard.has(run.session)) return changes;
		const { lab } = await this.#host.client.call("labs.describe", { lab: run.labId, sourceId: run.id });
		return withoutCardValues(changes, lab);
	}

	async #switch(mode: "freePlay" | "scenario", previous: RunController): Promise<void> {
		const { client } = this.#host;
		const { id: runId, labId: lab, seed } = previous.state.run;
		const { variant, parameters: all } = await client.call("runs.setup", { runId });
		const parameters = await this.userParameters(previous, all);
		const options = { lab, sourceId: runId, variant: variant === "" ? null : variant, parameters, seed };
		const scenario = { ...defaultRunRequest({ id: lab, durationUs: timeScaleUs(previous.plan) }), ...options };
		const isDisposable = await this.#isUntouched(previous.state.run);
		const start = (): Promise<RunView | undefined> =>
			mode === "freePlay" ? this.open(options) : this.#start(scenario);
		const next = await (isDisposable ? this.#host.replaceScreen(start) : start());
		if (next === undefined || this.#host.state.current === previous) return;
		const { session } = previous.state.run;
		await client.call("runs.stop", { runId }).catch(ignoreEndedRun);
		if (isDisposable) await client.call("sessions.trash", { session });
		const keptCount = Object.keys(parameters).length;
		const aboutValues = keptCount > 0 || variant !== "" ? strings.freePlay.keptValues : strings.freePlay.usualValues;
		const hasDropped = keptCount < Object.keys(all).length;
		const notes = [hasDropped ? aboutValues : [], isDisposable ? [] : strings.freePlay.previousSaved].flat();
		if (notes.length > 0) this.#host.notify("note", notes.join(" "));
	}

	async #start(request: StartRequest): Promise<RunView | undefined> {
		const run = await this.#host.start(request);
		if (run !== undefined) this.#repeatableSessions.add(run.session);
		return run;
	}

	/** Whether the session holds no command, branch, note or name of the user. */
	async #isUntouched({ id, session }: RunView): Promise<boolean> {
		const { client, noteDrafts } = this.#host;
		if (!this.#repeatableSessions.has(session) || noteDrafts.hasUnsaved(session)) return false;
		const [hasCommands, { branches }, { notes }] = await Promise.all([
			hasUserCommands(client, id),
			client.call("sessions.describe", { session }),
			client.call("notes.list", { session }),
		]);
		return !hasCommands && branches.length === 1 && notes.length === 0;
	}
}
