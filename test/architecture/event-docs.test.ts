import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { eventDocs, eventDocsPath } from "../../scripts/generate-event-docs.ts";

it("docs/reference/events.md matches the event schema (regenerate with node scripts/generate-event-docs.ts)", () => {
	expect(readFileSync(eventDocsPath, "utf8")).toBe(eventDocs());
});
