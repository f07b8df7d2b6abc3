/**
 * Handles queries about recorded logs, with one handler per query. Runs on a reader thread, so it may block.
 * Independent of live runs and windows.
 */

import { pageBytesMax } from "../../application/contract/views.ts";
import { reopenTask } from "../../application/design-task/saved-task.ts";
import { toHex } from "../../core/digest.ts";
import type { ServiceRegistry } from "../../core/node-api.ts";
import { buildDesignLab } from "../../engine/design-test/design-lab.ts";
import { omitFault } from "../../engine/faults/omitted-faults.ts";
import { addedCommandLines, recoverOverrides } from "../../engine/run/recover-overrides.ts";
import { prepareSearch } from "../../engine/search/search-setup.ts";
import { prepareSweep } from "../../engine/sweep/sweep-setup.ts";
import { findDesignRemedies } from "../../engine/why/design-remedies.ts";
import { serviceTables } from "../../os/registry.ts";
import { scenarioLine, withRestGroup } from "../../shared/command/command-grammar.ts";
import { isSkipLine } from "../../shared/command/descriptors/skip.ts";
import { QuorateError, type SerialisedError, serialiseError } from "../../shared/errors.ts";
import { runsProcess } from "../../shared/projection/program-nodes.ts";
import { readHandInBackup } from "../assignment/hand-in-backup.ts";
import { questionsToAssign } from "../assignment/new-assignment.ts";
import { extractRun } from "../assignment/save-hand-in.ts";
import { readSavedBatch } from "../batch/saved-batch.ts";
import { withSweptSettings } from "../batch/swept-settings.ts";
import { explainShownRun, shownRunOf } from "../batch/why/shown-failures.ts";
import { courseQueries } from "../course/course-queries.ts";
import { SeriesFold } from "../export/series.ts";
import { withFileName } from "../files/file-error.ts";
import { exportLessons } from "../lesson-export/export-lessons.ts";
import { completePlan } from "../run/complete-plan.ts";
import { findCourseLesson } from "../run/course-catalog.ts";
import { checkEditedLab } from "../run/editor-check.ts";
import { engineContext } from "../run/engine-context.ts";
import { externalCommands } from "../run/external-commands.ts";
import { FileSummaries } from "../run/file-summaries.ts";
import { resolveLabName } from "../run/lab-catalog.ts";
import { listLessons, readLesson } from "../run/lesson-catalog.ts";
import { readLessonWithHistory } from "../run/lesson-history.ts";
import { defaultTask, prepareLab } from "../run/options.ts";
import { changedPartNames, correctionNotes } from "../run/parts.ts";
import type { PastNodes, RerunSource } from "../run/past-nodes.ts";
import { prepareFork, requireReproducible } from "../run/session-fork.ts";
import { prepareRerun } from "../run/session-rerun.ts";
import { readShownStory } from "../run/stories.ts";
import { findRestarts } from "../run/waits/find-restarts.ts";
import { findWaits } from "../run/waits/find-waits.ts";
import type { FailedRun } from "../run/waits/probed-run.ts";
import { copySession } from "../session-store/copy.ts";
import type { LogLocation, OpenLog } from "../session-store/log-location.ts";
import { openSession, type Session } from "../session-store/reader.ts";
import { recoverSession } from "../session-store/recover-session.ts";
import { readRevision } from "../session-store/revision.ts";
import { SessionWriter } from "../session-store/writer.ts";
import type { RunTask } from "../simulation/cluster-protocol.ts";
import { runCouplingBenchmark } from "../threads/coupling/coupling-benchmark.ts";
import { BranchSummaries } from "./branch-summaries.ts";
import { computeCausalCone, eventAt } from "./causality.ts";
import { computeChart } from "./chart.ts";
import { compareLogs } from "./compare.ts";
import { exportLog } from "./export-job.ts";
import { explainForPreview, previewExport } from "./export-preview.ts";
import { describeLabFully, listLabs, readUserLab } from "./labs.ts";
import { manualCommands } from "./manual-commands.ts";
import { findMessagesInRange } from "./messages.ts";
import { findNeighbours } from "./neighbours.ts";
import { OpenLogs } from "./open-logs.ts";
import { queryEventPage, singleEventPage } from "./pages.ts";
import { prepareTask } from "./prepare-task.ts";
import type { QueryHooks, QueryName, QueryParams, QueryResult } from "./reader-protocol.ts";
import { type ScanContext, scanInSlices } from "./sliced-scan.ts";
import { lastEventUs, type StateIndex } from "./state-index.ts";
import { readRequests } from "./steps/traffic.ts";
import { describeSession, summariseSession } from "./summaries.ts";
import { SpanFold } from "./traces.ts";
import { verifySession } from "./verify-job.ts";
import { computeXray } from "./xray.ts";

const notesReturnedMax = 100_000;
/** Events per slice of a long scan; a slice takes some tens of milliseconds. */
const defaultSliceEvents = 32_768;

export interface LogReaderDependencies {
	readonly registry: ServiceRegistry;
	readonly sliceEvents?: number;
}

export class LogReader {
	readonly #logs: OpenLogs;
	readonly #branches: BranchSummaries;
	readonly #registry: ServiceRegistry;
	readonly #sliceEvents: number;
	readonly #summaries = FileSummaries.fromBuild();

	constructor({ registry, sliceEvents = defaultSliceEvents }: LogReaderDependencies) {
		this.#registry = registry;
		this.#logs = new OpenLogs(registry);
		this.#branches = new BranchSummaries(registry);
		this.#sliceEvents = sliceEvents;
	}

	/** @throws QuorateError */
	async handle<Name extends QueryName>(
		query: Name,
		params: QueryParams<Name>,
		hooks: QueryHooks,
	): Promise<QueryResult<Name>> {
		const handler = (this.#handlers as { readonly [query: string]: (params: never, hooks: QueryHooks) => unknown })[
			query
		];
		if (handler === undefined) throw new QuorateError("internal", `Unknown request: ${query}`);
		return (await handler(params as never, hooks)) as QueryResult<Name>;
	}

	close(): void {
		this.#logs.close();
	}

	readonly #handlers: {
		readonly [Name in QueryName]: (
			params: QueryParams<Name>,
			hooks: QueryHooks,
		) => QueryResult<Name> | Promise<QueryResult<Name>>;
	} = {
		"log.events": ({ location, request }, hooks) => queryEventPage(this.#scanContext(location, hooks), request),
		"log.event": ({ location, request: { index } }) => {
			const log = this.#logs.open(location);
			const event = eventAt(log, index);
			return {
				page: singleEventPage(event, log.eventCount),
				neighbours: event === undefined ? [] : findNeighbours(log, event),
			};
		},
		"log.causality": ({ location, request: { index, limit } }, hooks) =>
			computeCausalCone(this.#scanContext(location, hooks), index, limit),
		"log.density": async ({ location, request }, { onProgress, yieldControl }) => {
			requireValidRange(request);
			let log = this.#logs.open(location);
			requireResultSize(request.buckets * (request.nodes?.length ?? log.session.plan.nodes.length) * 8);
			const { density } = this.#logs.indexesFor(location, log);
			const isLong = log.eventCount - density.eventCount > this.#sliceEvents;
			while (!density.advance(log, this.#sliceEvents)) {
				onProgress(density.eventCount, log.eventCount);
				await yieldControl();
				// An interleaved query may have reopened the file.
				log = this.#logs.open(location);
			}
			if (isLong) onProgress(log.eventCount, log.eventCount);
			return density.query(log, request);
		},
		"log.turningPoints": ({ location, request }, hooks) => {
			requireValidRange(request);
			const { account } = this.#logs.indexesFor(location, this.#logs.open(location));
			return account.query(this.#scanContext(location, hooks), request, location.flushedUs);
		},
		"log.timeline": ({ location, request }, hooks) => {
			requireValidRange({ fromUs: request.fromUs ?? 0, toUs: request.toUs ?? Number.POSITIVE_INFINITY });
			const { timeline } = this.#logs.indexesFor(location, this.#logs.open(location));
			return timeline.query(this.#scanContext(location, hooks), request, location.flushedUs);
		},
		"log.messages": ({ location, request }, hooks) => {
			requireValidRange(request);
			return findMessagesInRange(this.#scanContext(location, hooks), request);
		},
		"log.view": async ({ location, request: { atUs } }, hooks) => {
			const { log, stateIndex } = await this.#advanceIndex(location, atUs, hooks);
			return stateIndex.at(log, atUs);
		},
		"log.facts": async ({ location, request }, hooks) => {
			const { log, stateIndex } = await this.#advanceIndex(
				location,
				request.atUs ?? lastEventUs(this.#logs.open(location)),
				hooks,
			);
			return stateIndex.factsAt(log, request);
		},
		"log.step": ({ location, request }, hooks) =>
			this.#logs
				.indexesFor(location, this.#logs.open(location))
				.programSteps.query(this.#scanContext(location, hooks), request),
		"log.stepChange": ({ location, request }, hooks) =>
			this.#logs
				.indexesFor(location, this.#logs.open(location))
				.programSteps.findChange(this.#scanContext(location, hooks), request),
		"log.node": ({ location, request }, hooks) =>
			this.#pastNodes(location).contentsAt(this.#rerunSource(location, hooks), request),
		"log.timers": async ({ location, request: { atUs } }, hooks) => {
			const source = this.#rerunSource(location, hooks);
			return { timers: (await this.#pastNodes(location).timersAt(source, atUs ?? Number.POSITIVE_INFINITY)) ?? [] };
		},
		"log.requests": ({ location, request }, hooks) => readRequests(this.#scanContext(location, hooks), request),
		"log.waits": async ({ location, request }, hooks) => {
			const run = this.#repeatableRun(location, hooks);
			return { notes: run === null ? [] : await findWaits(run, request) };
		},
		"log.restarts": async ({ location, request }, hooks) => {
			const run = this.#repeatableRun(location, hooks);
			return { restarts: run === null ? [] : await findRestarts(run, request.untilUs) };
		},
		"log.traces": async ({ location, request }, hooks) => {
			requireValidRange(request);
			const { traces } = this.#logs.indexesFor(location, this.#logs.open(location));
			return traces.query(this.#scanContext(location, hooks), request);
		},
		"log.spans": async ({ location, request }, hooks) => {
			const fold = new SpanFold(request);
			await scanInSlices(this.#scanContext(location, hooks), {}, (event) => fold.apply(event));
			return fold.result();
		},
		"log.story": async ({ location, request: { subject, atUs } }, hooks) => {
			const options = { subject, atUs, pastNodes: this.#pastNodes(location) };
			return { story: await readShownStory(this.#rerunSource(location, hooks), options) };
		},
		"log.xray": ({ location, request }, hooks) => computeXray(this.#scanContext(location, hooks), request),
		"log.series": async ({ location, request }, hooks) => {
			requireValidRange(request);
			const { session } = this.#logs.open(location);
			const { plan } = session;
			const { untilUs: reachUs } = session.head(location.branch);
			requireResultSize(request.points * (request.nodes?.length ?? plan.nodes.length) * 8);
			const fold = new SeriesFold(plan, request);
			await scanInSlices(this.#scanContext(location, hooks), { toUs: request.toUs }, (event) => {
				fold.add(event);
				return false;
			});
			return fold.result(reachUs);
		},
		"log.clocks": ({ location, request }) => {
			requireValidRange(request);
			const log = this.#logs.open(location);
			const nodes = (request.nodes ?? log.session.plan.nodes.map((_, node) => node)).filter(
				(node) => node < log.session.plan.nodes.length,
			);
			const grid = {
				fromUs: request.fromUs,
				stepUs: (request.toUs - request.fromUs) / (request.points - 1),
				points: request.points,
			};
			const wallTimesUs = this.#logs.indexesFor(location, log).stateIndex.clocks(log, nodes, grid);
			return { ...grid, nodes, wallUs: new Uint8Array(wallTimesUs.buffer) };
		},
		"log.chart": ({ location, request }, hooks) => {
			requireValidRange(request);
			const { session } = this.#logs.open(location);
			return computeChart(this.#scanContext(location, hooks), request, {
				plan: session.plan,
				registry: this.#registry,
				reachUs: Math.max(session.head(location.branch).untilUs, location.flushedUs ?? 0),
			});
		},
		"log.commands": async ({ location }, hooks) => ({
			commands: await manualCommands(this.#scanContext(location, hooks)),
		}),
		"log.head": async ({ location }, hooks) => {
			const { session, branch } = this.#scanContext(location, hooks).log();
			const { eventCount, untilUs, digest } = session.head(branch);
			return { events: eventCount, untilUs, digest: toHex(digest) };
		},
		"log.branches": async ({ location, request }, hooks) => ({
			branches: await this.#branches.query(location, request.hasOutcomes, (branch) => this.#scanContext(branch, hooks)),
		}),
		"log.compare": ({ location, other }, { yieldControl }) =>
			compareLogs({
				logs: () => [this.#logs.open(location), this.#logs.open(other)],
				sliceEvents: this.#sliceEvents,
				yieldControl,
			}),
		labs: ({ library }) => listLabs(this.#registry, { library, summaries: this.#summaries }),
		lab: (params) => describeLabFully(params),
		ownLab: (params) => readUserLab(params, this.#registry),
		checkLab: (request) => checkEditedLab(request, this.#registry.values()),
		scenario: async ({ location, plan, labText }, hooks) => {
			const commands = await manualCommands(this.#scanContext(location, hooks));
			const given = commands.filter(({ line }) => !isSkipLine(line)).map((command) => withRestGroup(command, plan));
			const lines = [...addedCommandLines(serviceTables, plan, labText), ...given.map(scenarioLine)];
			return { lines, ...(given.length < commands.length && { hasSkips: true }) };
		},
		...courseQueries,
		lessons: ({ language, library }) => listLessons(language, { library, summaries: this.#summaries }),
		lesson: ({ lesson, language, library }) => ({
			lesson: findCourseLesson(library, { id: lesson, language }) ?? readLessonWithHistory(lesson, language, library),
		}),
		lessonExport: ({ lesson, language, format, library }) => ({
			bytes: exportLessons([readLesson(lesson, language, { library })], format),
		}),
		compile: ({ library, ...options }) => {
			const found = options.stored ?? resolveLabName(options.lab, library);
			const source = typeof found === "string" ? { lab: found } : { stored: found };
			const { lab, plan, warnings } = prepareLab({ ...options, ...source }, this.#registry);
			return { plan, labText: lab.text, guide: lab.guide, warnings };
		},
		prepareSweep: ({ lab, spec }) => prepareSweep(engineContext, withSweptSettings(lab, spec), spec),
		prepareSearch: ({ lab, spec }) => prepareSearch(engineContext, lab, spec),
		designLab: (texts) => buildDesignLab(serviceTables, texts),
		designRemedies: ({ lab, failedRun }) => findDesignRemedies(engineContext, lab, failedRun),
		prepareTask,
		reopenTask: (files) => reopenTask(files, [...serviceTables.registry.values()]),
		savedBatch: ({ path }) => readSavedBatch(path),
		setup: ({ plan, labText }) => {
			const {
				variant = "",
				parameters = {},
				untilUs = null,
				story = [],
				freePlay,
				withoutScenario,
				invariants,
			} = recoverOverrides(serviceTables, plan, labText);
			return {
				variant,
				parameters: { ...parameters },
				untilUs,
				story: [...story],
				...(freePlay && { freePlay }),
				...(withoutScenario && { withoutScenario }),
				...(invariants && { invariants }),
			};
		},
		open: ({ location }) => {
			const { session } = this.#logs.open(location);
			const branch = session.branches.find((candidate) => candidate.branch === location.branch);
			if (branch === undefined) throw new QuorateError("usage", `Branch ${location.branch} cannot be read`);
			return {
				plan: session.plan,
				header: session.header,
				branch,
				commands: [...session.commands(location.branch)],
				labText: session.labText,
				problem: serialiseProblem(session),
				guide: session.guide() ?? "",
				corrections: correctionNotes(session, this.#registry),
			};
		},
		summary: ({ path }) =>
			withSession(path, "structure", (session) => ({
				content: summariseSession(session, this.#summaries),
				problem: serialiseProblem(session),
			})),
		describe: ({ path }) => withSession(path, "structure", describeSession),
		notes: ({ path }) =>
			withSession(path, "structure", (session) => ({ notes: [...session.notes()].slice(0, notesReturnedMax) })),
		addNote: ({ path, note }) => {
			this.#logs.forget(path);
			const writer = SessionWriter.open(path);
			try {
				return { note: { id: writer.annotations.addNote(note), ...note } };
			} finally {
				writer.close();
			}
		},
		changeNote: ({ path, note }) => {
			this.#logs.forget(path);
			const writer = SessionWriter.open(path);
			try {
				writer.annotations.changeNote(note);
				return null;
			} finally {
				writer.close();
			}
		},
		prepareFork: ({ options }) => prepareFork(options),
		omitFault: ({ path, branch, fault }) =>
			withSession(path, "structure", (session) =>
				session.plan.nodes.some(runsProcess)
					? null
					: omitFault({ plan: session.plan, commands: externalCommands(session, branch) }, fault, this.#registry),
			),
		prepareRerun: ({ path, branch }) => prepareRerun(path, branch),
		prepareContinue: (params) => prepareContinue(params),
		questions: ({ lessons }) => questionsToAssign(lessons),
		takeRun: ({ path, run, target }) => {
			extractRun(target, { path, run });
			return null;
		},
		ready: () => null,
		forget: ({ path }) => {
			this.#logs.forget(path);
			return null;
		},
		settle: ({ path }) => {
			this.#logs.forget(path);
			recoverSession(path);
			return null;
		},
		copy: async ({ path, target }) => {
			await copySession(path, target);
			return null;
		},
		check: ({ path, name = path }) => withFileName(name, () => withSession(path, "full", readRevision)),
		revision: ({ path }) => withSession(path, "structure", readRevision),
		handIn: ({ path, name }) => withFileName(name, () => readHandInBackup(path)),
		verify: ({ path, branch }, { onProgress }) => verifySession(path, { branch, registry: this.#registry, onProgress }),
		shownRun: ({ location, question }) => shownRunOf(this.#logs.open(location), question),
		causes: (saved, { onProgress }) =>
			explainShownRun(saved, (found) => onProgress(found.runCount, found.runCount, found)),
		coupling: (_, { onProgress }) => runCouplingBenchmark({ onProgress }),
		reportCauses: ({ location }, hooks) => explainForPreview(this.#logs.open(location), hooks),
		"log.exportPreview": (params, { yieldControl }) =>
			previewExport(params, { registry: this.#registry, yieldControl }),
		export: (params, { onProgress }) => exportLog(this.#logs.open(params.location), params, onProgress),
	};

	#scanContext(location: LogLocation, { yieldControl }: QueryHooks): ScanContext {
		return { log: () => this.#logs.open(location), sliceEvents: this.#sliceEvents, yieldControl };
	}

	#pastNodes(location: LogLocation): PastNodes {
		return this.#logs.indexesFor(location, this.#logs.open(location)).pastNodes;
	}

	#rerunSource(location: LogLocation, hooks: QueryHooks): RerunSource {
		return { ...this.#scanContext(location, hooks), flushedUs: location.flushedUs };
	}

	/** Null if a part of the simulator has changed since the run. */
	#repeatableRun(location: LogLocation, { yieldControl }: QueryHooks): FailedRun | null {
		const { session, branch } = this.#logs.open(location);
		if (changedPartNames(session, this.#registry).length > 0) return null;
		const run = { plan: session.plan, seed: session.header.seed, commands: externalCommands(session, branch) };
		return { ...run, endUs: session.head(branch).untilUs, yieldControl };
	}

	/** Advances the state index to `atUs`, in slices. */
	async #advanceIndex(
		location: LogLocation,
		atUs: number,
		{ yieldControl }: QueryHooks,
	): Promise<{ readonly log: OpenLog; readonly stateIndex: StateIndex }> {
		let log = this.#logs.open(location);
		const { stateIndex } = this.#logs.indexesFor(location, log);
		while (!stateIndex.advanceTowards(log, atUs, this.#sliceEvents)) {
			await yieldControl();
			log = this.#logs.open(location);
		}
		return { log, stateIndex };
	}
}

function withSession<Result>(path: string, depth: "structure" | "full", read: (session: Session) => Result): Result {
	const session = openSession(path, { damaged: "prefix", depth });
	try {
		return read(session);
	} finally {
		session.close();
	}
}

function serialiseProblem({ problem }: Session): SerialisedError | null {
	return problem === null ? null : serialiseError(problem);
}

function requireValidRange({ fromUs, toUs }: { readonly fromUs: number; readonly toUs: number }): void {
	if (toUs < fromUs) throw new QuorateError("usage", "The period ends before it begins");
}

function requireResultSize(bytes: number): void {
	if (bytes > pageBytesMax)
		throw new QuorateError("usage", "The result is too large", { advice: "Select a shorter period or fewer nodes." });
}

async function prepareContinue({ path, branch, executor, speed }: QueryParams<"prepareContinue">): Promise<RunTask> {
	const session = openSession(path, { damaged: "prefix", completePlan });
	try {
		if (session.damage !== null)
			throw new QuorateError("session-damaged", "A damaged session can be viewed, but not continued", {
				kept: "The file was not changed.",
			});
		const { finished, untilUs } = session.head(branch);
		if (finished)
			throw new QuorateError("usage", "This run has ended", { advice: "To try something else, create a branch." });
		await requireReproducible(session, branch);
		const { plan, header } = session;
		return {
			...defaultTask({ plan, seed: header.seed, executor, speed }),
			commands: externalCommands(session, branch),
			untilUs: Math.max(plan.untilUs, untilUs),
			catchUpUs: untilUs,
			recording: { kind: "at-once", target: { kind: "continue", path, branch } },
		};
	} finally {
		session.close();
	}
}
