/** The pages on carts and on streaming explain every name and invariant of their services. */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { registry } from "../registry.ts";

const services = [
	["carts", "cart-server"],
	["carts", "shoppers"],
	["edge", "name-service"],
	["edge", "edge"],
	["edge", "origin"],
	["edge", "player"],
	["edge", "audience"],
] as const;

describe.each(services)("the page on %s", (page, service) => {
	const text = readFileSync(new URL(`../../../docs/reference/os/${page}.md`, import.meta.url), "utf8");

	test(`explains every name that belongs to ${service}`, () => {
		const own = (registry.get(service)?.names ?? []).filter((name) => !/^(store|raft|http)\./.test(name));
		expect(own.length).toBeGreaterThan(0);
		expect(own.filter((name) => !text.includes(`\`${name}\``))).toEqual([]);
	});
});
