import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/fact-table.ts";
import { captionTickets, readTicketRows } from "./lesson-captions.ts";

const propsFor = factTableBuilder({ a: ["ticket-client"], b: ["ticket-client"], server: ["ticket-server"] });

test("a client shows its latest ticket, in red only if that ticket is a duplicate", () => {
	const received = (node: string, count: number, ticket: string) =>
		[node, "tickets.received", { key: String(count), ticket }] as const;
	const props = propsFor([received("a", 1, "1-1"), received("b", 1, "1-1"), received("b", 2, "1-2")]);
	expect([...captionTickets(props).byNode.values()].slice(0, 2)).toEqual([
		{ text: "got ticket 1-1", tone: "bad" },
		{ text: "got ticket 1-2", tone: "plain" },
	]);
});

test("the tickets are split at the server's restart, and both copies of a duplicate are marked", () => {
	const given = ["1-1", "1-2", "1-1"].flatMap((ticket, atUs) =>
		propsFor([["server", "tickets.given", { ticket, client: "a" }, atUs]]).facts.map((fact) => ({
			...fact,
			index: atUs,
		})),
	);
	const cluster = { nodes: [{}, {}, { restartedUs: 2 }], links: [], partition: null } as never;
	const rows = readTicketRows({ ...propsFor([]), facts: given, nameOf: () => "tickets.given", cluster });
	expect(rows.map(({ tickets }) => tickets.map(({ text, isDuplicate }) => (isDuplicate ? `${text}!` : text)))).toEqual([
		["1-1!", "1-2"],
		["1-1!"],
	]);
});
