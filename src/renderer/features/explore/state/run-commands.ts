/**
 * User operations on a run: send a command, branch, undo, end and continue. Rejections are shown where the user acted,
 * or else as a notice. No rendering.
 */

import { readEventPage } from "../../../../application/contract/event-page.ts";
import { abridgedCommand, commandNotice } from "../../../../shared/command/command-notices.ts";
import { skipFaultsLine } from "../../../../shared/command/descriptors/skip.ts";
import { QuorateError } from "../../../../shared/errors.ts";
import type { EventKind } from "../../../../shared/events/event-schema.ts";
import { decodeOrNull } from "../../../../shared/events/preview.ts";
import { runsProcess } from "../../../../shared/projection/program-nodes.ts";
import type { RunView } from "../../../state/contract-types.ts";
import type { Store } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import type { BusyIndicator } from "./busy-indicator.ts";
import { DeferredCommands } from "./deferred-commands.ts";
import { attemptToContinue } from "./outdated-session.ts";
import type { RunHost } from "./run-host.ts";
import { type Point, type RunState, shownUs } from "./run-state.ts";

export interface CommandResult {
	/** The lab service parsed and accepted the command. */
	readonly isAccepted: boolean;
	/** Why an accepted command had no effect; empty if it had one. */
	readonly rejection: string;
}

export interface RunCommandsDependencies {
	readonly host: RunHost;
	readonly store: Store<RunState>;
	readonly busyIndicator: BusyIndicator;
	stopReplay(): void;
}

const labels = strings.run;
const undoHistoryMax = 50;
/** Has room for the commands that were added at the start, which also read as the user's but cannot be undone. */
const userCommandPageEvents = 2_000;
/** `runs.fork` takes 100 commands, one of which is the new one. */
const repeatedCommandsMax = 99;
const notAccepted: CommandResult = { isAccepted: false, rejection: "" };

/** A run that replaces this one in the window: a new branch, or its continuation. */
interface Successor {
	readonly run: RunView;
	/** The notice to show with it. */
	readonly message: string;
	/** Of the command that it started with. */
	readonly result: CommandResult;
}

export class RunCommands {
	readonly #dependencies: RunCommandsDependencies;
	readonly #deferred: DeferredCommands;
	/** Settles when the last command has been answered. */
	#lastRequest: Promise<unknown> = Promise.resolve();
	/** Recent commands from this window that took effect, oldest first. */
	#history: readonly AppliedCommand[] = [];
	/** Set from the request for a successor until the window shows it. `line` is the command that caused it. */
	#handover: { readonly line: string | null; readonly successor: Promise<Successor | undefined> } | null = null;

	constructor(dependencies: RunCommandsDependencies) {
		this.#dependencies = dependencies;
		this.#deferred = new DeferredCommands(dependencies.store, (line, atUs) => void this.#sendDeferred(line, atUs));
	}

	/** The run goes on without the window, so it gets the commands that still wait for their time. */
	close(): void {
		this.#deferred.flush();
	}

	get #state(): RunState {
		return this.#dependencies.store.get();
	}

	get #id(): string {
		return this.#state.run.id;
	}

	#worded(line: string): string {
		return abridgedCommand(line, this.#state.plan);
	}

	/**
	 * Applies a command at the displayed time, or at the time that the run is on its way to; see `commandDestination`.
	 */
	async submit(line: string): Promise<CommandResult> {
		const { host } = this.#dependencies;
		const atUs = Math.round(this.#state.cursorUs ?? this.#state.run.virtualUs);
		if (host.repeatWith !== undefined)
			return { isAccepted: true, rejection: await host.repeatWith({ atUs: Math.round(shownUs(this.#state)), line }) };
		if (this.#handover !== null) {
			// The same line again is a double click. Another one belongs to the run that is about to be shown.
			const successor = line === this.#handover.line ? undefined : await this.#handover.successor;
			return successor === undefined ? notAccepted : this.#send(successor.run.id, line);
		}
		switch (commandDestination(this.#state)) {
			case "present":
				return this.#defer(line) ?? this.#send(this.#id, line);
			case "continuation":
				return this.#handOver(line, () => this.#continueWith(atUs, line));
			case "branch":
				return this.#handOver(line, () => this.#branchWith(atUs, line));
		}
	}

	#defer(line: string): CommandResult | null {
		const atUs = this.#deferred.defer(line);
		if (atUs === null) return null;
		this.#dependencies.host.notify("note", labels.planned(this.#worded(line), atUs), { runId: this.#id });
		return { isAccepted: true, rejection: "" };
	}

	async #sendDeferred(line: string, atUs: number | null): Promise<void> {
		const { rejection } = await this.#send(this.#id, line, atUs);
		if (rejection !== "") this.#dependencies.host.showRejection(rejection);
	}

	/** @param atUs a time ahead; null for the present */
	async #send(runId: string, line: string, atUs: number | null = null): Promise<CommandResult> {
		const { host } = this.#dependencies;
		const request = host.attempt(host.client.call("runs.command", { runId, line, atUs }));
		this.#lastRequest = request;
		const reply = await request;
		if (reply === undefined) return notAccepted;
		if (reply.refusal !== "")
			return { isAccepted: true, rejection: labels.rejected(this.#worded(reply.line), reply.refusal) };
		// A planned command has been announced, and has no effect to undo yet.
		if (atUs !== null) return { isAccepted: true, rejection: "" };
		this.#history = [...this.#history, reply].slice(-undoHistoryMax);
		host.notify("note", commandNotice(reply.line, this.#state.plan), { runId });
		return { isAccepted: true, rejection: "" };
	}

	/** Like `submit`, but shows a rejection to the user. @param at screen position for the rejection */
	async command(line: string, at?: Point): Promise<boolean> {
		const { isAccepted, rejection } = await this.submit(line);
		if (rejection !== "") this.#dependencies.host.showRejection(rejection, at);
		return isAccepted && rejection === "";
	}

	/** The lab's faults from the displayed time on do not happen. */
	skipPlanned(): Promise<boolean> {
		return this.command(skipFaultsLine);
	}

	/** Starts a new branch at `atUs`. The current branch is kept. */
	async fork(atUs: number): Promise<boolean> {
		return (await this.#handOver(null, () => this.#branchWith(Math.round(atUs), null))).isAccepted;
	}

	/** Starts a successor and shows it, unless one is already on its way. */
	async #handOver(line: string | null, start: () => Promise<Successor | undefined>): Promise<CommandResult> {
		if (this.#handover !== null) return notAccepted;
		const { host, busyIndicator } = this.#dependencies;
		this.#dependencies.stopReplay();
		const starting = attemptToContinue(host, this.#state.run, start());
		this.#handover = { line, successor: starting };
		const successor = await starting;
		if (successor !== undefined) await host.show(successor.run, successor.message);
		this.#handover = null;
		busyIndicator.setForking(false);
		return successor?.result ?? notAccepted;
	}

	/** A branch begins before the commands of its time. The user sees their effects, so it repeats them. */
	async #branchWith(atUs: number, line: string | null): Promise<Successor> {
		this.#dependencies.busyIndicator.setForking(true);
		const repeated = await this.#readUserCommands({ fromUs: atUs, toUs: atUs, limit: repeatedCommandsMax });
		const lines = repeated.map((command) => command.line);
		if (line === null) return this.#branch(atUs, lines, labels.forked);
		return this.#branch(atUs, [...lines, line], labels.forkedWith(this.#worded(line)));
	}

	async #branch(atUs: number, commands: readonly string[], message: string): Promise<Successor> {
		const { host, busyIndicator } = this.#dependencies;
		busyIndicator.setForking(true);
		const { speed } = this.#state;
		const request = { runId: this.#id, atUs, commands, untilUs: null, separate: false, speed, startPaused: true };
		const { run, refusals } = await host.client.call("runs.fork", request);
		const refusal = refusals.at(-1);
		const rejection = refusal === undefined ? "" : labels.rejected(this.#worded(commands.at(-1) ?? ""), refusal);
		return { run, message, result: { isAccepted: true, rejection } };
	}

	async #continueWith(atUs: number, line: string): Promise<Successor> {
		try {
			const successor = await this.#continue();
			return { ...successor, result: await this.#send(successor.run.id, line) };
		} catch (error) {
			// Another branch is being recorded. Only branching takes the file over from it.
			if (error instanceof QuorateError && error.code === "session-locked") return this.#branchWith(atUs, line);
			throw error;
		}
	}

	async #continue(): Promise<Successor> {
		const { host, busyIndicator } = this.#dependencies;
		const { session, branch } = this.#state.run;
		const request = { session, branch, speed: this.#state.speed, startPaused: true };
		const { run } = await host.client.call("runs.continue", request).finally(busyIndicator.beginRead());
		return { run, message: labels.continued(this.#state.run.virtualUs), result: { isAccepted: true, rejection: "" } };
	}

	/** The latest commands of users that took effect in a time range, oldest first. */
	async #readUserCommands(range: {
		readonly fromUs: number | null;
		readonly toUs: number;
		readonly limit: number;
	}): Promise<readonly AppliedCommand[]> {
		const kinds: EventKind[] = ["commandApplied"];
		// The text excludes the commands derived from rules, which could fill the page.
		const filter = { ...range, fromIndex: null, toIndex: null, kinds, nodes: null, text: "user: ", backwards: true };
		const page = await this.#dependencies.host.client.call("log.events", {
			runId: this.#id,
			...filter,
			limit: userCommandPageEvents,
		});
		return readEventPage(page)
			.filter(({ fields }) => fields.origin === "user")
			.sort((a, b) => a.index - b.index)
			.slice(-range.limit)
			.map(({ atUs, body }) => ({ atUs, line: String(decodeOrNull(body) ?? "") }));
	}

	/** Undoes the last user command by branching before it and repeating the other commands of the same time. */
	async undo(): Promise<void> {
		const { host } = this.#dependencies;
		const withdrawn = this.#deferred.withdraw();
		if (withdrawn !== undefined) {
			host.notify("note", labels.withdrawn(this.#worded(withdrawn)), { runId: this.#id });
			return;
		}
		// The command's effect can be visible before the reply gives its time.
		await this.#lastRequest;
		const range = { fromUs: null, toUs: Math.round(shownUs(this.#state)), limit: undoHistoryMax };
		const logged = await host.attempt(this.#readUserCommands(range));
		if (logged === undefined) return;
		const { cursorUs } = this.#state;
		const sent = this.#history.filter(({ atUs }) => cursorUs === null || atUs <= cursorUs);
		const remaining = commandsBeforeLast(logged, sent);
		if (remaining === null) host.notify("warning", labels.nothingToUndo);
		else await this.#handOver(null, () => this.#branch(remaining.atUs, remaining.lines, labels.undone));
	}

	/** Ends the run. Its session file is kept. */
	async end(): Promise<void> {
		const { host } = this.#dependencies;
		if (canAdvance(this.#state.run)) await host.attempt(host.client.call("runs.stop", { runId: this.#id }));
	}

	/** Continues a run that was stopped early. */
	async resume(): Promise<void> {
		await this.#handOver(null, () => this.#continue());
	}
}

interface AppliedCommand {
	readonly atUs: number;
	readonly line: string;
}

/**
 * Returns the time of the last command and the commands before it at that time, or null if there are no commands.
 * @param logged commands in the session file, in order
 * @param sent commands sent by this window, which may not be in the file yet
 */
export function commandsBeforeLast(
	logged: readonly AppliedCommand[],
	sent: readonly AppliedCommand[],
): { readonly atUs: number; readonly lines: readonly string[] } | null {
	const atUs = Math.max(logged.at(-1)?.atUs ?? -1, sent.at(-1)?.atUs ?? -1);
	if (atUs < 0) return null;
	const [loggedLines, sentLines] = [logged, sent].map((list) =>
		list.filter((command) => command.atUs === atUs).map(({ line }) => line),
	) as [string[], string[]];
	return { atUs, lines: (sentLines.length > loggedLines.length ? sentLines : loggedLines).slice(0, -1) };
}

/** Whether the run is live and has not ended. */
export function canAdvance({ kind, mode }: RunView): boolean {
	return kind === "live" && (mode === "running" || mode === "paused");
}

/** Whether the run's faults can be left out. Lessons decide their own scenario, and real processes are not repeatable. */
export function canOmitFaults({ run, plan }: Pick<RunState, "run" | "plan">): boolean {
	return run.isScratch !== true && !plan.nodes.some(runsProcess);
}

/** Whether the run was stopped early without an error. */
export function canBeResumed({ mode, finished, error }: RunView): boolean {
	return mode === "ended" && !finished && error === null;
}

/**
 * Where a command at the displayed time goes. Only a command that changes the recorded past needs a branch; at the end
 * of a run that was stopped early, the run continues.
 */
export function commandDestination({
	run,
	cursorUs,
}: Pick<RunState, "run" | "cursorUs">): "present" | "continuation" | "branch" {
	if (cursorUs !== null && cursorUs < run.virtualUs) return "branch";
	if (canAdvance(run)) return "present";
	return canBeResumed(run) ? "continuation" : "branch";
}
