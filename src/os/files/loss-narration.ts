/**
 * Tells when a saved file has too few replicas left to be read. It follows the replicas themselves, because a steward
 * notices a loss late, or never if it is down too. Pure.
 */
import type { FactValue } from "../../shared/fact.ts";
import type { Narration, Source, Telling } from "../../shared/narration/narration.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { nodeNounOf } from "../../shared/plan/node-noun.ts";
import { changeBegun, changeEnded, checkpointFolder, copiesFound, copyHarmed, copyHeld } from "./fact-names.ts";
import { parsePart } from "./records.ts";

interface Replica {
	readonly node: number;
	readonly drive: number;
	readonly shard: number;
	isIntact: boolean;
}

type FileState = "readable" | "offline" | "lost";

interface SavedFile {
	readonly savedUs: number;
	readonly blocks: FactValue<typeof changeEnded>["blocks"];
	/** Later saves and removals that may have taken effect. The system may then delete these blocks. */
	readonly laterCalls: Set<string>;
	state: FileState;
}

const replicaKey = (node: number, part: string, copy: number): string => `${node} ${part}@${copy}`;

export class FileLossNarration {
	readonly #run: Narration;
	/** By block, then by `replicaKey`. */
	readonly #replicas = new RecentMap<string, Map<string, Replica>>();
	readonly #files = new RecentMap<string, SavedFile>();
	/** The saves and removals that have not ended. */
	readonly #calls = new RecentMap<string, { readonly path: string; readonly isSave: boolean; isOvertaken: boolean }>();
	readonly #pathsByBlock = new RecentMap<string, string>();
	readonly #retiredBlocks = new RecentMap<string, true>();
	/** Nodes that have not read their drives since a crash. */
	readonly #offline = new Set<number>();

	constructor(run: Narration) {
		this.#run = run;
		run.onFact(changeBegun, ({ call, path, id }, { node }) => {
			// A job writes and removes many checkpoints, which no user opens.
			if (path.startsWith(checkpointFolder)) return;
			this.#calls.set(`${node} ${call}`, { path, isSave: id !== null, isOvertaken: false });
			this.#files.get(path)?.laterCalls.add(`${node} ${call}`);
		});
		run.onFact(changeEnded, (change, source) => this.#onChanged(change, source));
		run.onFact(copyHeld, (held, { node }) => {
			if ("gone" in held) this.#replicasOf(held.key)?.delete(replicaKey(node, held.key, held.copy));
			else this.#add(node, [held.key, held.copy, held.drive]);
			this.#judgePart(held.key);
		});
		run.onFact(copyHarmed, ({ key, copy }, { node }) => {
			const replica = this.#replicasOf(key)?.get(replicaKey(node, key, copy));
			if (replica !== undefined) replica.isIntact = false;
			this.#judgePart(key);
		});
		run.onFact(copiesFound, ({ copies }, { node }) => {
			const found = new Set(copies.map(([part, copy]) => replicaKey(node, part, copy)));
			for (const copy of copies) this.#add(node, copy);
			this.#offline.delete(node);
			this.#destroy((replica, key) => replica.node === node && !found.has(key));
		});
		run.onEvent("diskWiped", ({ node }) => this.#destroy((replica) => replica.node === node));
		run.onEvent("driveFailed", ({ node, fields }) =>
			this.#destroy((replica) => replica.node === node && replica.drive === fields.drive),
		);
		run.onEvent("nodeCrashed", ({ node }) => {
			this.#offline.add(node);
			for (const path of this.#files.keys()) this.#judge(path);
		});
	}

	/** Whether the file was saved before this time, and nobody can have removed it. */
	mustExist(path: string, sinceUs: number): boolean {
		const file = this.#files.get(path);
		return file !== undefined && file.savedUs < sinceUs && file.laterCalls.size === 0;
	}

	/** Whether the block belongs to a version that was replaced or removed. Stewards watch it until it leaves the trash. */
	isRetired(block: string): boolean {
		return this.#retiredBlocks.has(block);
	}

	/** Whether too few replicas of a saved file can answer this client. */
	isOutOfReach(path: string, observer: number): boolean {
		const file = this.#files.get(path);
		return (
			file !== undefined && !this.#isReadable(file, (node) => this.#run.faults.silencing(node, { observer }) === null)
		);
	}

	#onChanged({ call, outcome, blocks }: FactValue<typeof changeEnded>, { node, atUs }: Source): void {
		const id = `${node} ${call}`;
		const change = this.#calls.get(id);
		this.#calls.delete(id);
		if (change === undefined) return;
		const { path } = change;
		if (outcome === "not") this.#files.get(path)?.laterCalls.delete(id);
		if (outcome === "done") {
			// Concurrent changes can take effect in either order.
			const concurrent = [...this.#calls].filter(([, other]) => other.path === path && !other.isOvertaken);
			for (const [, other] of concurrent) other.isOvertaken = true;
			const laterCalls = new Set(concurrent.map(([otherId]) => otherId));
			const replaced = change.isOvertaken ? undefined : this.#files.get(path);
			for (const { block } of replaced?.blocks ?? []) this.#retiredBlocks.set(block, true);
			if (change.isSave && !change.isOvertaken)
				this.#files.set(path, { savedUs: atUs, blocks, laterCalls, state: "readable" });
			else this.#files.delete(path);
			for (const { block } of blocks) this.#pathsByBlock.set(block, path);
		}
		this.#judge(path);
	}

	#replicasOf(part: string): Map<string, Replica> | undefined {
		return this.#replicas.get(parsePart(part)?.block ?? "");
	}

	#add(node: number, [part, copy, drive]: readonly [string, number, number]): void {
		const address = parsePart(part);
		if (address === null) return;
		const replicas = this.#replicas.get(address.block) ?? new RecentMap<string, Replica>();
		// If a long run has made the map forget a saved block, its other replicas are unknown.
		if (!this.#replicas.has(address.block)) this.#pathsByBlock.delete(address.block);
		this.#replicas.set(address.block, replicas);
		const key = replicaKey(node, part, copy);
		if (!replicas.has(key)) replicas.set(key, { node, drive, shard: address.shard, isIntact: true });
	}

	#destroy(isDestroyed: (replica: Replica, key: string) => boolean): void {
		for (const replicas of this.#replicas.values())
			for (const [key, replica] of replicas) if (isDestroyed(replica, key)) replicas.delete(key);
		for (const path of this.#files.keys()) this.#judge(path);
	}

	/** Whether every block can be read from the usable nodes. */
	#isReadable({ blocks }: SavedFile, isUsable: (node: number) => boolean = () => true): boolean {
		return blocks.every(({ block, needed }) => {
			const replicas = this.#replicas.get(block);
			if (replicas === undefined || !this.#pathsByBlock.has(block)) return true;
			const usable = [...replicas.values()].filter(({ node, isIntact }) => isIntact && isUsable(node));
			return new Set(usable.map(({ shard }) => shard)).size >= needed;
		});
	}

	#judgePart(part: string): void {
		const path = this.#pathsByBlock.get(parsePart(part)?.block ?? "");
		if (path !== undefined) this.#judge(path);
	}

	#judge(path: string): void {
		const file = this.#files.get(path);
		if (file === undefined) return;
		const state = this.#stateOf(file);
		if (state === file.state || (state !== "readable" && file.laterCalls.size > 0)) return;
		file.state = state;
		// A fire is a crash and a wipe at one time, and gets one line.
		this.#run.tellAfterInstant(() =>
			file.state === state ? [{ ...this.#describe(file), subject: path, subjectNoun: "files" }] : [],
		);
	}

	#stateOf(file: SavedFile): FileState {
		if (this.#isReadable(file, (node) => !this.#offline.has(node))) return "readable";
		return this.#isReadable(file) ? "offline" : "lost";
	}

	#describe(file: SavedFile): Telling {
		const isCoded = file.blocks.some(({ needed }) => needed > 1);
		const units = isCoded ? "shards" : "replicas";
		const nodes = nodeNounOf(this.#run.plan).many;
		const topic = "changes of files' availability";
		switch (file.state) {
			case "readable":
				return {
					topic,
					tone: "recovery",
					text: `running ${nodes} had enough ${units} to read ${who} again`,
					label: `${who} back`,
				};
			case "offline":
				return {
					topic,
					tone: "problem",
					text: `running ${nodes} had too few ${units} to read ${who}`,
					label: `${who} unavailable`,
				};
			case "lost":
				return {
					topic: "lost files",
					tone: "problem",
					importance: "major",
					text: `${who} was lost`,
					pluralText: `${who} were lost`,
					detail: `: at least one block had ${isCoded ? "too few intact shards" : "no intact replica"} left`,
					label: `${who} lost`,
				};
		}
	}
}
