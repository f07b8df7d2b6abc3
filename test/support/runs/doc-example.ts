/** Reads the example labs of docs/reference/os, so that tests run what the pages show. */
import { readFileSync } from "node:fs";
import { required } from "../../../src/shared/errors.ts";

/** The text of the page's YAML block that starts with this lab id. */
export function exampleLab({ page, id }: { readonly page: string; readonly id: string }): string {
	const text = readFileSync(new URL(`../../../docs/reference/os/${page}.md`, import.meta.url), "utf8");
	const block = text.split("```yaml\n").find((part) => part.startsWith(`id: ${id}\n`));
	return required(block?.split("```")[0], `the example ${id} in ${page}.md`);
}
