/**
 * The window's steps of the self-test; src/main/self-test orders them and limits their time. They use the window's own
 * connection and screens, so they pass only if a user could do the same.
 */
import { type Capability, describeUnmetNeeds } from "../../contract/capabilities.ts";
import type { LabDocument } from "../../contract/editor-calls.ts";
import { reasonCharsMax, type StepOutcome, type WindowTestStep } from "../../contract/self-test.ts";
import { errorSentences, QuorateError } from "../../shared/errors.ts";
import type { RunController } from "../features/run/state/run-controller.ts";
import { defaultRunRequest } from "../features/start/state/default-run.ts";
import { selfTestStrings as labels } from "../strings/self-test.ts";
import { strings } from "../strings.ts";
import type { AppController } from "./app-controller.ts";
import { testPython } from "./self-test-python.ts";

const lab = { id: "front-door", durationUs: 2_000_000 };
const crashedNode = "web-1";
const crashUs = 1_000_000;

const programLab: LabDocument = {
	text: [
		"format: 1",
		"id: self-test",
		"title: Self-test",
		"shows: A node runs a program.",
		"duration: 1s",
		"nodes: [{ name: n1, services: [{ service: ./node.js }] }]",
	].join("\n"),
	guide: "",
	encoding: "utf-8",
	hasBom: false,
	base: null,
	files: [{ path: "node.js", text: "export default function () {}\n", version: null }],
};

/** Checks once per frame, so a window that draws nothing never passes. @throws an error that the window shows */
async function waitUntil(app: AppController, condition: () => boolean): Promise<void> {
	do {
		await new Promise(requestAnimationFrame);
		const fault = app.state.notices.find(({ tone }) => tone === "fault");
		if (fault !== undefined) throw new Error(`${fault.text} ${fault.advice}`);
		const runError = app.state.current?.state.run.error;
		if (runError != null) throw new Error(errorSentences(runError).join(" "));
		if (app.state.connection === "lost") throw new Error(strings.app.connectionEnded);
	} while (!condition());
}

function shownRun(app: AppController): RunController {
	if (app.state.current === null) throw new Error(labels.runClosed);
	return app.state.current;
}

async function runUntil(app: AppController, untilUs: number): Promise<void> {
	const run = shownRun(app);
	await run.goTo(untilUs);
	await waitUntil(app, () => run.state.run.virtualUs >= untilUs && run.state.run.mode === "paused");
}

const steps: { readonly [Step in WindowTestStep]: (app: AppController) => Promise<void> } = {
	window: (app) => waitUntil(app, () => app.state.labs.length > 0 && document.querySelector("main.start") !== null),

	/** Such a lab gets the files for other editors, which a package must therefore contain. */
	async lab(app) {
		const { kind } = await app.client.call("editor.save", { document: programLab, newName: "self-test" });
		if (kind !== "saved") throw new Error(labels.labNotSaved);
	},

	async run(app) {
		await app.start({ ...defaultRunRequest(lab), startPaused: true });
		await waitUntil(app, () => document.querySelector("main.stage") !== null);
		await runUntil(app, crashUs);
		const { id: runId, plan } = shownRun(app);
		const nodes = await Promise.all(
			plan.nodes.map((_, node) => app.client.call("nodes.inspect", { runId, node, atUs: null })),
		);
		const threadIds = new Set(nodes.flatMap(({ thread }) => thread?.threadId ?? []));
		if (threadIds.size !== nodes.length) throw new Error(labels.sharedThreads(nodes.length, threadIds.size));
	},

	async crash(app) {
		const run = shownRun(app);
		const line = `crash ${crashedNode}`;
		const { refusal } = await app.client.call("runs.command", { runId: run.id, line, atUs: null });
		if (refusal !== "") throw new Error(refusal);
		await runUntil(app, lab.durationUs);
		await waitUntil(app, () => run.state.shown?.view.nodes.find(({ name }) => name === crashedNode)?.status === "down");
	},

	async save(app) {
		const { run } = await app.client.call("runs.stop", { runId: shownRun(app).id });
		const { branches, damage } = await app.client.call("sessions.describe", { session: run.session });
		if (damage.length > 0) throw new Error(damage.join(" "));
		const savedEvents = branches[0]?.eventCount ?? 0;
		if (savedEvents !== run.events) throw new Error(labels.eventsMissing(savedEvents, run.events));
	},

	async verify(app) {
		await app.jobs.verify(shownRun(app).state.run.session);
		await waitUntil(app, () => app.state.jobs.some(({ state }) => state !== "running"));
		const [job] = app.state.jobs;
		if (job?.error != null) throw new Error(errorSentences(job.error).join(" "));
		if (job?.verdict?.result !== "same") throw new Error(labels.notVerified);
	},

	python: testPython,
};

/** A host that lacks one of these skips the step. */
const stepNeeds: { readonly [Step in WindowTestStep]?: readonly Capability[] } = { python: ["python"] };

async function attemptStep(app: AppController, step: WindowTestStep): Promise<StepOutcome> {
	const unmet = describeUnmetNeeds(labels.thisStep, { needs: stepNeeds[step], lacks: app.state.lacks });
	if (unmet !== null) return { kind: "skipped", reason: unmet };
	try {
		await steps[step](app);
		return { kind: "passed" };
	} catch (error) {
		const advice = error instanceof QuorateError ? error.advice : "";
		const reason = `${error instanceof Error ? error.message : error} ${advice}`.trim().slice(0, reasonCharsMax);
		return { kind: "failed", reason };
	}
}

export async function performSelfTestStep(app: AppController, step: WindowTestStep): Promise<void> {
	await app.client.call("selfTest.report", { outcome: await attemptStep(app, step) });
}
