import { expect, test } from "vitest";
import { encode } from "../../../shared/codec.ts";
import type { DecodedEvent } from "../../../shared/events/event-record.ts";
import { diskText } from "./disk-text.ts";

test.each([
	["diskWritten", { operation: "put" }, ["program/term", 5], 'put("term"): a crash can undo it until sync()'],
	["diskSynced", {}, null, "sync(): earlier writes survive a crash"],
	["diskRead", {}, "program/term", 'get("term"): found a value'],
	["diskFailed", { reason: "notFound" }, "program/term", 'get("term"): no value'],
	["diskFailed", { reason: "corrupt" }, "program/term", 'get("term"): no value, because it is torn or damaged'],
	["diskFailed", { reason: "full" }, "program/term", null],
	["diskWritten", { operation: "append" }, ["raft/log", 5], null],
])("%s %j of %j", (kind, fields, body, text) => {
	expect(diskText({ kind, fields, body: encode(body) } as unknown as DecodedEvent)).toBe(text);
});
