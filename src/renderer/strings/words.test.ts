import { expect, test } from "vitest";
import { drawingWords } from "../../shared/drawing/labels.ts";
import { nodeStatuses } from "../../shared/projection/snapshot.ts";
import { strings } from "../strings.ts";
import { viewParts } from "./views/parts.ts";

test("tables, drawings and service views use the same label for each state", () => {
	expect(strings.nodeStates).toEqual(drawingWords.nodeStates);
	expect(strings.linkStates).toEqual(drawingWords.linkStates);
	for (const status of nodeStatuses) expect(viewParts.status[status]).toBe(strings.nodeStates[status]);
	expect(strings.nodeStates.booting).toBe("starting");
});
