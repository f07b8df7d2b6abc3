/** Records short sessions, by default of the `ping` lab, optionally with a falsified header or check result. */

import { CheckSet } from "../../../src/core/checks/check-set.ts";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel, type RecordedCommand } from "../../../src/core/kernel.ts";
import { newSession, prepareLab } from "../../../src/main/run/options.ts";
import { CommandRecorder } from "../../../src/main/simulation/command-recorder.ts";
import { registry } from "../../../src/os/registry.ts";
import type { RecordedCheckResult, SessionDetail, SessionHeader } from "../../../src/shared/session/session.ts";
import { DirectRecorder } from "./direct-recorder.ts";

export interface PingSessionOptions {
	readonly detail?: SessionDetail;
	/** Overrides fields of the real header. */
	readonly header?: Partial<SessionHeader>;
	/** Seed of the actual run. If it is not the header's seed, the session does not verify. */
	readonly seedOfEvents?: number;
	readonly commands?: readonly RecordedCommand[];
	/** Ends the recording before the lab ends. */
	readonly stopUs?: number;
	/** The recording ends before the first event. */
	readonly isEmpty?: boolean;
	/** Records this lab instead of `ping`. */
	readonly lab?: string;
	/** The id of a check whose stored result is inverted. */
	readonly invertedCheck?: string;
}

export function recordPing(
	path: string,
	{
		detail = "full",
		header = {},
		seedOfEvents = 1,
		isEmpty = false,
		commands = [],
		stopUs,
		lab: labId = "ping",
		invertedCheck,
	}: PingSessionOptions = {},
): void {
	const { plan, lab } = prepareLab({ lab: labId, untilUs: 2_000_000 }, registry);
	const session = newSession({ plan, seed: 1, labText: lab.text, detail, executor: "inline", createdMs: 0 });
	const recorder = new DirectRecorder({
		kind: "create",
		path,
		session: { ...session, header: { ...session.header, ...header } },
	});
	const kernel = new Kernel({ plan, seed: seedOfEvents, commands, executor: new InlineExecutor(registry) });
	kernel.log.observe(new CommandRecorder(kernel, (command) => recorder.onCommand(command)));
	kernel.log.addSink(recorder);
	const checks = new CheckSet(plan, registry);
	kernel.log.observe(checks);
	if (!isEmpty) kernel.advance({ untilUs: stopUs ?? plan.untilUs });
	kernel.flush();
	const results = checks
		.verdicts(plan.untilUs)
		.map((verdict) =>
			verdict.id === invertedCheck
				? { ...verdict, ok: !verdict.ok, result: verdict.ok ? "failed" : "passed" }
				: verdict,
		);
	const verdicts = isEmpty ? [] : (results as unknown as readonly RecordedCheckResult[]);
	recorder.close({
		untilUs: isEmpty ? 0 : (stopUs ?? plan.untilUs),
		finished: !isEmpty && stopUs === undefined,
		verdicts,
	});
	if (recorder.failure !== null) throw recorder.failure;
}
