import { expect, test } from "vitest";
import { frontPlan } from "../../../test/support/kernel/plans.ts";
import { GrammarError } from "../text/scanner.ts";
import {
	candidateNodes,
	formatHiddenFault,
	hiddenFaultTarget,
	isHiddenFault,
	parseHiddenFault,
	resolveHiddenFault,
} from "./hidden-fault.ts";

const plan = frontPlan();

function parseError(line: string): GrammarError {
	try {
		parseHiddenFault(line, plan);
	} catch (error) {
		if (error instanceof GrammarError) return error;
		throw error;
	}
	throw new Error(`"${line}" was accepted`);
}

test("a hidden fault has a time range and a command for one of several nodes", () => {
	const fault = parseHiddenFault("6s to 9500ms crash one of web-4, web-*", plan);
	expect(fault).toEqual({ fromUs: 6_000_000, toUs: 9_500_000, line: "crash web-1 web-2 web-3 web-4 web-5" });
	expect(candidateNodes(fault, plan)).toEqual([2, 3, 4, 5, 6]);
	expect(resolveHiddenFault(fault, plan, (count) => count - 1)).toBe("crash web-5");
	expect(resolveHiddenFault(parseHiddenFault("1s to 2s fill disk one of @east for 3s", plan), plan, () => 1)).toBe(
		"fill disk web-2 for 3s",
	);
	expect(resolveHiddenFault(parseHiddenFault("1s to 1s slow one of @east 4x", plan), plan, () => 0)).toBe(
		"slow web-1 4x",
	);
});

test.each([
	"- 6s to 10s crash one of web-*",
	"1s to 2s slow one of web-1 web-2 4x",
	"0s to 1min fail drive one of web-* 0",
	"1s to 2s slow disk one of role:web 9x for 1s",
])("%s round-trips through formatting", (line) => {
	const fault = parseHiddenFault(line, plan);
	expect(parseHiddenFault(formatHiddenFault(fault, plan), plan)).toEqual(fault);
});

test("ordinary scenario lines are not hidden faults", () => {
	expect(["6s crash web-3", '6s ask client-1 "one of us"', "6s heal all"].filter(isHiddenFault)).toEqual([]);
	expect(["6s crash one of web-*", "6s to 7s crash web-3"].filter(isHiddenFault)).toHaveLength(2);
});

test("errors report their position", () => {
	expect(parseError("6s crash one of web-*").message).toBe(
		'expected to and the latest time, such as 6s to 10s, but "crash" is written (at character 4)',
	);
	expect(parseError("6s to 5s crash one of web-*")).toMatchObject({
		position: 6,
		complaint: "5s is out of range; expected a time of at least 6s",
	});
	expect(parseError("6s to 9s crash web-*")).toMatchObject({
		position: 9,
		complaint: "expected one of before the nodes, such as crash one of web-*",
	});
	expect(parseError("6s to 9s crash one of wbe-1")).toMatchObject({
		position: 22,
		complaint: 'node not found: "wbe-1"; did you mean web-1?',
	});
	expect(parseError("6s to 9s heal one of all").complaint).toBe("expected a command for nodes, such as crash");
});

test("a scenario command is not a hidden fault, even if it targets a candidate node", () => {
	const fault = parseHiddenFault("6s to 9s crash one of web-*", plan);
	const planWithFault = { ...plan, story: [{ atUs: 7_000_000, line: "crash web-1" }], hiddenFaults: [fault] };
	expect(hiddenFaultTarget({ atUs: 7_000_000, line: "crash web-1" }, planWithFault)).toBe(null);
	expect(hiddenFaultTarget({ atUs: 7_000_001, line: "crash web-1" }, planWithFault)).toBe(2);
	expect(hiddenFaultTarget({ atUs: 7_000_001, line: "crash web-1" }, plan)).toBe(null);
});
