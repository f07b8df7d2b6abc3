/** What the one computer really does, from the kernel's disks and raw events. It reads no fact that the drawing uses. */
import type { Kernel } from "../../../src/core/kernel.ts";
import { asMap } from "../../../src/shared/encoding/plain-value.ts";
import { decodeRecord, kindId, recordKindWord } from "../../../src/shared/events/event-record.ts";
import { decodeOrNull } from "../../../src/shared/events/preview.ts";

export interface Sent {
	readonly name: string;
	readonly from: number;
	readonly to: number;
	readonly atUs: number;
	readonly body: ReturnType<typeof asMap>;
	readonly isReply: boolean;
}

/** A period in which a core worked without a break. */
export interface Computation {
	readonly node: number;
	readonly fromUs: number;
	readonly toUs: number;
}

const messageNames = ["files.read", "files.write", "jobs.new"];
const observedKinds = new Set((["messageSent", "computeFinished", "factStated"] as const).map(kindId));

export class ComputerTruth {
	readonly sent: Sent[] = [];
	readonly computations: Computation[] = [];
	/** When the laptop began its latest line. A waiting line that Ctrl+C discards has a span, but never begins. */
	lineStartUs = 0;
	/** The paths that a save or a rename has given to each file id. */
	readonly paths = new Map<string, string[]>();

	watch({ log, plan }: Kernel): void {
		log.observe({
			onEvent: (words, start) => {
				const event = observedKinds.has(words[start + recordKindWord] as number) ? decodeRecord(words, start) : "";
				if (typeof event === "string") return;
				const { kind, node, atUs, fields } = event;
				const name = plan.names[Number(fields.name)] ?? "";
				const readBody = () => asMap(decodeOrNull(event.body) ?? null);
				if (kind === "computeFinished") this.computations.push({ node, fromUs: Number(fields.startedUs), toUs: atUs });
				if (kind === "factStated" && name === "shell.line") {
					// A running line states the fact again whenever it prints.
					const { state, printed, isResult } = readBody();
					if (state === "running" && printed === undefined && isResult !== true) this.lineStartUs = atUs;
				}
				if (kind === "factStated" && name === "files.changing") {
					const { id, path } = readBody();
					this.paths.set(String(id), [...(this.paths.get(String(id)) ?? []), String(path)]);
				}
				if (kind === "messageSent" && messageNames.includes(name)) {
					const isReply = fields.inReplyTo !== 0;
					this.sent.push({ name, from: node, to: Number(fields.to), atUs, body: readBody(), isReply });
				}
			},
		});
	}

	requests(name: string, sinceUs = 0): readonly Sent[] {
		return this.sent.filter((message) => message.name === name && !message.isReply && message.atUs >= sinceUs);
	}

	/** The ids of the jobs that a machine was told to run. */
	jobsOf(node: number, sinceUs = 0): readonly unknown[] {
		return this.requests("jobs.new", sinceUs).flatMap(({ to, body }) => (to === node ? [body.id] : []));
	}
}

interface Drive {
	readonly files: readonly { readonly path: string }[];
	readonly unsynced: readonly unknown[];
}

/** The indices of a file's blocks on a node's drives, ascending. Undefined during a write. */
export function blocksOnDisk(kernel: Kernel, node: number, fileId: string): readonly number[] | undefined {
	const drives = kernel.inspectDisks(node) as unknown as readonly Drive[];
	if (drives.some(({ unsynced }) => unsynced.length > 0)) return undefined;
	return drives
		.flatMap(({ files }) => files.map(({ path }) => path))
		.filter((path) => path.startsWith(`files/meta/${fileId}/`))
		.map((path) => Number(path.split("/")[3]))
		.sort((a, b) => a - b);
}
