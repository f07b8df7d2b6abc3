/** Carries out a lab's first experiment as a hesitant user would, beside the same run without it. */
import type { TopologyScene } from "../../../src/drawing/topology/topology-scene.ts";
import { required } from "../../../src/shared/errors.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { parseDurationUs } from "../../../src/shared/units.ts";
import { snapshotsOfRun } from "../../support/drawing/flow-picture.ts";
import { ToldRun } from "../../support/runs/told-run.ts";
import type { FirstExperiment } from "./first-experiments.ts";

/** Before each click, in real time. */
const hesitationUsMax = 4_000_000;
/** Its multiples modulo 1 are spread evenly. */
const goldenRatio = (1 + Math.sqrt(5)) / 2;

function hesitate(plan: Plan, { commands, effects, seconds, doneSeconds = seconds[1] }: FirstExperiment, seed: number) {
	const timeOf = (command: string): number => parseDurationUs(command.slice(0, command.indexOf(" ")));
	const clickTimesUs = [...new Set(commands.map(timeOf))];
	const hesitationUs = Math.round(((seed * goldenRatio) % 1) * hesitationUsMax * Number(plan.freePlay?.speed));
	const delay = (atUs: number): number => atUs + hesitationUs * clickTimesUs.filter((us) => us <= atUs).length;
	const delayText = (time: string): string => `${delay(parseDurationUs(time))}us`;
	return {
		commands: commands.map((command) => command.replace(/\S+/, delayText)),
		effects: effects.map((effect) => effect.replaceAll(/(?<=\b(after|before|between|and) )\S+/g, delayText)),
		shownUs: delay(Math.round(seconds[1] * 1_000_000)),
		untilUs: delay(Math.round(doneSeconds * 1_000_000)),
	};
}

/** Leaves out what the fault itself draws: the crosses, and the captions of stopped nodes. */
function marksOf(scene: TopologyScene, stopped: ReadonlySet<number>): string {
	return JSON.stringify([
		scene.nodes.filter((_, node) => !stopped.has(node)).map(({ caption, tile }) => [caption?.text, tile?.state]),
		scene.shelves?.map(({ tokens }) => tokens.map(({ slot, text, state }) => [slot, text, state])),
		scene.arrows?.map(({ from, to, kind }) => [from, to, kind]),
		scene.computer?.handovers,
		scene.screen?.buffer.map(({ source }) => source),
		scene.gauges?.map(({ texts }) => texts),
		scene.flows?.filter(({ isFailing }) => isFailing).map(({ from, to }) => [from, to]),
	]);
}

const sceneAt = (run: ToldRun, atUs: number): TopologyScene =>
	required(snapshotsOfRun(run, [atUs])[0], "a snapshot").scene;

function unmetEffects({ plan, verdicts }: ToldRun): readonly string[] {
	const isMet = (effect: string): boolean =>
		verdicts.some(({ id, ok, result }) => id === effect && (effect.startsWith("not ") ? result === "failed" : ok));
	return plan.checks.map(({ id }) => id).filter((effect) => !isMet(effect));
}

/** @returns how the experiment fell short of its promise; empty if it did not */
export function tryExperiment(plan: Plan, experiment: FirstExperiment, seed: number): readonly string[] {
	const { victim, canHappenAnyway } = experiment;
	const { commands, effects, shownUs, untilUs } = hesitate(plan, experiment, seed);
	const run = (lines: readonly string[], conditions = effects): ToldRun => {
		const checks = conditions.map((id) => ({ id, expression: id.replace(/^not /, ""), shows: id }));
		return new ToldRun({ ...plan, untilUs, labUntilUs: untilUs, checks }, { seed, commands: lines });
	};
	const aim = ({ name, check }: NonNullable<typeof victim>): readonly string[] => {
		const { verdicts } = run(
			[],
			plan.nodes.map((node) => check.replace(name, node.name)),
		);
		const target = required(plan.nodes[verdicts.findIndex(({ ok }) => ok)], "the victim");
		return commands.map((command) => command.replace(name, target.name));
	};
	const [tried, untouched] = [run(victim === undefined ? commands : aim(victim)), run([])];
	const scene = sceneAt(tried, shownUs);
	const stopped = new Set(
		scene.nodes.flatMap(({ state }, node) => (state === "down" || state === "paused" ? node : [])),
	);
	return [
		...unmetEffects(tried),
		...(!canHappenAnyway && unmetEffects(untouched).length === 0 ? ["it also happens without the commands"] : []),
		...(marksOf(scene, stopped) === marksOf(sceneAt(untouched, shownUs), stopped) ? ["no mark differs"] : []),
	];
}
