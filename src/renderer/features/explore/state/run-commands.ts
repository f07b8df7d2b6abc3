/**
 * User operations on a run: send a command, branch, undo, end and continue. Rejections are shown where the user acted,
 * or else as a notice. No rendering.
 */
import { readEventPage } from "../../../../shared/contract/event-page.ts";
import type { EventKind } from "../../../../shared/events/event-schema.ts";
import { decodeOrNull } from "../../../../shared/events/preview.ts";
import type { RunView } from "../../../state/contract-types.ts";
import type { Store } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import type { BusyIndicator } from "./busy-indicator.ts";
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
	/** The run is live and can advance. */
	canAdvance(): boolean;
	stopReplay(): void;
}

const labels = strings.run;
const undoHistoryMax = 50;

export class RunCommands {
	readonly #dependencies: RunCommandsDependencies;
	/** Settles when the last command has been answered. */
	#lastRequest: Promise<unknown> = Promise.resolve();
	/** Recent commands from this window that took effect, oldest first. */
	#history: readonly AppliedCommand[] = [];

	constructor(dependencies: RunCommandsDependencies) {
		this.#dependencies = dependencies;
	}

	get #state(): RunState {
		return this.#dependencies.store.get();
	}

	get #id(): string {
		return this.#state.run.id;
	}

	/** Sends a command to the live run. At a past time or in an ended run, starts a branch with the command instead. */
	async submit(line: string): Promise<CommandResult> {
		const { cursorUs, run } = this.#state;
		const { host } = this.#dependencies;
		if (host.repeatWith !== undefined)
			return { isAccepted: true, rejection: await host.repeatWith({ atUs: Math.round(shownUs(this.#state)), line }) };
		if (cursorUs !== null || !this.#dependencies.canAdvance())
			return this.#forkWith(cursorUs ?? run.virtualUs, [line], labels.forkedWith(line));
		const request = host.attempt(host.client.call("runs.command", { runId: this.#id, line, atUs: null }));
		this.#lastRequest = request;
		const reply = await request;
		if (reply === undefined) return { isAccepted: false, rejection: "" };
		if (reply.refusal !== "") return { isAccepted: true, rejection: labels.rejected(reply.line, reply.refusal) };
		this.#history = [...this.#history, reply].slice(-undoHistoryMax);
		host.notify("note", reply.line, { runId: this.#id });
		return { isAccepted: true, rejection: "" };
	}

	/** Like `submit`, but shows a rejection to the user. @param at screen position for the rejection */
	async command(line: string, at?: Point): Promise<boolean> {
		const { isAccepted, rejection } = await this.submit(line);
		if (rejection !== "") this.#dependencies.host.showRejection(rejection, at);
		return isAccepted && rejection === "";
	}

	/** Starts a new branch at `atUs`. The current branch is kept. */
	async fork(atUs: number): Promise<boolean> {
		return (await this.#forkWith(atUs, [], labels.forked)).isAccepted;
	}

	async #forkWith(atUs: number, commands: readonly string[], message: string): Promise<CommandResult> {
		const { host, busyIndicator } = this.#dependencies;
		// Ignore a second click while a branch is being created.
		if (this.#state.busy === "forking") return { isAccepted: false, rejection: "" };
		this.#dependencies.stopReplay();
		const request = {
			runId: this.#id,
			atUs: Math.round(atUs),
			commands,
			untilUs: null,
			separate: false,
			speed: this.#state.speed,
			startPaused: true,
		};
		busyIndicator.setForking(true);
		const forked = await attemptToContinue(host, this.#state.run, host.client.call("runs.fork", request));
		busyIndicator.setForking(false);
		if (forked === undefined) return { isAccepted: false, rejection: "" };
		host.show(forked.run, message);
		const [refusal] = forked.refusals;
		return { isAccepted: true, rejection: refusal === undefined ? "" : labels.rejected(commands.join("; "), refusal) };
	}

	/** Undoes the last user command by branching before it and repeating the other commands of the same time. */
	async undo(): Promise<void> {
		// The command's effect can be visible before the reply gives its time.
		await this.#lastRequest;
		const { host } = this.#dependencies;
		const kinds: EventKind[] = ["commandApplied"];
		// The text excludes the commands derived from rules, which could fill the page.
		const filter = {
			fromIndex: null,
			toIndex: null,
			fromUs: null,
			toUs: Math.round(shownUs(this.#state)),
			kinds,
			nodes: null,
			text: "user: ",
		};
		const page = await host.attempt(
			host.client.call("log.events", { runId: this.#id, ...filter, limit: undoHistoryMax, backwards: true }),
		);
		if (page === undefined) return;
		const logged = readEventPage(page)
			.filter(({ fields }) => fields.origin === "user")
			.sort((a, b) => a.index - b.index)
			.map(({ atUs, body }) => ({ atUs, line: String(decodeOrNull(body) ?? "") }));
		const { cursorUs } = this.#state;
		const sent = this.#history.filter(({ atUs }) => cursorUs === null || atUs <= cursorUs);
		const remaining = commandsBeforeLast(logged, sent);
		if (remaining === null) host.notify("warning", labels.nothingToUndo);
		else await this.#forkWith(remaining.atUs, remaining.lines, labels.undone);
	}

	/** Ends the run. Its session file is kept. */
	async end(): Promise<void> {
		const { host } = this.#dependencies;
		if (this.#dependencies.canAdvance()) await host.attempt(host.client.call("runs.stop", { runId: this.#id }));
	}

	/** Continues a run that was stopped early. */
	async resume(): Promise<void> {
		const { host } = this.#dependencies;
		const { session, branch } = this.#state.run;
		const continued = await attemptToContinue(
			host,
			this.#state.run,
			host.client.call("runs.continue", { session, branch, speed: this.#state.speed, startPaused: true }),
		);
		if (continued !== undefined) host.show(continued.run, labels.continued);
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

/** Whether the run was stopped early without an error. */
export function canBeResumed({ mode, finished, error }: RunView): boolean {
	return mode === "ended" && !finished && error === null;
}
