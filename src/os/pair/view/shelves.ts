/** The pair's shelves: the database's records by writer, and each server's votes and fencing token. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { atLeast } from "../../../shared/view/captions.ts";
import { instancesOf, nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { Detail, Shelf, ShelfPlace, Token } from "../../../shared/view/shelves.ts";
import { readString } from "../../../shared/view/values.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import type { Content } from "../fact-names.ts";
import type { PairModel, PairRecord } from "./model.ts";
import { pairShelfStrings as labels } from "./strings.ts";
import { deriveVotes, listVoters } from "./votes.ts";

const recordsPlace = "pair.records";
const votesPlace = (node: number): string => `pair.votes:${node}`;
const tokenPlace = (node: number): string => `pair.token:${node}`;

/** A record is a column, and a server a row. So a record that both servers used has two tokens. */
const columnCount = 4;
/** Newer records do not displace this many damaged ones. */
const damagedColumnCount = 2;

export function placeShelves(plan: Plan): readonly ShelfPlace[] {
	const servers = nodesWith(plan, "pair");
	const [database] = instancesOf(plan, "pair-database");
	if (database === undefined || servers.length !== 2) return [];
	const voterCount = listVoters(plan).length;
	const tokenCount = readString(database.config, "tokens") === "ignored" ? 0 : 1;
	return [
		{
			...labels.records,
			id: recordsPlace,
			owner: "node",
			nodes: [database.node],
			slots: servers.length * columnCount,
			rowNames: servers.map((node) => plan.nodes[node]?.name ?? ""),
			hasNote: true,
		},
		...servers.flatMap((node): readonly ShelfPlace[] => {
			const holder = { owner: "node", nodes: [node] } as const;
			return [
				{ ...labels.votes, ...holder, id: votesPlace(node), slots: voterCount, showsGaps: true, hasNote: true },
				{ ...labels.tokens, ...holder, id: tokenPlace(node), slots: tokenCount },
			];
		}),
	];
}

export function readShelves(props: CaptionProps, pair: PairModel): readonly Shelf[] {
	return [shelveRecords(props, pair), ...shelveVotes(props, pair), ...shelveTokens(pair)];
}

function shelveRecords(props: CaptionProps, pair: PairModel): Shelf {
	const { servers, records } = pair;
	const damaged = records.filter(({ overwritten, isWiped }) => overwritten !== null || isWiped);
	const stored = records.filter(({ isWiped }) => !isWiped);
	const byPriority = new Set([...damaged.slice(-damagedColumnCount), ...stored.slice(-columnCount).reverse()]);
	const columns = [...byPriority].slice(0, columnCount).sort((a, b) => a.number - b.number);
	const tokens = servers.flatMap(({ name }, row) =>
		columns.flatMap((record, column) => {
			const content = [record, record.overwritten].find((each) => each?.by === name);
			return content ? { ...describeOrder(record, content), slot: row * columnCount + column } : [];
		}),
	);
	return { place: recordsPlace, tokens, note: noteRecords(props, pair) };
}

function describeOrder(record: PairRecord, content: Content): Omit<Token, "slot"> {
	const fate = content !== record ? "overwritten" : record.isWiped ? "wiped" : "saved";
	return {
		text: labels.record(record.number),
		state: fate === "saved" ? "held" : "missing",
		legend: labels.orderLegends[fate],
		description: labels.order(record.number, content, fate),
		event: record.eventIndex,
	};
}

function noteRecords(props: CaptionProps, { records, fenced }: PairModel): Shelf["note"] {
	const overwrittenCount = records.filter(({ overwritten }) => overwritten !== null).length;
	if (overwrittenCount > 0)
		return { texts: labels.overwritten(overwrittenCount).map((text) => atLeast(props, text)), tone: "bad" };
	return fenced === null ? undefined : { texts: labels.refused(fenced), tone: "warning" };
}

function shelveVotes(props: CaptionProps, { servers }: PairModel): readonly Shelf[] {
	const voters = listVoters(props.plan);
	const { votes, leaseHolder } = deriveVotes(props, servers);
	return servers
		.filter(({ node }) => votes.has(node))
		.map(({ node, eventIndex }): Shelf => {
			const tokens = voters.flatMap((voter, slot): readonly Token[] => {
				if (votes.get(voter) !== node) return [];
				const text = props.plan.nodes[voter]?.name ?? "";
				return [{ slot, text, state: "held", hue: 1, ...labels.vote(text), event: eventIndex }];
			});
			const standing = tokens.length > voters.length / 2 ? "majority" : node === leaseHolder ? "lease" : "minority";
			const texts = labels.voteCount(tokens.length, voters.length, standing);
			const tone = standing === "majority" || tokens.length === 0 ? "plain" : "warning";
			return { place: votesPlace(node), tokens, note: { texts, tone } };
		});
}

function shelveTokens({ servers, records, fenced }: PairModel): readonly Shelf[] {
	const newest = Math.max(fenced?.newest ?? 0, records.at(-1)?.token ?? 0, ...servers.map(({ token }) => token));
	return servers
		.filter(({ token }) => token > 0)
		.map(({ node, token, eventIndex }): Shelf => {
			const isOutdated = token < newest;
			const state = isOutdated ? "moved" : "new";
			return {
				place: tokenPlace(node),
				tokens: [{ slot: 0, state, ...labels.token(token, isOutdated), event: eventIndex }],
			};
		});
}

export function readDetails(plan: Plan, { servers, fenced }: PairModel, node: number): readonly Detail[] {
	const { details } = labels;
	if (fenced !== null && nodesWith(plan, "pair-database").includes(node))
		return [{ label: details.refused, text: details.refusal(fenced), event: fenced.eventIndex }];
	const server = servers.find((each) => each.node === node);
	if (server === undefined) return [];
	return (["token", "term"] as const)
		.filter((field) => server[field] > 0)
		.map((field) => ({ label: details[field], text: String(server[field]), event: server.eventIndex }));
}
