/**
 * User operations on a run: send a command, branch, undo, redo, end and continue. Each waits for its turn, and then
 * acts on the run that is shown. Rejections are shown where the user acted, or else as a notice. No rendering.
 */

import type { CallReply } from "../../../../../contract/calls.ts";
import type { Point } from "../../../../../drawing/geometry/points.ts";
import { commandAsGiven, commandNotice } from "../../../../../shared/command/command-notices.ts";
import { skipFaultsLine } from "../../../../../shared/command/descriptors/skip.ts";
import { QuorateError } from "../../../../../shared/errors.ts";
import type { ScheduledCommand } from "../../../../../shared/plan/plan.ts";
import { runsProcess } from "../../../../../shared/projection/program-nodes.ts";
import type { RunView } from "../../../../state/contract-types.ts";
import { Store } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import type { BusyIndicator } from "../busy-indicator.ts";
import { attemptToContinue } from "../outdated-session.ts";
import type { RunHost } from "../run-host.ts";
import { type RunOperation, type RunState, shownUs, type UndoneStep } from "../run-state.ts";
import { clickGroups } from "./click-groups.ts";
import { DeferredCommands, type Lines } from "./deferred-commands.ts";

export interface CommandResult {
	/** The lab service parsed and accepted the command. */
	readonly isAccepted: boolean;
	/** Why an accepted command had no effect; empty if it had one. */
	readonly rejection: string;
	/** What took effect, unless a notice about a branch or a plan has said so. */
	readonly confirmation?: string;
}

export interface RunCommandsDependencies {
	readonly host: RunHost;
	readonly store: Store<RunState>;
	readonly busyIndicator: BusyIndicator;
	/** Returns from a story, whose time the user has not chosen, and ends the watching of the session. */
	leaveGuidance(): void;
	/** A click or a key is about to send its commands. */
	onClick(): void;
	playIfLive(): Promise<void>;
	stopReplay(): void;
	/** Like `RunController.seek`, for an action whose turn it is. */
	seekNow(atUs: number): void;
	/** See `ActionQueue.addForRun`. */
	inTurn<Result>(action: (commands: RunCommands) => Promise<Result>, key?: string): Promise<Result | undefined>;
	dropWaitingActions(): void;
	/** The commands of the run that is shown now. */
	shown(): RunCommands | undefined;
}

const labels = strings.run;
const notAccepted: CommandResult = { isAccepted: false, rejection: "" };

/** A run that replaces this one in the window: a new branch, or its continuation. */
interface Successor {
	readonly run: RunView;
	/** The notice to show with it. */
	readonly message: string;
	/** The notice is true only until the run plays, or shows another time. */
	readonly isAboutPause?: boolean;
	/** Why the command that it started with had no effect. */
	readonly rejection?: string;
	readonly undone?: readonly UndoneStep[];
	/** The time to show, if not its present. */
	readonly atUs?: number | null;
}

export type SentCommand = Promise<CallReply<"runs.command"> | undefined>;

export class RunCommands {
	/** Set while a second run gets the same commands. Resolves when that has this one too. */
	onSend: ((sent: SentCommand, isPlanned: boolean) => Promise<void>) | null = null;
	/** What the latest click did, for screen readers. Other users see it in the drawing. */
	readonly announcement = new Store({ text: "", count: 0 });
	readonly #dependencies: RunCommandsDependencies;
	readonly #deferred: DeferredCommands;
	readonly #unconfirmed = new Set<Lines>();
	#isClosed = false;

	constructor(dependencies: RunCommandsDependencies) {
		this.#dependencies = dependencies;
		this.#deferred = new DeferredCommands(dependencies.store, (lines, atUs) => void this.#sendDeferred(lines, atUs));
	}

	/** The run goes on without the window, so it gets the commands that still wait for their time. */
	close(): void {
		this.#isClosed = true;
		this.#deferred.flush();
	}

	/** The commands that wait for their turn or for the lab service's reply. */
	get unconfirmedLines(): Lines {
		return [...this.#unconfirmed].flat();
	}

	get #state(): RunState {
		return this.#dependencies.store.get();
	}

	get #id(): string {
		return this.#state.run.id;
	}

	#worded([first = "", ...others]: Lines): string {
		const worded = commandAsGiven(first, this.#state.plan);
		return others.length === 0 ? worded : strings.faultTools.andMore(worded, others.length);
	}

	/** Applies a typed command, and confirms in a notice how it was understood. */
	async submit(line: string): Promise<CommandResult> {
		const result = await this.#enqueue([line]);
		const { host, shown } = this.#dependencies;
		if (result.confirmation) host.notify("note", result.confirmation, { runId: (shown() ?? this).#id });
		return result;
	}

	/**
	 * Applies the commands of one click, which one Undo takes back. Shows a rejection to the user.
	 * @param at screen position for the rejection
	 */
	async command(lines: string | Lines, at?: Point): Promise<boolean> {
		this.#dependencies.onClick();
		const { isAccepted, rejection, confirmation } = await this.#enqueue([lines].flat());
		const { host, shown } = this.#dependencies;
		if (rejection !== "") host.showRejection(rejection, at);
		const { announcement } = shown() ?? this;
		if (confirmation) announcement.set({ text: confirmation, count: announcement.get().count + 1 });
		return isAccepted && rejection === "";
	}

	/**
	 * Applies the commands of the terminal, if any, and plays the run, because a paused one would never answer.
	 * @returns null if they took effect; otherwise why not, which is empty if an error has been shown
	 */
	async enter(lines: Lines): Promise<string | null> {
		if (lines.length > 0) {
			const { isAccepted, rejection } = await this.#enqueue(lines, { isClick: false });
			if (!isAccepted || rejection !== "") return rejection;
		}
		await this.#dependencies.playIfLive();
		return null;
	}

	/** The lab's faults from the displayed time on do not happen. The drawing cannot show that, so a notice does. */
	async skipPlanned(): Promise<boolean> {
		const { isAccepted, rejection } = await this.submit(skipFaultsLine);
		if (rejection !== "") this.#dependencies.host.showRejection(rejection);
		return isAccepted && rejection === "";
	}

	/** Applies commands at the displayed time, or at the time that the run is on its way to; see `commandDestination`. */
	async #enqueue(lines: Lines, { isClick = true } = {}): Promise<CommandResult> {
		const { host, inTurn, leaveGuidance } = this.#dependencies;
		leaveGuidance();
		if (host.repeatWith !== undefined) {
			const atUs = Math.round(shownUs(this.#state));
			return { isAccepted: true, rejection: await host.repeatWith(lines.map((line) => ({ atUs, line }))) };
		}
		// While the run is being replaced, the user cannot see that the first click has worked.
		const doubleClickKey = !isClick || commandDestination(this.#state) === "present" ? undefined : lines.join("\n");
		this.#unconfirmed.add(lines);
		const result = inTurn((commands) => commands.#submit(lines, { willPlay: !isClick }), doubleClickKey);
		return (await result.finally(() => this.#unconfirmed.delete(lines))) ?? notAccepted;
	}

	async #submit(lines: Lines, { willPlay }: { readonly willPlay: boolean }): Promise<CommandResult> {
		const destination = commandDestination(this.#state);
		if (destination === "present") return this.#defer(lines) ?? this.#sendNow(lines);
		const handover = await this.#handOver(destination === "branch" ? "forking" : "repeating", () =>
			destination === "branch" ? this.#branchWith(lines) : this.#continueOrBranch(lines, willPlay),
		);
		if (handover === undefined) return notAccepted;
		const { commands, rejection = "" } = handover;
		const isContinued = commands.#state.run.branch === this.#state.run.branch;
		return isContinued ? commands.#sendNow(lines) : { isAccepted: true, rejection };
	}

	#defer(lines: Lines): CommandResult | null {
		const atUs = this.#deferred.defer(lines);
		if (atUs === null) return null;
		this.#dependencies.host.notify("note", labels.planned(this.#worded(lines), atUs), { runId: this.#id });
		return { isAccepted: true, rejection: "" };
	}

	/** Sends all lines at once, so that those of the next deferred click cannot come between them. */
	async #sendDeferred(lines: Lines, atUs: number | null): Promise<void> {
		const { rejection } = await this.#conclude(await Promise.all(lines.map((line) => this.#send(line, atUs))));
		if (rejection !== "") this.#dependencies.host.showRejection(rejection);
	}

	/** One after another, because a playing run gives each its own time, which a second run must not pass. */
	async #sendNow(lines: Lines): Promise<CommandResult> {
		const replies: Awaited<SentCommand>[] = [];
		for (const line of lines) replies.push(await this.#send(line, null));
		return this.#conclude(replies);
	}

	/** @param atUs a time ahead; null for the present */
	async #send(line: string, atUs: number | null): SentCommand {
		const { host } = this.#dependencies;
		const sent = host.attempt(host.client.call("runs.command", { runId: this.#id, line, atUs }));
		const [reply] = await Promise.all([sent, this.onSend?.(sent, atUs !== null)]);
		return reply;
	}

	async #conclude(replies: readonly Awaited<SentCommand>[]): Promise<CommandResult> {
		const { host, store } = this.#dependencies;
		const accepted = replies.filter((reply) => reply !== undefined);
		const click = accepted.filter(({ refusal }) => refusal === "");
		const refused = accepted.find(({ refusal }) => refusal !== "");
		if (click.length > 0) store.set({ undone: [] });
		const logged = click.length > 1 ? await host.attempt(this.#readUserCommands()) : undefined;
		if (logged !== undefined) clickGroups.add(this.#state.run, { click, logged });
		return {
			isAccepted: accepted.length === replies.length,
			rejection: refused === undefined ? "" : labels.rejected(this.#worded([refused.line]), refused.refusal),
			confirmation: click.map(({ line }) => commandNotice(line, this.#state.plan)).join("; "),
		};
	}

	/** Starts a new branch, by default at the displayed time. The current branch is kept. */
	async fork(atUs?: number): Promise<void> {
		const start = (commands: RunCommands): Promise<Successor> => commands.#branchWith([], atUs);
		await this.#dependencies.inTurn((commands) => commands.#handOver("forking", () => start(commands)), "fork");
	}

	/** Undoes the last click or typed command by branching before it and repeating the other commands of the same time. */
	async undo(): Promise<void> {
		await this.#dependencies.inTurn((commands) => commands.#undo());
	}

	/** Returns to the branch and the time that the latest Undo left. */
	async redo(): Promise<void> {
		await this.#dependencies.inTurn((commands) => commands.#redo());
	}

	/** Ends the run. Its session file is kept. */
	async end(): Promise<void> {
		await this.#dependencies.inTurn((commands) => commands.#dependencies.host.attempt(commands.#stop()));
	}

	/** Continues a run that was stopped early. */
	async resume(): Promise<void> {
		await this.#dependencies.inTurn(async (commands) => {
			const { run, undone } = commands.#state;
			if (canBeResumed(run))
				await commands.#handOver("repeating", async () => ({
					...(await commands.#continueOrBranch([], false)),
					undone,
				}));
		});
	}

	/** Gives up the branch or continuation that is being prepared, and the actions that wait for it. */
	async cancelReplay(): Promise<void> {
		const { host, dropWaitingActions } = this.#dependencies;
		dropWaitingActions();
		await host.attempt(host.client.call("runs.cancelReplays", { runId: this.#id }));
	}

	/** Starts a successor and shows it, unless the user has left meanwhile. */
	async #handOver(
		operation: RunOperation,
		start: () => Promise<Successor | undefined>,
	): Promise<(Successor & { readonly commands: RunCommands }) | undefined> {
		const { host, busyIndicator, stopReplay, shown } = this.#dependencies;
		stopReplay();
		busyIndicator.setOperation(operation);
		const successor = await attemptToContinue(host, this.#state.run, start());
		// A user who has left can be back in the successor by now, with the unsent line at the prompt.
		const isWanted = successor !== undefined && !this.#isClosed;
		if (isWanted) await host.show(successor.run, successor.message, successor);
		busyIndicator.setOperation(null);
		const commands = shown();
		if (!isWanted || commands === undefined || commands.#id !== successor.run.id) return undefined;
		const { undone = [], atUs = null } = successor;
		commands.#dependencies.store.set({ undone });
		if (atUs !== null) commands.#dependencies.seekNow(atUs);
		return { ...successor, commands };
	}

	/** A branch begins before the commands of its time. The user sees their effects, so it repeats them. */
	async #branchWith(added: Lines, chosenUs = this.#state.cursorUs): Promise<Successor> {
		const logged = await this.#readUserCommands();
		// The latest status of a playing run can be older than its latest command.
		const presentUs = Math.max(this.#state.run.virtualUs, logged.at(-1)?.atUs ?? 0);
		const atUs = Math.min(Math.round(chosenUs ?? presentUs), presentUs);
		const kept = logged.filter((command) => command.atUs <= atUs);
		const message = added.length === 0 ? labels.forked : labels.forkedWith(this.#worded(added));
		return { ...(await this.#branch(atUs, kept, added)), message };
	}

	/** @param kept the user's commands that the new branch has too */
	async #branch(
		atUs: number,
		kept: readonly ScheduledCommand[],
		added: Lines = [],
	): Promise<Omit<Successor, "message">> {
		const { host } = this.#dependencies;
		const { speed, run: parent } = this.#state;
		const commands = [...linesAt(kept, atUs), ...added];
		const request = { runId: this.#id, atUs, commands, untilUs: null, separate: false, speed, startPaused: true };
		const { run, refusals } = await host.client.call("runs.fork", request);
		clickGroups.inherit({ parent, child: run }, kept);
		const logged = added.length > 1 ? await host.attempt(this.#readUserCommands(run.id)) : undefined;
		if (logged !== undefined) clickGroups.add(run, { click: logged.slice(kept.length), logged });
		const refusal = refusals.at(-1);
		const refused = added.length > 0 ? added : commands.slice(-1);
		return { run, rejection: refusal === undefined ? "" : labels.rejected(this.#worded(refused), refusal) };
	}

	async #continueOrBranch(lines: Lines, willPlay: boolean): Promise<Successor> {
		try {
			const successor = await this.#continue(this.#state.run);
			// Its notice asks the user to press Play.
			return willPlay ? { ...successor, message: "" } : successor;
		} catch (error) {
			// Another branch is being recorded. Only branching takes the file over from it.
			if (error instanceof QuorateError && error.code === "session-locked") return this.#branchWith(lines, null);
			throw error;
		}
	}

	async #continue({ session, branch, virtualUs }: RunView): Promise<Successor> {
		const request = { session, branch, speed: this.#state.speed, startPaused: true };
		const { run } = await this.#dependencies.host.client.call("runs.continue", request);
		return { run, message: labels.continued(virtualUs), isAboutPause: true };
	}

	async #stop(): Promise<void> {
		if (canAdvance(this.#state.run)) await this.#dependencies.host.client.call("runs.stop", { runId: this.#id });
	}

	/** The commands of users that took effect, oldest first. */
	async #readUserCommands(runId = this.#id): Promise<readonly ScheduledCommand[]> {
		return (await this.#dependencies.host.client.call("log.commands", { runId })).commands;
	}

	async #undo(): Promise<void> {
		const { host, seekNow } = this.#dependencies;
		const withdrawn = this.#deferred.withdraw();
		if (withdrawn !== undefined) {
			host.notify("note", labels.withdrawn(this.#worded(withdrawn)), { runId: this.#id });
			return;
		}
		const logged = await host.attempt(this.#readUserCommands());
		if (logged === undefined) return;
		const { run, undone } = this.#state;
		const cursorUs = this.#state.cursorUs === null ? null : Math.floor(this.#state.cursorUs);
		const past = logged.filter(({ atUs }) => cursorUs === null || atUs <= cursorUs);
		const start = clickGroups.lastClickStart(run, past);
		const first = past[start];
		if (first === undefined) {
			host.notify("warning", labels.nothingToUndo);
			return;
		}
		const lines = past.slice(start).map(({ line }) => line);
		const step = { branch: run.branch, cursorUs, wasLive: canAdvance(run), lines };
		// The log has the earlier frame long before the new branch has repeated the run.
		if (first.atUs > 0) seekNow(first.atUs - 1);
		const handover = await this.#handOver("undoing", async () => ({
			...(await this.#branch(first.atUs, past.slice(0, start))),
			message: labels.undone(this.#worded(lines)),
			undone: [...undone, step],
		}));
		if (handover === undefined && !this.#isClosed) seekNow(cursorUs ?? this.#state.run.virtualUs);
	}

	async #redo(): Promise<void> {
		const { host } = this.#dependencies;
		const { run, undone } = this.#state;
		const step = undone.at(-1);
		if (step === undefined) {
			host.notify("warning", labels.nothingToRedo);
			return;
		}
		await this.#handOver("redoing", async () => {
			// A session records one branch at a time.
			await this.#stop();
			const saved = await host.client.call("runs.open", { session: run.session, branch: step.branch, salvage: true });
			const { run: successor } = step.wasLive && canBeResumed(saved.run) ? await this.#continue(saved.run) : saved;
			const atUs = step.cursorUs ?? (canAdvance(successor) ? null : successor.virtualUs);
			return { run: successor, message: labels.redone(this.#worded(step.lines)), undone: undone.slice(0, -1), atUs };
		});
	}
}

function linesAt(commands: readonly ScheduledCommand[], timeUs: number): readonly string[] {
	return commands.filter(({ atUs }) => atUs === timeUs).map(({ line }) => line);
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
