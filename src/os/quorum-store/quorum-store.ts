/**
 * A database without a leader. Each node accepts requests and asks the N nodes that store the key. It also works where
 * consensus would have no majority. The price: there can be several versions without an order.
 */

import type { Message, NodeContext, PlainValue, Service, ServiceDefinition, Task } from "../../core/node-api.ts";
import { asMap } from "../../shared/encoding/plain-value.ts";
import { HashRing } from "../../shared/hashing/hash-ring.ts";
import { type Group, groupOf } from "../common/group/group.ts";
import type { Inspected } from "../common/inspection.ts";
import { Forgotten } from "../common/journal/forgotten.ts";
import { type QuorumConfig, quorumSettings, readQuorumConfig } from "./config.ts";
import {
	compareMessage,
	copiesMessage,
	fetchMessage,
	getMessage,
	isKey,
	type PutRequest,
	putMessage,
	quorumBodies,
	quorumStoreService,
	storeMessage,
} from "./contract.ts";
import { Coordinator } from "./coordinator.ts";
import {
	hintStored,
	itemsDropped,
	keysLoaded,
	type replicaInspection,
	type Version,
	versionsStored,
} from "./fact-names.ts";
import { quorumInvariants } from "./invariants.ts";
import { Replica } from "./replica.ts";
import { isItems, isVector, readVersions } from "./versions.ts";

export const handoffTimer = "quorum.handoff";
export const antiEntropyTimer = "quorum.antiEntropy";
export const recoveryTimer = "quorum.recovery";
/** A client's request, on the node that received it. */
const serveSpan = "quorum.serve";
/** Maximum number of keys in a comparison. */
const comparedMax = 1_000;
/** Maximum number of keys in a message with versions. */
const copiedMax = 20;

class QuorumNode {
	readonly #ctx: NodeContext;
	readonly #config: QuorumConfig;
	readonly #group: Group;
	readonly #ring: HashRing;
	readonly #replica: Replica;
	readonly #coordinator: Coordinator;
	/**
	 * A wiped disk may have had copies that counted for a write. Until they are restored, this node does not count for a
	 * read.
	 */
	readonly #forgotten: Forgotten;
	#isReady = false;
	#handedOver = 0;

	constructor(ctx: NodeContext, config: QuorumConfig) {
		this.#ctx = ctx;
		this.#config = config;
		this.#group = groupOf(ctx, quorumStoreService);
		this.#ring = new HashRing(this.#group.names, config.places);
		this.#replica = new Replica(ctx, config);
		this.#coordinator = new Coordinator(ctx, config, this.#ring);
		this.#forgotten = new Forgotten(ctx, "quorum-forgotten");
	}

	*run(): Task {
		yield* this.#replica.load();
		this.#isReady = true;
		const { handoffUs, antiEntropyUs } = this.#config;
		if (handoffUs > 0) this.#ctx.every(handoffUs, handoffTimer, () => this.#deliverHints());
		if (antiEntropyUs > 0) this.#ctx.every(antiEntropyUs, antiEntropyTimer, () => this.#compare());
		yield* this.#forgotten.findOut(
			() => this.#copyAll(),
			() => this.#ctx.sleep(this.#config.timeoutUs, recoveryTimer),
		);
	}

	/** Copies its keys from all other nodes. @returns 0, or null if a node did not answer */
	*#copyAll(): Task<number | null> {
		// Wait for writes in progress: one can be acknowledged with a copy on the lost disk before its other copies are
		// written.
		yield* this.#ctx.sleep(2 * this.#config.timeoutUs, recoveryTimer);
		for (const name of this.#group.names)
			if (name !== this.#ctx.self.name && !(yield* this.#copyFrom(name))) return null;
		return 0;
	}

	*#copyFrom(other: string): Task<boolean> {
		for (let after = ""; ;) {
			const answer = yield* this.#ctx.call(other, copiesMessage, after, { timeoutUs: this.#config.timeoutUs });
			if (!answer.ok) return false;
			const copies = copiesIn(answer.body);
			for (const [key, versions] of copies) if (!(yield* this.#replica.store(key, versions))) return false;
			const last = copies[copies.length - 1];
			if (last === undefined) return true;
			after = last[0];
		}
	}

	#nextCopies({ from, body: after }: Message): PlainValue {
		const isReplicaOf = (key: string): boolean =>
			this.#ring.preference(key).slice(0, this.#config.replicas).includes(from);
		const next = this.#replica.keys.filter((key) => key > String(after) && isReplicaOf(key)).sort();
		return next.slice(0, copiedMax).map((key) => [key, this.#replica.of(key)]);
	}

	/** Nothing is answered before the drive has been read, and a duplicated request is answered only once. */
	receive(message: Message): Task | undefined {
		if (!this.#isReady || message.copy > 0) return undefined;
		switch (message.name) {
			case getMessage:
				return this.#get(message);
			case putMessage:
				return this.#put(message);
			case fetchMessage:
				if (isKey(message.body) && this.#forgotten.upTo === 0)
					this.#ctx.reply(message, this.#replica.allOf(message.body));
				return undefined;
			case copiesMessage:
				this.#ctx.reply(message, this.#nextCopies(message));
				return undefined;
			case storeMessage:
				return this.#store(message);
			default:
				this.#answerComparison(message);
				return undefined;
		}
	}

	*#get(message: Message): Task {
		if (!isKey(message.body)) return;
		const span = this.#ctx.startSpan(serveSpan);
		const answer = yield* this.#coordinator.get(message.body);
		span.finish(answer.isEnough ? "ok" : "error");
		this.#ctx.reply(message, answer);
	}

	*#put(message: Message): Task {
		const { key, items, value, vector, by } = asMap(message.body);
		if (!isKey(key) || !isItems(items) || !isVector(vector) || typeof by !== "string") return;
		const request: PutRequest = { key, items, vector, by, ...(typeof value === "string" && { value }) };
		const span = this.#ctx.startSpan(serveSpan);
		const isWritten = yield* this.#coordinator.put(request);
		span.finish(isWritten ? "ok" : "error");
		this.#ctx.reply(message, isWritten);
	}

	*#store(message: Message): Task {
		if (!Array.isArray(message.body)) return;
		const [key, versions, standsFor] = message.body as readonly PlainValue[];
		const read = readVersions(versions);
		if (!isKey(key) || read === null || typeof standsFor !== "string") return;
		if (standsFor !== "" && this.#group.indexOf(standsFor) < 0) return;
		const isStored =
			standsFor === "" ? yield* this.#replica.store(key, read) : yield* this.#replica.storeHint(standsFor, key, read);
		if (isStored) this.#ctx.reply(message, true);
	}

	/** @source Dynamo, section 4.6: hints are delivered as soon as their owner answers again */
	*#deliverHints(): Task {
		for (const hint of this.#replica.hints) {
			const { owner, key, versions } = hint;
			const answer = yield* this.#ctx.call(owner, storeMessage, [key, versions, ""], {
				timeoutUs: this.#config.timeoutUs,
			});
			if (!answer.ok) continue;
			this.#handedOver++;
			yield* this.#replica.removeHint(hint);
		}
	}

	/**
	 * Compares the common keys with one other node at a time. Dynamo, section 4.7, compares hash trees; here a list of
	 * hashes is short enough.
	 */
	*#compare(): Task {
		const others = this.#group.names.filter((name) => name !== this.#ctx.self.name);
		if (others.length === 0) return;
		const other = this.#ctx.random.pick(others);
		const shared = this.#replica.keys.filter((key) =>
			this.#ring.preference(key).slice(0, this.#config.replicas).includes(other),
		);
		const chosen = shared.length <= comparedMax ? shared : this.#ctx.random.shuffle(shared).slice(0, comparedMax);
		if (chosen.length === 0) return;
		const list = chosen.map((key) => [key, this.#replica.fingerprint(key)]);
		const answer = yield* this.#ctx.call(other, compareMessage, list, { timeoutUs: this.#config.timeoutUs });
		if (!answer.ok) return;
		for (const [key, versions] of copiesIn(answer.body)) {
			if (!chosen.includes(key)) continue;
			yield* this.#replica.store(key, versions);
			this.#ctx.send(other, storeMessage, [key, this.#replica.of(key), ""]);
		}
	}

	#answerComparison(message: Message): void {
		if (!Array.isArray(message.body)) return;
		const different = (message.body as readonly PlainValue[]).slice(0, comparedMax).flatMap((item): PlainValue[] => {
			if (!Array.isArray(item)) return [];
			const [key, fingerprint] = item as readonly PlainValue[];
			return isKey(key) && this.#replica.fingerprint(key) !== fingerprint ? [[key, this.#replica.of(key)]] : [];
		});
		this.#ctx.reply(message, different);
	}

	inspect(): Inspected<typeof replicaInspection> {
		const { replicas, read, write, sloppy, versions } = this.#config;
		return {
			quorum: `N ${replicas}, R ${read}, W ${write}${sloppy ? ", sloppy" : ""}${read + write > replicas ? "" : ": a read can miss a write"}`,
			versions,
			keys: Object.fromEntries(this.#replica.keys.map((key) => [key, this.#replica.of(key).length])),
			isRecovering: this.#forgotten.upTo > 0,
			keptForOthers: this.#replica.hints.map(({ owner, key }) => `${key} for ${owner}`),
			handedOver: this.#handedOver,
			...this.#coordinator.tally,
		};
	}
}

/** The valid keys and versions in an answer. */
function copiesIn(body: PlainValue): readonly (readonly [key: string, versions: readonly Version[]])[] {
	if (!Array.isArray(body)) return [];
	return (body as readonly PlainValue[]).flatMap((item) => {
		const [key, versions] = Array.isArray(item) ? (item as readonly PlainValue[]) : [];
		const read = readVersions(versions);
		return isKey(key) && read !== null ? [[key, read] as const] : [];
	});
}

const messageNames = [getMessage, putMessage, fetchMessage, storeMessage, compareMessage, copiesMessage] as const;

export const quorumStoreDefinition: ServiceDefinition = {
	name: quorumStoreService,
	version: 3,
	names: [
		...messageNames,
		handoffTimer,
		antiEntropyTimer,
		recoveryTimer,
		serveSpan,
		versionsStored,
		hintStored,
		keysLoaded,
		itemsDropped,
		...quorumInvariants.map(({ name }) => name),
	],
	invariants: quorumInvariants,
	bodies: quorumBodies,
	settings: quorumSettings,
	needs: {
		needsDrive: true,
		isCluster: true,
		sendsTo: [{ service: quorumStoreService }],
		answers: [{ message: getMessage }],
	},
	configure: readQuorumConfig,
	// Without sync, answers can refer to data that is not on the disk yet. The lab shows the result.
	outputCommit: ({ sync }: QuorumConfig) => sync,
	start(ctx, config: QuorumConfig): Service {
		const node = new QuorumNode(ctx, config);
		return {
			boot: () => node.run(),
			on: Object.fromEntries(messageNames.map((name) => [name, (message: Message) => node.receive(message)])),
			inspect: () => node.inspect(),
		};
	},
};
