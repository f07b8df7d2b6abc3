/** The lanes of the one computer in a timeline: the commands on the laptop, and the tasks on the machines. Pure. */
import { firstLine } from "../../../../shared/events/preview.ts";
import { usPerSecond } from "../../../../shared/units.ts";
import { bad, captionEach, good, plain, summarised } from "../../../../shared/view/captions.ts";
import { selectMemoryFacts, type TypedEntry } from "../../../../shared/view/members.ts";
import type { Caption, CaptionProps, Captions } from "../../../../shared/view/view.ts";
import { coreUsed } from "../../../jobs/fact-names.ts";
import { lineTyped } from "../../fact-names.ts";
import { computerStrings } from "./strings.ts";

const labels = computerStrings.timeline;
const lineCharsMax = 40;
const ownBandUsMin = 5 * usPerSecond;

type LineEntry = TypedEntry<typeof lineTyped>;

const hasRunInForeground = ({ state, isResult }: LineEntry["value"]): boolean =>
	state !== "queued" && state !== "input" && isResult !== true;

const isWaitedFor = ({ value }: LineEntry): boolean => value.state === "running" && value.isResult !== true;

/** Most commands take too little time for a band of their own, so such a one stays until the next. */
function describeLines(lines: readonly LineEntry[]): Caption | null {
	const shown = lines.filter(({ value }) => value.state === "ioError" || hasRunInForeground(value));
	const { value } = shown.find(isWaitedFor) ?? shown.at(-1) ?? {};
	if (value === undefined) return null;
	const { line, word = line, state, tookUs = 0 } = value;
	if (state !== "ioError" && state !== "running" && tookUs >= ownBandUsMin) return null;
	const text = firstLine(line, lineCharsMax);
	return state === "ioError" ? summarised(bad(labels.failed(text)), labels.ioError) : summarised(plain(text), word);
}

export function readTimeline(props: CaptionProps): Pick<Captions, "byNode" | "fill"> {
	const laptops = [...Map.groupBy(selectMemoryFacts(props, lineTyped), ({ node }) => node)];
	const machines = [...Map.groupBy(selectMemoryFacts(props, coreUsed), ({ node }) => node)];
	const commands = captionEach(
		laptops.map(([node, lines]) => ({ node, lines })),
		({ lines }) => describeLines(lines),
	);
	const tasks = captionEach(
		machines.map(([node, cores]) => ({ node, programs: [...new Set(cores.map(({ value }) => value.program))].sort() })),
		({ programs }) => summarised(good(programs.join(" + ")), labels.busy),
	);
	const waiting = laptops.flatMap(([node, lines]) => (lines.some(isWaitedFor) ? node : []));
	return { byNode: new Map([...tasks, ...commands]), fill: { nodes: [...tasks.keys(), ...waiting], legend: [] } };
}
