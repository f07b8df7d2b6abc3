/**
 * Keeps a run with other settings in step with its original: it runs to the same time and gets the same commands.
 * Also finds the commands that do not act in it as they did in the original. No rendering.
 */

import { readEventPage } from "../../../../../contract/event-page.ts";
import { roleResolver } from "../../../../../os/profiles.ts";
import type { Fix } from "../../../../../shared/batch/explanation.ts";
import { type CommandChange, carryOver, targetNames } from "../../../../../shared/command/carry-over.ts";
import { descriptors } from "../../../../../shared/command/command.ts";
import { subtractCommands } from "../../../../../shared/command/command-differences.ts";
import { targetsOf } from "../../../../../shared/command/command-resolution.ts";
import { nodeName } from "../../../../../shared/command/command-targets.ts";
import { parseLoggedRule } from "../../../../../shared/command/logged-command.ts";
import { decodeOrNull } from "../../../../../shared/events/preview.ts";
import { parseRefusal } from "../../../../../shared/events/recorded-texts.ts";
import type { Plan, ScheduledCommand } from "../../../../../shared/plan/plan.ts";
import { escapeNormalised } from "../../../../../shared/text/typed-text.ts";
import { ignoreEndedRun } from "../../../../state/ignore-rejection.ts";
import { Store, until } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import type { SentCommand } from "../commands/run-commands.ts";
import { readLeaders } from "../feeds/leaders.ts";
import type { RunController } from "../run-controller.ts";
import { mapPair, type Pair } from "./run-differences.ts";

const labels = strings.whatIf.remarks;
const refusalsMax = 200;

export interface WhatIfSettings {
	readonly variant: string;
	/** All overrides of the lab's values. */
	readonly parameters: { readonly [name: string]: string };
	/** Of the original and the new run. */
	readonly names: Pair<string>;
	/** Set if the new run tries a cure. */
	readonly fix?: Pick<Fix, "labText" | "before" | "after" | "name">;
}

/** Says how a command acts differently in the new run. */
export interface Remark extends ScheduledCommand {
	readonly text: string;
}

export class WhatIf {
	readonly store = new Store<{ readonly remarks: readonly Remark[]; readonly isClosed: boolean }>({
		remarks: [],
		isClosed: false,
	});
	readonly settings: WhatIfSettings;
	readonly #runs: Pair<RunController>;
	readonly #plans: { readonly from: Plan; readonly to: Plan };
	/** By the time and line of the original's command. */
	readonly #remarks = new Map<string, readonly Remark[]>();
	readonly #refusals: Pair<{ readonly found: Remark[]; nextIndex: number }>;
	#goalUs = -1;
	/** The new run must not pass the time of a command that it has not got yet. */
	#commandsInTransit = 0;

	constructor(runs: Pair<RunController>, settings: WhatIfSettings) {
		this.#runs = runs;
		this.settings = settings;
		this.#plans = { from: runs[0].plan, to: runs[1].plan };
		this.#refusals = mapPair(runs, () => ({ found: [], nextIndex: 0 }));
		runs[0].commands.onSend = (sent, isPlanned) => this.#repeatCommand(sent, isPlanned);
		// The new run can be reopened from the library, and the lab's suggestion describes a run without the fix.
		if (settings.fix !== undefined) runs[1].panels.setExperimentDismissed(true);
	}

	close(): void {
		this.#runs[0].commands.onSend = null;
		this.store.set({ isClosed: true });
	}

	/** Call when the original has changed. */
	follow(): void {
		if (this.#commandsInTransit === 0) this.#runTo(this.#runs[0].state.run.virtualUs);
	}

	#runTo(untilUs: number): void {
		const { id: runId, client, canAdvance } = this.#runs[1];
		if (untilUs <= this.#goalUs || !canAdvance || this.store.get().isClosed) return;
		this.#goalUs = untilUs;
		client.call("runs.runUntil", { runId, untilUs, waitFor: null, isFullSpeed: true }).catch(ignoreEndedRun);
	}

	async #repeatCommand(sent: SentCommand, isPlanned: boolean): Promise<void> {
		const other = this.#runs[1];
		this.#commandsInTransit++;
		const reply = await sent;
		const line = reply?.refusal === "" ? carryOver(reply.line, this.#plans).line : null;
		if (reply !== undefined && line !== null) {
			const { atUs } = reply;
			// Only a run that has paused at the command's time shows its effect at once.
			if (!isPlanned) this.#runTo(atUs);
			const isReady = (): boolean => isPlanned || !other.canAdvance || other.state.run.virtualUs >= atUs;
			await until([this.store, other.store], () => isReady() || this.store.get().isClosed);
			const request = { runId: other.id, line: escapeNormalised(line), atUs };
			await other.client.call("runs.command", request).catch(ignoreEndedRun);
		}
		this.#commandsInTransit--;
		this.follow();
	}

	/** @param commands those that took effect in the original */
	async updateRemarks(commands: readonly ScheduledCommand[], signal: AbortSignal): Promise<void> {
		const other = this.#runs[1];
		const { virtualUs, untilUs } = other.state.run;
		const remarks: Remark[] = [];
		for (const command of commands) {
			if (command.atUs >= untilUs) remarks.push({ ...command, text: labels.afterEnd });
			else if (command.atUs <= virtualUs) remarks.push(...(await this.#remarksOn(command, signal)));
		}
		// The original is ahead, so reading it last finds every refusal that both runs have.
		const refused = await this.#readRefusals(1, signal);
		remarks.push(...subtractCommands(refused, await this.#readRefusals(0, signal)));
		if (!signal.aborted) this.store.set({ remarks: remarks.sort((a, b) => a.atUs - b.atUs) });
	}

	async #remarksOn(command: ScheduledCommand, signal: AbortSignal): Promise<readonly Remark[]> {
		const key = `${command.atUs} ${command.line}`;
		const known = this.#remarks.get(key);
		if (known !== undefined) return known;
		const { line, changes } = carryOver(command.line, this.#plans);
		const texts = changes.map(describeChange);
		if (line !== null) texts.push(...(await this.#compareLeaders(command, signal)));
		const text = `${line === null ? labels.leftOut : ""}${texts.join(" ")}`;
		const remarks = texts.length === 0 ? [] : [{ ...command, text }];
		if (!signal.aborted) this.#remarks.set(key, remarks);
		return remarks;
	}

	/** A fault that was aimed at the leader, by its name or by `leader of`, may now mean something else. */
	async #compareLeaders({ atUs, line }: ScheduledCommand, signal: AbortSignal): Promise<readonly string[]> {
		const { from } = this.#plans;
		const template = parseLoggedRule(line, from)?.template;
		if (template === undefined || descriptors[template.kind].inverse === null) return [];
		if (atUs === 0 || !roleResolver.publishesLeadership(from)) return [];
		const [before, now] = await Promise.all(mapPair(this.#runs, (run) => readLeaderNames(run, atUs - 1, signal)));
		if (before === undefined || now === undefined || before.join() === now.join()) return [];
		const groups = "groups" in template ? template.groups : [targetsOf(template)];
		const [aimedAt = []] = groups.map((group) => targetNames(group, from)).sort((a, b) => a.length - b.length);
		if (targetsOf(template).some(({ standing }) => standing !== null)) return [labels.otherLeader(before, now)];
		const hitLeaders = before.filter((name) => aimedAt.includes(name));
		// For example, a cut link has a leader at one of its ends in both runs.
		if (hitLeaders.length === 0 || now.some((name) => aimedAt.includes(name))) return [];
		return [before.length === 1 ? labels.notLeader(hitLeaders, now) : labels.notAmongLeaders(hitLeaders)];
	}

	async #readRefusals(side: 0 | 1, signal: AbortSignal): Promise<readonly Remark[]> {
		const run = this.#runs[side];
		const refusals = this.#refusals[side];
		const { events } = run.state.run;
		const limit = refusalsMax - refusals.found.length;
		if (events <= refusals.nextIndex || limit <= 0) return refusals.found;
		const range = { fromIndex: refusals.nextIndex, toIndex: events - 1, fromUs: null, toUs: null };
		const filter = { kinds: ["commandRefused" as const], nodes: null, text: null };
		const page = await run.queryLog("log.events", { ...range, ...filter, limit, backwards: false }, signal);
		if (page === undefined) return refusals.found;
		refusals.nextIndex = events;
		for (const { atUs, fields, body } of readEventPage(page)) {
			const refusal = parseRefusal(String(decodeOrNull(body)));
			// Any other command could give a hidden fault away.
			if (refusal !== null && (fields.origin === "user" || run.plan.hiddenFaults === undefined))
				refusals.found.push({ atUs, line: refusal.line, text: labels.refused(refusal.reason) });
		}
		return refusals.found;
	}
}

async function readLeaderNames(
	run: RunController,
	atUs: number,
	signal: AbortSignal,
): Promise<readonly string[] | undefined> {
	return (await readLeaders(run, atUs, signal))?.map((node) => nodeName(node, run.plan));
}

function describeChange(change: CommandChange): string {
	if (change.kind === "joined") return labels.joined(change.names, change.member);
	return "names" in change ? labels[change.kind](change.names) : labels[change.kind];
}
