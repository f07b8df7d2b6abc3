/** Every service's work has a count that is independent of its declaration. */

import { expect, test } from "vitest";
import { registry } from "../../../src/os/registry.ts";
import { counters, uncountedServices } from "./work-truth.ts";

test("every service has either a counter or a reason why it needs none", () => {
	expect([...Object.keys(counters), ...Object.keys(uncountedServices)].sort()).toEqual([...registry.keys()].sort());
});
