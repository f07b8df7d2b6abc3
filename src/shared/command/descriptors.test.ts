/** Claims about every descriptor. test/simulator/kernel/inverses.gate.test.ts tests the inverses in the kernel. */
import { describe, expect, test } from "vitest";
import { commandExamples, exampleNodes } from "../../../test/support/kernel/command-examples.ts";
import { tinyPlan } from "../../../test/support/kernel/tiny-plan.ts";
import { type EventKind, eventSchema, type FieldType } from "../events/event-schema.ts";
import { faultChangeOf } from "../events/node-faults.ts";
import { eventText } from "../projection/event-text.ts";
import { descriptors } from "./command.ts";
import { completeCommand } from "./command-completion.ts";
import { commandUsage, formatCommand, parseCommand } from "./command-grammar.ts";
import { formatRule, parseRule } from "./command-rule.ts";
import { commandSentence } from "./command-sentence.ts";
import { commandHead } from "./command-verbs.ts";
import { countedEvents, faultEvents } from "./fault-events.ts";

const plan = tinyPlan({ nodes: Object.fromEntries(exampleNodes.map((name) => [name, { services: [] }])) }, new Map());
const brokenWording = /undefined|NaN|\[object|^\s|\s$/;

describe.each(commandExamples)("%s", (line, kind) => {
	test("is parsed as its own command, and formatted as the same line", () => {
		const command = parseCommand(line, plan);
		expect(command.kind).toBe(kind);
		expect(formatCommand(command, plan)).toBe(line);
		expect(formatRule(parseRule(line, plan), plan)).toBe(line);
		expect(commandUsage(descriptors[kind].grammar.verb)).toContain(line);
	});

	test("accepts a duration exactly if it has an inverse", () => {
		const durationUs = (): number | null => parseRule(`${line} for 2s`, plan).durationUs;
		// An unquoted request takes the rest of the line.
		if (kind === "ask") expect(durationUs()).toBeNull();
		else if (descriptors[kind].inverse === null) expect(durationUs).toThrow("cannot be undone");
		else expect(durationUs()).toBe(2_000_000);
	});

	test("is offered by completion, unless it is internal", () => {
		const head = commandHead(kind, plan);
		expect(completeCommand(head.slice(0, -1), plan).includes(head)).toBe(kind !== "halt");
	});

	test("has a sentence that names its target, or is shown as typed", () => {
		const sentence = commandSentence({ atUs: 2_000_000, line }, plan) ?? line;
		expect(sentence).not.toMatch(brokenWording);
		const words = sentence.split(/[^\w-]+/);
		expect(line.split(/[^\w-]+/).filter((word) => exampleNodes.includes(word) && !words.includes(word))).toEqual([]);
	});
});

describe.each([...faultEvents])("the event %s", (name, wording) => {
	const kind = name as EventKind;
	const types = Object.entries<FieldType>(eventSchema[kind].fields);
	const fields = Object.fromEntries(types.map(([field, type]) => [field, Array.isArray(type) ? type[0] : 2]));

	test("has a text and a label for the time bar", () => {
		const text = eventText({ kind, atUs: 0, node: 0, lamport: 0, fields, body: new Uint8Array() }, plan);
		for (const shown of [text, wording.mark("")]) expect(shown).toMatch(/[a-z]{2}/);
		expect(`${text}.${wording.mark("web-3")}`).not.toMatch(brokenWording);
	});

	test("has a label for the node exactly if it is a fault that changes NodeFaults", () => {
		const isLabelled = wording.role === "fault" && wording.activeLabel !== undefined;
		expect(isLabelled).toBe(wording.role === "fault" && faultChangeOf({ kind, fields }) !== null);
	});
});

test("no two descriptors word the same event, or give their faults the same order", () => {
	expect(Object.values(descriptors).flatMap(({ events }) => Object.keys(events))).toEqual([...faultEvents.keys()]);
	expect(new Set(countedEvents.map(([, { order }]) => order)).size).toBe(countedEvents.length);
});
