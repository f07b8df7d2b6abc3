/** The rules of a design task, for students who work in a terminal. Pure. */
import { asMap, type PlainMap } from "../encoding/plain-value.ts";
import { costOf, type DesignPart, type DesignTask, formatLab, partTemplate } from "./task.ts";

const yamlBlock = (data: PlainMap): string => `\`\`\`yaml\n${formatLab(data)}\`\`\``;
const bullets = (items: readonly string[]): string => items.map((item) => `- ${item}`).join("\n");
const codeList = (names: readonly string[]): string => names.map((name) => `\`${name}\``).join(", ");

function describePart(task: DesignTask, part: DesignPart): readonly string[] {
	const { id, title, help = "", max } = part;
	const [region] = task.rules.regions ?? [];
	const limit = max === undefined ? "" : ` You can have at most ${max}.`;
	return [
		`### ${title} (\`${id}\`)`,
		`${help} Each costs ${costOf(part)}.${limit}`.trim(),
		yamlBlock({ nodes: [{ name: `${id}-1`, ...(region !== undefined && { region }), ...partTemplate(task, id) }] }),
	];
}

/** Markdown paragraphs with what the editor shows beside a design. */
export function describeDesignRules(task: DesignTask): readonly string[] {
	const { budget, given, parts, faults, regions = [], settings = [] } = task.rules;
	const { links } = asMap(task.data.design);
	return [
		"## What must hold",
		bullets(task.sections.checks.entries.map(({ value }) => value.shows)),
		"## The faults to survive",
		bullets(faults.map(({ shows }) => shows)),
		"## What you may change",
		bullets([
			`Add, rename and remove machines of the kinds below. Together they may cost ${budget}.`,
			`These nodes are given, cost nothing and never fail: ${codeList(given)}.`,
			...(regions.length === 0 ? [] : [`Each machine needs one of these regions: ${codeList(regions)}.`]),
			...(settings.length === 0 ? [] : [`You may change these settings of services: ${codeList(settings)}.`]),
		]),
		...(links === undefined
			? []
			: ["You may add these links. Write your machines' names in place of their kinds.", yamlBlock({ links })]),
		...parts.flatMap((part) => describePart(task, part)),
	];
}
