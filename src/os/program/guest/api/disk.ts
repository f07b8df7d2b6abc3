/** `node.disk`. */
import { UsageError } from "../errors.ts";
import { emit, parse, stringify } from "../host.ts";
import { waitFor } from "../timers.ts";
import { requireJson, toText } from "./arguments.ts";

const toKey = (key: unknown): string => toText(key, "a key on the disk");

function toJson(value: unknown): string {
	if (value === undefined) throw new UsageError("disk.put cannot write undefined. To delete a value, use disk.remove");
	requireJson(value, "value");
	return stringify(value);
}

export const disk = {
	get: (key: unknown): Promise<unknown> =>
		waitFor<string | undefined>((id) => emit(["get", id, toKey(key)])).then((json) =>
			json === undefined ? undefined : parse(json),
		),
	put: (key: unknown, value: unknown): Promise<void> => waitFor((id) => emit(["put", id, toKey(key), toJson(value)])),
	remove: (key: unknown): Promise<void> => waitFor((id) => emit(["remove", id, toKey(key)])),
	keys: (): Promise<string[]> => waitFor((id) => emit(["keys", id])),
	sync: (): Promise<void> => waitFor((id) => emit(["sync", id])),
};
