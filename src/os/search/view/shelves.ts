/** The search's shelves and tiles: its latest query, who delayed it, and the index parts that are out of reach. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { selectMemoryFacts, type TypedEntry } from "../../../shared/view/members.ts";
import { instancesOf, selectNodes } from "../../../shared/view/plan-nodes.ts";
import { findSeparations } from "../../../shared/view/reachability.ts";
import type { Detail, Shelf, ShelfPlace, Token } from "../../../shared/view/shelves.ts";
import { readNames, readString } from "../../../shared/view/values.ts";
import type { CaptionProps, Captions } from "../../../shared/view/view.ts";
import { queriesCounted, queryAnswered } from "../fact-names.ts";
import { searchShelfStrings as labels } from "./strings.ts";

const latestPlace = "search.latest";
const partsPlace = "search.parts";
const partSlots = 2;

type Tile = Pick<Token, "state" | "legend">;
type Query = TypedEntry<typeof queryAnswered>;
type Totals = TypedEntry<typeof queriesCounted>;

/** A part of the index whose own server cannot answer. */
interface AbsentPart {
	/** From 1, as the servers are numbered. */
	readonly number: number;
	readonly server: number;
	/** The server that hedged requests go to, if it can answer. */
	readonly copy: number | undefined;
}

export function placeShelves(plan: Plan): readonly ShelfPlace[] {
	const [front] = instancesOf(plan, "search");
	if (front === undefined) return [];
	const holder = { owner: "node", nodes: [front.node], hasNote: true } as const;
	return [
		{ ...labels.latest, ...holder, id: latestPlace, slots: 1, showsGaps: true },
		{ ...labels.parts, ...holder, id: partsPlace, slots: partSlots },
	];
}

export function readShelves(props: CaptionProps): Pick<Captions, "shelves" | "tiles" | "detailsOf"> {
	const { plan, statusOf } = props;
	const [front] = instancesOf(plan, "search");
	if (front === undefined || statusOf(front.node) === "down" || statusOf(front.node) === "booting") return {};
	const query = selectMemoryFacts(props, queryAnswered).findLast(({ node }) => node === front.node);
	const totals = selectMemoryFacts(props, queriesCounted).findLast(({ node }) => node === front.node);
	const targets = readNames(front.config, "servers", "role:search");
	const servers = selectNodes(plan, targets).filter((node) => node !== front.node);
	const isHedging = readString(front.config, "repeatAfter", "off") !== "off";
	const isSeparated = findSeparations(props);
	const canAnswer = (node: number): boolean => statusOf(node) === "up" && !isSeparated(front.node, node);
	const absent = servers.flatMap((server, part): readonly AbsentPart[] => {
		if (canAnswer(server)) return [];
		const next = servers[(part + 1) % servers.length] ?? server;
		return [{ number: part + 1, server, copy: isHedging && canAnswer(next) ? next : undefined }];
	});
	return {
		shelves: [shelveQuery(query, totals), ...(absent.length === 0 ? [] : [shelveParts(plan, absent, servers.length)])],
		tiles: new Map([...(query === undefined ? [] : tileAnswers(plan, servers, query)), ...tileAbsences(absent)]),
		detailsOf: (node): readonly Detail[] =>
			node === front.node && totals !== undefined ? [{ ...labels.resent(totals.value), event: totals.index }] : [],
	};
}

function shelveQuery(query: Query | undefined, totals: Totals | undefined): Shelf {
	if (query === undefined) return { place: latestPlace, tokens: [] };
	const look = query.value.isSlow ? labels.late : labels.quick;
	return {
		place: latestPlace,
		tokens: [{ slot: 0, ...look, ...labels.query(query.value), event: query.index }],
		note: totals && { texts: labels.slowCount(totals.value), tone: "plain" },
	};
}

function shelveParts(plan: Plan, absent: readonly AbsentPart[], partCount: number): Shelf {
	const tokens = absent.map(({ number, copy }, slot): Token => {
		const look = copy === undefined ? labels.absent : labels.copy;
		return { slot, ...look, ...labels.part(number, plan.nodes[copy ?? -1]?.name), event: undefined };
	});
	const missingCount = absent.filter(({ copy }) => copy === undefined).length;
	const texts = labels.partsInReach(partCount - missingCount, partCount);
	return { place: partsPlace, tokens, note: { texts, tone: missingCount > 0 ? "bad" : "plain" } };
}

function tileAnswers(plan: Plan, servers: readonly number[], query: Query): ReadonlyMap<number, Tile> {
	const late = new Set(query.value.late);
	return new Map(servers.map((node) => [node, late.has(plan.nodes[node]?.name ?? "") ? labels.late : labels.quick]));
}

function tileAbsences(absent: readonly AbsentPart[]): ReadonlyMap<number, Tile> {
	const tiles = new Map<number, Tile>();
	for (const { server, copy } of absent) {
		tiles.set(server, labels.absent);
		if (copy !== undefined) tiles.set(copy, labels.copy);
	}
	return tiles;
}
