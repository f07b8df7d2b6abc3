import { test } from "vitest";
import type { NodeContext, Task } from "../../../src/core/node-api.ts";
import { BlockDrive } from "../../../src/os/files/blocks/block-drive.ts";
import { FilesClient, filesClientNames } from "../../../src/os/files/client.ts";
import { sameBytes } from "../../../src/shared/encoding/bytes.ts";
import { firstSeeds } from "../../support/depth.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { service } from "../../support/kernel/tiny-plan.ts";
import type { Scenario } from "../../support/runs/cluster-run.ts";
import { type FilesLab, filesPlan } from "../../support/services/files-run.ts";
import { type Audit, AuditedRun, afterEachCall, expectAgreement, withMembers } from "./audit.ts";
import { aimsAt, type Dice, type FaultKind, randomFault, randomFaults } from "./random-faults.ts";

const stores = ["k1", "k2", "k3"];
const machines = ["m1", "m2", "m3"];
const paths = ["a", "b", "c"];
const pauseTimer = "auditor.pause";
const patienceUs = 1_200_000;
const [workUntilUs, settledUs, untilUs] = [3_000_000, 5_500_000, 7_000_000];

/** Each save has another length, which identifies it even if its bytes are damaged. */
const contentOf = (length: number): Uint8Array => Uint8Array.from({ length }, (_, index) => index * length);

/** Saves and opens each file in turn, and remembers what it saved. */
class User {
	readonly wrongBytes: string[] = [];
	readonly wrongFiles: string[] = [];
	readonly unreadable: string[] = [];
	readonly unsynced: string[] = [];
	/** The files that were lost before their replacement began, with the machines that still had a description. */
	readonly replacedLosses: { readonly id: string; readonly describers: readonly string[] }[] = [];
	readonly #drives: Drives;
	/** By path: the id of the last save, if it was acknowledged. */
	readonly #ids = new Map<string, string>();
	/** By path: the lengths of the last acknowledged save, or 0, and of the later saves. */
	readonly #possible = new Map(paths.map((path) => [path, [0]]));
	#length = 100;

	constructor(drives: Drives) {
		this.#drives = drives;
	}

	*work(ctx: NodeContext, path: string): Task {
		// Two clients, so that they can use different servers of the store.
		const [writer, reader] = [new FilesClient(ctx, { patienceUs }), new FilesClient(ctx, { patienceUs })];
		for (;;) {
			yield* ctx.sleep(1 + ctx.random.exponential(150_000), pauseTimer);
			if (ctx.monoUs() > workUntilUs) return;
			yield* ctx.random.chance(0.4) ? this.#save(writer, path) : this.#open(reader, path);
		}
	}

	*#save(files: FilesClient, path: string): Task {
		const replaced = this.#ids.get(path);
		if (replaced !== undefined && this.#drives.lack(replaced))
			this.replacedLosses.push({ id: replaced, describers: this.#drives.describers(replaced) });
		this.#ids.delete(path);
		const length = ++this.#length;
		const saved = yield* files.save(path, contentOf(length));
		this.#possible.set(path, [...(saved.ok ? [] : (this.#possible.get(path) ?? [])), length]);
		if (!saved.ok) return;
		this.#ids.set(path, saved.value.id);
		if (this.#drives.syncedCopyCount(saved.value.id) < 2) this.unsynced.push(`${path} had fewer than 2 synced copies`);
	}

	*#open(files: FilesClient, path: string): Task {
		const opened = yield* files.open(path);
		if (!opened.ok && opened.error !== "notFound") return;
		const content = opened.ok ? opened.value.content : contentOf(0);
		if (!sameBytes(content, contentOf(content.length))) this.wrongBytes.push(`${path} had wrong bytes`);
		if (!this.#possible.get(path)?.includes(content.length))
			this.wrongFiles.push(`${path} had ${content.length} bytes`);
	}

	/** A fresh client reads the file after the faults. It publishes no facts, so it does not help the invariants. */
	*readBack(ctx: NodeContext, path: string): Task {
		yield* ctx.sleep(settledUs, pauseTimer);
		const files = new FilesClient(withMembers(ctx, { fact: () => undefined }), { patienceUs });
		const opened = yield* files.open(path);
		if (!opened.ok && !this.#possible.get(path)?.includes(0)) this.unreadable.push(`${path}: ${opened.error}`);
	}
}

/** What the block servers' drives hold at the moment. A copy is a data file with a description. */
class Drives {
	readonly #run: AuditedRun;
	readonly #events: EventList;

	constructor(run: AuditedRun) {
		this.#run = run;
		this.#events = new EventList(run.kernel.plan);
		run.kernel.log.observe(this.#events);
	}

	lack(id: string): boolean {
		const lacks = (machine: string, folder: string) => this.#run.paths(machine, `files/${folder}/${id}/`).length === 0;
		return machines.every((machine) => lacks(machine, "meta") || lacks(machine, "data"));
	}

	describers(id: string): readonly string[] {
		return machines.filter((machine) => this.#run.paths(machine, `files/meta/${id}/`).length > 0);
	}

	/** Includes a copy that a fault has destroyed since it was synced, which the client cannot know. */
	syncedCopyCount(id: string): number {
		const prefix = `files/meta/${id}/`;
		return machines.filter((machine) => {
			const write = this.#events
				.of("diskWritten", machine)
				.find(({ body }) => String((body as string[])[0]).startsWith(prefix));
			const wasSynced =
				write !== undefined && this.#events.of("diskSynced", machine).some(({ atUs }) => atUs >= write.atUs);
			return wasSynced || this.#run.files(machine, prefix).length > 0;
		}).length;
	}
}

function audit(lab: FilesLab, { seed, isExcused }: { seed: number; isExcused: boolean }): Audit {
	const program = service("auditor", [...filesClientNames, pauseTimer], (ctx) => ({
		boot() {
			for (const task of paths.flatMap((path) => [user.work(ctx, path), user.readBack(ctx, path)])) ctx.spawn(task);
		},
	}));
	const { plan, registry } = filesPlan({ ...lab, machines: machines.length, drives: 1, program, untilUs });
	const run = new AuditedRun(plan, registry, seed);
	const user = new User(new Drives(run));
	const reads = new Set<string>();
	afterEachCall(BlockDrive.prototype, "read", (_, __, { part }) => reads.add(`${run.now.node} ${part.split("/")[0]}`));
	run.finish();
	// No fact shows that a described copy has no data, unless its server reads it: a limit in docs/reference/os/files.md.
	const noticed = user.replacedLosses.filter(({ id, describers }) =>
		describers.every((node) => reads.has(`${node} ${id}`)),
	);
	const lost = isExcused
		? []
		: [...user.unreadable, ...noticed.map(({ id }) => `${id} was lost before it was replaced`)];
	const evidence = {
		"files.noneLost": lost,
		"files.acknowledgedStands": user.unsynced,
		"files.rightBytes": user.wrongBytes,
		"files.namesHold": user.wrongFiles,
	};
	return { run, evidence };
}

interface Damage {
	readonly faults: (dice: Dice) => Scenario;
	/** Unsafe settings that these faults expose. */
	readonly unsafe?: Pick<FilesLab, "blocks" | "steward" | "store">;
	readonly isExcused?: true;
}

const period = { fromUs: 1_200_000, untilUs: 2_700_000 };

function oneOf(copies: readonly string[], ...kinds: readonly FaultKind[]): Damage["faults"] {
	return (dice) => randomFault(dice, { ...period, nodes: copies, copies, kinds });
}

const isolatedLeader: Scenario = [
	[700_000, 'ask k2 "transfer k1"'],
	[700_000, 'ask k3 "transfer k1"'],
	[1_200_000, "partition {k1} {k2 k3}"],
	[3_000_000, "heal partition"],
];

/** A run has only one of these, so the audit knows whether the layout tolerates it. */
const damages: readonly Damage[] = [
	{ faults: oneOf(machines, "powerCut"), unsafe: { blocks: { sync: "off" } } },
	{
		faults: () => Array.from({ length: 10 }, (_, index) => [period.fromUs + index * 150_000, 'ask m1 "rot 10"']),
		unsafe: { blocks: { checksums: "off" }, steward: { checksums: "off" } },
	},
	{ faults: () => isolatedLeader, unsafe: { store: { reads: "unchecked", checkQuorum: "off" } } },
	{ faults: oneOf(stores, "wipe", "wipeAll", "wipeAll") },
	{ faults: oneOf(machines, "wipe", "wipeRunning", "destroy", "failDrive") },
	{ faults: oneOf(machines, "wipeAll"), isExcused: true },
];

test("the file system's checks agree with its drives and with the bytes that its clients read", () => {
	expectAgreement(firstSeeds(12, 150), (dice, seed) => {
		const { faults, unsafe, isExcused = false } = damages[(seed - 1) % damages.length] as Damage;
		const aims = [...aimsAt(machines, "count diskSynced"), ...aimsAt(stores, "facts raft.committed")];
		const targets = { ...period, nodes: [...stores, ...machines], copies: machines, aims };
		const story = [...faults(dice), ...randomFaults(dice, { ...targets, kinds: ["crash", "pause", "aimed", "aimed"] })];
		const isSafe = Math.ceil(seed / damages.length) % 3 === 0;
		return audit({ story: story.sort(([a], [b]) => a - b), ...(isSafe ? {} : unsafe) }, { seed, isExcused });
	});
});
