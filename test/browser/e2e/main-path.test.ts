/** The fast tier's only browser test: the main job from end to end. The other tiers cover the details. */

import { test } from "vitest";
import { browserSkipReason } from "../../support/browser/browser.ts";
import { walkMainPath } from "./main-path.ts";
import { setUpSuiteWindow } from "./suite-window-fixture.ts";

const fixture = setUpSuiteWindow({ executor: "automatic" });
const title = "a run with a cut link and a crash is saved, reopened, replayed, verified and exported";
const skipNote = browserSkipReason === null ? "" : ` [NOT RUN: ${browserSkipReason}]`;

test.skipIf(browserSkipReason)(title + skipNote, async () => {
	await walkMainPath(fixture);
});
