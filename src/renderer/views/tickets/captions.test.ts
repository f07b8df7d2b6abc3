import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/fact-table.ts";
import type { Captions } from "../view.ts";
import { ticketCaptions } from "./captions.ts";

const textsOf = ({ byNode }: Captions): readonly string[] =>
	[...byNode.values()].map(({ text, tone }) => `${text} ${tone}`);

test("clients show their last tickets, in red if another client has one of them", () => {
	const propsFor = factTableBuilder({ a: ["ticket-client"], b: ["ticket-client"], server: ["ticket-server"] });
	const received = (node: string, count: number, ticket: string) =>
		[node, "tickets.received", { key: String(count), ticket }] as const;
	const tickets = [
		received("a", 1, "1-1"),
		received("a", 2, "1-2"),
		received("a", 3, "1-3"),
		received("a", 4, "1-4"),
		received("b", 1, "1-5"),
	];
	expect(textsOf(ticketCaptions.read(propsFor(tickets)))).toEqual(["1-2, 1-3, 1-4 plain", "1-5 plain"]);
	expect(textsOf(ticketCaptions.read(propsFor([...tickets, received("b", 2, "1-4")])))).toEqual([
		"1-2, 1-3, 1-4 bad",
		"1-5, 1-4 bad",
	]);
});
