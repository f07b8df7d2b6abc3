/** The self-test's step for Python, with the window's controllers on a real lab service. */
import { beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { pageLacks } from "../../../src/contract/capabilities.ts";
import type { StepOutcome } from "../../../src/contract/self-test.ts";
import type { HostCapabilities } from "../../../src/main/lab-service/transfers/host-capabilities.ts";
import { AppController } from "../../../src/renderer/app/app-controller.ts";
import { performSelfTestStep } from "../../../src/renderer/app/self-test.ts";
import { untilState } from "../../support/browser/store-state.ts";
import { testLab } from "../../support/hosts/lab-window.ts";

vi.mock("../../../src/renderer/state/theme.ts", () => ({ savedTheme: () => "light", applyTheme() {} }));

beforeAll(() => {
	vi.stubGlobal("cancelAnimationFrame", () => {});
	vi.stubGlobal("document", {});
	vi.stubGlobal("window", { addEventListener() {} });
	vi.stubGlobal("history", { state: null, pushState() {}, replaceState() {} });
});

async function performStep(capabilities: Partial<HostCapabilities>): Promise<StepOutcome> {
	const lab = testLab(undefined, capabilities, { executor: "threads" });
	onTestFinished(() => lab.close());
	const app = new AppController({ client: lab.connectClient() });
	app.client.on("selfTest", ({ step }) => void performSelfTestStep(app, step));
	await untilState(app.store, ({ connection }) => connection === "open");
	return lab.service.runSelfTestStep("python");
}

test("the step passes on a host with Python", async () => {
	expect(await performStep({})).toEqual({ kind: "passed" });
});

test("a host without Python skips the step, and says why", async () => {
	expect(await performStep({ lacks: pageLacks })).toEqual({
		kind: "skipped",
		reason: "This step needs Python, which only the installed Quorate has.",
	});
});
