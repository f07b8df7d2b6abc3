/** The work of a shell: each command that needs another node, by its file. Pure. */

import type { WorkBook, WorkDeclaration } from "../../shared/health/work.ts";
import type { RunEvents } from "../../shared/narration/narration.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { plainWordsOf } from "../../shared/text/terminal-words.ts";
import { bulk } from "../common/work.ts";
import { isOrdinaryError } from "../files/client/refusal.ts";
import { jobRecorded } from "../jobs/fact-names.ts";
import { requestSpans } from "./account/request-spans.ts";
import { unixWork } from "./account/unix-work.ts";
import { lineTyped } from "./fact-names.ts";

/** A film is the work of its player. */
const ignoredWords = new Set(["date", "history", "help", "play", "stop"]);
const fileWords = new Set(["save", "open", "rm", "whereis"]);

/** The steps of a job are the work of the job service, so a `run` command waits only before and after them. */
function declareRunCommands(run: RunEvents, submissions: WorkBook, results: WorkBook): (line: TypedLine) => void {
	/** By line, the jobs whose results users wait for. The job is null until it has been submitted. */
	const lines = new RecentMap<string, { readonly node: number; job: string | null }>();
	run.onEvent("nodeCrashed", (_event, { node }) => {
		for (const [id, line] of lines) if (line.node === node) lines.delete(id);
	});
	run.onFact(jobRecorded, ({ id: job, state }, { node }) => {
		for (const [id, line] of lines) {
			if (line.job === job && state === "done") results.begin(id, { asker: line.node });
			if (line.job !== null || line.node !== node || state !== "queued") continue;
			line.job = job;
			return submissions.end(id, "served");
		}
	});
	return ({ id, node, isAnswered, ok }) => {
		if (!isAnswered) lines.set(id, { node, job: null });
		else if (lines.delete(id)) results.end(id, ok ? "served" : "failed");
	};
}

interface TypedLine {
	readonly id: string;
	readonly node: number;
	readonly isAnswered: boolean;
	readonly ok: boolean;
}

/**
 * A mistake of the user is void. An answer has no error code, so a command has failed if its request has just failed,
 * if it reads a name that was stored, or if it has waited for the shop.
 */
export const shellWork: WorkDeclaration = (run, openBook) => {
	unixWork(run, openBook);
	const commands = openBook({ noun: { one: "command", many: "commands" }, ...bulk });
	const success = { one: "reached its user", many: "reached their users" };
	const results = openBook({ noun: { one: "job result", many: "job results" }, success, ...bulk });
	const submissions = openBook({
		noun: { one: "job submission", many: "job submissions" },
		success: { one: "was accepted", many: "were accepted" },
		...bulk,
	});
	const onRun = declareRunCommands(run, submissions, results);
	const failureTimesUs = new Map<number, number>();
	/** The reads that must succeed, such as "open photo.jpg". */
	const owedReads = new RecentMap<string, true>();
	for (const name of requestSpans)
		run.onSpan(name, ({ isOk, attributes }, { node, atUs }) => {
			if (isOk) return;
			const { error } = attributes();
			if (error !== "refused" && !isOrdinaryError(error)) failureTimesUs.set(node, atUs);
		});
	run.onFact(lineTyped, ({ key, line, answer, ok, span, state, tookUs = 0 }, { node, atUs }) => {
		const [word = "", name] = plainWordsOf(line);
		if (span === 0 || state !== undefined || ignoredWords.has(word)) return;
		const id = `${node} ${key}`;
		if (word === "run") onRun({ id, node, isAnswered: answer !== null, ok });
		const book = word === "run" ? submissions : commands;
		if (answer === null) return book.begin(id, { key: fileWords.has(word) ? name : undefined });
		if (word === "rm") owedReads.delete(`open ${name}`);
		if (ok && word === "save") owedReads.set(`open ${name}`, true);
		if (ok && word === "put") owedReads.set(`get ${name}`, true);
		const hasFailed =
			(tookUs > 0 && word === "cart") || failureTimesUs.get(node) === atUs || owedReads.has(`${word} ${name}`);
		book.end(id, ok ? "served" : hasFailed ? "failed" : "void");
	});
};
