/**
 * The service that runs a user's program in the sandbox. A lab names the program's file, and the compiler supplies this
 * service's config.
 */
import type { PlainValue, Service, ServiceDefinition } from "../../core/node-api.ts";
import { isConfigMap } from "../../shared/lab/settings.ts";
import { programMessageName } from "../../shared/program/message.ts";
import { type ProgramConfig, programService } from "../../shared/program/program.ts";
import { entryReported, judgeFailedFact, judgePassedFact, leaderReported } from "./fact-names.ts";
import { timeoutName, timerName } from "./guest-port.ts";
import { judgeInvariant } from "./judge.ts";
import { RunningProgram } from "./running-program.ts";

function readProgramConfig(given: PlainValue): ProgramConfig {
	const {
		entry,
		config = {},
		isJudge = false,
		showsReports,
	} = isConfigMap(given) ? given : ({} as { readonly [key: string]: PlainValue });
	if (typeof entry !== "string" || !isConfigMap(config) || typeof isJudge !== "boolean")
		throw new Error("program: name the program's file as the service, such as service: ./lock.ts");
	return { entry, config, isJudge, ...(showsReports === true && { showsReports }) };
}

export const programDefinition: ServiceDefinition = {
	name: programService,
	version: 1,
	// Output commit would hide a forgotten `sync`, which is a mistake that students should be able to make.
	outputCommit: false,
	names: [programMessageName, timerName, timeoutName, judgeFailedFact, judgePassedFact, judgeInvariant.name],
	optionalNames: (config) =>
		isConfigMap(config) && config.showsReports === true ? [leaderReported, entryReported] : [],
	bodies: { [programMessageName]: { body: { parts: ["type", "json"] } } },
	invariants: [judgeInvariant],
	needs: { linksTo: [{ to: "lin-kv" }, { to: "seq-kv" }, { to: "lww-kv" }, { to: "lin-tso" }] },
	configure: readProgramConfig,
	start(ctx, config: ProgramConfig): Service {
		const program = new RunningProgram(ctx, config);
		return {
			boot: () => program.boot(),
			on: { [programMessageName]: (message) => program.receive(message) },
			inspect: () => program.inspect(),
		};
	},
};
