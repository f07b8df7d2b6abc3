import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { withSettingsTables } from "../../../shared/lab/settings-table.ts";
import { registry } from "../../registry.ts";

const folder = new URL("../../../../docs/reference/os/", import.meta.url);
const pages = readdirSync(folder).map((name) => readFileSync(new URL(name, folder), "utf8"));
const regenerate = (page: string): string => withSettingsTables(page, (service) => registry.get(service)?.settings);

test("the tables of settings in docs/reference/os are up to date (else run: node scripts/write-settings-docs.ts)", () => {
	for (const page of pages) expect(page).toBe(regenerate(page));
});

test("every service with settings has one table", () => {
	const documented = pages.flatMap((page) =>
		[...page.matchAll(/^<!-- settings: (\S+) -->\n\| key of/gm)].map(([, service]) => service),
	);
	const declaring = [...registry.values()].filter(({ settings = [] }) => settings.length > 0).map(({ name }) => name);
	expect(documented.sort()).toEqual(declaring.sort());
});

test("a table has the help, values and default of each setting, and hand-written text around it stays", () => {
	const page = (table: string) =>
		`# Tickets\n\n| mine |\n\n<!-- settings: ticket-client -->\n${table}<!-- /settings -->\n\nA $& limit.\n`;
	const table = [
		"| key of `ticket-client` | meaning | values | default |",
		"| --- | --- | --- | --- |",
		"| `server` | The node that gives the tickets. | a node | required |",
		"| `period` | The time between two tickets. | at least 1ms | `1s` |",
		"| `timeout` | How long the client waits for an answer. | at least 1ms | `500ms` |",
	];
	expect(regenerate(page("| old |\n"))).toBe(page(`${table.join("\n")}\n`));
	expect(regenerate(page("A sentence between the markers.\n"))).toContain("A sentence between the markers.");
});
