/** Whatever a user types in the terminal reaches the shell unchanged. */
import { expect, onTestFinished, test } from "vitest";
import { readEventPage } from "../../src/contract/event-page.ts";
import { askLine, parseScheduled, scenarioLine } from "../../src/shared/command/command-grammar.ts";
import { decodeOrNull } from "../../src/shared/events/preview.ts";
import { shellTextLengthMax } from "../../src/shared/shell/parse.ts";
import { normaliseText } from "../../src/shared/text/typed-text.ts";
import { nextPush, startRequest, testLab } from "../support/hosts/lab-window.ts";
import { labPlan } from "../support/runs/lab-run.ts";

const lines = [
	`echo "a 'b'" 'c "d"' \\" \\\\ \\n \\u0041 \\`,
	"cat a | wc > b & ; # $HOME {x} <y> `z`",
	"echo at 5s for 2s every 1s when x then crash laptop",
	"5s",
	"cat > a.py <<'END'\n\tprint(\"a\")\n\n# 5s crash laptop\nEND\n",
	"  two  spaces\tand a tab ",
	"echo “curly” „quotes“ – dashes − → ≤ 1,5 s",
	"echo 世界\u3000こんにちは a\u00a0b \u200fשלום\u200e co\u00adop \u2028 👩‍👩‍👧 \ufeff",
	"x".repeat(shellTextLengthMax),
	"😀".repeat(shellTextLengthMax / 2),
	// Each of these characters takes six in the command.
	"\u3000".repeat(shellTextLengthMax),
];

test("in a live run, and in a branch that starts with the lines", async () => {
	const lab = testLab();
	onTestFinished(() => lab.close());
	const client = lab.connectClient();
	const runUntil = async (runId: string, untilUs: number): Promise<void> => {
		await client.call("runs.watch", { runId });
		const paused = nextPush(client, "paused", (push) => push.runId === runId && push.reason === "until");
		await client.call("runs.runUntil", { runId, untilUs, waitFor: null });
		await paused;
	};
	const readAsked = async (runId: string): Promise<readonly unknown[]> => {
		const filter = { fromIndex: null, toIndex: null, fromUs: null, toUs: null, nodes: null, text: null };
		const page = await client.call("log.events", { runId, ...filter, kinds: ["asked"], limit: 100, backwards: false });
		return readEventPage(page).map(({ body }) => decodeOrNull(body));
	};
	const { run } = await client.call("runs.start", startRequest("one-computer", { freePlay: true, startPaused: true }));
	const commands = lines.map((line) => askLine("laptop", line));
	await runUntil(run.id, 100_000);
	for (const line of commands) await client.call("runs.command", { runId: run.id, line, atUs: null });
	await runUntil(run.id, 200_000);
	expect(await readAsked(run.id)).toEqual(lines);

	const options = { untilUs: null, separate: false, speed: "max", startPaused: true } as const;
	const branch = await client.call("runs.fork", { runId: run.id, atUs: 50_000, commands, ...options });
	await runUntil(branch.run.id, 200_000);
	expect(await readAsked(branch.run.id)).toEqual(lines);
});

test("in a scenario that is saved from the run", () => {
	const plan = labPlan("one-computer");
	for (const typed of lines) {
		const recorded = { atUs: 1_000, line: `ask laptop ${JSON.stringify(typed)}` };
		expect(parseScheduled(normaliseText(scenarioLine(recorded)).text, plan)).toEqual(recorded);
	}
});
