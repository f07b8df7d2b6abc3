/**
 * Passes each command to the recorder as soon as its event is logged, so that a file never has a command's event
 * without the command. The log is the only source of truth. Runs on the cluster thread.
 */

import type { RecordedCommand as GivenCommand } from "../../core/kernel.ts";
import type { EventObserver } from "../../core/log-sink.ts";
import { decode } from "../../shared/codec.ts";
import { assert } from "../../shared/errors.ts";
import { bodyOf, kindId, offsetOf, readUs, recordAtWord } from "../../shared/events/event-record.ts";
import { type CommandOrigin, commandOrigins } from "../../shared/events/event-schema.ts";
import type { ScheduledCommand } from "../../shared/plan/plan.ts";
import type { RecordedCommand } from "../../shared/session/session.ts";

const refusedKindId = kindId("commandRefused");
const sequenceWord = offsetOf("commandApplied", "commandSequence");
const originWord = offsetOf("commandApplied", "origin");
/** A derived command was not submitted, but has `: ` only inside quotes. */
const derivedLinePattern = /^(?:[^":]+|:(?! )|"(?:[^"\\]+|\\.)*")*/s;

export interface CommandSource {
	readonly scenario: readonly ScheduledCommand[];
	/** All other commands. */
	readonly commands: readonly GivenCommand[];
}

export class CommandRecorder implements EventObserver {
	readonly kindIds: ReadonlySet<number> = new Set([kindId("commandApplied"), refusedKindId]);
	readonly #source: CommandSource;
	readonly #onCommand: (command: RecordedCommand, rejectionReason: string) => void;

	/** @param onCommand receives an empty `rejectionReason` for an applied command */
	constructor(source: CommandSource, onCommand: (command: RecordedCommand, rejectionReason: string) => void) {
		this.#source = source;
		this.#onCommand = onCommand;
	}

	onEvent(words: Int32Array, start: number): void {
		const atUs = readUs(words, start + recordAtWord);
		const origin = commandOrigins[words[start + originWord] as number];
		const body = decode(bodyOf(words, start));
		assert(origin !== undefined && typeof body === "string", "a command event lacks its origin or line");
		const line = words[start] === refusedKindId ? this.#findRejectedLine(body, atUs, origin) : body;
		this.#onCommand(
			{ sequence: words[start + sequenceWord] as number, atUs, origin, line },
			body.slice(line.length + 2),
		);
	}

	/**
	 * A rejection's body is `line: reason`. The line may itself contain `: `, so it is matched against the submitted
	 * commands.
	 */
	#findRejectedLine(body: string, atUs: number, origin: CommandOrigin): string {
		if (origin === "rule") return derivedLinePattern.exec(body)?.[0] ?? "";
		const submitted = origin === "lab" ? this.#source.scenario : this.#source.commands;
		let longest = "";
		for (const command of submitted) {
			if (command.atUs === atUs && command.line.length > longest.length && body.startsWith(`${command.line}: `))
				longest = command.line;
		}
		assert(longest !== "", "a rejected command matches no submitted command");
		return longest;
	}
}
