/** Compares the shelves of files, jobs and drives with the nodes' disks, memory and raw events. */
import { expect, test } from "vitest";
import type { Kernel } from "../../../../src/core/kernel.ts";
import { sumsMatch } from "../../../../src/os/files/blocks/block-drive.ts";
import { asMap } from "../../../../src/shared/encoding/plain-value.ts";
import { type DecodedEvent, decodeRecord, kindId, recordKindWord } from "../../../../src/shared/events/event-record.ts";
import { decodeOrNull } from "../../../../src/shared/events/preview.ts";
import { usPerSecond } from "../../../../src/shared/units.ts";
import type { Token } from "../../../../src/shared/view/shelves.ts";
import { inspectAll } from "../service-truth.ts";
import { observeShelves, type ShelfMoment } from "./observe-shelves.ts";

type Logged = Pick<DecodedEvent, "node" | "atUs" | "fields"> & { readonly value: ReturnType<typeof asMap> };

/** Collects the current run's events of one kind and name. */
function collect(kind: Parameters<typeof kindId>[0], name?: string) {
	const events: Logged[] = [];
	const onStart = ({ log, plan }: Kernel): void => {
		events.length = 0;
		log.observe({
			onEvent(words, start) {
				const event = words[start + recordKindWord] === kindId(kind) ? decodeRecord(words, start) : "";
				if (typeof event !== "string" && plan.names[Number(event.fields.name)] === name)
					events.push({ ...event, value: asMap(decodeOrNull(event.body) ?? null) });
			},
		});
	};
	return { events, onStart };
}

const tokensOf = ({ shelves }: ShelfMoment, place: string): readonly Token[] =>
	shelves.find(({ id }) => id === place)?.tokens ?? [];
const textsOf = (tokens: readonly Token[], ...states: Token["state"][]): string[] =>
	tokens.flatMap(({ state, text }) => (states.includes(state) ? [text] : [])).sort();

interface Drive {
	readonly files: readonly { readonly path: string; readonly records: Parameters<typeof sumsMatch>[0][] }[];
	readonly unsynced: readonly unknown[];
}

/** Undefined during a write. */
function readDisk({ kernel }: ShelfMoment, node: number): { intact: string[]; corrupted: string[] } | undefined {
	const drives = kernel.inspectDisks(node) as unknown as readonly Drive[];
	if (drives.some(({ unsynced }) => unsynced.length > 0)) return undefined;
	const files = new Map(drives.flatMap((drive) => drive.files.map(({ path, records }) => [path, records] as const)));
	const found = { intact: [] as string[], corrupted: [] as string[] };
	for (const path of [...files.keys()].filter((each) => each.startsWith("files/meta/")).sort()) {
		const isIntact = files.get(path.replace("meta", "data"))?.every((record) => sumsMatch(record, 1_024));
		found[isIntact ? "intact" : "corrupted"].push(String(Number(path.split("/")[3]) + 1));
	}
	return found;
}

test("the blocks on each machine are those on its disk, and each arrow is a read between machines", async () => {
	const reads = collect("messageSent", "files.read");
	const holdings = collect("factStated", "files.held");
	const onStart = (kernel: Kernel): void => {
		reads.onStart(kernel);
		holdings.onStart(kernel);
	};
	const isAnnounced = (node: number, block: string): boolean => {
		const latest = holdings.events.findLast((event) => event.node === node && blockOf(event.value.key) === block);
		return latest !== undefined && latest.value.gone !== true;
	};
	const faults = [
		[9, 'ask tokyo-2 "rot 2"'],
		[12, "crash @texas"],
		[14, "wipe texas-1"],
	] as const;
	const seen = new Set<string>();
	// The 53rd of the 60 moments falls into a repair.
	for await (const moment of observeShelves(
		{ lab: "three-copies", untilSeconds: (17.6 * 60.37) / 53, faults },
		onStart,
	)) {
		const { kernel, context, atUs, captions } = moment;
		const machines = moment.shelves.filter(({ id }) => id.startsWith("blocks:"));
		for (const {
			nodes: [node = -1],
			tokens,
		} of machines) {
			for (const { state } of tokens) seen.add(state);
			const disk = readDisk(moment, node);
			if (disk === undefined) continue;
			const isUp = kernel.nodes[node]?.status === "up";
			// A crash can undo a removal, or keep a copy that was just arriving. No event tells that before the next start.
			const drawn = textsOf(tokens, "unreachable", "bad");
			const isKnown = (block: string): boolean => isUp || drawn.includes(block) || isAnnounced(node, block);
			const intact = disk.intact.filter(isKnown);
			const isInReach = isUp && moment.canTalk(0, node);
			expect(textsOf(tokens, "held", "new"), context).toEqual(isInReach ? intact : []);
			expect(textsOf(tokens, "unreachable"), context).toEqual(isInReach ? [] : intact);
			expect(textsOf(tokens, "bad"), context).toEqual(disk.corrupted.filter(isKnown));
			const fetched = reads.events.filter((read) => read.node === node).map(({ value }) => blockOf(value.part));
			expect(fetched, context).toEqual(expect.arrayContaining(textsOf(tokens, "new", "pending")));
		}
		const usable = machines.flatMap(({ tokens }) => textsOf(tokens, "held", "new")).sort();
		const upToThree = usable.filter((text, index) => usable[index - 3] !== text);
		expect(textsOf(tokensOf(moment, "file-copies"), "held", "new"), context).toEqual(upToThree);
		const pulls = reads.events
			.filter(({ node }) => node !== 0)
			.map(({ node, fields, value, atUs: sentUs }) => {
				const slot = Number(blockOf(value.part)) - 1;
				return {
					sentUs,
					ends: { from: { place: `blocks:${fields.to}`, slot }, to: { place: `blocks:${node}`, slot } },
				};
			});
		const since = (seconds: number) =>
			pulls.flatMap(({ sentUs, ends }) => (atUs - sentUs < seconds * usPerSecond ? [ends] : []));
		const arrows = captions.arrows?.map(({ from, to }) => ({ from, to })) ?? [];
		expect(since(3), context).toEqual(expect.arrayContaining(arrows));
		const isUsable = ({ place, slot }: { place: string; slot: number }) =>
			textsOf(tokensOf(moment, place), "held", "new").includes(String(slot + 1));
		// No fact names a second source, which is asked if the first one fails.
		const onlySources = since(1).filter(
			({ to }) => since(3).filter((other) => other.to.place === to.place && other.to.slot === to.slot).length === 1,
		);
		expect(arrows, context).toEqual(
			expect.arrayContaining(onlySources.filter(({ from, to }) => isUsable(from) && isUsable(to))),
		);
		if (arrows.length > 0) seen.add("arrow");
	}
	expect([...seen].sort()).toEqual(["arrow", "bad", "held", "missing", "new", "pending", "unreachable"]);
});

const blockOf = (part: unknown): string => String(Number(String(part).split("/")[1]) + 1);

test("each server shows its version of the file, and the laptop the outcome of its last command", async () => {
	const faults = [
		[5, "pause texas-1"],
		[9, "crash tokyo-1"],
	] as const;
	const seen = new Set<string>();
	for await (const moment of observeShelves({ lab: "budget-pdf", untilSeconds: 18, faults })) {
		for (const { node, state } of inspectAll(moment, "store").filter((each) => Number(each.state.version) > 0)) {
			const tokens = tokensOf(moment, `files:${node}`);
			if (readDisk(moment, node) === undefined) continue;
			expect(textsOf(tokens, "new", "held"), moment.context).toEqual([`budget.pdf v${state.version}`]);
			for (const token of tokens) seen.add(token.state);
		}
		const startUs = moment.kernel.inspect(0) ? (moment.window.view.nodes[0]?.restartedUs ?? 0) : moment.atUs;
		const last = [...(moment.spans[0]?.values() ?? [])].findLast(
			({ name, end }) => name.startsWith("shell.") && end && end.atUs > startUs,
		);
		const states = tokensOf(moment, "used-file:0").map(({ state }) => state);
		expect(states, moment.context).toEqual(last ? [last.end?.status === "ok" ? "new" : "missing"] : []);
		for (const state of states) seen.add(state);
	}
	expect([...seen].sort()).toEqual(["held", "missing", "new"]);
});

test("a worker's steps end where its runner is, and a crash loses those after the checkpoint", async () => {
	const saves = collect("factStated", "files.changing");
	const faults = [[9.8, "crash machine-3"]] as const;
	const seen = new Set<string>();
	const lastStepOf = (token: Token | undefined): number => Number(token?.text.split("–").at(-1) ?? 0);
	for await (const moment of observeShelves({ lab: "server-on-fire", untilSeconds: 15, faults }, saves.onStart)) {
		const { context, kernel } = moment;
		for (const {
			nodes: [node = -1],
			tokens,
		} of moment.shelves.filter(({ id }) => id.startsWith("steps:"))) {
			for (const { state } of tokens) seen.add(state);
			const [running] = (kernel.inspect(node)?.jobs?.running ?? []) as readonly string[];
			const [, job, done, steps] = /^(\d+):.* (\d+) of (\d+)/.exec(running ?? "") ?? [];
			if (running === undefined) expect(textsOf(tokens, "pending"), context).toEqual([]);
			else expect(lastStepOf(tokens.at(-1)), context).toBe(Number(done));
			const saved = lastStepOf(tokens.find(({ state }) => state === "held"));
			if (done !== steps && saved > 0)
				expect(saves.events.map(({ value }) => value.path).join(), context).toContain(`jobs/${job}/${saved}-`);
		}
		for (const { from, to } of moment.captions.arrows ?? []) {
			seen.add("arrow");
			const [source, target] = [from, to].map((end) => ("node" in end ? end.node : -1)) as [number, number];
			const taker = kernel.inspect(target)?.jobs;
			if (taker && kernel.nodes[source]?.status === "down")
				expect(taker.silent, context).toContain(moment.plan.nodes[source]?.name);
			expect(textsOf(tokensOf(moment, `steps:${source}`), "pending"), context).toEqual([]);
		}
	}
	expect([...seen].sort()).toEqual(["arrow", "held", "missing", "pending"]);
});

test("the counts of stripes follow the coordinator's measure, and tiles mark the failed drives", async () => {
	const measured = collect("measured", "drives.missing");
	const failures = collect("driveFailed");
	const onStart = (kernel: Kernel): void => {
		measured.onStart(kernel);
		failures.onStart(kernel);
	};
	const parameters = { annualFailures: "10", drivesEach: "100" };
	const faults = [[200, "crash texas-a-1"]] as const;
	const seen = new Set<string>();
	for await (const moment of observeShelves(
		{ lab: "ten-thousand-drives", parameters, untilSeconds: 4_000, faults },
		onStart,
	)) {
		const tokens = tokensOf(moment, "stripe-counts");
		const latest = measured.events.at(-1)?.fields.value;
		expect(tokens.at(-1)?.text, moment.context).toBe(latest?.toString());
		const marked = [...(moment.captions.tiles ?? [])].flatMap(([node, { hue }]) => (hue ? [node] : []));
		if (latest !== undefined)
			expect(new Set(marked), moment.context).toEqual(new Set(failures.events.map(({ node }) => node)));
		for (const { state } of tokens) seen.add(state);
		if (marked.length > 0) seen.add("tile");
	}
	expect([...seen]).toEqual(expect.arrayContaining(["held", "missing", "tile"]));
});
