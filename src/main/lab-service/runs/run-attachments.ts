/**
 * Finds the bytes for commands that name attachments. A window hands a file over before it knows which run will get the
 * command: a command in the past starts a branch, and What if repeats it in a second run.
 */

import { LRUCache } from "lru-cache";
import { attachmentsNamedBy } from "../../../shared/command/attachment-clause.ts";
import { QuorateError } from "../../../shared/errors.ts";
import {
	type Attachments,
	attachmentCountMax,
	attachmentsBytesMax,
	noAttachments,
	requireAttachmentSize,
	withAttachments,
} from "../../../shared/plan/attachments.ts";
import type { Plan, ScheduledCommand } from "../../../shared/plan/plan.ts";
import { sha256Hex } from "../../files/hash.ts";
import type { RunEntry } from "./run-entry.ts";
import type { RunRegistry } from "./run-registry.ts";

/** Unlike `entry.plan`, it has the attachments that a live run has got since its start. */
export const currentPlan = ({ live, plan }: RunEntry): Plan => live?.plan ?? plan;

export class RunAttachments {
	readonly #registry: RunRegistry;
	readonly #received = new LRUCache<string, Uint8Array>({
		max: attachmentCountMax,
		maxSize: attachmentsBytesMax + attachmentCountMax,
		// A size must be positive, and a file can be empty.
		sizeCalculation: ({ length }) => length + 1,
	});

	constructor(registry: RunRegistry) {
		this.#registry = registry;
	}

	/**
	 * @returns the id
	 * @throws QuorateError `usage` if the run has no room for the bytes
	 */
	receive(entry: RunEntry, bytes: Uint8Array): string {
		// A lesson keeps only the lines of a student's commands, and repeats them without this service.
		if (entry.scratch !== undefined)
			throw new QuorateError("usage", "You cannot add your own files to the run of a lesson", {
				advice: "Use “Explore with all tools” first.",
			});
		requireAttachmentSize("This file", bytes.length);
		const id = sha256Hex(bytes);
		withAttachments(currentPlan(entry), new Map([[id, bytes]]));
		this.#received.set(id, bytes);
		return id;
	}

	/** @param ofPlan those of a run that has not started yet @throws as `attachmentsNamedBy` */
	namedBy(commands: readonly Pick<ScheduledCommand, "line">[], ofPlan = noAttachments): Attachments {
		const ofRuns = this.#registry.all.flatMap((entry) => [...(currentPlan(entry).attachments ?? [])]);
		return attachmentsNamedBy(commands, new Map([...this.#received.entries(), ...ofRuns, ...ofPlan]));
	}
}
