// Also runs under Wine.
/** The start page's entries and search, on the built-in material and on a teacher's library and course. */
import { afterAll, expect, test } from "vitest";
import { viewCourse } from "../../../src/main/catalog/course-catalog.ts";
import { FileSummaries } from "../../../src/main/catalog/file-summaries.ts";
import { listLabs } from "../../../src/main/log-queries/labs.ts";
import { listLessons } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { registry } from "../../../src/os/registry.ts";
import { findLabs, listEntries } from "../../../src/renderer/features/start/state/finder.ts";
import { correctQuery, searchItems } from "../../../src/shared/text/keyword-search.ts";
import { CourseAuthor, quizLesson } from "../../support/teaching/course.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());
const author = new CourseAuthor(folder.path);
const ownLesson = quizLesson
	.replace("lab: ping", "lab: ping\nterms:\n  Byzantine fault: A node *lies*. PBFT tolerates this.")
	.replace("] three", "] three quokkas");
author.addLesson("quiz", ownLesson);

const summaries = new FileSummaries();
const { lessons } = listLessons("en", { library: folder.path, summaries });
const listings = { lessons, allLessons: lessons, labs: listLabs(registry, { summaries }).labs, courses: [] };
const entries = listEntries(listings, () => true);
const find = (query: string, among = entries): readonly string[] =>
	searchItems(among, query).map(({ item }) => `${item.kind} ${item.id}`);

test.each([
	["transparency", ["lesson many-machines", "lesson who-has-my-file"], "lab budget-pdf"],
	["HDFS", ["lab three-copies", "lesson files-on-cheap-drives"], "lab three-copies"],
	["CDN", ["lesson film-goes-on", "lesson caches"], "lab movie-night"],
	["CAP", ["lesson leaderless", "lesson consistency"], "lab leaderless"],
	["cap", ["lesson leaderless", "lesson consistency"], "lesson fifty-servers"],
	["RPC", ["lesson remote-calls"], "lesson lost-messages"],
	["2PC", ["lesson commit"], "lab two-phase-commit"],
	["Paxos", ["lab paxos", "lesson paxos"], "lab two-phase-commit"],
	["vector clock", ["lesson vector-clocks"], "lesson causal-order"],
	["split brain", ["lab split-brain", "lesson split-brain"], "design design-failover"],
	["lamport clock", ["exercise exercise-lamport-clocks"], "lesson which-event-came-first"],
	["exam", ["practice review"], "practice review"],
])("a search for %s finds %j first, and also %s", (query, first, other) => {
	expect(find(query).slice(0, first.length)).toEqual(first);
	expect(find(query)).toContain(other);
});

test.each([
	["Chicago", "movie-night"],
	["Netflix", "movie-night"],
	["video", "movie-night"],
	["balancer", "front-door"],
	["HDFS", "three-copies"],
	["split brain", "split-brain"],
	["quorum", "quorum-of-three"],
	["stateless", "shopping-cart"],
	["budget", "budget-pdf"],
])("the chapter's word %s finds the lab %s first, on both pages", (query, lab) => {
	expect(find(query)[0]).toBe(`lab ${lab}`);
	expect(findLabs(listings.labs, query)[0]?.labs[0]?.id).toBe(lab);
});

test("a search for a lab's title lists that lab before everything else", () => {
	const firstIds = listings.labs.map(({ title }) => find(title)[0]?.replace(/^(lab|outage) /, ""));
	expect(firstIds).toEqual(listings.labs.map(({ id }) => id));
	expect(listings.labs.filter(({ title }) => !/^(lab|outage) /.test(find(title)[0] ?? ""))).toEqual([]);
});

test.each(["skew", "clock skew"])("a search for %s finds the labs in which a clock matters", (query) => {
	const labs = ["split-brain", "failure-detectors", "which-came-first", "clock-sync"];
	expect(find(query)).toEqual(expect.arrayContaining(labs.map((id) => `lab ${id}`)));
});

test("the page of labs puts the lab about Raft before those that merely use it", () => {
	const found = findLabs(listings.labs, "Raft").flatMap(({ labs }) => labs.map(({ id }) => id));
	expect(found[0]).toBe("leader-election");
	expect(found).toContain("one-computer");
});

test("CAP in capitals does not find capacity", () => {
	expect(find("CAP")).not.toContain("lesson fifty-servers");
});

test.each([
	["paxso", "paxos"],
	["Transparancy", "transparency"],
	["vector clokcs", "vector clocks"],
	["quorom", "quorum"],
	["zebra", undefined],
	["paxos movie", undefined],
	["quokas", undefined],
])("a search for %s finds nothing, and suggests %s", (query, correction) => {
	expect(find(query)).toEqual([]);
	expect(correctQuery(entries, query)).toBe(correction);
});

test("every lesson, exercise and lab is the first of its kind in a search for its title", () => {
	const missed = entries.filter(({ kind, id, title }) => {
		const sameKind = entries.filter((entry) => entry.kind === kind);
		const best = searchItems(sameKind, title)[0]?.item;
		return best?.id !== id && best?.title !== title;
	});
	expect(missed.map(({ title }) => title)).toEqual([]);
});

test.each([
	["quiz", undefined],
	["byzantine", { field: "keywords", text: "Byzantine fault" }],
	["PBFT", { field: "mentions", text: "PBFT tolerates this." }],
	["quiz lies", { field: "mentions", text: "A node lies." }],
])("a search for %s finds a teacher's lesson, with the reason %j", (query, reason) => {
	expect(searchItems(entries, query).find(({ item }) => item.id === "quiz")).toMatchObject({ reason });
});

test.each(["quokkas", "secret note", "(.*", " "])("no answer, teacher's note or symbol matches: '%s'", (query) => {
	expect(find(query)).toEqual([]);
});

test("a course's lesson is found by its terms only while it is open", () => {
	const course = viewCourse(author.publish(), "en");
	const id = course.lessons[0]?.id;
	const installed = { ...listings, lessons: lessons.filter(({ isOwn }) => !isOwn), courses: [course] };
	const findWhile = (isOpen: boolean) =>
		find(
			"PBFT",
			listEntries(installed, (item) => isOpen || item.id !== id),
		);
	expect(findWhile(true)).toEqual([`lesson ${id}`]);
	expect(findWhile(false)).toEqual([]);
});

test("only the reviews have an extra part with an entry of its own", () => {
	const reviews = lessons.filter(({ id }) => id.endsWith("review"));
	expect(lessons.filter(({ practice }) => practice !== undefined)).toEqual(reviews);
});
