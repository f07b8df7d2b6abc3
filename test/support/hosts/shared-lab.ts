/** One lab service for a whole test file, because starting its threads costs more than most tests. */
import { afterAll, afterEach, beforeAll, beforeEach } from "vitest";
import type { LabClient } from "../../../src/contract/client.ts";
import { type TestLab, testLab } from "./lab-window.ts";

/**
 * Registers the hooks. Each test gets a new client and finds no live run, but the library keeps the sessions of other
 * tests.
 * @param receive called before each test
 */
export function shareLab(receive: (client: LabClient, lab: TestLab) => void): void {
	let lab: TestLab;
	let client: LabClient;
	beforeAll(() => {
		lab = testLab();
	});
	beforeEach(async () => {
		client = lab.connectClient();
		await client.welcome;
		receive(client, lab);
	});
	afterEach(async () => {
		const { runs } = await client.call("runs.list", {});
		for (const { id, kind } of runs) if (kind === "live") await client.call("runs.stop", { runId: id });
		client.close();
	});
	afterAll(() => lab.close());
}
