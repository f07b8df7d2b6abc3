/** Typed writers for the events that originate in the kernel: commands, node lifecycle and network outcomes. */
import { encode, type PlainValue } from "../../shared/codec.ts";
import { layoutOf, writeUs } from "../../shared/events/event-record.ts";
import {
	type CommandOrigin,
	type CrashReason,
	commandOrigins,
	crashReasons,
	type Direction,
	type DriveFailureCause,
	type DropReason,
	directions,
	driveFailureCauses,
	dropReasons,
	type EventKind,
	type eventSchema,
} from "../../shared/events/event-schema.ts";
import { formatRefusal } from "../../shared/events/recorded-texts.ts";
import type { EventLog } from "../event-log.ts";
import type { InFlightMessage } from "../network/in-flight-message.ts";
import type { RestoredProperty } from "../network/network-command.ts";
import type { NetworkLog } from "../network/network-log.ts";

export type FieldValues<K extends EventKind> = { readonly [F in keyof (typeof eventSchema)[K]["fields"]]: number };

export class KernelEvents implements NetworkLog {
	readonly #log: EventLog;

	constructor(log: EventLog) {
		this.#log = log;
	}

	// --- control

	commandApplied(
		atUs: number,
		command: { readonly sequence: number; readonly origin: CommandOrigin; readonly line: string },
	): void {
		this.#write(
			"commandApplied",
			{ atUs, node: -1 },
			{ commandSequence: command.sequence, origin: commandOrigins.indexOf(command.origin) },
			command.line,
		);
	}

	commandRefused(
		atUs: number,
		command: { readonly sequence: number; readonly origin: CommandOrigin; readonly line: string },
		reason: string,
	): void {
		this.#write(
			"commandRefused",
			{ atUs, node: -1 },
			{ commandSequence: command.sequence, origin: commandOrigins.indexOf(command.origin) },
			formatRefusal({ line: command.line, reason }),
		);
	}

	/** For the events of one node that have only numeric fields and no body. */
	nodeEvent<K extends EventKind>(kind: K, atUs: number, node: number, values: FieldValues<K>): void {
		this.#write(kind, { atUs, node }, values);
	}

	nodeCrashed(
		atUs: number,
		node: number,
		crash: { readonly incarnation: number; readonly reason: CrashReason; readonly detail: string },
	): void {
		this.#write(
			"nodeCrashed",
			{ atUs, node },
			{ incarnation: crash.incarnation, reason: crashReasons.indexOf(crash.reason) },
			crash.detail,
		);
	}

	driveFailed(atUs: number, node: number, drive: number, cause: DriveFailureCause): void {
		this.#write("driveFailed", { atUs, node }, { drive, cause: driveFailureCauses.indexOf(cause) });
	}

	linkEvent(kind: "linkCut" | "linkHealed" | "linkClogged", atUs: number, link: number, direction: Direction): void {
		this.#write(kind, { atUs, node: -1 }, { link, direction: directions.indexOf(direction) });
	}

	linkChanged(
		atUs: number,
		link: number,
		direction: Direction,
		change: { readonly property: string; readonly value: number },
	): void {
		this.#write("linkChanged", { atUs, node: -1 }, { link, direction: directions.indexOf(direction) }, { ...change });
	}

	linkRestored(atUs: number, { link, direction, property, value }: RestoredProperty): void {
		this.#write(
			"linkChanged",
			{ atUs, node: -1 },
			{ link, direction: directions.indexOf(direction) },
			{ property, value, restored: true },
		);
	}

	networkPartitioned(atUs: number, groups: readonly (readonly number[])[]): void {
		this.#write("networkPartitioned", { atUs, node: -1 }, {}, groups);
	}

	networkHealed(atUs: number): void {
		this.#write("networkHealed", { atUs, node: -1 }, {});
	}

	partitionHealed(atUs: number): void {
		this.#write("partitionHealed", { atUs, node: -1 }, {});
	}

	asked(atUs: number, node: number, askSequence: number, line: string): void {
		this.#write("asked", { atUs, node }, { askSequence }, line);
	}

	// --- network (NetworkLog)

	messageDropped(atUs: number, message: InFlightMessage, link: number, reason: DropReason): void {
		const { sequence, copy, to, name } = message;
		this.#write(
			"messageDropped",
			{ atUs, node: message.from },
			{ sequence, copy, to, name, link, reason: dropReasons.indexOf(reason) },
		);
	}

	messageDuplicated(atUs: number, message: InFlightMessage, link: number): void {
		this.#write(
			"messageDuplicated",
			{ atUs, node: message.from },
			{ sequence: message.sequence, copy: message.copy, link },
		);
	}

	messageHeld(atUs: number, message: InFlightMessage, link: number): void {
		this.#write("messageHeld", { atUs, node: message.from }, { sequence: message.sequence, copy: message.copy, link });
	}

	messageForwarded(atUs: number, message: InFlightMessage, vertex: number, link: number): void {
		this.#write(
			"messageForwarded",
			{ atUs, node: message.from },
			{ sequence: message.sequence, copy: message.copy, vertex, link },
		);
	}

	#write<K extends EventKind>(
		kind: K,
		header: { readonly atUs: number; readonly node: number },
		values: FieldValues<K>,
		body?: PlainValue,
	): void {
		const layout = layoutOf(kind);
		this.#log.write(layout, header, body === undefined ? undefined : encode(body), (words, start) => {
			for (const { name, type, offset } of layout.fields) {
				const value = (values as { readonly [field: string]: number })[name] as number;
				if (type === "us") writeUs(words, start + offset, value);
				else words[start + offset] = value;
			}
		});
	}
}
