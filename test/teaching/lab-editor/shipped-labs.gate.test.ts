// Also runs under Wine.
/** The labs that come with Quorate beside the built-in ones, which properties.slow.test.ts checks. */
import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { checkEditedLab } from "../../../src/main/programs/editor-check.ts";
import { registry } from "../../../src/os/registry.ts";

const resources = join(import.meta.dirname, "../../../resources");

test.each(globSync("{examples,lessons,programs}/**/*.yaml", { cwd: resources }))(
	"%s gets no unintended warning",
	(file) => {
		const path = join(resources, file);
		const { problems } = checkEditedLab({ text: readFileSync(path, "utf8"), folder: dirname(path) }, registry.values());
		// Students have to add the link between these servers.
		const intended = file.includes("design-failover")
			? ["server-1 cannot reach server-2", "server-2 cannot reach server-1"]
			: [];
		expect(problems.map(({ message }) => message)).toEqual(intended.map((text) => expect.stringContaining(text)));
	},
);
