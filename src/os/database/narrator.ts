/** Tells of failovers, the in-sync set, copies and moving keys, and why a shard cannot serve. Pure. */
import type { FactValue } from "../../shared/fact.ts";
import type { Narration, Narrator, Telling } from "../../shared/narration/narration.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { pluralise } from "../../shared/plural.ts";
import type { Faults } from "../common/story.ts";
import type { Layout } from "./config.ts";
import * as facts from "./fact-names.ts";
import {
	layoutOf,
	type Obstacle,
	primariesOf,
	type Situation,
	silenceOf,
	whyNoPrimary,
	whyWaiting,
} from "./obstacles.ts";
import { isNewerView } from "./protocol.ts";

function tellView(run: Narration, before: facts.View, { epoch, primary, inSync }: facts.View): void {
	const tellOf = (subject: string, telling: Telling): void =>
		run.tell({ ...telling, subject, nodes: [run.nodeOf(subject)] });
	if (primary === null && before.primary !== null) {
		const text = `the monitor gave up on ${who} as the primary`;
		tellOf(before.primary, { topic: "failovers", tone: "problem", text, detail: `, and began epoch ${epoch}` });
	} else if (primary !== null && before.primary === null) {
		const text = `the monitor promoted ${who}`;
		const detail = ` to primary of epoch ${epoch}${before.inSync.includes(primary) ? "" : ", although it was not in sync"}`;
		tellOf(primary, { topic: "promotions", tone: "progress", importance: "major", text, detail, isStatus: true });
	} else if (primary !== null) {
		const topic = "changes of the in-sync set";
		for (const name of before.inSync.filter((one) => !inSync.includes(one)))
			tellOf(name, { topic, tone: "problem", text: `${who} left the in-sync set` });
		for (const name of inSync.filter((one) => !before.inSync.includes(one)))
			tellOf(name, { topic, tone: "progress", text: `${who} rejoined the in-sync set` });
	}
}

function narrateCopies(run: Narration): void {
	run.onFact(facts.entriesDropped, ({ count, primary }) => {
		const text = `${who} dropped entries that the primary ${primary} did not have`;
		const detail = `: the last ${pluralise(count, "entry", "entries")} of the log`;
		run.tell({ topic: "dropped entries", tone: "problem", text, detail, label: `${who} dropped entries` });
	});
	run.onFact(facts.fullCopy, ({ key, state, keys }) => {
		const deed = { started: "began to send", finished: "finished sending", failed: "stopped sending" }[state];
		const text = `${who} ${deed} a full copy to ${key}`;
		run.tell({ topic: "full copies", tone: "progress", text, detail: `, with ${pluralise(keys, "key")}` });
	});
}

/** @returns whether a shard has keys, or is about to get some */
function narrateMoves(run: Narration, layout: Layout): (shard: string) => boolean {
	let map = { ...layout.firstMap, isMoving: false };
	const moved = new Set<string>();
	run.onFact(facts.keyArrived, ({ key }) => moved.add(key));
	run.onFact(facts.mapStored, (next) => {
		const { version, shards, before, isMoving } = next;
		if (version < map.version) return;
		const hasFinished = version === map.version && map.isMoving && !isMoving;
		if (version > map.version) moved.clear();
		map = next;
		run.checkReasons();
		if (!hasFinished) return;
		const added = shards.find((shard) => !before.includes(shard));
		const change =
			added === undefined ? `removing shard ${before.find((one) => !shards.includes(one))}` : `adding shard ${added}`;
		const [text, detail] = [`the database finished ${change}`, `: ${pluralise(moved.size, "key")} had moved`];
		run.tell({ topic: "changes of the shards", tone: "progress", importance: "major", text, detail });
	});
	return (shard) => map.shards.includes(shard) || (map.isMoving && map.before.includes(shard));
}

type Lack = Pick<Obstacle, "subject" | "lack">;

/** By server, the shards whose keys it still expects. */
type Awaited = ReadonlyMap<string, readonly string[]>;

function lackOf(now: Situation, node: string, awaited: Awaited): Lack | null {
	if (now.roles.get(node)?.isRefusing) return { subject: node, lack: "too few replicas to accept writes" };
	const source = now.layout.shards.find((one) => awaited.get(node)?.includes(one) && whyNoPrimary(now, one));
	return source === undefined
		? whyWaiting(now, node)
		: { subject: node, lack: `to wait for keys from shard ${source}` };
}

/** A replaced primary matters only while a client reaches it, and none that works. */
function findLack(
	now: Situation,
	shard: string,
	{ awaited, clients }: { awaited: Awaited; clients: readonly string[] },
): Lack | null {
	const isReached = (node: string): boolean => clients.some((client) => silenceOf(now, client, node) === null);
	const isReplaced = (node: string): boolean => (now.roles.get(node)?.epoch ?? 0) < (now.views.get(shard)?.epoch ?? 0);
	const primaries = primariesOf(now, shard).filter((node) => !isReplaced(node) || isReached(node));
	const working = primaries.filter((node) => lackOf(now, node, awaited) === null);
	const stranded = clients.filter((client) => working.every((node) => silenceOf(now, client, node) !== null));
	const stuck = primaries.find((node) => working.length === 0 || stranded.some((one) => !silenceOf(now, one, node)));
	return stuck === undefined ? whyNoPrimary(now, shard) : lackOf(now, stuck, awaited);
}

export const databaseNarrator: Narrator = {
	start(run) {
		const { plan, faults, nodeOf } = run;
		const layout = layoutOf(plan);
		const roles = new Map<string, FactValue<typeof facts.roleChanged>>();
		const views = new Map(layout.shards.map((shard) => [shard, layout.firstViewOf(shard)]));
		const awaited = new Map<string, readonly string[]>();
		const log: Faults = {
			stopOf: (node) => faults.on(nodeOf(node), "down", "paused"),
			obstacleOf: ({ from, to }) => faults.blocking({ from: nodeOf(from), to: nodeOf(to) }),
		};
		const clients = run.nodesOf(facts.clientService).map(run.nameOf);
		const now: Situation = { plan, layout, log, atUs: 0, roles, views };
		narrateCopies(run);
		const isInUse = narrateMoves(run, layout);
		for (const shard of layout.shards)
			run.watchReason(() => {
				const found = isInUse(shard) ? findLack(now, shard, { awaited, clients }) : null;
				return found && { text: `${found.subject} has ${found.lack}`, pastText: `${found.subject} had ${found.lack}` };
			});
		run.onFact(facts.viewStored, (view) => {
			const before = views.get(view.key);
			if (before === undefined || !isNewerView(view, before)) return;
			views.set(view.key, view);
			tellView(run, before, view);
			run.checkReasons();
		});
		run.onFact(facts.roleChanged, (role, { name }) => {
			const text = `${who} began to refuse writes, because too few replicas were answering`;
			if (role.isRefusing && !roles.get(name)?.isRefusing)
				run.tell({ topic: "refusals of writes", tone: "problem", text, label: `${who} refuses writes` });
			roles.set(name, role);
			run.checkReasons();
		});
		run.onFact(facts.keysHeld, (held, { name }) => {
			const isChanged = String(held.awaited) !== String(awaited.get(name));
			awaited.set(name, held.awaited);
			if (isChanged) run.checkReasons();
		});
		run.onEvent("nodeCrashed", (_event, { name }) => {
			if (roles.get(name)?.role === "primary") run.addFaultEffect(`${name} was the primary`);
		});
	},
};
