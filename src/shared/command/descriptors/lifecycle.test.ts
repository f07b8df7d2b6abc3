import { expect, test } from "vitest";
import type { RecountedEvent } from "../descriptor.ts";
import { faultEvents } from "../fault-events.ts";

const playbackText = "The recording ends here. This node was a real process, and only quorate test --bin starts one.";

test.each([
	["command", "", "crashed"],
	["exception", "Error: bug", "crashed because of a program error"],
	["hung", "", "were stopped because the program did not respond"],
	["outOfMemory", "", "were stopped because they used too much memory"],
	["exception", "Error: journal: full", "stopped because the disk is full"],
	["exception", "Error: journal: dead", "stopped because of a disk error"],
	["exception", playbackText, "stopped because the output cannot be played back"],
	["exception", "Error: power cut by bmc", "were switched off by bmc"],
])("several nodes that crash for the reason %s with the error %j %s", (reason, body, predicate) => {
	const event: Partial<RecountedEvent> = {
		subject: "a and b",
		body,
		text: () => reason,
		agree: (_singular, plural) => plural,
	};
	const recount = new Map(faultEvents).get("nodeCrashed")?.recount(event as RecountedEvent);
	expect(recount?.text).toBe(`a and b ${predicate}`);
});
