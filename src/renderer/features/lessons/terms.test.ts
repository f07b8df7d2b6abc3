import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { Terms } from "./terms.ts";

const terms = new Terms({ "load balancer": "Shares the work." }, readFileSync("docs/reference/glossary.md", "utf8"));

test("finds lesson and glossary terms, including plurals", () => {
	expect(terms.find("Load balancers")?.text).toBe("Shares the work.");
	expect(terms.find("heal")?.text).toMatch(/link/);
	expect(terms.find("cat")).toBeUndefined();
});

test("marks only the first whole-word occurrence of a lesson term", () => {
	const fullText = "The load balancer asks. An overload balancer or the load balancer does not.";
	const balancer = { term: "load balancer", text: "Shares the work." };
	expect(terms.split(fullText, fullText)).toEqual([
		"The ",
		balancer,
		" asks. An overload balancer or the load balancer does not.",
	]);
	expect(terms.split("An overload balancer or the load balancer does not.", fullText)).toEqual([
		"An overload balancer or the load balancer does not.",
	]);
	expect(terms.split("The load balancer", "The load balancer", fullText)).toEqual(["The load balancer"]);
});

test("marks a glossary term only if it is the whole fragment, and preserves spaces", () => {
	expect(terms.split("heal", "heal web-3")).toEqual([expect.objectContaining({ term: "heal" })]);
	expect(terms.split("Heal ", "Heal web-3")).toEqual(["Heal "]);
});
