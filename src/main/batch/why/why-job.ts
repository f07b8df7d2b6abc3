/** The work of `quorate why` that pool threads do: one observed run. */

import type { ObservedRun, RunInput } from "../../../engine/why/observed-run.ts";
import { notRepeated, observedRun } from "../../../engine/why/observed-run.ts";
import { serviceTables } from "../../../os/registry.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { CancelFlag } from "../cancel-flag.ts";
import { untilCancelled } from "../cancel-flag.ts";
import { executeHeadless } from "../headless-executor.ts";

export async function observeRun({
	input,
	cancelFlag,
}: {
	readonly input: RunInput;
	readonly cancelFlag: CancelFlag;
}): Promise<ObservedRun | null> {
	try {
		return await executeHeadless(untilCancelled(observedRun(serviceTables, input), cancelFlag));
	} catch (error) {
		if (!(error instanceof QuorateError) || error.code === "cancelled") throw error;
		// An old plan can lack names that this version needs, and a changed lab the node of a user's command.
		return input.saved === undefined ? null : notRepeated;
	}
}
