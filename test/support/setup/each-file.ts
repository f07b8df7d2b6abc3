/** Vitest runs this before each test file. Most files share a process, so none may leave anything replaced. */
import * as fc from "fast-check";
import { afterAll, vi } from "vitest";
import "../../../scripts/sandbox/install-from-source.ts";

// A property test without a seed of its own would try other cases in each run.
fc.configureGlobal({ seed: 1 });

afterAll(() => {
	vi.useRealTimers();
	vi.restoreAllMocks();
	vi.unstubAllGlobals();
	vi.unstubAllEnvs();
});
