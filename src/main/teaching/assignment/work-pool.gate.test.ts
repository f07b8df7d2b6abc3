import { afterEach, expect, test } from "vitest";
import { type LessonText, parseWithLabs } from "../lesson-catalog/lesson-catalog.ts";
import { WorkPool } from "./work-pool.ts";

const pools: WorkPool[] = [];
const createPool = (limits: ConstructorParameters<typeof WorkPool>[0]): WorkPool => {
	const pool = new WorkPool(limits);
	pools.push(pool);
	return pool;
};
afterEach(() => Promise.all(pools.splice(0).map((pool) => pool.close())));

/** A lesson with one run; `parameters` make it heavy. */
const createLesson = (until: string, parameters = "{}", lab = "front-door"): LessonText => ({
	fileName: "long.md",
	id: "long",
	language: "en",
	text: `---\ntitle: Long\nsummary: s\nlab: ${lab}\nparameters: ${parameters}\n---\n\n## Long\n\n::run[Start]{until=${until}}\n`,
});
const endlessLesson = createLesson("4s", "{ habit: loop }", "misbehaving");
const memoryHeavyLesson = createLesson(
	"12s",
	"{ ratePerSecond: 1000000, servers: 3, visitors: 1000000, meanWork: 1s }",
);

test.each([
	["time", endlessLesson, { timeMs: 8_000 }, "It takes longer than 8 s"],
	["memory", memoryHeavyLesson, { heapMb: 40 }, "It needs more than 40 MB of memory"],
])(
	"a task that exceeds the %s limit is terminated, and the queued task still runs",
	async (_, heavyLesson, limit, message) => {
		const pool = createPool({ threads: 1, ...limit });
		const heavy = pool.run("testSeed", { lesson: parseWithLabs(heavyLesson), seed: 1 });
		const queued = pool.run("testSeed", { lesson: parseWithLabs(createLesson("10ms")), seed: 1 });
		await expect(heavy).rejects.toMatchObject({ code: "too-busy", message });
		expect(await queued).toEqual([]);
	},
);
