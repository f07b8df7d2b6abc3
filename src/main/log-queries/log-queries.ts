/** The queries about the events of a recorded branch. They run on a reader thread, so they may block. */

import type { CallName, CallReply, CallRequest } from "../../contract/calls.ts";
import { pageBytesMax } from "../../contract/views.ts";
import { toHex } from "../../core/digest.ts";
import type { ServiceRegistry } from "../../core/node-api.ts";
import { addedCommandLines, withAttachmentNames } from "../../engine/run/recover-overrides.ts";
import type { SavedRun } from "../../engine/why/saved-run.ts";
import { serviceTables } from "../../os/registry.ts";
import { scenarioLine, withRestGroup } from "../../shared/command/command-grammar.ts";
import { isSkipLine } from "../../shared/command/descriptors/skip.ts";
import { QuorateError } from "../../shared/errors.ts";
import { ScenarioAttachments } from "../../shared/lab/scenario-attachments.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { detachFiles } from "../../shared/program/attached-files.ts";
import { ShellHistory } from "../batch/measure/shell-history.ts";
import { explainShownRun, type ShownQuestion, shownRunOf } from "../batch/why/shown-failures.ts";
import { SeriesFold } from "../export/series.ts";
import { externalCommands } from "../run/external-commands.ts";
import type { PastNodes, RerunSource } from "../run/past-nodes.ts";
import { readShownStory } from "../run/stories.ts";
import { findRestarts } from "../run/waits/find-restarts.ts";
import { findWaits } from "../run/waits/find-waits.ts";
import type { FailedRun } from "../run/waits/probed-run.ts";
import type { LogLocation, OpenLog } from "../session-store/log-location.ts";
import { BranchSummaries } from "./branch-summaries.ts";
import { computeCausalCone, eventAt } from "./causality.ts";
import { computeChart } from "./chart.ts";
import { compareLogs } from "./compare.ts";
import { type ExportParams, exportLog } from "./export-job.ts";
import { explainForPreview, type PreviewParams, previewExport } from "./export-preview.ts";
import { manualCommands } from "./manual-commands.ts";
import { findMessagesInRange } from "./messages.ts";
import { findNeighbours } from "./neighbours.ts";
import type { OpenLogs } from "./open-logs.ts";
import { queryEventPage, singleEventPage } from "./pages.ts";
import type { QueryHandlers, QueryHooks } from "./query-hooks.ts";
import { type ScanContext, scanInSlices } from "./sliced-scan.ts";
import { lastEventUs, type StateIndex } from "./state-index.ts";
import { findBreakingStep } from "./steps/breaking-step.ts";
import type { ProgramLines } from "./steps/program-lines.ts";
import { readRequests } from "./steps/traffic.ts";
import { SpanFold } from "./traces.ts";
import { computeXray } from "./xray.ts";

export type LogCall = Exclude<CallName & `log.${string}`, "log.compare">;

interface InLog {
	readonly location: LogLocation;
}

/** The contract's log calls, with the run id replaced by the `location` of its log. */
type LogCallHandlers = {
	readonly [Call in LogCall]: (
		params: InLog & { readonly request: Omit<CallRequest<Call>, "runId"> },
		hooks: QueryHooks,
	) => CallReply<Call> | Promise<CallReply<Call>>;
};

export interface LogQueryDependencies {
	readonly logs: OpenLogs;
	readonly registry: ServiceRegistry;
	/** Events per slice of a long scan. */
	readonly sliceEvents: number;
}

export function createLogQueries({ logs, registry, sliceEvents }: LogQueryDependencies) {
	const branches = new BranchSummaries(registry);

	function scanContext(location: LogLocation, { yieldControl }: QueryHooks): ScanContext {
		return { log: () => logs.open(location), sliceEvents, yieldControl };
	}

	function pastNodes(location: LogLocation): PastNodes {
		return logs.indexesFor(location, logs.open(location)).pastNodes;
	}

	function programLines(location: LogLocation): ProgramLines {
		return logs.indexesFor(location, logs.open(location)).programSteps.lines;
	}

	function rerunSource(location: LogLocation, hooks: QueryHooks): RerunSource {
		return { ...scanContext(location, hooks), flushedUs: location.flushedUs };
	}

	/** Null if this version gives other events. */
	async function repeatableRun(location: LogLocation, hooks: QueryHooks): Promise<FailedRun | null> {
		if (!(await pastNodes(location).isRepeatable(rerunSource(location, hooks), Number.POSITIVE_INFINITY))) return null;
		const { session, branch } = logs.open(location);
		const run = { plan: session.plan, seed: session.header.seed, commands: externalCommands(session, branch) };
		return { ...run, endUs: session.head(branch).untilUs, yieldControl: hooks.yieldControl };
	}

	/** Advances the state index to `atUs`, in slices. */
	async function advanceIndex(
		location: LogLocation,
		atUs: number,
		{ yieldControl }: QueryHooks,
	): Promise<{ readonly log: OpenLog; readonly stateIndex: StateIndex }> {
		let log = logs.open(location);
		const { stateIndex } = logs.indexesFor(location, log);
		while (!stateIndex.advanceTowards(log, atUs, sliceEvents)) {
			await yieldControl();
			log = logs.open(location);
		}
		return { log, stateIndex };
	}

	return {
		"log.events": ({ location, request }, hooks) => queryEventPage(scanContext(location, hooks), request),
		"log.event": ({ location, request: { index } }) => {
			const log = logs.open(location);
			const event = eventAt(log, index);
			return {
				page: singleEventPage(event, log.eventCount),
				neighbours: event === undefined ? [] : findNeighbours(log, event),
			};
		},
		"log.causality": ({ location, request: { index, limit } }, hooks) =>
			computeCausalCone(scanContext(location, hooks), index, limit),
		"log.density": async ({ location, request }, { onProgress, yieldControl }) => {
			requireValidRange(request);
			let log = logs.open(location);
			requireResultSize(request.buckets * (request.nodes?.length ?? log.session.plan.nodes.length) * 8);
			const { density } = logs.indexesFor(location, log);
			const isLong = log.eventCount - density.eventCount > sliceEvents;
			while (!density.advance(log, sliceEvents)) {
				onProgress(density.eventCount, log.eventCount);
				await yieldControl();
				// An interleaved query may have reopened the file.
				log = logs.open(location);
			}
			if (isLong) onProgress(log.eventCount, log.eventCount);
			return density.query(log, request);
		},
		"log.turningPoints": ({ location, request }, hooks) => {
			requireValidRange(request);
			const { account } = logs.indexesFor(location, logs.open(location));
			return account.query(scanContext(location, hooks), request, location.flushedUs);
		},
		"log.timeline": ({ location, request }, hooks) => {
			requireValidRange({ fromUs: request.fromUs ?? 0, toUs: request.toUs ?? Number.POSITIVE_INFINITY });
			const { timeline } = logs.indexesFor(location, logs.open(location));
			return timeline.query(scanContext(location, hooks), request, location.flushedUs);
		},
		"log.messages": ({ location, request }, hooks) => {
			requireValidRange(request);
			return findMessagesInRange(scanContext(location, hooks), request);
		},
		"log.view": async ({ location, request: { atUs } }, hooks) => {
			const { log, stateIndex } = await advanceIndex(location, atUs, hooks);
			return stateIndex.at(log, atUs);
		},
		"log.facts": async ({ location, request }, hooks) => {
			const { log, stateIndex } = await advanceIndex(location, request.atUs ?? lastEventUs(logs.open(location)), hooks);
			return stateIndex.factsAt(log, request);
		},
		"log.step": ({ location, request }, hooks) =>
			logs.indexesFor(location, logs.open(location)).programSteps.query(scanContext(location, hooks), request),
		"log.stepChange": ({ location, request }, hooks) =>
			logs.indexesFor(location, logs.open(location)).programSteps.findChange(scanContext(location, hooks), request),
		"log.stepLines": ({ location, request }, hooks) =>
			programLines(location).ofStep(scanContext(location, hooks), request.step),
		"log.lineValues": ({ location, request }, hooks) =>
			programLines(location).valuesAt(scanContext(location, hooks), request),
		"log.lineResume": ({ location, request }, hooks) =>
			programLines(location).findResume(scanContext(location, hooks), request),
		"log.lineSteps": ({ location, request }, hooks) =>
			programLines(location).stepsAt(scanContext(location, hooks), request),
		"log.unusedLines": ({ location, request }, hooks) =>
			programLines(location).unusedIn(scanContext(location, hooks), request.path),
		/** A node at a past time; null if the rerun cannot show it. */
		"log.node": ({ location, request }: InLog & { readonly request: { node: number; atUs: number } }, hooks) =>
			pastNodes(location).contentsAt(rerunSource(location, hooks), request),
		/** Prepares for a branch, or for a story, that begins soon after `untilUs`. */
		"log.trail": async ({ location, untilUs }: InLog & { readonly untilUs: number }, hooks) => {
			const { account, density, stateIndex } = logs.trailingIndexesFor(location, logs.open(location));
			await account.catchUp(scanContext(location, hooks), untilUs);
			while (!stateIndex.advanceTowards(logs.open(location), untilUs - 1, sliceEvents)) await hooks.yieldControl();
			const eventCount = stateIndex.eventCountAt(logs.open(location), untilUs - 1);
			while (density.eventCount < eventCount && !density.advance({ ...logs.open(location), eventCount }, sliceEvents))
				await hooks.yieldControl();
			await pastNodes(location).contentsAt(rerunSource(location, hooks), { node: 0, atUs: untilUs });
		},
		"log.timers": async ({ location, request: { atUs } }, hooks) => {
			const source = rerunSource(location, hooks);
			return { timers: (await pastNodes(location).timersAt(source, atUs ?? Number.POSITIVE_INFINITY)) ?? [] };
		},
		"log.breakingStep": ({ location, request }) => ({ step: findBreakingStep(logs.open(location), request) }),
		"log.requests": ({ location, request }, hooks) => readRequests(scanContext(location, hooks), request),
		"log.waits": async ({ location, request }, hooks) => {
			const run = await repeatableRun(location, hooks);
			return { notes: run === null ? [] : await findWaits(run, request) };
		},
		"log.restarts": async ({ location, request }, hooks) => {
			const run = await repeatableRun(location, hooks);
			return { restarts: run === null ? [] : await findRestarts(run, request.untilUs) };
		},
		"log.traces": async ({ location, request }, hooks) => {
			requireValidRange(request);
			const { traces } = logs.indexesFor(location, logs.open(location));
			return traces.query(scanContext(location, hooks), request);
		},
		"log.spans": async ({ location, request }, hooks) => {
			const fold = new SpanFold(request);
			await scanInSlices(scanContext(location, hooks), {}, (event) => fold.apply(event));
			return fold.result();
		},
		"log.story": async ({ location, request: { subject, atUs } }, hooks) => {
			const options = { subject, atUs, pastNodes: pastNodes(location) };
			return { story: await readShownStory(rerunSource(location, hooks), options) };
		},
		"log.xray": ({ location, request }, hooks) => computeXray(scanContext(location, hooks), request),
		"log.series": async ({ location, request }, hooks) => {
			requireValidRange(request);
			const { session } = logs.open(location);
			const { plan } = session;
			const { untilUs: reachUs } = session.head(location.branch);
			requireResultSize(request.points * (request.nodes?.length ?? plan.nodes.length) * 8);
			const fold = new SeriesFold(plan, request);
			await scanInSlices(scanContext(location, hooks), { toUs: request.toUs }, (event) => {
				fold.add(event);
				return false;
			});
			return fold.result(reachUs);
		},
		"log.clocks": ({ location, request }) => {
			requireValidRange(request);
			const log = logs.open(location);
			const nodes = (request.nodes ?? log.session.plan.nodes.map((_, node) => node)).filter(
				(node) => node < log.session.plan.nodes.length,
			);
			const grid = {
				fromUs: request.fromUs,
				stepUs: (request.toUs - request.fromUs) / (request.points - 1),
				points: request.points,
			};
			const wallTimesUs = logs.indexesFor(location, log).stateIndex.clocks(log, nodes, grid);
			return { ...grid, nodes, wallUs: new Uint8Array(wallTimesUs.buffer) };
		},
		"log.chart": ({ location, request }, hooks) => {
			requireValidRange(request);
			const { session } = logs.open(location);
			return computeChart(scanContext(location, hooks), request, {
				plan: session.plan,
				registry,
				reachUs: Math.max(session.head(location.branch).untilUs, location.flushedUs ?? 0),
			});
		},
		"log.commands": async ({ location }, hooks) => ({
			commands: await manualCommands(scanContext(location, hooks)),
		}),
		"log.head": async ({ location }, hooks) => {
			const { session, branch } = scanContext(location, hooks).log();
			const { eventCount, untilUs, digest } = session.head(branch);
			return { events: eventCount, untilUs, digest: toHex(digest) };
		},
		"log.branches": async ({ location, request }, hooks) => ({
			branches: await branches.query(location, request.hasOutcomes, (branch) => scanContext(branch, hooks)),
		}),
		"log.compare": ({ location, other }: InLog & { readonly other: LogLocation }, { yieldControl }) =>
			compareLogs({
				logs: () => [logs.open(location), logs.open(other)],
				sliceEvents,
				yieldControl,
			}),
		shellHistory: async ({ location, line }: InLog & { readonly line: string | null }, hooks) => {
			const history = new ShellHistory(logs.open(location).session.plan);
			await scanInSlices(scanContext(location, hooks), {}, (event) => {
				history.apply(event);
				return false;
			});
			return {
				lines: history.lines,
				untilUs: history.untilUs,
				measured: line === null ? null : history.measurable(line),
			};
		},
		scenario: async ({ location, plan, labText }: InLog & { readonly plan: Plan; readonly labText: string }, hooks) => {
			const commands = await manualCommands(scanContext(location, hooks));
			const attachments = new ScenarioAttachments(detachFiles(labText).files, plan);
			// A `save` that only asked for its file would now get one.
			const given = commands.filter(({ line }) => !isSkipLine(line) && attachments.findLackingFile(line) === undefined);
			const files = attachments.adopt(given);
			const lines = [
				...withAttachmentNames(addedCommandLines(serviceTables, plan, labText), plan, labText),
				...given.map(({ atUs, line }) => scenarioLine(withRestGroup({ atUs, line: attachments.unbind(line) }, plan))),
			];
			return { lines, files, ...(commands.some(({ line }) => isSkipLine(line)) && { hasSkips: true }) };
		},
		/** The input of `causes`, or why there is none. */
		shownRun: ({ location, question }: InLog & { readonly question: ShownQuestion }) =>
			shownRunOf(logs.open(location), question),
		/** Needs a thread of its own. Its progress has the answers so far. */
		causes: (saved: SavedRun, { onProgress }) =>
			explainShownRun(saved, (found) => onProgress(found.runCount, found.runCount, found)),
		/** Needs a thread of its own. */
		reportCauses: ({ location }: InLog, hooks) => explainForPreview(logs.open(location), hooks),
		"log.exportPreview": (params: PreviewParams, { yieldControl }) => previewExport(params, { registry, yieldControl }),
		export: (params: ExportParams, { onProgress }) => exportLog(logs.open(params.location), params, onProgress),
	} satisfies LogCallHandlers & QueryHandlers;
}

function requireValidRange({ fromUs, toUs }: { readonly fromUs: number; readonly toUs: number }): void {
	if (toUs < fromUs) throw new QuorateError("usage", "The period ends before it begins");
}

function requireResultSize(bytes: number): void {
	if (bytes > pageBytesMax)
		throw new QuorateError("usage", "The result is too large", { advice: "Select a shorter period or fewer nodes." });
}
