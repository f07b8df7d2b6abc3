/** Commands for users. Any steward can execute them, because they only change the store. */
import type { Task } from "../../../core/node-api.ts";
import { suggestionHint } from "../../../shared/text/nearest.ts";
import { notASize, parseSize, sizeText } from "../../../shared/text/sizes.ts";
import type { StoreClient, StoreResult } from "../../database/store-client.ts";
import { afterPrefix, keys, type LeaderRecord, type MachineRecord } from "../records.ts";
import { pageMax, readRemainingBlocks } from "./block-scan.ts";
import { describeDrain } from "./drain-progress.ts";

export const stewardCommands = ["drain", "undrain", "drains", "rebalance", "quota", "quotas", "chair"] as const;
const unavailable = "the database did not answer in time; try again";

export interface AskHost {
	readonly store: StoreClient;
	readonly machines: ReadonlySet<string>;
	/** 0: this steward is not active. */
	readonly term: number;
	/** Whether stewards make copies. */
	readonly repairs: boolean;
}

function confirmation(result: StoreResult<unknown>, sentence: string): string {
	return result.ok ? sentence : unavailable;
}

function* drains({ store, repairs }: AskHost): Task<string> {
	const range = (prefix: string, limit = 1_000) =>
		({ do: "range", from: prefix, to: afterPrefix(prefix), limit }) as const;
	const read = yield* store.read([range(keys.drains), range(keys.machines), range(keys.blocks, pageMax)]);
	if (!read.ok) return unavailable;
	const [asked, published, firstPage] = read.value;
	if (asked.length === 0) return "no node is being emptied";
	const blocks = yield* readRemainingBlocks(store, firstPage);
	if (blocks === null) return unavailable;
	const draining = asked.map(({ key }) => key.slice(keys.drains.length));
	const machines = new Map(
		published.map(({ key, value }) => [key.slice(keys.machines.length), value as MachineRecord]),
	);
	const shards = blocks.flatMap(({ record }) => record.shards.map((shard) => ({ ...shard, wanted: record.wanted })));
	return draining.map((node) => describeDrain(node, { shards, machines, draining, repairs })).join("\n");
}

function* quotas({ store }: AskHost): Task<string> {
	const found = yield* store.range(keys.quotas, afterPrefix(keys.quotas));
	if (!found.ok) return unavailable;
	const lines = found.value.map(
		({ key, value }) =>
			`${key.slice(keys.quotas.length) || "/"} can use ${sizeText((value as { readonly bytes: number }).bytes)}`,
	);
	return lines.join("\n") || "no folder has a quota";
}

function* describeLeader({ store }: AskHost): Task<string> {
	const read = yield* store.read([{ do: "get", key: keys.leader }]);
	if (!read.ok) return unavailable;
	const leader = read.value[0][0]?.value as LeaderRecord | undefined;
	return leader === undefined
		? "no steward is active yet"
		: `${leader.holder} was the last to become active, in term ${leader.term}`;
}

function* quota({ store }: AskHost, folder: string, size: string): Task<string> {
	const key = keys.quotas + (folder === "/" ? "" : folder);
	if (folder === "" || folder.length > 255 || (folder !== "/" && folder.includes("/")))
		return "usage: quota FOLDER SIZE, such as quota photos 10MB; use / for files without a folder";
	if (size === "off") return confirmation(yield* store.delete(key), `${folder} has no limit now`);
	const bytes = parseSize(size);
	return bytes === undefined
		? `${notASize}, or off`
		: confirmation(yield* store.put(key, { bytes }), `${folder} can use ${sizeText(bytes)}`);
}

export function* askSteward(line: string, host: AskHost): Task<string> {
	const [word = "", first = "", second = ""] = line.slice(0, 1_000).trim().split(/\s+/);
	const { store, machines, term } = host;
	switch (word) {
		case "drain":
		case "undrain": {
			if (!machines.has(first))
				return `no node with blocks has the name ${JSON.stringify(first.slice(0, 40))}${suggestionHint(first.slice(0, 40), [...machines])}`;
			if (word === "undrain")
				return confirmation(yield* store.delete(keys.drains + first), `${first} can get copies again`);
			return confirmation(
				yield* store.put(keys.drains + first, { asked: true }),
				`${first} is being emptied; use drains to see the progress`,
			);
		}
		case "drains":
			return yield* drains(host);
		case "rebalance":
			if (!host.repairs) return "no copies are moved, because repairs are switched off";
			return confirmation(
				yield* store.put(keys.rebalance, { asked: true }),
				"copies are being moved from the fullest nodes to the emptiest",
			);
		case "quota":
			return yield* quota(host, first, second);
		case "quotas":
			return yield* quotas(host);
		case "chair":
			return term > 0 ? `this steward is active, term ${term}` : yield* describeLeader(host);
		default:
			return `unknown command ${JSON.stringify(word.slice(0, 40))}${suggestionHint(word.slice(0, 40), stewardCommands)}`;
	}
}
