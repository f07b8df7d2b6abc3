/** Offers "Run again with this version" when a session of another version cannot be continued. */
import type { CallRequest } from "../../../../application/contract/calls.ts";
import { QuorateError } from "../../../../shared/errors.ts";
import { strings } from "../../../strings.ts";
import type { RunHost } from "./run-host.ts";

/** Like `RunHost.attempt`, for a call that continues this branch or branches from it. */
export async function attemptToContinue<Reply>(
	host: RunHost,
	{ session, branch }: CallRequest<"runs.rerun">,
	reply: Promise<Reply>,
): Promise<Reply | undefined> {
	const runAgain = async (): Promise<void> => {
		const started = await host.attempt(host.client.call("runs.rerun", { session, branch }));
		if (started !== undefined) await host.show(started.run, strings.run.ranAgain);
	};
	try {
		return await reply;
	} catch (error) {
		if (error instanceof QuorateError && error.code === "session-outdated")
			host.notify("warning", error.message, {
				kept: error.kept,
				action: { label: strings.run.runAgain, perform: () => void runAgain() },
			});
		else host.fail(error);
		return undefined;
	}
}
