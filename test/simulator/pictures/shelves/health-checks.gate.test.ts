/** Compares the balancer's shelf with its memory. */
import { expect, test } from "vitest";
import { asMap } from "../../../../src/shared/encoding/plain-value.ts";
import { observeShelves } from "./observe-shelves.ts";

test("a server is red exactly while the balancer has it down", async () => {
	const seen = new Set<string>();
	const faults = [[2, "pause home-page for 3s"]] as const;
	for await (const { shelves, kernel, context } of observeShelves({
		lab: "stack-overflow-2016",
		untilSeconds: 8,
		faults,
	})) {
		for (const {
			nodes: [node = -1],
			tokens,
		} of shelves) {
			const expected = Object.entries(asMap(kernel.inspect(node)?.balancer?.servers ?? null))
				.map(([name, server]) => [name, asMap(server).state])
				.filter(([, state]) => state !== "unknown")
				.map(([name, state]) => [name, state === "down" ? "bad" : "held"]);
			expect(
				tokens.map(({ text, state }) => [text, state]),
				context,
			).toEqual(expected);
			for (const { state } of tokens) seen.add(state);
		}
	}
	expect([...seen].sort()).toEqual(["bad", "held"]);
});
