/** Every output tells of the same outages, with the same counts. test/simulator/health checks that they are true. */
import { readFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { RunAccount } from "../../../src/main/run/run-account.ts";
import { registry } from "../../../src/os/registry.ts";
import { assessSituation } from "../../../src/renderer/features/run/status/situation.ts";
import { describeSituation } from "../../../src/renderer/features/run/status/status-sentence.ts";
import { required } from "../../../src/shared/errors.ts";
import { isActiveAt, type Outage } from "../../../src/shared/health/health.ts";
import { outagePeriodText } from "../../../src/shared/health/outage-list.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { type LabCase, observeLab } from "./lab-truth.ts";
import { parseMarkup, textOf } from "./markup.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

interface OutageCase extends LabCase {
	readonly outageCount: number;
}

function outageCase(
	title: string,
	untilSeconds: number,
	outageCount: number,
	...faults: LabCase["faults"]
): OutageCase {
	const [lab = "", variant] = title.split("/");
	return { title, lab, variant, untilSeconds, outageCount, faults, labels: [] };
}

/** Looks back at the whole run, as a replay does. @returns the outages that the time bar draws */
function checkWindow(labCase: OutageCase): readonly Outage[] {
	let observer: RunAccount | undefined;
	const observed = observeLab(labCase, (kernel) => {
		observer = new RunAccount(kernel.plan, registry);
		kernel.log.observe(observer);
	});
	const moments = [...observed];
	const account = required(observer, "the account");
	const reachedUs = labCase.untilSeconds * usPerSecond;
	for (const { plan, atUs, window } of moments) {
		const health = { ...account.healthAt({ atUs, reachedUs }), eventCount: Number.MAX_SAFE_INTEGER };
		const snapshot = { view: window.view, checks: [] };
		const situation = assessSituation({ plan, snapshot, health, account: "current", conclusion: undefined });
		const { headline } = describeSituation(situation, plan);
		const isTroubled = [...health.outages, ...health.lostQuorums].some((period) => isActiveAt(period, atUs));
		expect(/^(?:Not|Partly) working$/.test(headline), `“${headline}” at ${atUs} µs`).toBe(isTroubled);
	}
	return account.healthAt({ atUs: reachedUs, reachedUs }).outages;
}

const periodsIn = (text: string): readonly string[] =>
	[...text.matchAll(/Outage ((?:from|at) [^:]+):/g)].map(([, period]) => period ?? "");

const lineOf = (outage: Outage): string => `Outage ${outagePeriodText(outage)}: ${outage.text}.`;

test.each([
	outageCase("ping", 3, 0, [1, "clock server-1 +1s"]),
	outageCase("ping", 5, 1, [1.2, "crash server-1 for 1s"]),
	outageCase("tickets", 8, 2, [2, "cut client-1 server for 1s"]),
	outageCase("split-brain/no-faults", 14, 1, [2, "crash database for 8s"]),
	outageCase("leader-election/no-faults", 5, 1, [2, "crash server-1 server-2 server-3 for 1500ms"]),
	outageCase("clock-sync", 12, 1, [3, "crash server"]),
])("$title with $faults has $outageCount outages in the window, the summary, the report and why", async (labCase) => {
	const { lab, variant, untilSeconds, faults, outageCount } = labCase;
	const outages = checkWindow(labCase);
	const periods = outages.map(outagePeriodText);
	expect(periods).toHaveLength(outageCount);

	const session = folder.file(`${lab}-${untilSeconds}.quorate`);
	const commands = faults.flatMap(([seconds, line]) => ["--at", `${seconds}s ${line}`]);
	const options = ["--seed", "42", "--until", `${untilSeconds}s`, "--executor", "inline", "--save", session];
	await runCli(["run", lab, ...(variant === undefined ? [] : ["--variant", variant]), ...commands, ...options]);
	const summary = await runCli(["replay", session, "--summary", "--no-why"]);
	expect(periodsIn(summary.out)).toEqual(periods);
	for (const outage of outages) expect(summary.out).toContain(lineOf(outage));

	const report = `${session}.html`;
	await runCli(["export", session, "--format", "html", "--no-why", "--out", report]);
	const html = readFileSync(report, "utf8");
	for (const outage of outages) expect(html).toContain(lineOf(outage));
	const periodsOf = (markup: string): readonly string[] => periodsIn(textOf(parseMarkup(markup, "text/html")));
	expect(periodsOf(html.replace(/<svg .*?<\/svg>/gs, ""))).toEqual(periods);
	// A drawing of the cluster knows only its own time, but the timeline marks every outage with its end.
	const description = /<desc id="states-text">(.*?)<\/desc>/s.exec(html)?.[1] ?? "";
	expect([...description.matchAll(/; outage (.+?)(?=;|\.(?!\d))/g)].map(([, period]) => period)).toEqual(periods);

	// An outage gets no answer of its own if a check failed during it.
	const { out } = await runCli(["why", session]);
	if (out.startsWith("No check failed")) expect(periodsIn(out)).toEqual(periods);
	else expect(periods).toEqual(expect.arrayContaining([...periodsIn(out)]));
});

test("a session without facts claims neither an outage nor that there was none", async () => {
	const session = folder.file("summary.quorate");
	const options = ["--at", "1s crash server-1", "--until", "3s", "--executor", "inline", "--detail", "summary"];
	await runCli(["run", "leader-election", ...options, "--save", session]);
	const { out } = await runCli(["replay", session, "--summary", "--no-why"]);
	expect(out).toContain("Were users affected?\n  This session was saved with too little detail");
});
