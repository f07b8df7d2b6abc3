/**
 * `node scripts/write-settings-docs.ts` generates the tables of settings in docs/reference/os from the services'
 * declarations. A test fails when one is out of date.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { registry } from "../src/os/registry.ts";
import { withSettingsTables } from "../src/shared/lab/settings-table.ts";

const folder = new URL("../docs/reference/os/", import.meta.url);
for (const name of readdirSync(folder).filter((file) => file.endsWith(".md"))) {
	const path = new URL(name, folder);
	const page = withSettingsTables(readFileSync(path, "utf8"), (service) => registry.get(service)?.settings);
	writeFileSync(path, page);
}
