/**
 * Counts what stands in for work in the services without requests. The asker of a unit is the node that lacks something.
 * Written from the services' code, not from their declarations.
 */

import { messageDelivered, messagePosted } from "../../../src/os/broadcast/fact-names.ts";
import { leaderFollowed } from "../../../src/os/elections/fact-names.ts";
import { rumourKnown, rumourLearned, rumourStarted } from "../../../src/os/gossip/fact-names.ts";
import { opinionChanged } from "../../../src/os/membership/fact-names.ts";
import type { Counter, Unit, UnitName, WorkLedger } from "./work-ledger.ts";

/** Items, such as rumours, that must reach every node that is not down. */
class Spread {
	readonly #ledger: WorkLedger;
	readonly #nodes: readonly string[];
	readonly #kind: string;
	/** For each item, its origin, the nodes that have it, and the latest wait of each other node. */
	readonly #items = new Map<string, { origin: string; holders: Set<string>; waits: Map<string, Unit> }>();

	/** @param isDurable a node keeps its items in a crash */
	constructor(ledger: WorkLedger, nodes: readonly string[], { kind, isDurable }: { kind: string; isDurable: boolean }) {
		this.#ledger = ledger;
		this.#nodes = nodes;
		this.#kind = kind;
		ledger.countDemand(kind, nodes);
		ledger.onNodeState((node, state) => {
			for (const [id, { holders, waits }] of this.#items) {
				if (state === "down" && !isDurable) holders.delete(node);
				if (holders.size > 0) this.#beginWaits(id);
				else for (const unit of waits.values()) ledger.end(unit, "void");
			}
		});
	}

	/** The first node that has an item is its origin. */
	arrive({ id, node }: { readonly id: string; readonly node: string }): void {
		const item = this.#items.get(id) ?? { origin: node, holders: new Set(), waits: new Map() };
		this.#items.set(id, item);
		item.holders.add(node);
		this.#ledger.end(item.waits.get(node), "served");
		this.#beginWaits(id);
	}

	/** The item is no longer spread, so the nodes that lack it will never get it. */
	expire(id: string): void {
		for (const unit of this.#items.get(id)?.waits.values() ?? [])
			this.#ledger.end(unit, unit.wasPaused ? "void" : "failed");
		this.#items.delete(id);
	}

	#beginWaits(id: string): void {
		const item = this.#items.get(id);
		if (item === undefined) return;
		for (const node of this.#nodes) {
			const isDue = this.#ledger.stateOf(node) !== "down" && !item.holders.has(node);
			if (isDue && item.waits.get(node)?.outcome !== "waiting")
				item.waits.set(node, this.#ledger.begin({ kind: this.#kind, asker: node, key: item.origin }));
		}
	}
}

export const countRumours: Counter = (ledger, nodes) => {
	const spread = new Spread(ledger, nodes, { kind: "rumour", isDurable: false });
	ledger.onFact(rumourStarted, (_, node) => spread.arrive({ id: "", node }));
	ledger.onFact(rumourLearned, (_, node) => spread.arrive({ id: "", node }));
	ledger.onFact(rumourKnown, (rumour, node) => {
		if ("gone" in rumour) spread.expire(rumour.key);
		else spread.arrive({ id: rumour.key, node });
	});
};

export const countDeliveries: Counter = (ledger, nodes) => {
	const spread = new Spread(ledger, nodes, { kind: "delivery", isDurable: true });
	ledger.onFact(messagePosted, ({ key }, node) => spread.arrive({ id: key, node }));
	ledger.onFact(messageDelivered, ({ key }, node) => spread.arrive({ id: key, node }));
};

/** A write is sent to each member once. */
export const countNotes: Counter = (ledger, nodes) => {
	const units = new Map<string, Unit>();
	ledger.on("messageSent", ({ node, fields }) => {
		const asker = String(fields.to);
		if (fields.name === "clock.note" && ledger.stateOf(asker) !== "down")
			units.set(`${node} ${fields.sequence}`, ledger.begin({ kind: "note", asker, key: node }));
	});
	ledger.on("messageDelivered", ({ fields }) => ledger.end(units.get(`${fields.from} ${fields.sequence}`), "served"));
	ledger.on("messageDropped", ({ node, fields }) => ledger.end(units.get(`${node} ${fields.sequence}`), "failed"));
	ledger.countDemand("note", nodes);
};

/** Each client waits for the server's next answer or correction. */
export const countClockReadings: Counter = (ledger, [server, ...clients]) => {
	const waits = new Map<string, Unit>();
	const begin = (asker: string): void => void waits.set(asker, ledger.begin({ kind: "reading", asker }));
	ledger.on("nodeBooted", ({ node }) => {
		if (clients.includes(node)) begin(node);
	});
	ledger.on("messageDelivered", ({ node, fields }) => {
		const isReading = fields.name === "time.adjust" || (fields.name === "time.ask" && Number(fields.inReplyTo) > 0);
		if (!isReading || fields.from !== server || !clients.includes(node)) return;
		ledger.end(waits.get(node), "served");
		begin(node);
	});
};

/** Something that a node should know all the time. A unit waits while it does not. */
class Beliefs {
	readonly #ledger: WorkLedger;
	readonly #waits = new Map<string, Unit>();

	constructor(ledger: WorkLedger) {
		this.#ledger = ledger;
	}

	set(name: UnitName, isRight: boolean): void {
		const id = `${name.asker} ${name.key}`;
		if (isRight) this.#ledger.end(this.#waits.get(id), "served");
		else if (!this.#isWaiting(name) && this.#ledger.stateOf(name.asker) !== "down")
			this.#waits.set(id, this.#ledger.begin(name));
	}

	/** A belief that is right when its node looks at it counts as served. */
	use(name: UnitName): void {
		if (!this.#isWaiting(name)) this.#ledger.add(name, "served");
	}

	#isWaiting({ asker, key }: UnitName): boolean {
		return this.#waits.get(`${asker} ${key}`)?.outcome === "waiting";
	}
}

/** Each node follows a running leader, and waits for no election. */
export const countLeaderKnowledge: Counter = (ledger, nodes) => {
	const beliefs = new Beliefs(ledger);
	ledger.countDemand("leader", nodes);
	const leaders = new Map<string, string>();
	const review = (): void => {
		for (const asker of nodes)
			beliefs.set({ kind: "leader", asker }, ledger.stateOf(leaders.get(asker) ?? "") === "running");
	};
	ledger.onFact(leaderFollowed, ({ leader, isElecting }, node) => {
		leaders.set(node, isElecting ? "" : leader);
		review();
	});
	ledger.onNodeState((node, state) => {
		if (state === "down") leaders.delete(node);
		review();
	});
	ledger.on("timerFired", ({ node, fields }) => {
		if (fields.name === "election.check") beliefs.use({ kind: "leader", asker: node });
	});
};

/** A running node is considered alive, and a crashed one dead. No opinion of a paused node is wrong. */
export const countOpinions: Counter = (ledger, nodes) => {
	const beliefs = new Beliefs(ledger);
	ledger.countDemand("opinion", nodes);
	const opinions = new Map<string, string>();
	const review = (asker: string, key: string): void => {
		const state = ledger.stateOf(key);
		const opinion = opinions.get(`${asker} ${key}`);
		if (opinion === undefined) return;
		const isRight = state === "paused" || opinion === (state === "running" ? "alive" : "dead");
		beliefs.set({ kind: "opinion", asker, key }, isRight);
	};
	ledger.onFact(opinionChanged, ({ key, state }, node) => {
		opinions.set(`${node} ${key}`, state);
		review(node, key);
	});
	ledger.onNodeState((changed) => {
		for (const node of nodes) review(node, changed);
	});
	ledger.on("measured", ({ node, fields }) => {
		if (fields.name !== "membership.alive") return;
		for (const key of nodes) if (key !== node) beliefs.use({ kind: "opinion", asker: node, key });
	});
};

/** The coordinator's next report, which fails if stripes are lost. Stripes that only miss units are still readable. */
export const countStripeReports: Counter = (ledger) => {
	let report: Unit | undefined;
	ledger.on("measured", ({ fields }) => {
		if (fields.name !== "drives.lost") return;
		ledger.end(report, fields.value === 0 ? "served" : "failed");
		report = ledger.begin({ kind: "report", asker: "users" });
	});
};
