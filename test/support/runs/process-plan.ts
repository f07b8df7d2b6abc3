/** The fixed run of the service `process`: a recording written by hand, which ends in each way that one can. */
import { hashInput, type ProcessBoot, type ProcessMessage } from "../../../src/os/process/recording.ts";
import { registry } from "../../../src/os/registry.ts";
import type { PlainValue } from "../../../src/shared/codec.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { tinyPlan } from "../kernel/tiny-plan.ts";

const hello: ProcessMessage = ["hello", '{"type":"hello"}'];
const latencyUs = 1_000;

function recorded(batches: ProcessBoot["batches"]): {
	readonly services: readonly { readonly service: string; readonly config: PlainValue }[];
} {
	return {
		services: [
			{
				service: "process",
				config: { boots: [{ incarnation: 1, batches, endLocalUs: 500_000 }] } as unknown as PlainValue,
			},
		],
	};
}

export function processPlan(): Plan {
	const afterHello = hashInput(0, 10_000 + latencyUs, { from: "n0", body: hello });
	const nodes = {
		n0: recorded([[10_000, 0, ["n1", "n2"].map((to) => ["send", to, hello] as const)]]),
		n1: recorded([
			[20_000, afterHello, [["log", "greeted"] as const, ["fail", "the process exited with status 1"] as const]],
		]),
		n2: recorded([[20_000, 0, [["log", "never played"]]]]),
	};
	return tinyPlan(
		{ nodes, physics: { floorUs: latencyUs, jitter: { kind: "constant", us: 0 } }, story: [[600_000, "restart n0"]] },
		registry,
	);
}
