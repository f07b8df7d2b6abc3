/** Offers "Run again with this version" where this version cannot repeat a saved session. */
import type { CallRequest } from "../../../../contract/calls.ts";
import { QuorateError } from "../../../../shared/errors.ts";
import type { Notice } from "../../../state/notices.ts";
import { strings } from "../../../strings.ts";
import type { RunHost } from "./run-host.ts";

type SavedBranch = CallRequest<"runs.rerun">;

export const isOutdatedError = (error: unknown): error is QuorateError =>
	error instanceof QuorateError && error.code === "session-outdated";

/** Starts and shows a new session with the lab, seed and commands of this branch. */
export function runAgainAction(host: RunHost, { session, branch }: SavedBranch): NonNullable<Notice["action"]> {
	const runAgain = async (): Promise<void> => {
		const started = await host.attempt(host.client.call("runs.rerun", { session, branch }));
		if (started !== undefined) await host.show(started.run, strings.run.ranAgain);
	};
	return { label: strings.run.runAgain, perform: () => void runAgain() };
}

/** Like `RunHost.attempt`, for a call that continues this branch or branches from it. */
export async function attemptToContinue<Reply>(
	host: RunHost,
	saved: SavedBranch,
	reply: Promise<Reply>,
): Promise<Reply | undefined> {
	try {
		return await reply;
	} catch (error) {
		if (isOutdatedError(error))
			host.notify("warning", error.message, { kept: error.kept, action: runAgainAction(host, saved) });
		else host.fail(error);
		return undefined;
	}
}
