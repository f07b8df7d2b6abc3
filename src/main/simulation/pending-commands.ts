/**
 * Submits users' commands to the kernel and replies to their senders. A command for the current time is answered after
 * the kernel has applied or rejected it. A command for a later time is answered as soon as it is scheduled. Runs on the
 * cluster thread.
 */

import type { Kernel, RecordedCommand } from "../../core/kernel.ts";
import { skipOfPlannedFaults } from "../../engine/faults/omitted-faults.ts";
import { registry } from "../../os/registry.ts";
import { canonicalLine } from "../../shared/command/command-grammar.ts";
import { skipFaultsLine } from "../../shared/command/descriptors/skip.ts";
import { QuorateError, serialiseError } from "../../shared/errors.ts";
import { normaliseLine } from "../../shared/text/typed-text.ts";
import { formatDurationUs } from "../../shared/units.ts";
import type { FromCluster, RunTask } from "./cluster-protocol.ts";

export class PendingCommands {
	readonly #kernel: Kernel;
	readonly #untilUs: number;
	readonly #post: (message: FromCluster) => void;
	readonly #pending: { readonly id: number; readonly atUs: number; readonly line: string }[] = [];
	/** Collects rejections while the initial commands are submitted. */
	#rejectionReasons: string[] | null = null;

	/** @param untilUs end time of the run */
	constructor(kernel: Kernel, untilUs: number, post: (message: FromCluster) => void) {
		this.#kernel = kernel;
		this.#untilUs = untilUs;
		this.#post = post;
	}

	/** Commands for the current time that the kernel has not applied yet. */
	get unanswered(): readonly Pick<RecordedCommand, "atUs">[] {
		return this.#pending;
	}

	/**
	 * Schedules a command in the kernel.
	 * @returns the scheduled command, which can still be rejected when it is applied; null if the command is invalid or
	 * is scheduled for a future time at or after the end of the run
	 */
	submit({
		id,
		line,
		atUs,
	}: {
		readonly id: number;
		readonly line: string;
		readonly atUs: number;
	}): RecordedCommand | null {
		try {
			if (atUs > this.#kernel.commandUs && atUs >= this.#untilUs)
				throw new QuorateError(
					"command-invalid",
					`The run ends at ${formatDurationUs(this.#untilUs)}, before this command`,
				);
			const command = this.#schedule(normaliseLine(line), atUs);
			this.#post({ kind: "commandAccepted", id, command });
			const { commandUs } = this.#kernel;
			if (command.atUs > commandUs) this.#post({ kind: "commandDone", id, rejectionReason: "" });
			else if (commandUs >= this.#untilUs)
				this.#post({ kind: "commandDone", id, rejectionReason: "The run has ended" });
			else this.#pending.push({ id, ...command });
			return command;
		} catch (error) {
			if (!(error instanceof QuorateError)) throw error;
			this.#post({ kind: "commandRefused", id, error: serialiseError(error, "thread") });
			return null;
		}
	}

	/**
	 * Submits the commands that the run starts with.
	 * @param applyDue applies the commands that are due at the current time, if the run allows it
	 */
	submitInitial(
		initialCommands: RunTask["initialCommands"],
		applyDue: (commands: readonly RecordedCommand[]) => void,
	): void {
		const commands = initialCommands.map(({ atUs, line }) => this.#schedule(line, atUs));
		this.#rejectionReasons = [];
		applyDue(commands);
		this.#post({ kind: "initialCommandsAccepted", commands, rejectionReasons: this.#rejectionReasons });
		this.#rejectionReasons = null;
	}

	/** Records the list of skipped faults, so that a replay does not depend on how commands are classified as faults. */
	#schedule(line: string, atUs: number): RecordedCommand {
		const kernel = this.#kernel;
		if (canonicalLine(line, kernel.plan) !== skipFaultsLine) return kernel.command(line, atUs);
		return kernel.command(skipOfPlannedFaults(kernel, Math.max(atUs, kernel.skipUs), registry), atUs);
	}

	/**
	 * Handles a command that the kernel has applied or rejected, and replies to its sender if the reply is still pending.
	 * @param rejectionReason empty if the command was applied
	 */
	onCommand({ atUs, line }: Pick<RecordedCommand, "atUs" | "line">, rejectionReason: string): void {
		if (rejectionReason !== "") this.#rejectionReasons?.push(rejectionReason);
		const index = this.#pending.findIndex((pending) => pending.atUs === atUs && pending.line === line);
		const [completedCommand] = index < 0 ? [] : this.#pending.splice(index, 1);
		if (completedCommand !== undefined) this.#post({ kind: "commandDone", id: completedCommand.id, rejectionReason });
	}
}
