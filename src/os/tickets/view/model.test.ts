import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import { ticketReceived } from "../fact-names.ts";
import { readClients } from "./model.ts";

const propsFor = factTableBuilder({ a: ["ticket-client"], b: ["ticket-client"], server: ["ticket-server"] });

test("lists each client's tickets and marks duplicates", () => {
	const clients = readClients(
		propsFor([
			["a", ticketReceived, { key: "1", ticket: "1-1" }],
			["b", ticketReceived, { key: "1", ticket: "1-2" }],
			["b", ticketReceived, { key: "2", ticket: "1-1" }],
		]),
	);
	expect(
		clients.map(({ name, tickets }) => [
			name,
			...tickets.map(({ text, isDuplicate }) => (isDuplicate ? `${text}!` : text)),
		]),
	).toEqual([
		["a", "1-1!"],
		["b", "1-2", "1-1!"],
	]);
});

test("malformed facts are ignored", () => {
	for (const value of [null, "x", [1], { key: "1", ticket: 3 }])
		expect(readClients(propsFor([["a", ticketReceived, value]]))[0]?.tickets).toEqual([]);
});
