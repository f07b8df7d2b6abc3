/** Runs a lab, and keeps the kernel's own state at many times next to what the window gets at a few. */

import { CheckSet } from "../../../src/core/checks/check-set.ts";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import type { NodeStatus } from "../../../src/core/kernel/node-state.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { captionFactNames, captionScene, readCaptions } from "../../../src/drawing/run-captions.ts";
import { describeScene, type TopologyScene } from "../../../src/drawing/topology/topology-scene.ts";
import { RunAccount } from "../../../src/main/run/run-account.ts";
import { createTrafficFold } from "../../../src/main/simulation/traffic-folds.ts";
import { captionsByName, roleResolver, serviceProfiles } from "../../../src/os/profiles.ts";
import { registry } from "../../../src/os/registry.ts";
import type { SituationInput } from "../../../src/renderer/features/run/status/situation.ts";
import type { Command } from "../../../src/shared/command/command.ts";
import { recordLengthWord } from "../../../src/shared/events/event-record.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { LatestFacts } from "../../../src/shared/projection/latest-facts.ts";
import { MessageTypes } from "../../../src/shared/projection/message-types.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import { MemorySource } from "../../support/exports/memory-source.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import type { Unit } from "../health/work-ledger.ts";
import { observeWork } from "../health/work-truth.ts";
import { advance } from "../pictures/kernel-truth.ts";
import { listRequests, type Request, watchGivingUp } from "../pictures/traffic-truth.ts";

export interface LabRun {
	readonly plan: Plan;
	readonly seed: number;
	/** The faults of free play, which has no scenario. */
	readonly typed: Plan["story"];
	/** Ascending. The run ends just after the last. */
	readonly timesUs: readonly number[];
}

export type Memory = { readonly [field: string]: unknown };

export interface NodeTruth {
	readonly status: NodeStatus;
	readonly slowdown: number;
	readonly skewUs: number;
	/** By service. Empty while the node is not running. */
	readonly memories: { readonly [service: string]: Memory | undefined };
}

/** The kernel after all events up to a time. */
export interface Sample {
	readonly atUs: number;
	readonly nodes: readonly NodeTruth[];
}

export interface Moment extends Sample {
	/** Those that the kernel has passed to its network. */
	readonly commands: readonly Command[];
	/** Not truth: what the window gets. */
	readonly window: { readonly scene: TopologyScene; readonly status: SituationInput };
}

export interface ObservedLab {
	readonly plan: Plan;
	readonly log: EventList;
	readonly units: readonly Readonly<Unit>[];
	readonly requests: readonly Request[];
	/** Ascending, with the moments. */
	readonly samples: readonly Sample[];
	readonly moments: readonly Moment[];
	/** The recording, for the report. */
	readonly source: MemorySource;
}

const sampleStepUs = 250_000;
/** A node publishes a change once it is synced, which takes at most this long on a healthy disk. */
export const syncUs = 20_000;

function sampleKernel(kernel: Kernel, atUs: number): Sample {
	const nodes = kernel.nodes.map(({ status, factorMilli }, node) => ({
		status,
		slowdown: factorMilli / 1_000,
		skewUs: kernel.wallUs(node) - kernel.nowUs,
		memories: structuredClone(kernel.inspect(node) ?? {}),
	}));
	return { atUs, nodes };
}

/** Also just before each command, so that the last memory of a crashed node is known. */
function sampleTimesUs({ plan, typed, timesUs }: LabRun): readonly number[] {
	const lastUs = Math.max(...timesUs);
	const regular = Array.from({ length: lastUs / sampleStepUs }, (_, step) => step * sampleStepUs);
	const beforeCommands = [...plan.story, ...typed].map(({ atUs }) => atUs - 1);
	const all = [...regular, ...beforeCommands, ...timesUs.flatMap((atUs) => [atUs - syncUs, atUs])];
	return [...new Set(all)].filter((atUs) => atUs >= 0 && atUs <= lastUs).sort((a, b) => a - b);
}

/** Folds the events as the window's readers do. */
function followAsWindow({ plan, log }: Kernel, checks: CheckSet): (sample: Sample) => Moment["window"] {
	const projection = new Projection(plan, serviceProfiles);
	const facts = new LatestFacts();
	const account = new RunAccount(plan, registry);
	const traffic = createTrafficFold(plan, "full");
	for (const observer of [facts, account, checks]) log.observe(observer);
	log.observe({
		onEvent(words, start, index) {
			projection.apply(words, start, index);
			traffic?.onEvent(words, start);
		},
	});
	return ({ atUs, nodes }) => {
		projection.advanceTo(atUs);
		const view = projection.snapshot();
		const skewsUs = nodes.map(({ skewUs }) => skewUs);
		const { entries } = facts.query(new Set(captionFactNames(plan, captionsByName)));
		const state = { plan, facts: entries, cluster: view, skewsUs, traffic: traffic?.at(atUs) };
		const captions = readCaptions(state, captionsByName);
		const roleFacts = facts.query(new Set(roleResolver.factNameIndexes(plan))).entries;
		const nodeRoles = roleResolver.resolve(plan, roleFacts, view.nodes);
		const health = { ...account.healthAt({ atUs, reachedUs: atUs }), eventCount: view.events };
		const snapshot = { view, checks: checks.verdicts(atUs) };
		return {
			scene: captionScene(describeScene({ plan, view, nodeRoles, skewsUs }), captions),
			status: { plan, snapshot, health, conclusion: captions.conclusion, account: "current" },
		};
	};
}

export function observeLab(run: LabRun): ObservedLab {
	const { plan, seed, typed, timesUs } = run;
	const kernel = new Kernel({ plan, seed, executor: new InlineExecutor(registry) });
	const [log, source, checks] = [new EventList(plan), new MemorySource(plan), new CheckSet(plan, registry)];
	const units = observeWork(kernel);
	const readWindow = followAsWindow(kernel, checks);
	const types = MessageTypes.forPlan(plan);
	kernel.log.observe(log);
	kernel.log.observe({
		onEvent(words, start, index) {
			const end = start + (words[start + recordLengthWord] as number);
			types?.onEvent(words, start);
			const messageType = types?.typeOfRecord(words, start);
			source.stored.push({ index, words: words.slice(start, end), start: 0, ...(messageType && { messageType }) });
		},
	});
	for (const { atUs, line } of typed) kernel.command(line, atUs);
	const commands: Command[] = [];
	const samples: Sample[] = [];
	const moments: Moment[] = [];
	const gaveUpUs = watchGivingUp(() => {
		for (const atUs of sampleTimesUs(run)) {
			commands.push(...advance(kernel, atUs + 1));
			const sample = sampleKernel(kernel, atUs);
			samples.push(sample);
			if (timesUs.includes(atUs)) moments.push({ ...sample, commands: [...commands], window: readWindow(sample) });
		}
	});
	const untilUs = kernel.nowUs;
	const head = { ...source.head(), untilUs, finished: untilUs === plan.untilUs, verdicts: checks.verdicts(untilUs) };
	Object.assign(source, { header: { ...source.header, seed }, head: () => head });
	source.commandList = kernel.scenario.map((command, sequence) => ({ ...command, sequence, origin: "lab" }));
	kernel.close();
	return { plan, log, units, requests: listRequests(plan, log, gaveUpUs), samples, moments, source };
}
