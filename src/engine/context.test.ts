/** The engine with a service, a sandbox and a hash function that this file defines. It loads nothing from src/os. */
import { createHash } from "node:crypto";
import { expect, test, vi } from "vitest";
import { CheckSet } from "../core/checks/check-set.ts";
import { InlineExecutor } from "../core/inline-executor.ts";
import type { Invariant, NodeContext, ServiceDefinition } from "../core/node-api.ts";
import type { SandboxEngine } from "../core/sandbox/sandbox-engine.ts";
import type { PlainValue } from "../shared/codec.ts";
import { fail } from "../shared/errors.ts";
import type { LabOverrides } from "../shared/lab/compile.ts";
import { searchSpecDefault } from "../shared/search/search-spec.ts";
import type { ServiceDescriptor } from "../shared/service/descriptor.ts";
import type { ServiceProfiles } from "../shared/service/profile.ts";
import { deriveServiceTables } from "../shared/service/service-tables.ts";
import type { EngineContext } from "./context.ts";
import { testInline } from "./program-test/inline-test.ts";
import { executeInline, runInline, runLimitsDefault, runOn } from "./run/headless-run.ts";
import { compile, type LabText } from "./run/lab-text.ts";
import { findFailureInline } from "./search/inline-search.ts";
import { prepareSearch } from "./search/search-setup.ts";
import { Explainer } from "./why/explainer.ts";
import { observedRun } from "./why/observed-run.ts";

type Source = "memory" | "clock" | "sandbox";

const stampsRise: Invariant = {
	name: "stamps.rise",
	shows: "Each stamp is higher than the one before.",
	facts: ["stamps.issued"],
	start() {
		let highest = 0;
		return {
			onFact({ value }) {
				if ((value as number) <= highest) return `stamp ${value} came after ${highest}`;
				highest = value as number;
				return null;
			},
		};
	},
};

function stampSource(ctx: NodeContext, source: Source): () => number {
	if (source === "clock") return () => ctx.wallUs();
	let count = 0;
	if (source === "memory") return () => ++count;
	const sandbox = ctx.openSandbox([{ name: "stamps.js", code: "" }]);
	return () => Number(sandbox.call("").output[0]);
}

/** Issues a stamp every 100 ms. A count in memory starts again after a crash. */
const stamper: ServiceDefinition = {
	name: "stamper",
	version: 1,
	names: ["stamps.period", "stamps.issued", stampsRise.name],
	invariants: [stampsRise],
	configure: (config: PlainValue) => config,
	start: (ctx, { source }: { readonly source: Source }) => ({
		boot() {
			const nextStamp = stampSource(ctx, source);
			ctx.every(100_000, "stamps.period", () => ctx.fact("stamps.issued", nextStamp()));
		},
	}),
};

const descriptor: ServiceDescriptor<ServiceProfiles, ServiceDefinition> = {
	profiles: {
		stamper: {
			title: "Stamper",
			category: "internal",
			keywords: [],
			summary: "Issues rising stamps.",
			measures: {},
			violations: { [stampsRise.name]: "a stamp went backwards" },
			recipe: null,
			view: null,
		},
	},
	services: {
		stamper: {
			definition: stamper,
			narrator: { silentBecause: "has no clients" },
			work: { noneBecause: "its checks judge it" },
			unsafeSettings: [{ key: "source", safeValue: ({ source }) => (source === "memory" ? "clock" : null) }],
			protectiveSettings: [],
		},
	},
	faultModels: { [stampsRise.name]: { tolerates: ["crash", "pause"] } },
};

/** Its programs answer every call with the same stamp. */
const constantEngine: SandboxEngine = {
	open: () => ({ call: () => ({ output: ["7"], stop: null }), peek: () => fail("nothing peeks"), close() {} }),
};

const context: EngineContext = {
	services: deriveServiceTables([descriptor]),
	sandbox: {
		javascript: () => constantEngine,
		python: () => fail("no Python"),
		module: () => fail("no modules"),
		process: () => fail("no processes"),
	},
	sha256: (bytes) => createHash("sha256").update(bytes).digest(),
	sha256Hex: (text) => createHash("sha256").update(text).digest("hex"),
};
const { services } = context;

function labWith(source: Source, service = "stamper"): LabText {
	const lab = {
		id: "stamps",
		title: "Stamps",
		shows: "Stamps rise.",
		duration: "6s",
		nodes: [{ name: "office", services: [{ service, config: { source } }] }],
		checks: [{ id: "rise", expression: "holds stamps.rise", shows: stampsRise.shows }],
	};
	return { text: JSON.stringify(lab), fileName: "lab.yaml", guide: "" };
}

function runLab(lab: LabText, overrides: LabOverrides = {}) {
	const { plan } = compile(lab, services.registry, overrides);
	const checks = new CheckSet(plan, services.registry);
	const end = runInline(context, { plan, seed: 1, observers: [checks], limits: runLimitsDefault })!;
	return { plan, ...end, verdict: checks.verdicts(plan.untilUs).find(({ id }) => id === "rise") };
}

test("a run of the caller's service passes its check, and fails it after a crash", () => {
	expect(runLab(labWith("memory")).verdict).toMatchObject({ result: "passed" });
	expect(runLab(labWith("memory"), { story: ["1050ms crash office for 1s"] }).verdict).toMatchObject({
		result: "failed",
		observed: "stamp 1 came after 10",
	});
});

test("the built-in services are unknown", () => {
	expect(() => prepareSearch(context, labWith("memory", "echo"), searchSpecDefault)).toThrow(/unknown service.*echo/i);
});

test("programs run in the caller's sandbox", () => {
	expect(runLab(labWith("sandbox")).verdict).toMatchObject({ result: "failed", observed: "stamp 7 came after 7" });
});

test("a run uses the caller's executor and hash function", () => {
	const { plan, digest } = runLab(labWith("memory"));
	const run = { plan, seed: 1, observers: [], limits: runLimitsDefault };
	const onHandlerStart = vi.fn();
	expect(runOn(context, new InlineExecutor(services.registry, { onHandlerStart }), run)?.digest).toBe(digest);
	expect(onHandlerStart).toHaveBeenCalled();
	expect(runInline({ ...context, sha256: () => new Uint8Array(32) }, run)?.digest).toBe("0".repeat(64));
});

test("a search draws the faults of the service's model, and shrinks the failure to one crash", () => {
	const { status, kinds, failure } = findFailureInline(
		context,
		prepareSearch(context, labWith("memory"), searchSpecDefault),
	);
	expect(status).toBe("found");
	expect(kinds).toEqual(["crash", "pause"]);
	expect(failure).toMatchObject({ check: "rise", happened: "a stamp went backwards", outsideModel: ["crash"] });
	expect(failure?.commands).toEqual([expect.stringContaining("crash office")]);
	expect(runLab(labWith("memory"), { story: failure!.commands }).verdict).toMatchObject({ result: "failed" });
});

test("a test passes the safe setting and fails the unsafe one", () => {
	const overrides = { seeds: 10, kinds: ["crash" as const] };
	expect(testInline(context, labWith("clock"), overrides).status).toBe("passed");
	expect(testInline(context, labWith("memory"), overrides).status).toBe("failed");
});

test("why blames the crash, clears the pause and names the safe setting", () => {
	const lab = labWith("memory");
	const { plan, digest, events } = runLab(lab, { story: ["500ms pause office for 20ms", "2s crash office for 1s"] });
	const saved = { plan, labText: lab.text, seed: 1, commands: [], untilUs: plan.untilUs, eventCount: events, digest };
	const explainer = new Explainer(services, saved);
	const experiments = explainer.experiments();
	let step = experiments.next();
	while (step.done !== true) {
		const inputs = step.value.trials.map((job) => explainer.inputOf(job));
		step = experiments.next(inputs.map((input) => executeInline(context, observedRun(services, input))));
	}
	expect(explainer.result(step.value).failures).toMatchObject([
		{
			check: "rise",
			causes: [[{ line: expect.stringContaining("2s crash office") }]],
			notNeeded: [{ line: expect.stringContaining("500ms pause office") }],
			remedies: [{ setting: "source: clock" }],
		},
	]);
});
