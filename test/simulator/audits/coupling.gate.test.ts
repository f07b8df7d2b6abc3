import { test } from "vitest";
import { messages, type PartBody, type PartReply } from "../../../src/os/coupling/protocol.ts";
import { workNames } from "../../../src/os/coupling/works.ts";
import { registry } from "../../../src/os/registry.ts";
import { firstSeeds } from "../../support/depth.ts";
import { tinyPlan } from "../../support/kernel/tiny-plan.ts";
import { AuditedRun, expectAgreement } from "./audit.ts";
import { aimsAt, randomFaults } from "./random-faults.ts";

const workers = ["w1", "w2", "w3"];
const worker = { services: [{ service: "coupling-worker", config: { lead: "lead" } }] };
const sizes = { increments: 60, items: 60, order: 6, parts: 6, partWork: "50ms", patience: "100ms" };

/** The parts that were computed for a request which was sent after the lead had received their result. */
function redoneParts(run: AuditedRun): readonly string[] {
	const answered = run.exchanges<PartBody, PartReply>(messages.part).filter(({ reply }) => reply !== undefined);
	const nameOf = ({ input, part }: PartBody): string => `part ${part} of the ${input.work}`;
	return answered
		.filter((later) =>
			answered.some(
				({ request, returnedUs }) => nameOf(request) === nameOf(later.request) && returnedUs <= later.calledUs,
			),
		)
		.map(({ request }) => nameOf(request));
}

/** Whether the unanswered requests can account for all repeated parts: a limit in docs/reference/os/coupling.md. */
function isWithinAllowance(run: AuditedRun, redone: readonly string[]): boolean {
	const unanswered = run.exchanges<PartBody, PartReply>(messages.part).filter(({ reply }) => reply === undefined);
	return workNames.every((work) => {
		const allowance = Math.max(2, unanswered.filter(({ request }) => request.input.work === work).length);
		return redone.filter((name) => name.endsWith(work)).length <= allowance;
	});
}

test("the checks of coupling agree with the lead's counter and with the results that it received", () => {
	expectAgreement(firstSeeds(24, 500), (dice, seed) => {
		const story = randomFaults(dice, {
			nodes: workers,
			copies: workers,
			aims: aimsAt(workers, "count messageDelivered", "count factStated"),
			kinds: ["crash", "powerCut", "pause", "isolate", "aimed", "wipe"],
			fromUs: 15_000,
			untilUs: 500_000,
		});
		const config = {
			...sizes,
			onSilence: dice.pick(["give-again", "start-over"]),
			steps: dice.pick(["counted-once", "counted-each-time"]),
		};
		const nodes = { lead: { services: [{ service: "coupling-lead", config }] }, w1: worker, w2: worker, w3: worker };
		const physics = { floorUs: 2_000, duplicateRatio: dice.pick([0, 0.02]) };
		const plan = tinyPlan({ nodes, story, physics, untilUs: 5_000_000 }, registry);
		const run = new AuditedRun(plan, registry, seed).finish();
		const lead = run.inspect("lead")?.["coupling-lead"];
		const { counter, work } = lead as { counter: number; work: string | null };
		const redone = redoneParts(run);
		const mayBeMissed = redone.length > 0 && isWithinAllowance(run, redone);
		const evidence = {
			"coupling.rightAnswer": work === "counter" || counter === sizes.increments ? [] : [`the counter is ${counter}`],
			...(mayBeMissed ? {} : { "coupling.littleRedone": redone }),
		};
		return { run, evidence };
	});
});
