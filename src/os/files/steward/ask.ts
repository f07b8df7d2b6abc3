/** Commands for users. Any steward can execute them, because they only change the store. */
import type { Task } from "../../../core/node-api.ts";
import { suggestionHint } from "../../../shared/nearest.ts";
import { notASize, parseSize, sizeText } from "../../common/sizes.ts";
import type { StoreClient, StoreResult } from "../../store/client.ts";
import { afterPrefix, keys } from "../records.ts";

const words = ["drain", "undrain", "drains", "rebalance", "quota", "quotas", "chair"] as const;
const unavailable = "the database did not answer in time; try again";

export interface AskHost {
	readonly store: StoreClient;
	readonly machines: ReadonlySet<string>;
	/** 0: another steward is active. */
	readonly term: number;
}

function told(result: StoreResult<unknown>, sentence: string): string {
	return result.ok ? sentence : unavailable;
}

function* listed({ store }: AskHost, prefix: string, none: string): Task<string> {
	const found = yield* store.range(prefix, afterPrefix(prefix));
	if (!found.ok) return unavailable;
	return found.value.map(({ key, value }) => `${key.slice(prefix.length) || "/"} ${JSON.stringify(value)}`).join("\n") || none;
}

function* quota({ store }: AskHost, folder: string, size: string): Task<string> {
	const key = keys.quotas + (folder === "/" ? "" : folder);
	if (folder === "" || folder.length > 255 || (folder !== "/" && folder.includes("/")))
		return "usage: quota FOLDER SIZE, such as quota photos 10MB; use / for files without a folder";
	if (size === "off") return told(yield* store.delete(key), `${folder} has no limit now`);
	const bytes = parseSize(size);
	return bytes === undefined ? `${notASize}, or off` : told(yield* store.put(key, { bytes }), `${folder} can use ${sizeText(bytes)}`);
}

export function* askSteward(line: string, host: AskHost): Task<string> {
	const [word = "", first = "", second = ""] = line.slice(0, 1_000).trim().split(/\s+/);
	const { store, machines, term } = host;
	switch (word) {
		case "drain":
		case "undrain": {
			if (!machines.has(first))
				return `no node with blocks has the name ${JSON.stringify(first.slice(0, 40))}${suggestionHint(first.slice(0, 40), [...machines])}`;
			if (word === "undrain") return told(yield* store.delete(keys.drains + first), `${first} can get copies again`);
			return told(yield* store.put(keys.drains + first, { asked: true }), `${first} is being emptied; use drains to see the progress`);
		}
		case "drains":
			return yield* listed(host, keys.drains, "no node is being emptied");
		case "rebalance":
			return told(yield* store.put(keys.rebalance, { asked: true }), "copies are being moved from the fullest nodes to the emptiest");
		case "quota":
			return yield* quota(host, first, second);
		case "quotas":
			return yield* listed(host, keys.quotas, "no folder has a quota");
		case "chair":
			return term > 0 ? `this steward is active, term ${term}` : "another steward is active";
		default:
			return `unknown command ${JSON.stringify(word.slice(0, 40))}${suggestionHint(word.slice(0, 40), words)}`;
	}
}
