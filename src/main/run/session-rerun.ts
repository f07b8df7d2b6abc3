/** "Run again with this version": the lab, seed and commands of a saved branch, as the input of a new run. */

import type { RecordedCommand } from "../../core/kernel.ts";
import { compileLabText, recoverOverrides } from "../../engine/run/recover-overrides.ts";
import { serviceTables } from "../../os/registry.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { SessionDetail } from "../../shared/session/session.ts";
import { openSession } from "../session-store/reader.ts";
import { externalCommands } from "./external-commands.ts";

export interface Rerun {
	readonly plan: Plan;
	readonly seed: number;
	readonly labText: string;
	readonly guide: string;
	readonly detail: SessionDetail;
	readonly commands: readonly RecordedCommand[];
	/** Where the saved branch stopped. */
	readonly reachedUs: number;
	readonly untilUs: number;
}

/** @throws QuorateError as `openSession` and the lab compiler do */
export function prepareRerun(path: string, branch: number): Rerun {
	const session = openSession(path);
	try {
		const { labText, header } = session;
		// The saved plan lists the message and timer names of the old services, so the lab is compiled again.
		const plan = compileLabText(serviceTables, labText, recoverOverrides(serviceTables, session.plan, labText));
		// The watchdog's commands refer to handlers of the old run.
		const commands = externalCommands(session, branch).filter(({ origin }) => origin === "user");
		const { untilUs: reachedUs, finished } = session.head(branch);
		const untilUs = finished ? reachedUs : Math.max(plan.untilUs, reachedUs);
		return {
			plan,
			seed: header.seed,
			labText,
			guide: session.guide() ?? "",
			detail: header.detail,
			commands,
			reachedUs,
			untilUs,
		};
	} finally {
		session.close();
	}
}
