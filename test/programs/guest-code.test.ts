import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { generateGuestCode, guestCodePath } from "../../scripts/build-guest.ts";

test("the bundled runtime matches its sources", async () => {
	expect(readFileSync(guestCodePath, "utf8") === (await generateGuestCode()), "run: node scripts/build-guest.ts").toBe(
		true,
	);
});
