/**
 * Child process script: opens the session file given as argument, and prints its event count and the files in its
 * folder as JSON.
 */
import { readdirSync } from "node:fs";
import { dirname } from "node:path";
import { openSession } from "../../../src/main/session-store/reader.ts";

const path = process.argv[2] ?? "";
const session = openSession(path);
const events = [...session.events()].length;
session.close();
process.stdout.write(JSON.stringify({ events, files: readdirSync(dirname(path)).sort() }));
