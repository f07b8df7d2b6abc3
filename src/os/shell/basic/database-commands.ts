/** The commands of the shared database: put and get. */
import type { Task } from "../../../core/node-api.ts";
import type { StoreClient, StoreResult } from "../../database/store-client.ts";
import { type Answer, bad, type Command, good, unavailable } from "./command.ts";

function failed(result: Extract<StoreResult<unknown>, { ok: false }>): Answer {
	return bad(result.error === "unavailable" ? unavailable : result.detail);
}

function* put(store: StoreClient, key: string, value: string): Task<Answer> {
	const result = yield* store.put(`word/${key}`, value);
	return result.ok ? good("stored") : failed(result);
}

function* get(store: StoreClient, key: string): Task<Answer> {
	const result = yield* store.get(`word/${key}`);
	if (!result.ok) return failed(result);
	return result.value === null ? bad(`there is no value for ${key}`) : good(String(result.value.value));
}

export function databaseCommands(store: StoreClient): readonly Command[] {
	return [
		{
			word: "put",
			usage: "KEY VALUE",
			means: "store a value in the database",
			argumentsMax: 2,
			run: ([key, value]) =>
				key === undefined || value === undefined ? bad("usage: put KEY VALUE") : put(store, key, value),
		},
		{
			word: "get",
			usage: "KEY",
			means: "read a value from the database",
			argumentsMax: 1,
			run: ([key]) => (key === undefined ? bad("usage: get KEY") : get(store, key)),
		},
	];
}
