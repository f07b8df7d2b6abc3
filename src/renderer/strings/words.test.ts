import { expect, test } from "vitest";
import { drawingLabels } from "../../drawing/labels.ts";
import { nodeStatuses } from "../../shared/events/snapshot.ts";
import { strings } from "../strings.ts";
import { viewStrings } from "../views/parts/strings.ts";

test("tables, drawings and service views use the same label for each state", () => {
	expect(strings.nodeStates).toEqual(drawingLabels.nodeStates);
	expect(strings.linkStates).toEqual(drawingLabels.linkStates);
	for (const status of nodeStatuses) expect(viewStrings.status[status]).toBe(strings.nodeStates[status]);
	expect(strings.nodeStates.booting).toBe("starting");
});
