/** The story of a Unix command that waits, ends with an I/O error or gives a wrong answer. Pure. */
import type { FactValue } from "../../../shared/fact.ts";
import type { LoggedFact } from "../../../shared/story/story-log.ts";
import type { Scene, StoryRequest, Tale, Telling } from "../../../shared/story/storyteller.ts";
import { evidenceFact, secondsBefore, upTo } from "../../common/story.ts";
import { explainOpening } from "../../files/story.ts";
import { whyNoService } from "../../raft/story.ts";
import { readMessage } from "../../store/contract.ts";
import { isLineStart, lineTyped, routeTaken } from "../fact-names.ts";
import { explainStuckProcess, explainWrongResult, type StoryProcess } from "./process-story.ts";

type Route = LoggedFact<FactValue<typeof routeTaken>>;

/** The routes of the line that a request stands for, or that has started its background process. */
function routesOf({ asker, beganUs, span }: StoryRequest, scene: Scene): readonly Route[] {
	const { log, stuckUs } = scene;
	const lines = log.facts(upTo(beganUs), lineTyped).filter(({ node, value }) => node === asker && !value.isResult);
	// The span of a background process begins when its line is answered.
	const line =
		lines.findLast(({ value }) => value.span === span?.sequence) ??
		lines.findLast(({ atUs, value }) => atUs === beganUs && value.pid !== undefined) ??
		lines.findLast(({ value }) => isLineStart(value));
	const fromUs = lines.find(({ value }) => value.key === line?.value.key)?.atUs ?? beganUs;
	return log
		.facts({ fromUs, toUs: stuckUs }, routeTaken)
		.filter(({ node, value }) => node === asker && value.line === line?.value.key);
}

function processOf({ node, atUs, value: { process, path } }: Route): StoryProcess | null {
	return process && { ...process, laptop: node, path, sinceUs: atUs };
}

function* explainProcess(process: StoryProcess, scene: Scene): Telling<Tale | null> {
	const { log, stuckUs: atUs } = scene;
	const { laptop, pid } = process;
	const outage = yield* whyNoService(scene, { atUs, client: laptop, asked: [] });
	if (outage === null) {
		const tale = explainStuckProcess(process, scene);
		return tale && { ...tale, atUs };
	}
	const poll = log
		.messages(secondsBefore(atUs, 2), readMessage)
		.findLast(({ from, endUs }) => from === laptop && endUs !== null && endUs <= atUs);
	const text = `${laptop} asks the name servers whether process ${pid} has finished.`;
	return { ...outage, path: [{ text, messages: poll === undefined ? [] : [poll] }] };
}

/** The store's storyteller explains a line that waits for the name servers. */
export function* explainCommand(request: StoryRequest, scene: Scene): Telling<Tale | null> {
	const routes = routesOf(request, scene);
	const route = routes.at(-1);
	if (route === undefined) return null;
	const process = processOf(route);
	if (process !== null) {
		const tale = yield* explainProcess(process, scene);
		const verb = request.hasFailed ? "failed" : request.endUs === null ? "is stuck" : "had to wait";
		return tale && { ...tale, title: `Why this process ${verb}` };
	}
	const { kind, path } = route.value;
	return kind === "read" && path !== null ? explainOpening({ node: route.node, file: path }, scene) : null;
}

export function explainWrongAnswer(scene: Scene): Tale | null {
	const answer = evidenceFact(scene, lineTyped);
	if (answer === undefined) return null;
	const { node, value } = answer;
	const routes = scene.log.facts(upTo(answer.atUs), routeTaken).filter((route) => route.node === node);
	const route = routes.findLast(({ value: { line, kind, process } }) =>
		value.pid === undefined ? line === value.key && kind === "read" : process?.pid === value.pid,
	);
	if (route === undefined) return null;
	const process = processOf(route);
	if (process !== null) return explainWrongResult(process, scene);
	return explainOpening({ node, file: route.value.path ?? "the file" }, scene);
}
