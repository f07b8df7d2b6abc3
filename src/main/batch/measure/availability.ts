/**
 * Measures the share of reads that succeed while the machines crash and restart independently. The reads do not wait
 * for each other or for a restart, and no copy is replaced, so that the result depends on the number of copies alone.
 */

import { naturalLog } from "../../../core/distributions/exact-math.ts";
import { Philox, purposes, wordToRatio } from "../../../core/random.ts";
import { readStewardConfig } from "../../../os/files/config.ts";
import type { PlainMap } from "../../../shared/encoding/plain-value.ts";
import { required } from "../../../shared/errors.ts";
import type { NodePlan, Plan } from "../../../shared/plan/plan.ts";
import { pluralise } from "../../../shared/plural.ts";
import { formatDurationUs, usPerMs, usPerSecond } from "../../../shared/units.ts";
import { tallySpans } from "./span-tally.ts";
import {
	type BaseLab,
	changeAll,
	configOf,
	type Method,
	namesOf,
	runsService,
	silenceShells,
	takeMachines,
} from "./trial.ts";

const readerService = "files-user";
const readerConfig = { files: 24, bytes: 100, readsPerSecond: 10 };
const copiesMax = 9;
const defaultCopiesMax = 5;
/** The files have been saved by then. */
const crashesFromUs = 15 * usPerSecond;
/** Long against the time of a read. */
const meanDownUs = 4 * usPerSecond;
/** A run watches its machines for this time in all, within `readingUs`. More machines give more samples a second. */
const machineUs = 720 * usPerSecond;
const readingUs = { min: 10 * usPerSecond, max: 120 * usPerSecond };
const manyMachines = 100;

const isClient = (node: NodePlan): boolean => runsService(node, "shell") || runsService(node, readerService);
const storesBlocks = (node: NodePlan): boolean => runsService(node, "files-blocks") && !isClient(node);
const findSteward = ({ nodes }: Plan): NodePlan | undefined => nodes.find((node) => runsService(node, "files-steward"));

/** One machine's crashes and restarts, with exponential times between them. It may be down from the start. */
function drawOutages(
	{ name, bootDelayUs }: NodePlan,
	{ downRatio, untilUs, draw }: { readonly downRatio: number; readonly untilUs: number; draw(): number },
): readonly string[] {
	const drawUs = (meanUs: number): number => Math.ceil((-naturalLog(1 - draw()) * meanUs) / usPerMs) * usPerMs;
	const meanUpUs = (meanDownUs * (1 - downRatio)) / downRatio;
	const lines: string[] = [];
	for (let atUs = crashesFromUs + (draw() < downRatio ? 0 : drawUs(meanUpUs)); atUs < untilUs;) {
		// A machine is also down while it boots.
		const offUs = Math.max(usPerMs, drawUs(meanDownUs) - bootDelayUs);
		lines.push(`${formatDurationUs(atUs)} crash ${name}`);
		if (atUs + offUs < untilUs) lines.push(`${formatDurationUs(atUs + offUs)} restart ${name}`);
		atUs += offUs + bootDelayUs + drawUs(meanUpUs);
	}
	return lines;
}

function withReader({ plan }: BaseLab, nodes: readonly PlainMap[]): readonly PlainMap[] {
	if (plan.nodes.some((node) => runsService(node, readerService))) return nodes;
	const client = required(plan.nodes.find(isClient), "a client").name;
	return nodes.map((entry) =>
		namesOf(entry).includes(client)
			? { ...entry, services: [...(entry.services as readonly PlainMap[]), { service: readerService }] }
			: entry,
	);
}

export const availability: Method<"copies"> = {
	offer(base) {
		const running = takeMachines(base, storesBlocks, 1).machines.length;
		if (running < 2 || findSteward(base.plan) === undefined || !base.plan.nodes.some(isClient)) return null;
		const counts = Array.from({ length: Math.min(running, defaultCopiesMax) }, (_, index) => index + 1);
		return {
			question: { kind: "copies", counts, isFreePlay: base.plan.freePlay !== undefined, downPercent: 20 },
			countMax: Math.min(running, copiesMax),
			seeds: running > manyMachines ? 2 : 5,
		};
	},

	trial(base, { downPercent }, { count, seed }) {
		const { machines } = takeMachines(base, storesBlocks, 1);
		const seconds = Math.min(readingUs.max, Math.max(readingUs.min, machineUs / machines.length)) / usPerSecond;
		const readUntilUs = crashesFromUs + Math.round(seconds) * usPerSecond;
		const philox = new Philox(seed);
		// Every number of copies meets the same crashes.
		const story = machines.flatMap((machine, index) => {
			let drawCount = 0;
			const draw = (): number => {
				philox.draw(purposes.outage, index, drawCount++, 0);
				return wordToRatio(philox.w0);
			};
			return drawOutages(machine, { downRatio: downPercent / 100, untilUs: readUntilUs, draw });
		});
		const storage = { layout: "copies", copies: count, spare: count - 1, repairs: "off", dead: "1000h" };
		const serviceChanges = [
			...base.cluster.serviceChanges,
			...silenceShells(base),
			...changeAll(base, "files-steward", storage),
			...changeAll(base, "files-blocks", { rot: null }),
			{ nodes: "*", service: readerService, config: { ...readerConfig, lasts: formatDurationUs(readUntilUs) } },
		];
		const { hopUs } = readStewardConfig(configOf(required(findSteward(base.plan), "a steward"), "files-steward"));
		return {
			title: `${pluralise(count, "copy", "copies")} of each block, and random crashes`,
			cluster: { ...base.cluster, nodes: withReader(base, base.cluster.nodes), serviceChanges },
			story,
			// The last read may wait for every copy.
			durationUs: readUntilUs + 2 * hopUs * count + 2 * usPerSecond,
		};
	},

	probe(plan) {
		const reads = tallySpans(plan, "files.open", ({ startedUs }) => startedUs >= crashesFromUs);
		const nameServers = plan.nodes.filter((node) => storesBlocks(node) && runsService(node, "store"));
		return {
			...reads.observer,
			read() {
				const { count, failed } = reads.tally;
				const share = count === 0 ? null : 1 - failed / count;
				return { availability: share, reads: count, "name servers that crash": nameServers.length };
			},
		};
	},
};
