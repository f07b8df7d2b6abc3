/** The generated parts of the manual match the code, and the generator leaves the written text alone. */
import { expect, test } from "vitest";
import { table } from "../../scripts/docs/markdown.ts";
import { countWords, readPages, regenerate, servicesOn } from "../../scripts/docs/pages.ts";
import { registry } from "../../src/os/registry.ts";

const pages = readPages();
const generate = (marker: string): string => regenerate(`<!-- generated: ${marker} -->\n<!-- /generated -->`, pages);

test("the generated parts of the manual are up to date (else run: npm run docs)", () => {
	const stale = [...pages].filter(([, page]) => regenerate(page, pages) !== page).map(([path]) => path);
	expect(stale, "Run: npm run docs").toEqual([]);
});

test("every service with settings has one table", () => {
	const documented = [...pages].filter(([path]) => path.startsWith("docs/reference/")).map(([, page]) => page);
	const declaring = [...registry.values()].filter(({ settings = [] }) => settings.length > 0).map(({ name }) => name);
	expect(documented.flatMap(servicesOn).sort()).toEqual(declaring.sort());
});

test.each([
	["<!-- generated: settings ticket-client -->", "<!-- /generated -->"],
	["<!-- settings: ticket-client -->", "<!-- /settings -->"],
])("%s gets the help, values and default of each setting, and the text around it stays", (opening, closing) => {
	const page = (part: string): string => `# Tickets\n\n| mine |\n\n${opening}\n${part}\n${closing}\n\nA $& limit.\n`;
	const rows = [
		"| key of `ticket-client` | meaning | values | default |",
		"| --- | --- | --- | --- |",
		"| `server` | The node that gives the tickets. | a node | required |",
		"| `period` | The time between two tickets. | at least 1ms | `1s` |",
		"| `timeout` | How long the client waits for an answer. | at least 1ms | `500ms` |",
		"",
		"In free play, users can take a ticket.",
	];
	expect(regenerate(page("| old |"), pages)).toBe(page(rows.join("\n")));
	expect(countWords(page("| old |")).written).toBe(8);
});

test("settings that a table higher on the page describes are named, and not described again", () => {
	const marker = (service: string): string => `<!-- settings: ${service} -->\n<!-- /settings -->\n`;
	const page = regenerate(marker("player") + marker("audience"), pages);
	expect(page.match(/^\| `buffer` \|/gm)).toHaveLength(1);
	expect(page).toMatch(/^`audience` also has .*`buffer`.*, which work as in `player`\.$/m);
	// The two services give `endless` different meanings.
	expect(new Set(page.match(/^In free play, .*/gm)).size).toBe(2);
	expect(regenerate(marker("audience"), pages)).toMatch(/^\| `buffer` \|/m);
});

test("an unknown or unclosed marker is an error, so that no written text is replaced", () => {
	expect(() => generate("nothing")).toThrow(/use one of/);
	expect(() => generate("settings nothing")).toThrow(/no service/);
	expect(() => generate("lab-keys nothing")).toThrow(/no keys/);
	const unclosed = "<!-- generated: faults -->\nMy text.\n<!-- generated: labs -->\n<!-- /generated -->\n";
	expect(() => regenerate(unclosed, pages)).toThrow(/has no <!-- \/generated -->/);
});

test("a row of the API begins with the call as a program writes it", () => {
	const calls = [...generate("program-api").matchAll(/^\| `(.+?)` \|/gm)].map(([, call]) => call);
	expect(calls).toEqual(
		expect.arrayContaining([
			"node.peers",
			"node.on(type, handler)",
			"await node.call(to, type, body?, timeout?)",
			"await node.disk.sync()",
			"node.log(...values)",
			"timer.cancel()",
		]),
	);
});

test("a cell shows asterisks and bars as typed, in and outside code", () => {
	expect(table(["web-* or `web-*`, `a|b`"], [])).toBe("| web-\\* or `web-*`, `a\\|b` |\n| --- |");
});
