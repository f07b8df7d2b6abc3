import { mkdirSync, renameSync } from "node:fs";
import * as fc from "fast-check";
import { zipSync } from "fflate/browser";
import { expect, test } from "vitest";
import { seedCount } from "../../support/depth.ts";
import { buildHandIn, Course, keyWithGroupSize, moodlePath } from "./course.ts";

const teamSpec = fc.record({
	/** In a `claim`, the uploader names a student whom the class list has in another group. */
	kind: fc.constantFrom("single", "namesake", "pair", "group", "claim"),
	verdict: fc.constantFrom("none", "accept", "reject"),
	lateMinutes: fc.constantFrom(0, 3, 15, 16, 1_450, 1_460),
	files: fc.array(fc.record({ content: fc.constantFrom("strong", "weak", "damaged", "essay"), depth: fc.nat(2) }), {
		maxLength: 3,
	}),
	textPoints: fc.constantFrom(0, 0.5, 2),
	comment: fc.constantFrom("=1+1", "- a;\n- b", "schön, gut", "007"),
	override: fc.option(fc.nat(10), { freq: 2 }),
});

const rulesSpec = fc.record({ groupSize: fc.constantFrom(2, 3, undefined), graceMinutes: fc.constantFrom(0, 15) });
const dayMinutes = 1_440;

function moodleStatus(lateMinutes: number): string {
	const days = lateMinutes > dayMinutes ? "1 day " : "";
	return `Submitted for grading${lateMinutes === 0 ? "" : ` - ${days}${lateMinutes % dayMinutes} mins late`}`;
}

test("for randomly generated classes, every output matches independently computed marks", async () => {
	const property = fc.property(
		fc.array(teamSpec, { minLength: 2, maxLength: 5 }),
		fc.integer({ min: 1, max: 3 }),
		rulesSpec,
		async (specs, partCount, { groupSize, graceMinutes }) => {
			const teams = specs.map((spec, index) => {
				const ids =
					spec.kind === "single" || spec.kind === "namesake" ? [2 * index + 1] : [2 * index + 1, 2 * index + 2];
				const members = ids.map((id) => ({ id, name: spec.kind === "namesake" ? "Same Name" : `Student ${id}` }));
				const scores = spec.files.flatMap(({ content }) => (content === "strong" ? 4 : content === "weak" ? 2 : []));
				return { ...spec, index, members, scores, why: `Text of team ${index}` };
			});
			fc.pre(teams.some(({ scores }) => scores.length > 0));
			// Each Moodle group id deliberately equals a participant id in the next team, to catch code that confuses the two
			// kinds of id.
			const course = new Course();
			course.write("key.json", keyWithGroupSize(groupSize));
			for (const { kind, index, members, files, why } of teams)
				for (const [position, { content, depth }] of files.entries()) {
					const intactHandIn = buildHandIn(members.map(({ name }) => name).join(", "), {
						why,
						who: content === "weak" ? "1" : "2",
					});
					let bytes =
						content === "essay"
							? Buffer.from(why)
							: content === "damaged"
								? intactHandIn.subarray(0, 5_000)
								: intactHandIn;
					for (let level = 0; level < depth; level++) bytes = zipSync({ inner: bytes }, { level: 0 });
					course.write(
						`in/${kind === "group" ? moodlePath(`Team ${index}`, 2 * ((index + 1) % teams.length) + 2, `${position}`) : moodlePath(members[0]?.name ?? "", 2 * index + 1, `${position}`)}`,
						bytes,
					);
				}
			const students = teams.flatMap((team) =>
				team.members.map((member, position) => {
					const override = position === 0 ? team.override : null;
					const isClaimed = team.kind === "claim" && position === 1 && team.scores.length > 0;
					const isCounted =
						!isClaimed || team.verdict === "accept" || (team.verdict === "none" && groupSize === undefined);
					const hasHandIn = isCounted && team.scores.length > 0;
					const penalty = Math.ceil(Math.max(0, team.lateMinutes - graceMinutes) / dayMinutes);
					const hasUploaded = position === 0 || team.kind === "group";
					return {
						...member,
						isClaimed,
						hasHandIn,
						group: team.kind === "claim" ? `Alone ${member.id}` : `Team ${team.index}`,
						status: hasUploaded ? moodleStatus(team.lateMinutes) : "No submission",
						team,
						override,
						points: String(
							override ?? (hasHandIn ? Math.max(0, Math.max(...team.scores) + team.textPoints - penalty) : ""),
						),
					};
				}),
			);
			const roster = course.write(
				"list.csv",
				[
					"Identifier,Full name,Status,Group,Grade,Maximum grade,Last modified (grade),Feedback comments",
					...students.map(
						({ id, name, status, group }) => `Participant ${id},${name},${status},${group},,10.00,-,Note ${id}`,
					),
				].join("\n"),
			);
			const claimed = (verdict: string) =>
				students.filter(({ isClaimed, team }) => isClaimed && team.verdict === verdict);
			for (let part = 1; part <= partCount; part++) await course.mark({ part: `${part}/${partCount}` });
			await course.mark({
				merge: true,
				roster,
				latePenalty: "1/day",
				grace: `${graceMinutes}min`,
				accept: claimed("accept").map(({ name }) => name),
				reject: claimed("reject").map(({ name }) => name),
				set: students.flatMap(({ id, override }) => (override === null ? [] : `moodle-${id}=${override}`)),
			});
			course.editTexts(({ answer }) => {
				const team = teams.find(({ why }) => why === answer);
				return { points: String(team?.textPoints), comment: team?.comment ?? "", own: `On ${answer}` };
			});
			mkdirSync(course.file("moved"));
			renameSync(course.file("in"), course.file("moved/week"));
			await course.mark({ input: "moved", out: "other.csv" });
			const printed = await course.mark({ input: "moved", for: "moodle", fill: roster });

			const flaggedNames = /Unconfirmed partners, [^:]*: (.*)\.\n/.exec(printed)?.[1]?.split("; ") ?? [];
			expect(flaggedNames.sort()).toEqual(
				claimed("none")
					.map(({ name }) => name)
					.sort(),
			);
			const statuses = teams.flatMap(({ files, scores }) => [
				...scores.map((_, position) => (position === 0 ? "marked" : "superseded")),
				...files.flatMap(({ content }) =>
					content === "damaged" ? "unreadable" : content === "essay" ? "skipped" : [],
				),
			]);
			expect(
				course
					.rows("other/reconciliation.csv")
					.flatMap(({ file, status }) => (file === "" ? [] : status))
					.sort(),
			).toEqual(statuses.sort());
			expect(course.columns(["student", "points"], "other.csv").toSorted()).toEqual(
				students.map(({ id, points }) => `moodle-${id}|${points}`).sort(),
			);
			expect(course.columns(["Grade", "Feedback comments"]).map((cells) => cells.split("<br>")[0])).toEqual(
				students.map(({ id, points }) => `${points}|Note ${id}`),
			);
			const pages = course.pages();
			expect(course.pages("other/feedback")).toEqual(pages);
			const pageTotals = pages.flatMap(
				(page) => /"by">([^<]*)<\/p><p class="verdict open">([\d.]+) of/.exec(page)?.slice(1).join("|") ?? [],
			);
			expect(pageTotals.sort()).toEqual(
				students.flatMap(({ name, points }) => (points === "" ? [] : `${name}|${points}`)).sort(),
			);
			for (const { why, comment, index } of teams.filter(({ scores }) => scores.length > 0)) {
				expect(pages.filter((page) => page.includes(`>${why}<`) && page.includes(`>${comment}<`))).toHaveLength(
					students.filter(({ team, hasHandIn }) => team.index === index && hasHandIn).length,
				);
				expect(course.columns(["answer", "own"], "other/texts.csv")).toContain(`${why}|On ${why}`);
			}
			expect(
				course
					.rows("other/texts.csv")
					.flatMap(Object.values)
					.filter((cell) => /^[=+@-]/.test(cell)),
			).toEqual([]);
		},
	);
	// A few random classes can miss these cases, so two classes always have each verdict and each side of the grace period.
	const team = { files: [{ content: "strong", depth: 0 }], textPoints: 2, comment: "007", override: null };
	const teams = [
		{ ...team, kind: "claim", verdict: "none", lateMinutes: 15 },
		{ ...team, kind: "claim", verdict: "accept", lateMinutes: 16 },
		{ ...team, kind: "claim", verdict: "reject", lateMinutes: 0 },
		{ ...team, kind: "pair", verdict: "none", lateMinutes: 1_450 },
		{ ...team, kind: "group", verdict: "none", lateMinutes: 1_460 },
	];
	type Example = Parameters<typeof property.run>[0];
	const examples = [2, undefined].map((groupSize) => [teams, 1, { groupSize, graceMinutes: 15 }] as Example);
	await fc.assert(property, { seed: 20, numRuns: seedCount(12, 60), examples, endOnFailure: true });
});
