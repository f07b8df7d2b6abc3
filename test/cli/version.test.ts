import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { quorate } from "../support/cli-process.ts";

test("--version prints the version of package.json", async () => {
	const { version } = JSON.parse(readFileSync(new URL("../../package.json", import.meta.url), "utf8")) as {
		readonly version: string;
	};
	expect(await quorate(["--version"])).toMatchObject({ code: 0, out: `${version}\n`, err: "" });
});
