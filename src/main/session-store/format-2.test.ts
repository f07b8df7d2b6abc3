/** Features of format 2: lab files, answers, fields, multiple runs per file and forward compatibility. */
import { copyFileSync, mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { DirectRecorder } from "../../../test/support/sessions/direct-recorder.ts";
import { playSyntheticRun, syntheticLog, syntheticSession } from "../../../test/support/sessions/synthetic-run.ts";
import { canonicalJson } from "../../shared/encoding/canonical-json.ts";
import { personField, sessionFormatVersion } from "../../shared/session/session.ts";
import { Database } from "../database/database.ts";
import { annotationsDigest } from "./annotations.ts";
import { openSession, type Session } from "./reader.ts";
import { allBranches } from "./rows.ts";
import { computeRootSeal, computeSessionSeal } from "./seal.ts";
import { SessionWriter } from "./writer.ts";

const guide = "# Guide\n\n1. Was ist passiert? 发生了什么?\n";
const labFiles = [
	{ path: "guide.md", content: new TextEncoder().encode(guide) },
	{ path: "pictures/one.png", content: new Uint8Array([1, 2, 3]) },
];
const note = { branch: 0, eventIndex: -1, wallMs: 5, text: "seen" };
const answer = { branch: 0, eventIndex: 7, wallMs: 6, question: "What happened?", answer: "A cut." };

let folder = "";
let path = "";
beforeEach(() => {
	folder = mkdtempSync(join(tmpdir(), "quorate-format-2-"));
	path = join(folder, "run.quorate");
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

function withSession<Value>(file: string, use: (session: Session) => Value, run = 0): Value {
	const session = openSession(file, { run });
	try {
		return use(session);
	} finally {
		session.close();
	}
}

function withWriter<Value>(file: string, use: (writer: SessionWriter) => Value): Value {
	const writer = SessionWriter.open(file);
	try {
		return use(writer);
	} finally {
		writer.close();
	}
}

function record(file: string, { seed, eventCount }: { readonly seed: number; readonly eventCount: number }): void {
	const session = { ...syntheticSession({ seed }), labFiles };
	const recorder = new DirectRecorder({ kind: "create", path: file, session }, () => 0);
	const log = syntheticLog(session);
	log.addSink(recorder);
	playSyntheticRun(log, { eventCount, onCommand: (command) => recorder.onCommand(command) });
	log.flush();
	recorder.close({ untilUs: log.lastUs, finished: true, verdicts: [] });
	expect(recorder.failure).toBeNull();
}

const readEvents = (session: Session): string[] =>
	[...session.events()].map(
		({ index, words, start }) => `${index} ${words.slice(start, start + (words[start + 1] as number))}`,
	);

describe("a session of format 2", () => {
	beforeEach(() => record(path, { seed: 7, eventCount: 1_500 }));

	it("stores the guide and other lab files", () => {
		const actual = withSession(path, (session) => [
			session.guide(),
			session.labFilePaths(),
			[...(session.labFile("pictures/one.png") ?? [])],
			session.labFile("none"),
		]);
		expect(actual).toEqual([guide, ["guide.md", "pictures/one.png"], [1, 2, 3], undefined]);
	});

	it("stores answers, their fields and the person's name", () => {
		const markField = (of: number) => ({ subject: "answer", of, name: "mark" }) as const;
		const id = withWriter(path, (writer) => {
			writer.annotations.setField(personField, "Ada");
			writer.annotations.setField(personField, "Ada Lovelace");
			const answerId = writer.annotations.addAnswer(answer);
			writer.annotations.setField(markField(answerId), 3);
			return answerId;
		});
		expect(
			withSession(path, (session) => [
				[...session.answers()],
				session.field(personField),
				session.field(markField(id)),
			]),
		).toEqual([[{ id, ...answer }], "Ada Lovelace", 3]);
	});

	it("deletes a note's fields with it", () => {
		const id = withWriter(path, (writer) => writer.annotations.addNote(note));
		const field = { subject: "note", of: id, name: "colour" } as const;
		withWriter(path, (writer) => writer.annotations.setField(field, "red"));
		expect(withSession(path, (session) => session.field(field))).toBe("red");
		withWriter(path, (writer) => writer.annotations.changeNote({ ...note, newText: null }));
		expect(withSession(path, (session) => [[...session.notes()], session.field(field)])).toEqual([[], undefined]);
	});

	it("detects an altered lab file", () => {
		const database = Database.open(path, "write");
		database.execute("UPDATE files SET content = x'00' WHERE path = 'lab/guide.md'");
		database.close();
		expect(() => openSession(path)).toThrow("a file of its lab does not match its checksum");
	});

	it("stores several runs separately", () => {
		const secondPath = join(folder, "second.quorate");
		const second = SessionWriter.create(secondPath, syntheticSession({ seed: 8 }));
		second.annotations.addNote({ ...note, text: "of the second" });
		second.close();
		withSession(secondPath, (source) => SessionWriter.copyRun(path, source));
		withWriter(path, (writer) => writer.annotations.addNote(note));
		expect(
			withSession(path, (session) => [
				session.runCount,
				session.header.seed,
				[...session.notes()].map(({ text }) => text),
			]),
		).toEqual([2, 7, ["seen"]]);
		expect(
			withSession(
				path,
				(session) => [session.run, session.header.seed, [...session.notes()].map(({ text }) => text)],
				1,
			),
		).toEqual([1, 8, ["of the second"]]);
		expect(() => openSession(path, { run: 2 })).toThrow("Run not found: 2");
	});

	it("imports a run of another session with its branches and annotations", () => {
		const otherPath = join(folder, "other.quorate");
		record(otherPath, { seed: 9, eventCount: 2_200 });
		withWriter(otherPath, (writer) => {
			writer.createBranch({ parent: 0, forkIndex: 1_024, forkUs: 40_000, name: "what if" });
			writer.annotations.addNote({ ...note, branch: 1 });
			writer.annotations.setField(personField, "Grace");
			writer.annotations.addAnswer(answer);
		});
		const readContent = (session: Session) => [
			session.header,
			session.branches,
			readEvents(session),
			[...session.commands()],
			[...session.notes()],
			[...session.answers()],
			session.guide(),
		];
		const source = openSession(otherPath);
		const expected = readContent(source);
		const firstRunContent = withSession(path, readContent);
		expect(SessionWriter.copyRun(path, source)).toBe(1);
		source.close();
		expect(withSession(path, readContent, 1)).toEqual(expected);
		expect(withSession(path, (session) => session.field({ subject: "run", of: 0, name: "person" }), 1)).toBe("Grace");
		expect(withSession(path, readContent)).toEqual(firstRunContent);
	});
});

const futureColumnsSql =
	"ALTER TABLE notes ADD COLUMN colour TEXT NOT NULL DEFAULT 'red'; ALTER TABLE blocks ADD COLUMN heat REAL; ALTER TABLE fields ADD COLUMN since INTEGER";
const futureTablesSql =
	"CREATE TABLE drawings (id INTEGER PRIMARY KEY, name TEXT NOT NULL, svg ANY, UNIQUE (name)) STRICT; INSERT INTO drawings VALUES (1, 'one', x'01')";

/** Simulates a later version by adding columns, tables, fields, files outside `lab/`, and header and plan keys. */
function writeAsLaterVersion(file: string): void {
	const database = Database.open(file, "write");
	database.execute(`${futureColumnsSql}; ${futureTablesSql}`);
	const session = database.prepare("SELECT header, lab, plan FROM session WHERE id = 0").get() as {
		header: string;
		lab: string;
		plan: string;
	};
	const header = canonicalJson({ ...JSON.parse(session.header), mood: "good" });
	const plan = canonicalJson({ ...JSON.parse(session.plan), weather: { wind: 3 } });
	database.prepare("UPDATE session SET header = ?, plan = ? WHERE id = 0").run(header, plan);
	database.execute(
		"INSERT INTO fields (subject, of, name, value, since) VALUES ('planet', 3, 'colour', '{\"r\":1}', 7), ('session', 0, 'person', '\"Ada\"', 8)",
	);
	database.execute(
		"INSERT INTO files (run, path, checksum, content) VALUES (0, 'sounds/a', x'6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d', x'00')",
	);
	const root = computeRootSeal({ header, lab: session.lab, plan });
	const branches = allBranches(database, 0).map((row) => ({ ...row, blockSeal: root, commandSeal: root }));
	database.prepare("UPDATE branches SET block_seal = ?, command_seal = ?").run(root, root);
	database
		.prepare("UPDATE seal SET value = ? WHERE id = 0")
		.run(
			computeSessionSeal([{ root, branches }], annotationsDigest(database, sessionFormatVersion), sessionFormatVersion),
		);
	database.close();
}

describe("data added by a later version", () => {
	const readFutureRows = (): unknown[] => {
		const database = Database.open(path, "read");
		const sqls = [
			"SELECT id, subject, name, since FROM fields",
			"SELECT * FROM files",
			"SELECT header, plan FROM session",
			"SELECT * FROM drawings",
		];
		const rows = sqls.map((sql) => database.prepare(sql).all());
		database.close();
		return rows;
	};

	beforeEach(() => {
		SessionWriter.create(path, syntheticSession()).close();
		writeAsLaterVersion(path);
	});

	it("is preserved when this version writes to the file", () => {
		const before = readFutureRows();
		withWriter(path, (writer) => {
			writer.annotations.addNote(note);
			writer.annotations.setField(personField, "Grace");
		});
		expect(readFutureRows()).toEqual(before);
		expect(
			withSession(path, (session) => [session.unknownFields, [...session.notes()].length, session.field(personField)]),
		).toEqual([["mood", "weather"], 1, "Grace"]);
	});

	it("is covered by the seal", () => {
		const database = Database.open(path, "write");
		database.execute("UPDATE fields SET value = '{\"r\":2}'");
		database.close();
		expect(() => openSession(path)).toThrow("its checksum is wrong");
	});
});

describe("a session of format 1", () => {
	const readFormatVersion = (): unknown => {
		const database = Database.open(path, "read");
		const version = database.pragma("user_version");
		database.close();
		return version;
	};

	beforeEach(() => copyFileSync(join(import.meta.dirname, "../../../test/fixtures/sessions/format-1.quorate"), path));

	it("is migrated on the first write and keeps its content", () => {
		const readContent = (session: Session) => [
			session.header,
			session.plan,
			session.labText,
			session.branches,
			readEvents(session),
			[...session.commands()],
		];
		const before = withSession(path, readContent);
		expect(readFormatVersion()).toBe(1);
		withWriter(path, (writer) => writer.annotations.setField(personField, "Ada"));
		expect(readFormatVersion()).toBe(sessionFormatVersion);
		expect(withSession(path, readContent)).toEqual(before);
		expect(withSession(path, (session) => session.field(personField))).toBe("Ada");
	});

	it("is unchanged if the disk is too full for the migration", () => {
		const before = withSession(path, readEvents);
		expect(() => SessionWriter.open(path, { bytesMax: statSync(path).size })).toThrow("Disk full");
		expect(readFormatVersion()).toBe(1);
		expect(withSession(path, readEvents)).toEqual(before);
	});
});
