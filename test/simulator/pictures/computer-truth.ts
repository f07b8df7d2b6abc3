/** What the one computer really does, from the kernel's disks and raw events. It reads no fact that the drawing uses. */
import type { Kernel } from "../../../src/core/kernel.ts";
import { asMap } from "../../../src/shared/encoding/plain-value.ts";
import { decodeRecord, kindId, recordKindWord } from "../../../src/shared/events/event-record.ts";
import { decodeOrNull } from "../../../src/shared/events/preview.ts";
import type { ComputerState } from "../../../src/shared/view/computer.ts";
import type { LabMoment } from "./lab-truth.ts";

export interface Sent {
	readonly name: string;
	readonly from: number;
	readonly to: number;
	readonly atUs: number;
	readonly body: ReturnType<typeof asMap>;
	readonly isReply: boolean;
	isDelivered: boolean;
}

/** One time of a run: the truth, and what the racks show. */
export interface Comparison extends LabMoment {
	readonly drawn: ComputerState;
	readonly truth: ComputerTruth;
	readonly context: string;
}

/** A period in which a core worked without a break. */
export interface Computation {
	readonly node: number;
	readonly fromUs: number;
	readonly toUs: number;
}

const messageNames = ["files.read", "files.write", "jobs.new", "jobs.sync", "jobs.fetch", "jobs.relay"];
const observedKinds = new Set(
	(["messageSent", "messageDelivered", "computeFinished", "factStated"] as const).map(kindId),
);

export class ComputerTruth {
	readonly sent: Sent[] = [];
	readonly computations: Computation[] = [];
	/** When the laptop began its latest line. A waiting line that Ctrl+C discards has a span, but never begins. */
	lineStartUs = 0;
	/** The paths that a save or a rename has given to each file id. */
	readonly paths = new Map<string, string[]>();

	/** By sender and sequence number. */
	readonly #bySequence = new Map<string, Sent>();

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
					const sent = { name, from: node, to: Number(fields.to), atUs, body: readBody(), isReply, isDelivered: false };
					this.sent.push(sent);
					this.#bySequence.set(`${node} ${fields.sequence}`, sent);
				}
				const delivered = kind === "messageDelivered" && this.#bySequence.get(`${fields.from} ${fields.sequence}`);
				if (delivered && delivered.atUs === fields.sentUs) delivered.isDelivered = true;
			},
		});
	}

	requests(name: string, sinceUs = 0): readonly Sent[] {
		return this.sent.filter((message) => message.name === name && !message.isReply && message.atUs >= sinceUs);
	}

	/** Whether a machine has got a job that another had before, or repeats a process of a user's program. */
	hasPassedWork({ from, to }: { readonly from: number; readonly to: number }, sinceUs = 0): boolean {
		const processesOf = (node: number): readonly unknown[] =>
			this.requests("jobs.sync").flatMap((sync) => (sync.from === node ? [sync.body.process] : []));
		const [jobs, processes] = [this.jobsOf(from), processesOf(from)];
		const isSameJob = this.jobsOf(to, sinceUs).some((job) => jobs.includes(job));
		return isSameJob || processesOf(to).some((process) => processes.includes(process));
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
