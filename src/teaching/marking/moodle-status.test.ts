import { expect, test } from "vitest";
import { findStatusColumn, parseMoodleStatus } from "./moodle-status.ts";

const hours = 3_600;

test.each([
	["Submitted for grading - 6 days 2 hours late", 146 * hours],
	["Submitted for grading - 1 min 5 secs late - Graded", 65],
	["Submitted for grading - 1 hour late - Extension granted until: Friday, 5 June 2026, 9:00 AM", hours],
	["Draft (not submitted) - 1 day late", 24 * hours],
	["Zur Bewertung abgegeben - 3 Tage 10 Stunden zu spät -  - ", 82 * hours],
	["Remis pour évaluation - En retard de 2 heures 30 min", 2.5 * hours],
	["Enviado para calificar - 1 día 1 hora después", 25 * hours],
	["提出済み - 2 日 3 時間 遅く", null],
])("“%s” is late by %s seconds", (cell, seconds) => {
	expect(parseMoodleStatus(cell).late).toMatchObject({ seconds });
});

test.each([
	["Submitted for grading", "submitted"],
	["Submitted for grading - Graded - ", "submitted"],
	["Submitted for grading - Extension granted until: Friday, 5 June 2026, 9:00 AM", "submitted"],
	["Draft (not submitted)", "draft"],
	["Entwurf (nicht abgegeben)", "draft"],
	["No submission - Assignment is overdue by: 3 days 1 hour", "none"],
	["Keine Abgabe - Abgabe überfällig seit 3 Tage", "none"],
	["", "submitted"],
])("“%s” is not late, and its state is %s", (cell, state) => {
	expect(parseMoodleStatus(cell)).toEqual({ state, late: null });
});

test("the status column is found by its heading, and never guessed", () => {
	expect(findStatusColumn(["Identifiant", "Nom complet", " Statut", "Note"])).toBe(2);
	expect(findStatusColumn(["Identifier", "Full name", "Group", "Grade"])).toBe(-1);
});
